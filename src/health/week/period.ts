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

export function slotsIn(timing: Timing, from: number, to: number, limit?: number): number {
  return countBetween(withoutLowerBound(timing), instant(from - 1), instant(to - 1), limit);
}

/**
 * Cuts a record to its slots in a period, because slots without a run share a record across days. If an edit has moved
 * them since, they count as evenly spaced.
 */
export function partWithin(record: SlotRecord, { from, to }: Period, timing?: Timing): readonly SlotRecord[] {
  const { slot, last, count } = record;
  if (last < from || slot >= to) return [];
  if (slot >= from && last < to) return [record];
  const start = Math.max(slot, from);
  const end = Math.min(last + 1, to);
  const slotsBefore = (time: number): number => Math.ceil(((time - slot) * (count - 1)) / (last - slot));
  const exact = timing && slotsIn(timing, slot, last + 1) === count ? withoutLowerBound(timing) : undefined;
  const part = {
    ...record,
    slot: (exact && firstAfter(exact, instant(start - 1))) ?? instant(start),
    last: (exact && latestAtOrBefore(exact, instant(end - 1))) ?? instant(end - 1),
    count: exact ? slotsIn(exact, start, end) : Math.min(count, slotsBefore(end)) - slotsBefore(start),
  };
  return part.count > 0 ? [part] : [];
}
