/**
 * Records the slots that a stuck run blocks as missed. Slots blocked by a normal overrun stay skipped. In this file,
 * `stored` is the history as the previous tick left it.
 */

import { STUCK_SECONDS } from '#core/decide/stuck-run.ts';
import type { Instant } from '#core/time/instant.ts';
import { keyOfRecord } from './recall.ts';
import { type SeriesView, storedCause } from './record-runs.ts';
import { isOfRun, type SlotRecord } from './records.ts';
import { behindStuckRunCause, reasonOf, stuckCause, wasStuck } from './stored-causes.ts';

/** Whether a run that took `seconds` has outlasted its following slot by an hour: over two hours for an hourly job. */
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

/** Whether an unfinished run still has a problem, long after it should have ended. */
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
function withEarlierProblem(record: SlotRecord, stored: readonly SlotRecord[], view: SeriesView): SlotRecord {
  if (record.isManual) return record;
  if (isLongStuck(record, stored, view)) return markedAsStuck(record);
  const { outcome, seconds, cause } = record;
  const mayHaveLastedLong = seconds === undefined || seconds > STUCK_SECONDS;
  const mayHaveBeenStuck = isOfRun(record) && cause === undefined && mayHaveLastedLong;
  if (mayHaveBeenStuck) return withStoredStuckCause(record, stored);
  return outcome === 'skipped' ? missedIfItHadProblem(record, stored) : record;
}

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
  const lastRunIndex = records.findLastIndex((one) => isOfRun(one) && !one.isManual);
  const later = records.slice(lastRunIndex + 1);
  if (!later.some(isBehindActiveRun)) return records;
  const stuck = view.stuckRun?.();
  // The run may have ended since its last slot was recorded.
  const cause = stuck?.cause
    ? storedCause(behindStuckRunCause(stuck.cause))
    : later.findLast(isBehindStuckRun)?.cause;
  if (stuck === undefined && cause === undefined) return records;
  const lost = { outcome: 'missed', cause: cause ?? behindStuckRunCause() } as const;
  const relabelled = later.map((one) =>
    isBehindActiveRun(one) || isBehindStuckRun(one) ? { ...one, ...lost } : one,
  );
  return [...records.slice(0, lastRunIndex + 1), ...relabelled];
}

export function withStuckRuns(
  stored: readonly SlotRecord[],
  records: readonly SlotRecord[],
  view: SeriesView,
): readonly SlotRecord[] {
  const explained = records.map((record) => withEarlierProblem(record, stored, view));
  return withBlockedSlots(explained, view);
}
