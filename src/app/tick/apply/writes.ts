/** The single writes from which applying a change set is built. */

import type { AppliedChange } from '#core/change/applied.ts';
import type { RetentionChanges, ScheduleChanges } from '#core/change/change-set.ts';
import type {
  AnnotateChange,
  ApplyChange,
  Change,
  CreateChange,
  OrderChange,
  OrderCreate,
} from '#core/model/change.ts';
import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';
import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Store, WriteFailure, WriteResult } from '#store/port.ts';

/** Protects a schedule's finished runs from deletion in this tick. With `slot`, it protects only that slot's runs. */
export interface RunProtection {
  readonly why: string;
  readonly slot?: Instant;
}

/** Why a change was not made. */
export type Reason = Pick<AppliedChange, 'cause'> & { readonly message: string };

/** The state of applying the changes of one schedule, retention policy or order. */
export interface Progress<Owner = ScheduleChanges | RetentionChanges> {
  readonly store: Store;
  readonly reconciliation: Reconciliation;
  readonly owner: Owner;
  readonly applied: AppliedChange[];
  readonly diagnostics: Diagnostic[];
  /** Set when writing must stop. Shared by the whole change set. */
  readonly halt: { reason: string | undefined };
  /** By schedule UID. Shared by the whole change set. */
  readonly protectedRuns: Map<string, RunProtection>;
  /** Checked before every write. */
  readonly stopReason: () => Reason | undefined;
  /** Checked before every write that can wait for a later tick. */
  readonly cleanupStop: () => Reason | undefined;
}

export function recordChange(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  state: AppliedChange['state'],
  reason?: Reason | string,
): void {
  const details = typeof reason === 'string' ? { message: reason } : reason;
  progress.applied.push({ change, state, ...details });
}

export function reportWriteProblem(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  code: DiagnosticCode & ('WriteFailed' | 'NameTaken' | 'ChangedMeanwhile'),
  { message, fix }: Pick<WriteFailure, 'message' | 'fix'>,
): void {
  progress.diagnostics.push({
    code,
    severity: code === 'ChangedMeanwhile' ? 'warning' : 'error',
    object: change.key,
    what: `${change.verb} of ${change.key.kind} ${change.key.name}: ${message}`,
    ...(fix === undefined ? {} : { fix }),
  });
}

/** Records a failed write. Losing the store's lock stops all further writes. */
export function failWrite(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  failure: WriteFailure,
): void {
  const { kind, message } = failure;
  if (kind === 'lost') progress.halt.reason ??= message;
  recordChange(progress, change, 'failed', failure.isAbandoned ? { message, cause: 'abandoned' } : message);
  reportWriteProblem(progress, change, kind === 'conflict' ? 'ChangedMeanwhile' : 'WriteFailed', failure);
}

/** Records a write's result, counting a deleted object as success. Returns the error message, if any. */
export function recordWrite(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  result: WriteResult,
): string | undefined {
  if (result.ok) recordChange(progress, change, 'done');
  else if (result.failure.kind === 'gone') recordChange(progress, change, 'unnecessary', 'already deleted');
  else {
    failWrite(progress, change, result.failure);
    return result.failure.message;
  }
  return undefined;
}

/** Records the change as skipped if writing must stop. Returns whether it did. */
export function skipIfStopped(progress: Progress<unknown>, change: Change | OrderChange): boolean {
  const reason = progress.stopReason();
  if (reason !== undefined) recordChange(progress, change, 'skipped', reason);
  return reason !== undefined;
}

/** Writes annotations. A conflict is not retried, because the next tick plans the change again. */
export async function applyAnnotate(progress: Progress, change: AnnotateChange): Promise<void> {
  if (skipIfStopped(progress, change)) return;
  const { type, key, precondition, annotations } = change;
  recordWrite(progress, change, await progress.store.annotate(type, key, precondition, annotations));
}

/** Events are best effort. A rejected event is reported but does not fail the tick. */
export async function applyEvent(progress: Progress<unknown>, change: Change): Promise<void> {
  if (change.verb !== 'event' || skipIfStopped(progress, change)) return;
  const result = await progress.store.create(EVENT, change.object);
  if (result.ok) recordChange(progress, change, 'done');
  else if (result.failure.kind === 'exists') recordChange(progress, change, 'unnecessary', 'already emitted');
  else recordChange(progress, change, 'failed', result.failure.message);
}

