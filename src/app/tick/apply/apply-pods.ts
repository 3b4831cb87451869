/** Applies a tick's writes to the pods of a managed Job. */

import type { OrderChanges } from '#core/change/change-set.ts';
import type { OrderStep, PartStep } from '#core/kind/driver.ts';
import {
  type OrderDelete,
  type OrderRelease,
  type Precondition,
  preconditionOf,
} from '#core/model/change.ts';
import { keyId } from '#core/object/key.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store, WriteResult } from '#store/port.ts';
import { createOnce, type Progress, recordChange, recordWrite } from './writes.ts';

type PodProgress = Progress<OrderChanges>;

/** Tracks the writes to the pods of a managed Job. */
export interface PodWrites {
  /** The latest version of each written pod, by `keyId`. */
  readonly versions: Map<string, Precondition>;
  /** The pods that could not be created. */
  readonly missing: {
    readonly step: Extract<PartStep, { readonly verb: 'add' }>;
    readonly message: string;
  }[];
}

function isPodStep(step: OrderStep | undefined): step is PartStep {
  return step?.verb === 'add' || step?.verb === 'free' || step?.verb === 'remove';
}

/** The consecutive steps from `start` that belong to one batch. */
export function podBatchAt(steps: readonly OrderStep[], start: number): readonly PartStep[] {
  const first = steps[start];
  if (!isPodStep(first)) return [];
  const batch: PartStep[] = [];
  for (const step of steps.slice(start)) {
    if (!isPodStep(step) || step.verb !== first.verb || step.batch !== first.batch) break;
    batch.push(step);
  }
  return batch;
}

const EARLIER_CREATE_FAILED = 'an earlier create failed';

/**
 * Writes one batch concurrently, and records the results in step order.
 * @returns whether to continue
 */
export async function applyPodBatch(
  progress: PodProgress,
  batch: readonly PartStep[],
  parts: PodWrites,
): Promise<boolean> {
  const isAdding = batch[0]?.verb === 'add';
  const isCutShort = isAdding && parts.missing.length > 0;
  const written = await mapLimited(batch, progress.store.writesAtOnce, async (step) => {
    const own: PodProgress = { ...progress, applied: [], diagnostics: [] };
    const skipReason = progress.stopReason() ?? (isCutShort ? { message: EARLIER_CREATE_FAILED } : undefined);
    if (skipReason !== undefined) recordChange(own, step.change, 'skipped', skipReason);
    return { step, own, fault: skipReason?.message ?? (await applyPodStep(own, step, parts)) };
  });
  for (const { step, own, fault: problem } of written) {
    progress.applied.push(...own.applied);
    progress.diagnostics.push(...own.diagnostics);
    if (problem !== undefined && step.verb === 'add') parts.missing.push({ step, message: problem });
  }
  return isAdding || written.every(({ fault: problem }) => problem === undefined);
}

/** @returns the error message if the step failed */
async function applyPodStep(
  progress: PodProgress,
  step: PartStep,
  { versions }: PodWrites,
): Promise<string | undefined> {
  if (step.verb !== 'add') return releaseOrDeletePod(progress, step, versions);
  const result = await createOnce(progress, step.change, step);
  if (result.state === 'taken') return result.message;
  return result.state === 'failed' ? result.failure.message : undefined;
}

/** Removes finalizers from an object, or deletes it. */
export function removeFinalizersOrDelete(
  store: Store,
  change: OrderRelease | OrderDelete,
  precondition: Precondition,
): Promise<WriteResult> {
  const { type, key } = change;
  switch (change.verb) {
    case 'release':
      return store.removeFinalizers(type, key, precondition, change.finalizers);
    case 'delete':
      return store.delete(type, key, precondition, change.foreground === true ? 'Foreground' : undefined);
  }
}

/** Removes a pod's finalizers or deletes it. After a conflict, rereads the pod and retries once if still needed. */
async function releaseOrDeletePod(
  progress: PodProgress,
  { change, isStill }: Extract<PartStep, { readonly verb: 'free' | 'remove' }>,
  versions: PodWrites['versions'],
): Promise<string | undefined> {
  const { store } = progress;
  const { type, key } = change;
  const precondition = versions.get(keyId(key)) ?? change.precondition;
  let result = await removeFinalizersOrDelete(store, change, precondition);
  if (!result.ok && result.failure.kind === 'conflict') {
    const read = await store.get(type, key);
    const isReplaced = read.state === 'found' && read.object.metadata.uid !== precondition.uid;
    if (read.state === 'missing' || isReplaced) {
      recordChange(progress, change, 'unnecessary', 'already deleted');
      return undefined;
    }
    if (read.state === 'found' && isStill(read.object))
      result = await removeFinalizersOrDelete(store, change, preconditionOf(read.object));
  }
  if (result.ok) versions.set(keyId(key), preconditionOf(result.object));
  return recordWrite(progress, change, result);
}
