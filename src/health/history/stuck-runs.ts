/** Records the slots that a stuck run blocks as missed. Slots blocked by a normal overrun stay skipped. */

import { STUCK_SECONDS } from '#core/decide/stuck-run.ts';
import type { Instant } from '#core/time/instant.ts';
import { keyOfRecord } from './recall.ts';
import { type SeriesView, storedCause } from './record-runs.ts';
import { isOfRun, type SlotRecord } from './records.ts';
import { behindStuckRunCause, reasonOf, stuckCause, wasStuck } from './stored-causes.ts';

/** Whether a run has outlasted its following slot by an hour. */
export function isFarOverdue(slot: Instant, seconds: number, next: SeriesView['next']): boolean {
  return seconds > (next(slot) ?? slot) - slot + STUCK_SECONDS;
}

function longestUsualSeconds(records: readonly SlotRecord[]): number {
  const usual = records.filter((one) => one.outcome === 'succeeded' && !wasStuck(one));
  return Math.max(0, ...usual.map(({ seconds = 0 }) => seconds));
}

function markedAsStuck(record: SlotRecord): SlotRecord {
  return wasStuck(record) ? record : { ...record, cause: storedCause(stuckCause(record.cause)) };
}

/** Whether an unfinished run still has a problem, long after it should have ended. */
function isLongStuck(record: SlotRecord, before: readonly SlotRecord[], { now, next }: SeriesView): boolean {
  const { outcome, cause, slot, startedAt = slot } = record;
  if (outcome !== 'running' || cause === undefined) return false;
  const seconds = now - startedAt;
  return isFarOverdue(slot, seconds, next) && seconds > 2 * longestUsualSeconds(before);
}

/** Keeps the problem of a run that was stuck for long, or that has waited until a later one superseded it. */
function withEarlierProblem(record: SlotRecord, before: readonly SlotRecord[], view: SeriesView): SlotRecord {
  if (record.isManual) return record;
  if (isLongStuck(record, before, view)) return markedAsStuck(record);
  const { outcome, seconds = Infinity, cause } = record;
  const mayHaveBeenStuck = isOfRun(record) && cause === undefined && seconds > STUCK_SECONDS;
  if (!mayHaveBeenStuck && outcome !== 'skipped') return record;
  const earlier = before.find((one) => keyOfRecord(one) === keyOfRecord(record));
  if (earlier?.cause === undefined) return record;
  if (mayHaveBeenStuck) return wasStuck(earlier) ? { ...record, cause: earlier.cause } : record;
  if (earlier.outcome !== 'running') return record;
  return markedAsStuck({ ...record, outcome: 'missed', cause: earlier.cause });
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
  const holder = records.findLastIndex((one) => isOfRun(one) && !one.isManual);
  const later = records.slice(holder + 1);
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
  return [...records.slice(0, holder + 1), ...relabelled];
}

export function withStuckRuns(
  before: readonly SlotRecord[],
  records: readonly SlotRecord[],
  view: SeriesView,
): readonly SlotRecord[] {
  const explained = records.map((record) => withEarlierProblem(record, before, view));
  return withBlockedSlots(explained, view);
}