type Creation =
  | { readonly state: 'created' | 'found'; readonly object: KubeObject }
  | { readonly state: 'taken'; readonly object: KubeObject; readonly message: string }
  | { readonly state: 'failed'; readonly failure: WriteFailure };

interface CreateOptions {
  /** Whether an existing object with this name is the intended one. */
  readonly isWanted: (existing: KubeObject) => boolean;
  /** Default: the object of the change. */
  readonly object?: KubeObject;
  /** Created instead, if admission rejects the object. */
  readonly ifRejected?: KubeObject | undefined;
  readonly foundText?: string;
  readonly takenText?: string;
}

/** A policy chooses its own status and message. Only a quota is known not to depend on the object's fields. */
function isRejectedByPolicy(result: WriteResult): boolean {
  if (result.ok || result.failure.message.includes('exceeded quota')) return false;
  return result.failure.kind === 'forbidden' || result.failure.kind === 'invalid';
}

/** Creates an object and records the result. AlreadyExists is a success only if the existing object is the intended one. */
export async function createOnce(
  progress: Progress<unknown>,
  change: CreateChange | OrderCreate,
  { isWanted, object = change.object, ifRejected, ...texts }: CreateOptions,
): Promise<Creation> {
  const { foundText = 'already exists', takenText = 'has another owner' } = texts;
  const { type, key } = change;
  const failed = (failure: WriteFailure): Creation => {
    failWrite(progress, change, failure);
    return { state: 'failed', failure };
  };
  let result = await progress.store.create(type, object);
  if (ifRejected !== undefined && isRejectedByPolicy(result))
    result = await progress.store.create(type, ifRejected);
  if (result.ok) {
    recordChange(progress, change, 'done');
    return { state: 'created', object: result.object };
  }
  if (result.failure.kind !== 'exists') return failed(result.failure);
  const read = await progress.store.get(type, key);
  if (read.state === 'failed') return failed({ kind: 'transient', message: read.message });
  if (read.state === 'missing')
    return failed({ kind: 'transient', message: `${key.name} was deleted during the create` });
  if (isWanted(read.object)) {
    recordChange(progress, change, 'unnecessary', foundText);
    return read;
  }
  const message = `${key.name} already exists and ${takenText}`;
  recordChange(progress, change, 'failed', { message, cause: 'nameTaken' });
  reportWriteProblem(progress, change, 'NameTaken', { message });
  return { state: 'taken', object: read.object, message };
}

interface StatusWrite extends Pick<ApplyChange, 'type' | 'key' | 'precondition' | 'fields' | 'before'> {
  readonly read: KubeObject | undefined;
  readonly force?: boolean;
  /** Annotations to write with the status. Null removes one. */
  readonly annotations?: Readonly<Record<string, string | null>> | undefined;
}

/** Splits the annotations into those to write, and the current values of those to remove. */
function splitAnnotations({ annotations, read }: StatusWrite) {
  const wanted: Record<string, string> = {};
  const leaving: Record<string, string> = {};
  for (const [name, text] of Object.entries(annotations ?? {})) {
    const current = read?.metadata.annotations?.[name];
    if (text !== null) wanted[name] = text;
    else if (current !== undefined) leaving[name] = current;
  }
  return { wanted: annotations && wanted, leaving };
}

/**
 * Server-side apply removes only fields that the manager owns. If the object has no field managers, a first
 * apply takes ownership of the fields to be removed.
 */
export async function writeStatus(store: Store, write: StatusWrite): Promise<WriteResult> {
  const { type, key, precondition, fields, before, read, force } = write;
  const managers = read?.metadata.managedFields ?? [];
  const { wanted, leaving } = splitAnnotations(write);
  const leaves =
    Object.keys(before).some((field) => !Object.hasOwn(fields, field)) || Object.keys(leaving).length > 0;
  if (managers.length > 0 || !leaves)
    return store.applyStatus(type, key, precondition, fields, wanted, force);
  const all = wanted === undefined ? undefined : { ...leaving, ...wanted };
  const taken = await store.applyStatus(type, key, precondition, { ...before, ...fields }, all);
  if (!taken.ok) return taken;
  const { resourceVersion = '' } = taken.object.metadata;
  return store.applyStatus(type, key, { ...precondition, resourceVersion }, fields, wanted);
}
