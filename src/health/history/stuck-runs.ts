/**
 * Marks stuck runs in the run history, and records the slots that they block as missed. For example, an hourly job's
 * run of 03:00 blocks the slots of 04:00 and 05:00. If the run is only slow, they stay skipped. If it is stuck, as when
 * its pod fits no node, they become missed.
 *
 * `record-slots.ts` calls `withStuckRuns` on the records that a tick is about to store. In this file, `stored` is the
 * history as the previous tick left it, and `view` is what this tick knows of the schedule. A running record has a
 * `cause` only while its run has a problem. `storedCause` masks and shortens a text for the history.
 */

import { STUCK_SECONDS } from '#core/decide/stuck-run.ts';
import type { Instant } from '#core/time/instant.ts';
import { keyOfRecord } from './recall.ts';
import { type SeriesView, storedCause } from './record-runs.ts';
import { isOfRun, type SlotRecord } from './records.ts';
import { behindStuckRunCause, reasonOf, stuckCause, wasStuck } from './stored-causes.ts';

/**
 * Whether a run that took `seconds` has outlasted its following slot by an hour: over two hours for an hourly job.
 * @param next returns the first slot after a time
 */
export function isFarOverdue(slot: Instant, seconds: number, next: SeriesView['next']): boolean {
  const nextSlot = next(slot);
  const intervalSeconds = nextSlot === undefined ? 0 : nextSlot - slot;
  return seconds > intervalSeconds + STUCK_SECONDS;
}

function longestUsualSeconds(records: readonly SlotRecord[]): number {
  const usual = records.filter((one) => one.outcome === 'succeeded' && !wasStuck(one));
  return Math.max(0, ...usual.map(({ seconds = 0 }) => seconds));
}

function markedAsStuck(record: SlotRecord): SlotRecord {
  return wasStuck(record) ? record : { ...record, cause: storedCause(stuckCause(record.cause)) };
}

/**
 * Whether an unfinished run still has a problem, although it is far overdue and has taken twice as long as any normal
 * success.
 */
function isLongStuck(record: SlotRecord, stored: readonly SlotRecord[], { now, next }: SeriesView): boolean {
  const { outcome, cause, slot, startedAt = slot } = record;
  if (outcome !== 'running' || cause === undefined) return false;
  const seconds = now - startedAt;
  return isFarOverdue(slot, seconds, next) && seconds > 2 * longestUsualSeconds(stored);
}

function storedVersionOf(record: SlotRecord, stored: readonly SlotRecord[]): SlotRecord | undefined {
  return stored.find((one) => keyOfRecord(one) === keyOfRecord(record));
}

/** A run that was stuck for long keeps that cause after its problem has passed, even if it then succeeds. */
function withStoredStuckCause(record: SlotRecord, stored: readonly SlotRecord[]): SlotRecord {
  const earlier = storedVersionOf(record, stored);
  return earlier !== undefined && wasStuck(earlier) ? { ...record, cause: earlier.cause } : record;
}

/** A run that had a problem until a later one superseded it counts as missed, and not as skipped. */
function missedIfItHadProblem(skipped: SlotRecord, stored: readonly SlotRecord[]): SlotRecord {
  const earlier = storedVersionOf(skipped, stored);
  if (earlier?.outcome !== 'running' || earlier.cause === undefined) return skipped;
  return markedAsStuck({ ...skipped, outcome: 'missed', cause: earlier.cause });
}

/** Marks the record of a run that is stuck now, or that earlier ticks saw stuck. */
function withStuckMark(record: SlotRecord, stored: readonly SlotRecord[], view: SeriesView): SlotRecord {
  if (record.isManual) return record;
  if (isLongStuck(record, stored, view)) return markedAsStuck(record);
  const { outcome, seconds, cause } = record;
  // A run that has no problem now may have been stuck earlier, unless it was too short for that.
  const mayHaveLastedLong = seconds === undefined || seconds > STUCK_SECONDS;
  const mayHaveBeenStuck = isOfRun(record) && cause === undefined && mayHaveLastedLong;
  if (mayHaveBeenStuck) return withStoredStuckCause(record, stored);
  return outcome === 'skipped' ? missedIfItHadProblem(record, stored) : record;
}

/** Whether the slot was skipped because an earlier run was still active. */
function isBehindActiveRun(record: SlotRecord): boolean {
  return reasonOf(record) === 'busy';
}

function isBehindStuckRun(record: SlotRecord): boolean {
  return reasonOf(record) === 'behindStuckRun';
}

/**
 * Turns the slots that a run has held into missed ones, once that run counts as stuck. They all get its latest cause, so
 * that they stay one record while that cause varies.
 */
function withBlockedSlots(records: readonly SlotRecord[], view: SeriesView): readonly SlotRecord[] {
  // The records after the last scheduled run are of slots that got no run.
  const lastRunIndex = records.findLastIndex((one) => isOfRun(one) && !one.isManual);
  const afterLastRun = records.slice(lastRunIndex + 1);
  if (!afterLastRun.some(isBehindActiveRun)) return records;
  // Set if an active run counts as stuck now. Its problem (`cause`) may be unknown.
  const stuck = view.stuckRun?.();
  // The run may have ended by now. An earlier slot that it blocked then still shows that it was stuck.
  const cause = stuck?.cause
    ? storedCause(behindStuckRunCause(stuck.cause))
    : afterLastRun.findLast(isBehindStuckRun)?.cause;
  if (stuck === undefined && cause === undefined) return records;
  const missed = { outcome: 'missed', cause: cause ?? behindStuckRunCause() } as const;
  const relabelled = afterLastRun.map((one) =>
    isBehindActiveRun(one) || isBehindStuckRun(one) ? { ...one, ...missed } : one,
  );
  return [...records.slice(0, lastRunIndex + 1), ...relabelled];
}

export function withStuckRuns(
  stored: readonly SlotRecord[],
  records: readonly SlotRecord[],
  view: SeriesView,
): readonly SlotRecord[] {
  const marked = records.map((record) => withStuckMark(record, stored, view));
  return withBlockedSlots(marked, view);
}
