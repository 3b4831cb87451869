/**
 * Marks the runs that were stuck for long in the run history, so that the weekly summary can count them. Suppose that
 * the pod of an hourly job's run of 03:00 fits no node:
 *
 * | Time  | The run                          | The `cause` of its record                         |
 * | ----- | -------------------------------- | ------------------------------------------------- |
 * | 04:30 | Is still pending                 | "no node fits", which is its current problem      |
 * | 05:01 | Is far overdue, with its problem | "its run was stuck: no node fits", which is the mark |
 * | 06:00 | Has got a node, and succeeded    | The same: the mark stays                          |
 *
 * A record has no field for the mark, so it is the beginning of the cause. `stuckCause` adds it, and `wasStuck` finds
 * it. `storedCause` masks and shortens a text for the history.
 *
 * `stored` is the history as the previous tick left it, and `view` is what this tick knows of the schedule.
 */

import { STUCK_SECONDS } from '#core/decide/stuck-run.ts';
import type { Instant } from '#core/time/instant.ts';
import { withBlockedSlots } from './blocked-slots.ts';
import { keyOfRecord } from './recall.ts';
import { type SeriesView, storedCause } from './record-runs.ts';
import { isOfRun, type SlotRecord } from './records.ts';
import { stuckCause, wasStuck } from './stored-causes.ts';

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
  const hasProblem = cause !== undefined;
  if (outcome !== 'running' || !hasProblem) return false;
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

/**
 * A backup that is still waiting when its Plan's next one starts is dropped in favour of that one, and its slot becomes
 * skipped. If it had a problem while it waited, the slot counts as missed instead.
 */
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

/** Returns the records to store, with the stuck runs marked and the slots behind them missed. */
export function withStuckRuns(
  stored: readonly SlotRecord[],
  records: readonly SlotRecord[],
  view: SeriesView,
): readonly SlotRecord[] {
  const marked = records.map((record) => withStuckMark(record, stored, view));
  return withBlockedSlots(marked, view);
}
