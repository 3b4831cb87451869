/**
 * Records the slots that a stuck run has blocked as missed. For example, an hourly job's run of 03:00 blocks the slots of
 * 04:00 and 05:00. If the run is only slow, they stay skipped, as the concurrency policy intends. If the health rules
 * report it, as when its pod fits no node, they become missed.
 */

import { causeText } from '#kubernetes/pods/cause.ts';
import { type SeriesView, storedCause } from './record-runs.ts';
import { isOfRun, type SlotRecord } from './records.ts';
import { behindStuckRunCause, reasonOf } from './stored-causes.ts';

/** Whether the slot was skipped because an earlier run was still active. */
function isBehindActiveRun(record: SlotRecord): boolean {
  return reasonOf(record) === 'busy';
}

/** Whether an earlier tick has already recorded the slot as missed behind a stuck run. */
function isBehindStuckRun(record: SlotRecord): boolean {
  return reasonOf(record) === 'behindStuckRun';
}

/** The cause for the blocked slots, or undefined if the run that blocks them was never stuck. */
function causeOfBlock(blocked: readonly SlotRecord[], view: SeriesView): string | undefined {
  // Set while the health rules report an active run. Its problem (`cause`) may be unknown.
  const stuckNow = view.stuckRun?.();
  if (stuckNow?.cause) return storedCause(behindStuckRunCause(causeText(stuckNow.cause)));
  // The run may have ended by now. An earlier slot that it blocked then still shows that it was stuck, and why.
  const recordedCause = blocked.findLast(isBehindStuckRun)?.cause;
  if (recordedCause !== undefined) return recordedCause;
  return stuckNow === undefined ? undefined : behindStuckRunCause();
}

/** All blocked slots get the run's latest cause, so that they can be stored as one record while that cause varies. */
export function withBlockedSlots(records: readonly SlotRecord[], view: SeriesView): readonly SlotRecord[] {
  // The records after the last scheduled run are of slots that got no run.
  const lastRunIndex = records.findLastIndex((one) => isOfRun(one) && !one.isManual);
  const afterLastRun = records.slice(lastRunIndex + 1);
  if (!afterLastRun.some(isBehindActiveRun)) return records;

  const cause = causeOfBlock(afterLastRun, view);
  if (cause === undefined) return records;
  const missed = { outcome: 'missed', cause } as const;
  const relabelled = afterLastRun.map((one) =>
    isBehindActiveRun(one) || isBehindStuckRun(one) ? { ...one, ...missed } : one,
  );
  return [...records.slice(0, lastRunIndex + 1), ...relabelled];
}
