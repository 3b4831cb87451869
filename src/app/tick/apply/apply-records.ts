/** Writes the annotations in which ticks keep what a schedule's status has no field for. */

import { isAfterResultChange } from '#core/after/result-record.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import { nextSlotChange } from '#core/decide/next-slot-change.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { isNextSlotChange, recordedNextSlot } from '#core/kind/next-slot-record.ts';
import { type AnnotateChange, type ApplyChange, preconditionOf } from '#core/model/change.ts';
import type { Store, WriteResult } from '#store/port.ts';
import { type Progress, recordChange, recordWrite, skipIfStopped } from './writes.ts';

/** Only the uid is a precondition, because the status write has changed the resourceVersion. */
async function writeRecord(store: Store, kind: ScheduleKind, change: AnnotateChange): Promise<WriteResult> {
  const { type, key, precondition, annotations } = change;
  const { uid } = precondition;
  // Ticks may patch only the status of a kind that has a native scheduler.
  const written = kind.rules.handover
    ? store.annotateThroughStatus?.(type, key, uid, annotations)
    : store.mergePatch?.(type, key, uid, { metadata: { annotations } });
  if (written !== undefined) return written;
  const read = await store.get(type, key);
  const current = read.state === 'found' ? preconditionOf(read.object) : precondition;
  return store.annotate(type, key, { ...current, uid }, annotations);
}

/**
 * Writes the next-slot record. It follows the real outcome, so a slot that failed to start stays due.
 * @param status the status, if this tick has written it
 */
export async function applyNextSlot(
  progress: Progress,
  schedule: ScheduleChanges,
  status: ApplyChange | undefined,
): Promise<void> {
  const entry = decidedEntry(progress.reconciliation, schedule.key);
  if (entry === undefined || schedule.backfill) return;
  const change = nextSlotChange(entry, status);
  if (change === undefined) {
    const planned = schedule.changes.find(isNextSlotChange);
    if (planned !== undefined)
      recordChange(progress, planned, 'unnecessary', 'the status was not written as planned');
    return;
  }
  // After an upgrade, every handed-over CronJob lacks the record. Without a calendar, it can wait for a later tick.
  const { object, timing } = entry.schedule;
  const canWait = timing.calendar === undefined && recordedNextSlot(object) === undefined;
  if (skipIfStopped(canWait ? { ...progress, stopReason: progress.cleanupStop } : progress, change)) return;
  recordWrite(progress, change, await writeRecord(progress.store, entry.kind, change));
}

/** Writes what this tick has seen of a follower's predecessor. */
export async function applyAfterResult(progress: Progress, { key, changes }: ScheduleChanges): Promise<void> {
  const change = changes.find(isAfterResultChange);
  if (change?.verb !== 'annotate') return;
  const entry = decidedEntry(progress.reconciliation, key);
  if (entry === undefined || skipIfStopped(progress, change)) return;
  recordWrite(progress, change, await writeRecord(progress.store, entry.kind, change));
}
