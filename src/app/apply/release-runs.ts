import type { Entry } from '#core/decide/settle.ts';
import { slotStillDue } from '#core/decide/still-due.ts';
import {
  isUnrecorded,
  leftoverUnrecordedRuns,
  markRecordedChange,
  markRecordedPatch,
} from '#core/kind/unrecorded.ts';
import type { AnnotateChange, Change } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import type { CreateOutcome } from '#core/run/outcome.ts';
import { type Progress, recordChange, recordWrite } from './apply-progress.ts';

/** A run whose owner reference or other fields are withheld until the status records its slot. */
export interface PendingRunRelease {
  readonly run: KubeObject;
  /** The planned change. Undefined for a run created in this tick, whose patch is reported with its create. */
  readonly planned: AnnotateChange | undefined;
}

function isRelease(change: Change): change is AnnotateChange {
  return change.verb === 'annotate' && change.reason === 'Recorded';
}

export function runsToRelease(
  { schedule }: Progress,
  { runs, decision }: Entry,
  creates: readonly CreateOutcome[],
): readonly PendingRunRelease[] {
  const changes: readonly Change[] = schedule.changes;
  const due = slotStillDue(decision, creates);
  const left = leftoverUnrecordedRuns(runs, due).flatMap((run) => {
    const planned = changes.filter(isRelease).find(({ key }) => key.name === run.metadata.name);
    return planned === undefined ? [] : [{ run, planned }];
  });
  const created = due === undefined ? creates.flatMap((one) => ('object' in one ? [one.object] : [])) : [];
  return [...left, ...created.filter(isUnrecorded).map((run) => ({ run, planned: undefined }))];
}

/** Whether one of the runs still lacks its owner reference, which hides it from the native controller. */
export function hasRunWithoutOwner(releases: readonly PendingRunRelease[]): boolean {
  return releases.some(({ run }) => controllerOf(run) === undefined);
}

/** @returns whether all runs were released. The next tick releases the others. */
export async function releaseRuns(
  progress: Progress,
  entry: Entry,
  releases: readonly PendingRunRelease[],
): Promise<boolean> {
  const { store } = progress;
  let isComplete = true;
  for (const { run, planned } of releases) {
    const change = planned ?? markRecordedChange(entry.kind, run);
    const stopped = progress.stopReason();
    if (stopped !== undefined) {
      recordChange(progress, change, 'skipped', stopped);
      isComplete = false;
      continue;
    }
    const { type, key, precondition, annotations } = change;
    const result = await (store.mergePatch?.(type, key, precondition.uid, markRecordedPatch(run, entry)) ??
      store.annotate(type, key, precondition, annotations));
    if (planned === undefined && (result.ok || result.failure.kind === 'gone')) continue;
    if (recordWrite(progress, change, result) !== undefined) isComplete = false;
  }
  return isComplete;
}
