import type { DeleteChange, Precondition } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { DeleteOutcome } from '#core/run/outcome.ts';
import type { WriteResult } from '#store/port.ts';
import { failWrite, type Progress, recordChange, reportWriteProblem } from './apply-progress.ts';

/** After a conflict, rereads the object once, and retries if it has the same UID and should still be deleted. */
export async function applyDelete(progress: Progress, change: DeleteChange): Promise<DeleteOutcome> {
  const stopped = progress.stopReason();
  if (stopped !== undefined) {
    recordChange(progress, change, 'skipped', stopped);
    return { state: 'skipped' };
  }
  const first = await markAndDelete(progress, change, change.precondition);
  return !first.ok && first.failure.kind === 'conflict'
    ? deleteChanged(progress, change)
    : recordDelete(progress, change, first);
}

/** Annotates the object first, and then deletes it with the resulting resourceVersion. */
async function markAndDelete(
  { store }: Progress,
  { type, key, marks }: DeleteChange,
  precondition: Precondition,
): Promise<WriteResult> {
  if (marks === undefined) return store.delete(type, key, precondition);
  const marked = await store.annotate(type, key, precondition, marks);
  if (!marked.ok) return marked;
  const { resourceVersion = '' } = marked.object.metadata;
  return store.delete(type, key, { uid: precondition.uid, resourceVersion });
}

function recordDelete(progress: Progress, change: DeleteChange, result: WriteResult): DeleteOutcome {
  if (result.ok) {
    recordChange(progress, change, 'done');
    return { state: 'deleted' };
  }
  if (result.failure.kind === 'gone') return gone(progress, change);
  failWrite(progress, change, result.failure);
  const { kind, message } = result.failure;
  const lasting = kind === 'forbidden' || kind === 'invalid';
  return { state: 'failed', message, ...(lasting ? { refused: true } : {}) };
}

function gone(progress: Progress, change: DeleteChange): DeleteOutcome {
  recordChange(progress, change, 'unnecessary', 'already deleted');
  return { state: 'gone' };
}

async function deleteChanged(progress: Progress, change: DeleteChange): Promise<DeleteOutcome> {
  const read = await progress.store.get(change.type, change.key);
  if (read.state === 'missing') return gone(progress, change);
  if (read.state === 'failed') {
    return recordDelete(progress, change, {
      ok: false,
      failure: { kind: 'transient', message: read.message },
    });
  }
  const { uid = '', resourceVersion = '' } = read.object.metadata;
  const action = uid === change.precondition.uid ? recheckDelete(progress, change, read.object) : 'over';
  switch (action) {
    case 'delete':
      return recordDelete(progress, change, await markAndDelete(progress, change, { uid, resourceVersion }));
    case 'leaving':
      recordChange(progress, change, 'unnecessary', 'already being deleted');
      return { state: 'gone' };
    case 'over': {
      const message = 'not deleted because it changed during the tick';
      recordChange(progress, change, 'unnecessary', message);
      reportWriteProblem(progress, change, 'ChangedMeanwhile', { message });
      return { state: 'changed', message };
    }
    case 'blocked': {
      const message = 'not deleted because it changed to an unknown phase';
      failWrite(progress, change, { kind: 'conflict', message });
      return { state: 'failed', message };
    }
  }
}

/**
 * Rechecks a delete against the current object. A run is replaced only while it is unfinished, and pruned
 * only while its kind allows it. A run in an unknown phase is neither deleted nor replaced.
 */
export function recheckDelete(
  progress: Progress,
  change: DeleteChange,
  fresh: KubeObject,
): 'delete' | 'leaving' | 'over' | 'blocked' {
  const replaced = change.reason === 'Replaced';
  if (fresh.metadata.deletionTimestamp !== undefined) return 'leaving';
  if (!replaced) return progress.reconciliation.mayPrune(change, fresh) ? 'delete' : 'over';
  switch (progress.reconciliation.phaseOf(change, fresh)) {
    case 'succeeded':
    case 'failed':
    case 'inert':
      return 'over';
    case 'pending':
    case 'running':
      return 'delete';
    case 'unknown':
      return 'blocked';
  }
}
