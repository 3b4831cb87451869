/** Applies a tick's deletes. */

import type { DeleteChange, Precondition } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { DeleteOutcome } from '#core/run/outcome.ts';
import type { WriteFailure, WriteResult } from '#store/port.ts';
import { failWrite, type Progress, recordChange, reportWriteProblem, skipIfStopped } from './writes.ts';

const UNKNOWN_PHASE: WriteFailure = {
  kind: 'conflict',
  message: 'not deleted because it changed to an unknown phase',
};

/** After a conflict, rereads the object once, and retries if it has the same UID and should still be deleted. */
export async function applyDelete(progress: Progress, change: DeleteChange): Promise<DeleteOutcome> {
  if (skipIfStopped(progress, change)) return { state: 'skipped' };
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
  return result.failure.kind === 'gone'
    ? gone(progress, change)
    : failDelete(progress, change, result.failure);
}

function failDelete(progress: Progress, change: DeleteChange, failure: WriteFailure): DeleteOutcome {
  failWrite(progress, change, failure);
  const { kind, message } = failure;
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
  if (read.state === 'failed')
    return failDelete(progress, change, { kind: 'transient', message: read.message });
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
    case 'blocked':
      return failDelete(progress, change, UNKNOWN_PHASE);
  }
}

/**
 * Rechecks a delete against the current object. A run is replaced only while it is unfinished, and pruned
 * only while its kind allows it. A run in an unknown phase is neither deleted nor replaced.
 */
function recheckDelete(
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

/** A run to be replaced, and the workload that executes it. */
interface ReplacedRun {
  readonly workload: DeleteChange | undefined;
  readonly run: DeleteChange;
}

/** In the change set, a workload comes directly before its run. */
function replacedRunsOf(changes: readonly DeleteChange[]): readonly ReplacedRun[] {
  const replacedRuns: ReplacedRun[] = [];
  let workload: DeleteChange | undefined;
  for (const [index, change] of changes.entries()) {
    const next = changes[index + 1];
    const isWorkload = workload === undefined && change.marks === undefined && next?.marks !== undefined;
    if (isWorkload) workload = change;
    else {
      replacedRuns.push({ workload, run: change });
      workload = undefined;
    }
  }
  return replacedRuns;
}

/** Stops at the first failed delete, because the replacement will not start. */
export async function deleteReplacedRuns(
  progress: Progress,
  changes: readonly DeleteChange[],
): Promise<readonly DeleteOutcome[]> {
  const outcomes: DeleteOutcome[] = [];
  for (const replaced of replacedRunsOf(changes)) {
    const failed = outcomes.some(({ state }) => state === 'failed' || state === 'skipped');
    const message = 'another run to be replaced could not be deleted';
    if (failed) outcomes.push(...skipBoth(progress, replaced, { state: 'skipped' }, message));
    else outcomes.push(...(await deleteReplacedRun(progress, replaced)));
  }
  return outcomes;
}

async function deleteReplacedRun(
  progress: Progress,
  replaced: ReplacedRun,
): Promise<readonly DeleteOutcome[]> {
  const { workload, run } = replaced;
  if (workload === undefined) return [await applyDelete(progress, run)];
  if (progress.stopReason() !== undefined)
    return [await applyDelete(progress, workload), await applyDelete(progress, run)];
  const outcomes = await recheckRun(progress, replaced);
  if (outcomes !== undefined) return outcomes;
  const first = await applyDelete(progress, workload);
  if (first.state === 'failed' || first.state === 'skipped')
    return [first, ...skip(progress, run, { state: 'skipped' }, 'its workload could not be stopped')];
  // The workload has finished, so the run is about to report its result.
  const message = 'its workload has already finished';
  if (first.state === 'changed')
    return [first, ...skip(progress, run, { state: 'changed', message }, message)];
  return [first, await applyDelete(progress, run)];
}

/** Rereads the run before its workload is stopped. Returns outcomes if the run must be left alone. */
async function recheckRun(
  progress: Progress,
  replaced: ReplacedRun,
): Promise<readonly DeleteOutcome[] | undefined> {
  const { run } = replaced;
  const read = await progress.store.get(run.type, run.key);
  if (read.state === 'missing') return skipBoth(progress, replaced, { state: 'gone' }, 'already deleted');
  const fail = (failure: WriteFailure): readonly DeleteOutcome[] => {
    const failed = failDelete(progress, run, failure);
    return [...skip(progress, replaced.workload, { state: 'skipped' }, failure.message), failed];
  };
  if (read.state === 'failed') return fail({ kind: 'transient', message: read.message });
  const same = read.object.metadata.uid === run.precondition.uid;
  switch (same ? recheckDelete(progress, run, read.object) : 'over') {
    case 'delete':
      return undefined;
    case 'leaving':
      return skipBoth(progress, replaced, { state: 'gone' }, 'already being deleted');
    case 'over': {
      const message = 'not deleted because it changed during the tick';
      reportWriteProblem(progress, run, 'ChangedMeanwhile', { message });
      return skipBoth(progress, replaced, { state: 'changed', message }, message);
    }
    case 'blocked':
      return fail(UNKNOWN_PHASE);
  }
}

function skip(
  progress: Progress,
  change: DeleteChange | undefined,
  outcome: DeleteOutcome,
  message: string,
): readonly DeleteOutcome[] {
  if (change === undefined) return [];
  recordChange(progress, change, outcome.state === 'skipped' ? 'skipped' : 'unnecessary', message);
  return [outcome];
}

function skipBoth(
  progress: Progress,
  { workload, run }: ReplacedRun,
  outcome: DeleteOutcome,
  message: string,
): readonly DeleteOutcome[] {
  return [...skip(progress, workload, outcome, message), ...skip(progress, run, outcome, message)];
}
