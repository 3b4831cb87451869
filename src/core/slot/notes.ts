import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { transitionsBetween, type ZoneTransition } from '#core/time/zone.ts';
import { minutesByRule, movesOutOfGap } from './calendar/clock-changes.ts';
import { countInSet, nextInSet } from './calendar/minute-set.ts';
import { countLocalMatches, nextLocalMatch } from './local-time.ts';
import type { Timing } from './timing.ts';

/** The effect of a DST change on a schedule's base slots. */
export interface DstNote {
  /** The clean rule skips or doubles a slot. The safe rule moves it after the gap or suppresses the repeat. */
  readonly effect: 'skipped' | 'doubled' | 'moved' | 'suppressed';
  /** The clock change. */
  readonly at: Instant;
  /** The first local time that is missing or comes twice, `2026-03-29T02:30`. */
  readonly wall: string;
  /** The number of affected local times. */
  readonly count: number;
  /** When `wall` occurs: never if skipped, once if moved, twice if repeated. */
  readonly instants: readonly Instant[];
  readonly what: string;
}

/** The clock changes in (after, upTo] that touch a slot, in order. */
export function dstNotes(timing: Timing, after: Instant, upTo: Instant): readonly DstNote[] {
  if (timing.kind === 'every' || timing.never) return [];
  return transitionsBetween(timing.zone, after, upTo).flatMap((change) => notesOf(timing, change));
}

/** The matching local minutes that a clock change skips or repeats, and whether the safe rule applies to them. */
interface Affected {
  readonly first: number;
  readonly count: number;
  readonly safe: boolean;
}

function affectedMinutes(
  { fields, safe, calendar }: Timing,
  from: number,
  end: number,
  isGap: boolean,
): readonly Affected[] {
  if (calendar === undefined)
    return [{ first: nextLocalMatch(fields, from, end), count: countLocalMatches(fields, from, end), safe }];
  return (['clean', 'safe'] as const).map((rule) => {
    const minutes = minutesByRule(calendar, rule);
    const isSafe = rule === 'safe' && (!isGap || movesOutOfGap(calendar, from, end));
    return { first: nextInSet(minutes, from, end), count: countInSet(minutes, from, end), safe: isSafe };
  });
}

function notesOf(timing: Timing, change: ZoneTransition): readonly DstNote[] {
  const { at, before, after } = change;
  const from = Math.ceil((at + Math.min(before, after)) / 60);
  const end = Math.ceil((at + Math.max(before, after)) / 60);
  return affectedMinutes(timing, from, end, after > before)
    .filter(({ count }) => count > 0)
    .map((affected) => noteOf(timing, change, affected));
}

function noteOf(
  { zone }: Timing,
  { at, before, after }: ZoneTransition,
  { first: minute, count, safe }: Affected,
): DstNote {
  const local = minute * 60;
  const wall = formatInstant(instant(local)).slice(0, 16);
  const where = `${wall}${count > 1 ? ` and ${count - 1} more` : ''}`;
  const note = (effect: DstNote['effect'], instants: readonly Instant[], what: string): DstNote => {
    return { effect, instants, what, at, wall, count };
  };
  if (after > before) {
    const missing = `${where} does not exist in ${zone.name}`;
    return safe
      ? note('moved', [at], `${missing}: the slot is ${formatInstant(at)} instead`)
      : note('skipped', [], `${missing}: no slot`);
  }
  const passes = [instant(local - before), instant(local - after)];
  const [first, second] = passes.map(formatInstant);
  const twice = `${where} occurs twice in ${zone.name}`;
  return safe
    ? note('suppressed', passes, `${twice}: the slot is ${first}, and ${second} is skipped`)
    : note('doubled', passes, `${twice}: slots at ${first} and ${second}`);
}
