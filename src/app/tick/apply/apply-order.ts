/** Applies the steps that a tick has decided for one order. */

import type { AppliedOrder } from '#core/change/applied.ts';
import type { OrderChanges } from '#core/change/change-set.ts';
import { eventChange } from '#core/change/event.ts';
import type { OrderEnd, OrderPlan, OrderStep } from '#core/kind/driver.ts';
import {
  type EventChange,
  type OrderApply,
  type OrderChange,
  type OrderCreate,
  type OrderDelete,
  type OrderRelease,
  type Precondition,
  preconditionOf,
} from '#core/model/change.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { asObject } from '#core/object/value-at.ts';
import type { WriteFailure, WriteResult } from '#store/port.ts';
import { applyPodBatch, type PodWrites, podBatchAt, removeFinalizersOrDelete } from './apply-pods.ts';
import {
  applyEvent,
  createOnce,
  failWrite,
  type Progress,
  recordChange,
  recordWrite,
  skipIfStopped,
  writeStatus,
} from './writes.ts';

/** The state of applying one order's changes. */
interface OrderProgress {
  readonly progress: Progress<OrderChanges>;
  readonly work: OrderPlan;
  /** The order's version after the latest write. */
  version: Precondition;
  /** The status fields of the latest status write. */
  written: JsonObject;
  /** The object that the latest create returned or found. */
  made?: KubeObject;
  readonly parts: PodWrites;
  /** Set if a rejected write ends the order early. It is recorded in place of the remaining writes. */
  end?: OrderEnd | undefined;
}

/**
 * Applies an order's steps in sequence. A failed write leaves the remaining steps to the next tick. A
 * permanent rejection ends the order.
 */
export async function applyOrder(progress: Progress<OrderChanges>, work: OrderPlan): Promise<AppliedOrder> {
  const changes = progress.owner;
  const { uid, resourceVersion } = changes;
  const order: OrderProgress = {
    progress,
    work,
    version: { uid, resourceVersion },
    written: {},
    parts: { versions: new Map(), missing: [] },
  };
  await applySteps(order, changes);
  const { end } = order;
  const isEnded = end !== undefined && (await endOrder(order, changes, end));
  const { state, reason } = isEnded ? end : work;
  return { work: changes, state, ...(reason === undefined ? {} : { reason }), applied: progress.applied };
}

async function applySteps(order: OrderProgress, { changes }: OrderChanges): Promise<void> {
  const { progress, work } = order;
  let halted: string | undefined;
  let index = 0;
  for (;;) {
    const change = changes[index];
    if (change === undefined) break;
    const reason = halted ?? progress.stopReason();
    const batch = reason === undefined ? podBatchAt(work.steps, index) : [];
    const write = () =>
      batch.length > 0
        ? applyPodBatch(progress, batch, order.parts)
        : applyStep(order, change, work.steps[index]);
    if (reason !== undefined) recordChange(progress, change, 'skipped', reason);
    else if (!(await write())) halted = order.end?.detail ?? 'an earlier write failed';
    index += Math.max(1, batch.length);
  }
  // Only the first pod that could not be created gets an event.
  const [first] = order.parts.missing;
  if (first && halted === undefined && progress.stopReason() === undefined)
    await emit(order, first.step.failed(first.message));
}

/** Skips the event if some pods could not be created, because it would report them as created. */
async function emitEvent({ progress, parts }: OrderProgress, change: EventChange): Promise<true> {
  if (parts.missing.length === 0) await applyEvent(progress, change);
  else recordChange(progress, change, 'skipped', 'some objects could not be created');
  return true;
}

/** Emits an event that the plan does not include. */
async function emit({ progress, work }: OrderProgress, event: OrderEnd['event']): Promise<void> {
  const { emitsEvents, changeSet } = progress.reconciliation;
  if (emitsEvents) await applyEvent(progress, eventChange(work.source.object, event, changeSet.now));
}

/** @returns whether to continue */
function applyStep(order: OrderProgress, change: OrderChange, step: OrderStep | undefined): Promise<boolean> {
  switch (change.verb) {
    case 'event':
      return emitEvent(order, change);
    case 'create':
      return applyCreate(order, change, step);
    case 'apply':
      return change.precondition === undefined
        ? applyCreatedStatus(order, change)
        : applyOwnStatus(order, adjustedStatus(order, change, step), step?.verb === 'apply' && step.optional);
    case 'annotate':
      return step?.verb === 'annotate' ? applyAnnotation(order, step) : Promise.resolve(false);
    case 'release':
      return applyEnd(order, change, change.precondition);
    case 'delete':
      // The precondition prevents deleting an order that has changed since it was read.
      return applyEnd(order, change, order.version, step?.verb === 'delete' && step.optional);
  }
}

/** Corrects the planned status for the pods that could not be created. */
function adjustedStatus(
  { parts }: OrderProgress,
  change: OrderApply,
  step: OrderStep | undefined,
): OrderApply {
  const missing = parts.missing.length;
  if (missing === 0 || step?.verb !== 'apply' || step.without === undefined) return change;
  return { ...change, fields: step.without(missing) };
}

