/** Applies a tick's write of a schedule's status. */

import type { Entry } from '#core/decide/settle.ts';
import { allRunsExist, slotStillDue } from '#core/decide/still-due.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import { fallbackAnnotations, withAnnotatedAnchor } from '#core/kind/annotated-anchor.ts';
import { isHandedOver, writableFields } from '#core/kind/handover.ts';
import type { ScheduleKind, SettledSlot } from '#core/kind/kind.ts';
import type { KindRules } from '#core/kind/kind-rules.ts';
import {
  isUnrecorded,
  leftoverUnrecordedRuns,
  markRecordedChange,
  markRecordedPatch,
} from '#core/kind/unrecorded.ts';
import { type AnnotateChange, type ApplyChange, type Change, preconditionOf } from '#core/model/change.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import type { CreateOutcome } from '#core/run/outcome.ts';
import { baseCutoff } from '#core/slot/due-window.ts';
import type { Store, WriteFailure, WriteResult } from '#store/port.ts';
import { failWrite, type Progress, recordChange, recordWrite, skipIfStopped, writeStatus } from './writes.ts';

const MAX_RETRIES = 3;

/** Merges the change into a newer status. Returns undefined if another writer has recorded a slot. */
function rebase(
  kind: ScheduleKind,
  { before, fields }: ApplyChange,
  read: KubeObject,
  fresh: KubeObject,
): JsonObject | undefined {
  const status = isObject(fresh.status) ? fresh.status : {};
  const merged: Record<string, Json> = {};
  for (const field of writableFields(kind, read)) {
    const isShared = kind.rules.handover?.sharedFields.includes(field);
    if (!isShared && !sameValue(status[field], before[field])) return undefined;
    const value = sameValue(fields[field], before[field]) ? status[field] : fields[field];
    if (value !== undefined) merged[field] = value;
  }
  return merged;
}

/**
 * Writes the status of a handed-over schedule. The native controller owns the fields that it wrote last, so the
 * write is forced. That controller also reacts to the tick's creates and deletes, so conflicts are routine.
 * The slot is also recorded after a hand-back, unless the controller has already recorded one.
 */
async function writeSharedStatus(
  store: Store,
  kind: ScheduleKind,
  change: ApplyChange,
  read: KubeObject,
): Promise<WriteResult | 'handedBack'> {
  let result = await writeStatus(store, { ...change, read, force: true });
  for (let retry = 0; retry < MAX_RETRIES && !result.ok && result.failure.kind === 'conflict'; retry += 1) {
    const fresh = await store.get(change.type, change.key);
    if (fresh.state !== 'found' || fresh.object.metadata.uid !== read.metadata.uid) break;
    const fields = rebase(kind, change, read, fresh.object);
    if (fields === undefined) return isHandedOver(kind, fresh.object) ? result : 'handedBack';
    const precondition = preconditionOf(fresh.object);
    result = await writeStatus(store, { ...change, precondition, fields, read: fresh.object, force: true });
  }
  return result;
}

/**
 * Stores the anchor in an annotation if the installed CRD dropped its status field. Retries once after a conflict.
 * @param object the result of writing the status `fields`
 * @returns where the anchor is stored, or why storing it failed
 */
async function holdAnchor(
  store: Store,
  { type, key, fields }: ApplyChange,
  object: KubeObject,
  rules: KindRules,
): Promise<'status' | 'annotation' | WriteFailure> {
  const annotations = fallbackAnnotations(rules, fields, object);
  if (annotations === undefined) return 'status';
  const precondition = preconditionOf(object);
  const result = await store.annotate(type, key, precondition, annotations);
  if (result.ok) return 'annotation';
  const read = result.failure.kind === 'conflict' ? await store.get(type, key) : undefined;
  if (read?.state !== 'found' || read.object.metadata.uid !== precondition.uid) return result.failure;
  const still = fallbackAnnotations(rules, fields, read.object);
  if (still === undefined) return 'annotation';
  const again = await store.annotate(type, key, preconditionOf(read.object), still);
  return again.ok ? 'annotation' : again.failure;
}

