import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { transitionsBetween, type ZoneTransition } from '#core/time/zone.ts';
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
  return transitionsBetween(timing.zone, after, upTo).flatMap((change) => noteOf(timing, change) ?? []);
}

function noteOf(timing: Timing, change: ZoneTransition): DstNote | undefined {
  const gap = change.after > change.before;
  const [from, end] = [change.before, change.after]
    .map((offset) => Math.ceil((change.at + offset) / 60))
    .sort((a, b) => a - b);
  if (from === undefined || end === undefined) return undefined;
  const count = countLocalMatches(timing.fields, from, end);
  if (count === 0) return undefined;
  const first = nextLocalMatch(timing.fields, from, end);
  const wall = formatInstant(instant(first * 60)).slice(0, 16);
  const passes = [change.before, change.after].map((offset) => instant(first * 60 - offset));
  const where = `${wall}${count > 1 ? ` and ${count - 1} more` : ''}`;
  const note = gap ? gapNote(timing, change, where) : repeatNote(timing, passes, where);
  return { ...note, at: change.at, wall, count };
}

type Effect = Pick<DstNote, 'effect' | 'instants' | 'what'>;

function gapNote(timing: Timing, change: ZoneTransition, where: string): Effect {
  const missing = `${where} does not exist in ${timing.zone.name}`;
  if (!timing.safe) return { effect: 'skipped', instants: [], what: `${missing}: no slot` };
  return {
    effect: 'moved',
    instants: [change.at],
    what: `${missing}: the slot is ${formatInstant(change.at)} instead`,
  };
}

function repeatNote(timing: Timing, passes: readonly Instant[], where: string): Effect {
  const [first = '', second = ''] = passes.map(formatInstant);
  const twice = `${where} occurs twice in ${timing.zone.name}`;
  return timing.safe
    ? {
        effect: 'suppressed',
        instants: passes,
        what: `${twice}: the slot is ${first}, and ${second} is skipped`,
      }
    : { effect: 'doubled', instants: passes, what: `${twice}: slots at ${first} and ${second}` };
}
