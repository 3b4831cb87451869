import type { DeleteChange } from '#core/model/change.ts';
import type { DeleteOutcome } from '#core/run/outcome.ts';
import { applyDelete, recheckDelete } from './apply-delete.ts';
import { failWrite, type Progress, recordChange, reportWriteProblem } from './apply-progress.ts';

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
  if (workload === undefined || progress.stopReason() !== undefined) {
    const changes = workload === undefined ? [run] : [workload, run];
    return deleteInOrder(progress, changes);
  }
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

async function deleteInOrder(
  progress: Progress,
  changes: readonly DeleteChange[],
): Promise<readonly DeleteOutcome[]> {
  const outcomes: DeleteOutcome[] = [];
  for (const change of changes) outcomes.push(await applyDelete(progress, change));
  return outcomes;
}

/** Rereads the run before its workload is stopped. Returns outcomes if the run must be left alone. */
async function recheckRun(
  progress: Progress,
  replaced: ReplacedRun,
): Promise<readonly DeleteOutcome[] | undefined> {
  const { run } = replaced;
  const read = await progress.store.get(run.type, run.key);
  if (read.state === 'missing') return skipBoth(progress, replaced, { state: 'gone' }, 'already deleted');
  if (read.state === 'failed') {
    failWrite(progress, run, { kind: 'transient', message: read.message });
    const { message } = read;
    return [
      ...skip(progress, replaced.workload, { state: 'skipped' }, message),
      { state: 'failed', message },
    ];
  }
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
    case 'blocked': {
      const message = 'not deleted because it changed to an unknown phase';
      failWrite(progress, run, { kind: 'conflict', message });
      return [
        ...skip(progress, replaced.workload, { state: 'skipped' }, message),
        { state: 'failed', message },
      ];
    }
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
