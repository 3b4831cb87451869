/** Defines the week of the summary, and cuts records of the run history to a period. */

import type { Period } from '#core/model/period.ts';
import { countBetween, firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import type { SlotRecord } from '#health/history/records.ts';

/** The last seven whole UTC days. */
export function weekBefore(now: Instant): Period {
  const to = Math.floor(now / DAY) * DAY;
  return { from: instant(to - 7 * DAY), to: instant(to) };
}

/** Counts the slots from `from` up to, but not including, `to`. It stops counting at `limit`. */
export function slotsIn(timing: Timing, from: number, to: number, limit?: number): number {
  // `countBetween` excludes its start and includes its end, so both move back by a second.
  return countBetween(withoutLowerBound(timing), instant(from - 1), instant(to - 1), limit);
}

type Slots = Pick<SlotRecord, 'slot' | 'last' | 'count'>;

/** The slots of the timing from `start` up to, but not including, `end`. */
function exactSlots(timing: Timing, start: number, end: number): Slots {
  const unbounded = withoutLowerBound(timing);
  return {
    slot: firstAfter(unbounded, instant(start - 1)) ?? instant(start),
    last: latestAtOrBefore(unbounded, instant(end - 1)) ?? instant(end - 1),
    count: slotsIn(unbounded, start, end),
  };
}

/** Estimates the record's slots from `start` up to `end`, as if they were evenly spaced. */
function estimatedSlots({ slot, last, count }: SlotRecord, start: number, end: number): Slots {
  // The slots are `(last - slot) / (count - 1)` apart. Ten daily slots from Monday have two before Wednesday's.
  const countBefore = (time: number): number => Math.ceil(((time - slot) * (count - 1)) / (last - slot));
  const countBeforeEnd = Math.min(count, countBefore(end));
  return { slot: instant(start), last: instant(end - 1), count: countBeforeEnd - countBefore(start) };
}

/**
 * Returns the part of a record that is in a period, or nothing. One record can stand for `count` slots from `slot` to
 * `last`, such as ten days of a suspension, of which only three are in the week.
 */
export function partWithin(record: SlotRecord, { from, to }: Period, timing?: Timing): readonly SlotRecord[] {
  const { slot, last, count } = record;
  if (last < from || slot >= to) return [];
  if (slot >= from && last < to) return [record];
  const start = Math.max(slot, from);
  const end = Math.min(last + 1, to);
  // After an edit of the schedule, its timing may no longer give the recorded slots.
  const fitsTiming = timing !== undefined && slotsIn(timing, slot, last + 1) === count;
  const slots = fitsTiming ? exactSlots(timing, start, end) : estimatedSlots(record, start, end);
  return slots.count > 0 ? [{ ...record, ...slots }] : [];
}
