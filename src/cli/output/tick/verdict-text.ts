import type { OrderState } from '#core/kind/driver.ts';
import type { Verdict, VerdictCode } from '#core/model/verdict.ts';
import { listed, plural } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { distanceText, spanText } from '#core/time/span-text.ts';
import type { Zone } from '#core/time/zone.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { momentText } from '#render/text/moment-text.ts';
import type { ColorRole, Palette } from '#render/text/palette.ts';

interface VerdictStyle {
  readonly color: ColorRole;
  /** Whether the schedule can have a next slot at all. */
  readonly hasNext: boolean;
  /** Whether the schedule needs no attention if it has no changes. */
  readonly isIdle: boolean;
  /** The label of the runs that the verdict names. */
  readonly runsLabel: string;
}

/** In the order of summaries: verdicts that need attention come first. */
export const VERDICT_STYLES: Readonly<Record<VerdictCode, VerdictStyle>> = {
  fired: { color: 'good', hasNext: true, isIdle: true, runsLabel: 'run' },
  empty: { color: 'warning', hasNext: true, isIdle: true, runsLabel: 'run' },
  held: { color: 'warning', hasNext: true, isIdle: false, runsLabel: 'held by' },
  deferred: { color: 'warning', hasNext: true, isIdle: false, runsLabel: 'run' },
  expired: { color: 'warning', hasNext: true, isIdle: false, runsLabel: 'run' },
  failed: { color: 'bad', hasNext: true, isIdle: false, runsLabel: 'run' },
  conflict: { color: 'bad', hasNext: true, isIdle: false, runsLabel: 'name taken' },
  invalid: { color: 'bad', hasNext: false, isIdle: false, runsLabel: 'run' },
  unreadable: { color: 'bad', hasNext: false, isIdle: false, runsLabel: 'run' },
  observed: { color: 'accent', hasNext: true, isIdle: true, runsLabel: 'run' },
  suspended: { color: 'faint', hasNext: true, isIdle: true, runsLabel: 'run' },
  deleting: { color: 'faint', hasNext: false, isIdle: true, runsLabel: 'run' },
  waiting: { color: 'faint', hasNext: true, isIdle: true, runsLabel: 'run' },
};

/** The code in its colour. */
export function verdictWord(code: VerdictCode, palette: Palette): string {
  return palette[VERDICT_STYLES[code].color](code);
}

/** In the order of summaries: states that need attention come first. */
export const ORDER_STYLES: Readonly<Record<OrderState, { color: ColorRole; isCounted: boolean }>> = {
  failed: { color: 'bad', isCounted: true },
  invalid: { color: 'bad', isCounted: true },
  unreadable: { color: 'bad', isCounted: true },
  pending: { color: 'warning', isCounted: true },
  waiting: { color: 'warning', isCounted: true },
  observed: { color: 'faint', isCounted: true },
  suspended: { color: 'warning', isCounted: true },
  started: { color: 'good', isCounted: true },
  running: { color: 'faint', isCounted: true },
  releasing: { color: 'warning', isCounted: true },
  succeeded: { color: 'good', isCounted: true },
  foreign: { color: 'faint', isCounted: false },
  finished: { color: 'faint', isCounted: false },
  deleting: { color: 'faint', isCounted: false },
};

export function orderStateWord(state: OrderState, palette: Palette): string {
  return palette[ORDER_STYLES[state].color](state);
}

/** Context for formatting a verdict's times. */
export interface VerdictView {
  readonly now: Instant;
  /** The schedule's zone. If undefined, only UTC is shown. */
  readonly zone: Zone | undefined;
  /** The verdict does not tell: a schedule that was just resumed also has the code `suspended`. */
  readonly isSuspended?: boolean;
}

/** A labelled line of escaped text. */
export interface Fact {
  readonly label: string;
  readonly text: string;
}

/** Formats the next slot and the time until it, or states that there is none. */
export function nextText(verdict: Verdict, view: VerdictView): string {
  if (view.isSuspended) return 'none until resumed';
  const next = nextSlotOf(verdict);
  if (next === undefined) return 'none';
  const until = verdict.nextUntil ?? verdict.foreseen?.nextUntil;
  if (until !== undefined) {
    const range = `between ${momentText(next, view.zone)} and ${momentText(until, view.zone)}`;
    return `${range}, determined once the object has a uid`;
  }
  return `${momentText(next, view.zone)}, ${distanceText(next - view.now)}`;
}

function slotFact({ slot, lateSeconds = 0, code, superseded }: Verdict, view: VerdictView): Fact[] {
  if (slot === undefined) return [];
  const lateness = lateSeconds === 0 ? 'on time' : `${spanText(lateSeconds)} late`;
  const late =
    code === 'held' ? `held for ${spanText(lateSeconds + slot - (superseded?.oldest ?? slot))}` : lateness;
  const beyond = code === 'expired' ? ', beyond its deadline' : '';
  return [{ label: 'slot', text: `${momentText(slot, view.zone)}, ${late}${beyond}` }];
}

function olderSlotsFact(label: string, slots: Verdict['superseded'], view: VerdictView, why = ''): Fact[] {
  if (slots === undefined) return [];
  const oldest = `${slots.count === 1 ? 'due' : 'the oldest due'} ${momentText(slots.oldest, view.zone)}`;
  return [{ label, text: `${plural(slots.count, 'older slot')}${why}, ${oldest}` }];
}

function runsFact({ code, runs = [] }: Verdict): Fact[] {
  return runs.length === 0
    ? []
    : [{ label: VERDICT_STYLES[code].runsLabel, text: listed(runs.map(escapeText)) }];
}

function forecastFacts({ actor, foreseen }: Verdict, view: VerdictView): Fact[] {
  if (foreseen === undefined) return [];
  const who = `${escapeText(actor ?? 'another controller')}; Minutehand only observes it`;
  return [
    { label: 'managed by', text: who },
    { label: 'forecast', text: foreseen.code },
    ...verdictFacts(foreseen, view),
  ];
}

/** Describes the verdict's current slot. */
export function verdictFacts(verdict: Verdict, view: VerdictView): readonly Fact[] {
  const { detail } = verdict;
  return [
    ...slotFact(verdict, view),
    ...olderSlotsFact('supersedes', verdict.superseded, view),
    ...olderSlotsFact('expired', verdict.expired, view, ' beyond the deadline'),
    ...runsFact(verdict),
    ...(detail === undefined ? [] : [{ label: 'because', text: maskedText(detail) }]),
    ...forecastFacts(verdict, view),
  ];
}

export function nextSlotOf(verdict: Verdict): Instant | undefined {
  return verdict.next ?? verdict.foreseen?.next;
}

/** Lists the first items under one label, and counts the rest. */
export function listFacts(
  label: string,
  texts: readonly string[],
  most: number,
  rest: (count: number) => string,
): readonly Fact[] {
  const shown = texts.length > most ? [...texts.slice(0, most), `and ${rest(texts.length - most)}`] : texts;
  return shown.map((text, index) => ({ label: index === 0 ? label : '', text }));
}
