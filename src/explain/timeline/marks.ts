import { omitUndefined } from '#core/object/omit-undefined.ts';
import { baseSlotOf } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { type CalendarDay, secondOfDay } from './days.ts';
import type { SlotCode, TimelineSlot } from './slots.ts';

/** A slot that is shown by itself. */
export interface SlotMark extends TimelineSlot {
  readonly shape: 'mark';
  /** The slot without its jitter. */
  readonly base?: Instant;
  /** The effect of a clock change on the slot. */
  readonly note?: string;
}

export interface SlotCount extends Pick<TimelineSlot, 'code' | 'phase' | 'outcome'> {
  readonly count: number;
}

/** Slots too close to each other to be shown apart. */
export interface SlotBand {
  readonly shape: 'band';
  readonly slot: Instant;
  /** The last slot, or the end of its range. */
  readonly last: Instant;
  readonly count: number;
  /** The interval in seconds, if it is constant. */
  readonly step?: number;
  /** Counts by outcome, in time order. */
  readonly counts: readonly SlotCount[];
  readonly provisional: boolean;
}

/** The end of a range that began on an earlier day. */
export interface RangeContinuation {
  readonly shape: 'rest';
  readonly until: Instant;
  readonly code: SlotCode;
}

export type TimelineMark = SlotMark | SlotBand | RangeContinuation;

/** Slots closer than this many seconds of local time form one band. */
export const BAND_GAP_SECONDS = 9000;
/** A band with mixed outcomes is split only if that gives at most this many marks. */
const MOST_PARTS = 6;

export interface MarkLayoutInput {
  readonly timing: Timing;
  readonly zone: Zone;
  readonly days: readonly CalendarDay[];
  /** By base slot. */
  readonly notes: ReadonlyMap<Instant, string>;
  readonly near: number;
  /** Bands are split at this time, so that future slots never take the colour of past ones. */
  readonly now: Instant;
}

function markOf(slot: TimelineSlot, { timing, notes }: MarkLayoutInput): SlotMark {
  const base = slot.until === undefined ? baseSlotOf(timing, slot.slot)?.base : undefined;
  const note = notes.get(base ?? slot.slot);
  return { shape: 'mark', ...slot, ...omitUndefined({ base: timing.spread && base, note }) };
}

function stepOf(slots: readonly TimelineSlot[]): number | undefined {
  const [first, second] = slots;
  if (first === undefined || second === undefined) return undefined;
  const step = second.slot - first.slot;
  const even = slots.every(({ slot }, index) => slot === first.slot + index * step);
  return even ? step : undefined;
}

function isSame(a: TimelineSlot, b: TimelineSlot): boolean {
  return a.code === b.code && a.phase === b.phase && a.outcome === b.outcome && a.told === b.told;
}

/** Groups adjacent slots that satisfy a predicate. */
function grouped(
  slots: readonly TimelineSlot[],
  belongs: (slot: TimelineSlot, before: TimelineSlot) => boolean,
): readonly (readonly TimelineSlot[])[] {
  const groups: TimelineSlot[][] = [];
  for (const slot of slots) {
    const before = groups.at(-1)?.at(-1);
    if (before !== undefined && belongs(slot, before)) groups.at(-1)?.push(slot);
    else groups.push([slot]);
  }
  return groups;
}

function countsOf(slots: readonly TimelineSlot[]): readonly SlotCount[] {
  const counts = new Map<string, SlotCount>();
  for (const { code, phase, outcome } of slots) {
    const id = `${code} ${phase} ${outcome}`;
    const count = (counts.get(id)?.count ?? 0) + 1;
    counts.set(id, { code, ...(phase && { phase }), ...(outcome && { outcome }), count });
  }
  return [...counts.values()];
}

function markOrBand(slots: readonly TimelineSlot[], input: MarkLayoutInput): TimelineMark | undefined {
  const [first] = slots;
  const last = slots.at(-1);
  if (first === undefined || last === undefined) return undefined;
  if (slots.length === 1) return markOf(first, input);
  const step = stepOf(slots);
  return {
    shape: 'band',
    slot: first.slot,
    last: last.until ?? last.slot,
    count: slots.length,
    ...(step === undefined ? {} : { step }),
    counts: countsOf(slots),
    provisional: slots.some(({ until }) => until !== undefined),
  };
}

/** Splits a band at each change of outcome, up to `MOST_PARTS`. */
function splitByOutcome(cluster: readonly TimelineSlot[]): readonly (readonly TimelineSlot[])[] {
  const parts = grouped(cluster, isSame);
  return parts.length > MOST_PARTS ? [cluster] : parts;
}

function marksOfDay(slots: readonly TimelineSlot[], input: MarkLayoutInput): readonly TimelineMark[] {
  const { zone, near, now } = input;
  const clusters = grouped(
    slots,
    ({ slot }, before) =>
      // Uses local time, so both occurrences of a repeated time share a position.
      secondOfDay(zone, slot) - secondOfDay(zone, before.slot) < near && (slot <= now || before.slot > now),
  );
  return clusters.flatMap(splitByOutcome).flatMap((part) => markOrBand(part, input) ?? []);
}

/** Returns the ranges that continue from earlier days. */
function restsIn({ from }: CalendarDay, slots: readonly TimelineSlot[]): readonly RangeContinuation[] {
  return slots.flatMap(({ slot, until, code }) =>
    until !== undefined && slot < from && until >= from ? [{ shape: 'rest' as const, until, code }] : [],
  );
}

/** Lays out sorted slots as marks and bands for each day. */
export function marksByDay(
  slots: readonly TimelineSlot[],
  input: MarkLayoutInput,
): readonly (readonly TimelineMark[])[] {
  const ranged = slots.filter(({ until }) => until !== undefined);
  let next = 0;
  return input.days.map((day) => {
    const first = next;
    while (next < slots.length && (slots[next]?.slot ?? day.end) < day.end) next += 1;
    return [...restsIn(day, ranged), ...marksOfDay(slots.slice(first, next), input)];
  });
}