export const HANDED_BACK_MESSAGE = 'the schedule was handed back during the tick';

/**
 * Writes the status if it changed, and then gives new runs the fields that were withheld until their slot was
 * recorded. Returns whether the whole status was written.
 */
export async function applyStatus(
  progress: Progress,
  change: ApplyChange | undefined,
  creates: readonly CreateOutcome[],
): Promise<boolean> {
  const entry = decidedEntry(progress.reconciliation, progress.owner.key);
  const releases = entry === undefined ? [] : runsToRelease(progress, entry, creates);
  const release = async (): Promise<boolean> => entry === undefined || releaseRuns(progress, entry, releases);
  const lacksOwner = releases.some(({ run }) => controllerOf(run) === undefined);
  const active = lacksOwner ? entry?.kind.rules.handover?.activeField : undefined;
  if (change === undefined || active === undefined || progress.stopReason() !== undefined) {
    const isWritten = change === undefined || (await writeFullStatus(progress, change, creates));
    if (isWritten) await release();
    return isWritten;
  }
  // The native controller cannot see a run without an owner reference finish, so do not list it as active yet.
  const anchorOnly = { ...change, fields: withFieldOf(change.fields, change.before, active) };
  const first = await send(progress, anchorOnly);
  if (first === 'handedBack' || !first.ok) return writeFullStatus(progress, anchorOnly, creates, first);
  if (!(await release())) {
    recordChange(progress, change, 'done', 'only the slot was recorded');
    return false;
  }
  const before = isObject(first.object.status) ? first.object.status : {};
  const fields = withFieldOf(before, change.fields, active);
  const precondition = preconditionOf(first.object);
  return writeFullStatus(progress, { ...change, before, fields, precondition }, []);
}

/** Copies the field `name` from `source` into `fields`, or removes it if `source` lacks it. */
function withFieldOf(fields: JsonObject, source: JsonObject, name: string): JsonObject {
  const { [name]: _replaced, ...rest } = fields;
  const value = source[name];
  return value === undefined ? rest : { ...rest, [name]: value };
}

/**
 * After a resourceVersion conflict, rereads the schedule once and only advances its anchor to the slot that just ran.
 * @param attempt the result of the write, if it was already sent
 */
async function writeFullStatus(
  progress: Progress,
  change: ApplyChange,
  creates: readonly CreateOutcome[],
  attempt?: WriteResult | 'handedBack',
): Promise<boolean> {
  if (skipIfStopped(progress, change)) return false;
  const result = attempt ?? (await send(progress, change));
  if (result === 'handedBack') {
    recordChange(progress, change, 'unnecessary', HANDED_BACK_MESSAGE);
    return false;
  }
  if (result.ok) return storeAnchor(progress, change, result.object);
  const failure =
    result.failure.kind === 'conflict' ? await recordAnchor(progress, change, creates) : result.failure;
  if (failure === undefined)
    recordChange(progress, change, 'done', 'the object changed during the tick; only the slot was recorded');
  else failWrite(progress, change, failure);
  return false;
}

/** Sends the status write. It is forced only if a native controller writes the same status. */
function send(
  { store, reconciliation, owner }: Progress,
  change: ApplyChange,
): Promise<WriteResult | 'handedBack'> {
  const entry = decidedEntry(reconciliation, change.key);
  const isObserved = 'verdict' in owner && owner.verdict.code === 'observed';
  return entry !== undefined && (isObserved || isHandedOver(entry.kind, entry.schedule.object))
    ? writeSharedStatus(store, entry.kind, change, entry.schedule.object)
    : writeStatus(store, { ...change, read: entry?.schedule.object });
}