/** Warns about an optional write that a role or a policy denies. Returns whether it was denied. */
function skipIfDenied(
  progress: Progress<OrderChanges>,
  change: OrderChange,
  { kind, message }: WriteFailure,
  what: string,
): boolean {
  if (kind !== 'forbidden' && kind !== 'invalid') return false;
  recordChange(progress, change, 'unnecessary', 'denied; continuing without it');
  progress.diagnostics.push({
    code: 'WriteFailed',
    severity: 'warning',
    object: change.key,
    what: `${what}: ${message}`,
    fix: "apply this version's roles and admission policies",
  });
  return true;
}

async function applyAnnotation(
  order: OrderProgress,
  { change, isStill, optional }: Extract<OrderStep, { readonly verb: 'annotate' }>,
): Promise<boolean> {
  const { progress } = order;
  const { store } = progress;
  const { type, key, precondition, annotations, labels } = change;
  const isOwn = precondition.uid === order.version.uid;
  let result = await store.annotate(type, key, isOwn ? order.version : precondition, annotations, labels);
  if (!result.ok && result.failure.kind === 'conflict' && isStill !== undefined) {
    const read = await store.get(type, key);
    if (read.state === 'found' && read.object.metadata.uid === precondition.uid && isStill(read.object))
      result = await store.annotate(type, key, preconditionOf(read.object), annotations, labels);
  }
  const what = `${Object.keys({ ...annotations, ...labels }).join(', ')} was not written`;
  if (optional && !result.ok && skipIfDenied(progress, change, result.failure, what)) return true;
  if (result.ok && isOwn) order.version = preconditionOf(result.object);
  return record(progress, change, result);
}

async function applyOwnStatus(order: OrderProgress, change: OrderApply, optional = false): Promise<boolean> {
  const { progress, work, version } = order;
  const { type, key, fields, before, annotations } = change;
  const write = { type, key, precondition: version, fields, before, annotations };
  const result = await writeStatus(progress.store, { ...write, read: work.source.object });
  if (!result.ok && optional && result.failure.kind === 'gone') {
    recordChange(progress, change, 'unnecessary', 'no status subresource');
    return true;
  }
  if (result.ok) {
    order.version = preconditionOf(result.object);
    order.written = fields;
  }
  return record(progress, change, result);
}

/** If the CRD has no status subresource, the create has already stored the status. */
async function applyCreatedStatus({ progress, made }: OrderProgress, change: OrderApply): Promise<boolean> {
  if (made === undefined) {
    recordChange(progress, change, 'skipped', 'the object was not created');
    return false;
  }
  const { type, key, fields } = change;
  if (hasFields(asObject(made.status), fields)) {
    recordChange(progress, change, 'unnecessary', 'already up to date');
    return true;
  }
  return record(progress, change, await progress.store.applyStatus(type, key, preconditionOf(made), fields));
}

function hasFields(status: JsonObject, fields: JsonObject): boolean {
  return Object.entries(fields).every(([field, value]) => sameValue(status[field], value));
}

async function applyEnd(
  { progress }: OrderProgress,
  change: OrderRelease | OrderDelete,
  precondition: Precondition,
  optional = false,
): Promise<boolean> {
  const result = await removeFinalizersOrDelete(progress.store, change, precondition);
  if (optional && !result.ok && skipIfDenied(progress, change, result.failure, 'it was not deleted'))
    return true;
  return recordWrite(progress, change, result) === undefined;
}

/** Records the result of a write, and returns whether it succeeded. */
function record(progress: Progress<OrderChanges>, change: OrderChange, result: WriteResult): boolean {
  if (result.ok) recordChange(progress, change, 'done');
  else failWrite(progress, change, result.failure);
  return result.ok;
}

async function applyCreate(
  order: OrderProgress,
  change: OrderCreate,
  step: OrderStep | undefined,
): Promise<boolean> {
  const create = step?.verb === 'create' ? step : undefined;
  const result = await createOnce(order.progress, change, {
    isWanted: (one) => create?.isWanted(one) ?? false,
  });
  if (result.state === 'failed') {
    const { kind, message } = result.failure;
    if (kind === 'forbidden' || kind === 'invalid') order.end = create?.refused(message, kind);
    else order.end = create?.unconfirmed?.(message);
  } else if (result.state === 'taken') order.end = create?.taken(result.object);
  else order.made = result.object;
  return result.state === 'created' || result.state === 'found';
}

/** Writes the status of an order that ended early. Returns whether that status is now stored. */
async function endOrder(order: OrderProgress, changes: OrderChanges, end: OrderEnd): Promise<boolean> {
  const { progress, work, version, written } = order;
  const { object } = work.source;

  // A repeated rejection is already recorded.
  if (hasFields({ ...asObject(object.status), ...written }, end.status)) return true;
  const change: OrderApply = {
    verb: 'apply',
    type: changes.type,
    key: changes.key,
    reason: 'StatusChanged',
    precondition: version,
    fields: end.status,
    before: written,
  };
  if (skipIfStopped(progress, change) || !(await applyOwnStatus(order, change))) return false;
  await emit(order, end.event);
  return true;
}
