/** The health rules that need the run history. */

import { RECENT_RECORDS, type SlotRecord } from '#analysis/history/records.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { Diagnosis } from './health.ts';
import type { SlotSearch } from './track.ts';

/** A second failure within this many slots of a recovery already counts as a pattern. */
const SHORT_GAP = 2;
const MIN_CALM = 3;
const UNKNOWN_SLOTS = 3;
const UNKNOWN_SECONDS = 1800;

/** Counts the slots in (after, upTo], up to the limit. */
function countSlots(next: SlotSearch, after: Instant, upTo: Instant, limit: number): number {
  let count = 0;
  for (let slot = next(after); slot !== undefined && slot <= upTo && count < limit; slot = next(slot))
    count += 1;
  return count;
}

/**
 * Finds failures that return after each recovery. The problem lasts until the schedule has succeeded for more than
 * twice as long as it did between them.
 */
export function findIntermittentFailures(
  records: readonly SlotRecord[],
  next: SlotSearch,
): Diagnosis | undefined {
  const isFailure = ({ outcome, isManual }: SlotRecord): boolean => outcome === 'failed' && !isManual;
  const [last, ...earlier] = records.filter(isFailure).reverse();
  if (last === undefined || earlier.length === 0) return undefined;
  // Slots that nobody observed neither lengthen a pause nor count towards a recovery.
  const successes = (after: Instant, before = Infinity): number =>
    records
      .filter(
        ({ outcome, isManual, slot }) =>
          outcome === 'succeeded' && !isManual && slot > after && slot < before,
      )
      .reduce((sum, { count }) => sum + count, 0);
  const gaps: number[] = [];
  let [first, failures] = [last, last.count];
  for (const failure of earlier) {
    if (countSlots(next, failure.last, last.slot, RECENT_RECORDS + 1) > RECENT_RECORDS) break;
    const gap = successes(failure.last, first.slot);
    if (gap > 0) gaps.push(gap);
    [first, failures] = [failure, failures + failure.count];
  }
  if (gaps.length < 2 && (gaps[0] ?? Infinity) > SHORT_GAP) return undefined;
  const needed = Math.max(MIN_CALM, 2 * Math.max(...gaps) + 1);
  const calm = successes(last.last);
  if (calm >= needed) return undefined;
  const slots = countSlots(next, instant(first.slot), last.last, RECENT_RECORDS + 1) + 1 + calm;
  return {
    reason: 'FailingIntermittently',
    message: `${failures} of the last ${Math.max(slots, failures)} slots failed; it recovers after ${needed} successes in a row`,
    since: first.slot,
    cause: last.cause,
  };
}

/** Whether the health has been unknown for so long that it is worth a notification. */
export function isLongUnknown(since: Instant, next: SlotSearch, now: Instant): boolean {
  return now - since >= UNKNOWN_SECONDS && countSlots(next, since, now, UNKNOWN_SLOTS) >= UNKNOWN_SLOTS;
}
