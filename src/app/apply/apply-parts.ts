import type { OrderChanges } from '#core/change/change-set.ts';
import type { OrderStep, PartStep } from '#core/kind/driver.ts';
import type { OrderDelete, OrderRelease, Precondition } from '#core/model/change.ts';
import { preconditionOf } from '#core/model/change.ts';
import { keyId } from '#core/object/key.ts';
import { inLanes } from '#store/in-lanes.ts';
import type { Store, WriteResult } from '#store/port.ts';
import { type Progress, recordChange, recordWrite } from './apply-progress.ts';
import { createOnce } from './create-once.ts';

type PartProgress = Progress<OrderChanges>;

/** Tracks the writes to an order's parts, such as the pods of a managed Job. */
export interface Parts {
  /** The latest version of each written part, by `keyId`. */
  readonly versions: Map<string, Precondition>;
  /** The parts that could not be created. */
  readonly missing: {
    readonly step: Extract<PartStep, { readonly verb: 'add' }>;
    readonly message: string;
  }[];
}

function isPart(step: OrderStep | undefined): step is PartStep {
  return step?.verb === 'add' || step?.verb === 'free' || step?.verb === 'remove';
}

/** The consecutive steps from `start` that belong to one batch. */
export function batchAt(steps: readonly OrderStep[], start: number): readonly PartStep[] {
  const first = steps[start];
  if (!isPart(first)) return [];
  const batch: PartStep[] = [];
  for (const step of steps.slice(start)) {
    if (!isPart(step) || step.verb !== first.verb || step.batch !== first.batch) break;
    batch.push(step);
  }
  return batch;
}

const CUT_SHORT = 'an earlier create failed';

/**
 * Writes one batch concurrently, and records the results in step order.
 * @returns whether to continue
 */
export async function applyBatch(
  progress: PartProgress,
  batch: readonly PartStep[],
  parts: Parts,
): Promise<boolean> {
  const isAdding = batch[0]?.verb === 'add';
  const isCutShort = isAdding && parts.missing.length > 0;
  const written = await inLanes(batch, progress.store.writesAtOnce, async (step) => {
    const own: PartProgress = { ...progress, applied: [], diagnostics: [] };
    const left = progress.stopReason() ?? (isCutShort ? CUT_SHORT : undefined);
    if (left !== undefined) recordChange(own, step.change, 'skipped', left);
    return { step, own, fault: left ?? (await applyPart(own, step, parts)) };
  });
  for (const { step, own, fault: problem } of written) {
    progress.applied.push(...own.applied);
    progress.diagnostics.push(...own.diagnostics);
    if (problem !== undefined && step.verb === 'add') parts.missing.push({ step, message: problem });
  }
  return isAdding || written.every(({ fault: problem }) => problem === undefined);
}

/** @returns the error message if the step failed */
async function applyPart(
  progress: PartProgress,
  step: PartStep,
  { versions }: Parts,
): Promise<string | undefined> {
  if (step.verb !== 'add') return end(progress, step, versions);
  const result = await createOnce(progress, step.change, step);
  if (result.state === 'taken') return result.message;
  return result.state === 'failed' ? result.failure.message : undefined;
}

/** Removes finalizers from an object, or deletes it. */
export function releaseOrDelete(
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

/** After a conflict, rereads the part once, and retries if the step still applies. */
async function end(
  progress: PartProgress,
  { change, isStill }: Extract<PartStep, { readonly verb: 'free' | 'remove' }>,
  versions: Parts['versions'],
): Promise<string | undefined> {
  const { store } = progress;
  const { type, key } = change;
  const precondition = versions.get(keyId(key)) ?? change.precondition;
  let result = await releaseOrDelete(store, change, precondition);
  if (!result.ok && result.failure.kind === 'conflict') {
    const read = await store.get(type, key);
    if (
      read.state === 'missing' ||
      (read.state === 'found' && read.object.metadata.uid !== precondition.uid)
    ) {
      recordChange(progress, change, 'unnecessary', 'already deleted');
      return undefined;
    }
    if (read.state === 'found' && isStill(read.object))
      result = await releaseOrDelete(store, change, preconditionOf(read.object));
  }
  if (result.ok) versions.set(keyId(key), preconditionOf(result.object));
  return recordWrite(progress, change, result);
}