/** @returns whether the anchor is stored where the next tick reads it */
async function storeAnchor(progress: Progress, change: ApplyChange, object: KubeObject): Promise<boolean> {
  const rules = decidedEntry(progress.reconciliation, change.key)?.kind.rules;
  const place = rules ? await holdAnchor(progress.store, change, object, rules) : 'status';
  if (place === 'status') recordChange(progress, change, 'done');
  else if (place === 'annotation')
    recordChange(progress, change, 'done', `${rules?.anchorAnnotation?.annotation ?? ''} records the slot`);
  else failWrite(progress, change, place);
  return typeof place === 'string';
}

/** @returns the failure, if the anchor was not recorded */
async function recordAnchor(
  progress: Progress,
  change: ApplyChange,
  creates: readonly CreateOutcome[],
): Promise<WriteFailure | undefined> {
  const { type, key, precondition } = change;
  const changed: WriteFailure = {
    kind: 'conflict',
    message: `${key.name} changed during the tick; the next tick will update its status`,
  };
  const entry = decidedEntry(progress.reconciliation, key);
  const moved = entry === undefined ? undefined : settledSlot(entry, creates);
  if (entry === undefined || moved === undefined) return changed;
  const read = await progress.store.get(type, key);
  if (read.state !== 'found' || read.object.metadata.uid !== precondition.uid) return changed;
  const fresh = preconditionOf(read.object);
  const { kind, schedule } = entry;
  const fields = schedule.moveAnchor(withAnnotatedAnchor(kind.rules, read.object), moved);
  const force = isHandedOver(kind, read.object);
  const result = await progress.store.applyStatus(type, key, fresh, fields, undefined, force);
  if (!result.ok) return result.failure;
  const place = await holdAnchor(progress.store, { ...change, fields }, result.object, kind.rules);
  return typeof place === 'string' ? undefined : place;
}

/** The slot that fired, if all of its runs now exist. */
function settledSlot(
  { decision, schedule: { anchor, pin }, proved }: Entry,
  creates: readonly CreateOutcome[],
): SettledSlot | undefined {
  if (decision.state !== 'fire' || !allRunsExist(decision, creates)) return undefined;
  const { slot, next } = decision.owed;
  const basesAfter = baseCutoff(decision.timing, { anchor, pin, proved }, next);
  return { slot, next, plan: decision.plan, basesAfter };
}

/** A run whose owner reference or other fields are withheld until the status records its slot. */
interface PendingRunRelease {
  readonly run: KubeObject;
  /** The planned change. Undefined for a run created in this tick, whose patch is reported with its create. */
  readonly planned: AnnotateChange | undefined;
}

function isRelease(change: Change): change is AnnotateChange {
  return change.verb === 'annotate' && change.reason === 'Recorded';
}

function runsToRelease(
  { owner }: Progress,
  { runs, decision }: Entry,
  creates: readonly CreateOutcome[],
): readonly PendingRunRelease[] {
  // A backfill records no slot, so a tick releases its runs.
  if ('backfill' in owner) return [];
  const changes: readonly Change[] = owner.changes;
  const due = slotStillDue(decision, creates);
  const left = leftoverUnrecordedRuns(runs, due).flatMap((run) => {
    const planned = changes.filter(isRelease).find(({ key }) => key.name === run.metadata.name);
    return planned === undefined ? [] : [{ run, planned }];
  });
  const created = due === undefined ? creates.flatMap((one) => ('object' in one ? [one.object] : [])) : [];
  return [...left, ...created.filter(isUnrecorded).map((run) => ({ run, planned: undefined }))];
}

/** @returns whether all runs were released. The next tick releases the others. */
async function releaseRuns(
  progress: Progress,
  entry: Entry,
  releases: readonly PendingRunRelease[],
): Promise<boolean> {
  const { store } = progress;
  let isComplete = true;
  for (const { run, planned } of releases) {
    const change = planned ?? markRecordedChange(entry.kind, run);
    if (skipIfStopped(progress, change)) {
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
