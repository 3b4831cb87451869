import type { Entry } from '#core/decide/settle.ts';
import { isComplete } from '#core/decide/still-due.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { withHeldAnchor } from '#core/kind/held-anchor.ts';
import type { SettledSlot } from '#core/kind/kind.ts';
import { type ApplyChange, preconditionOf } from '#core/model/change.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { CreateOutcome } from '#core/run/outcome.ts';
import { baseCutoff } from '#core/slot/due-window.ts';
import type { WriteFailure, WriteResult } from '#store/port.ts';
import { failWrite, type Progress, recordChange } from './apply-progress.ts';
import { holdAnchor } from './hold-anchor.ts';
import { hasHiddenRun, releaseRuns, releasesOf } from './release-runs.ts';
import { writeSharedStatus } from './shared-status.ts';
import { writeStatus } from './write-status.ts';

export const HANDED_BACK = 'the schedule was handed back during the tick';

/**
 * Writes the status if it changed, and then gives new runs the fields that were withheld until their slot was
 * recorded. Returns whether the whole status was written.
 */
export async function applyStatus(
  progress: Progress,
  change: ApplyChange | undefined,
  creates: readonly CreateOutcome[],
): Promise<boolean> {
  const entry = decidedEntry(progress.reconciliation, progress.schedule.key);
  const releases = entry === undefined ? [] : releasesOf(progress, entry, creates);
  const release = async (): Promise<boolean> => entry === undefined || releaseRuns(progress, entry, releases);
  const active = hasHiddenRun(releases) ? entry?.kind.rules.handover?.activeField : undefined;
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
  return writeFullStatus(
    progress,
    { ...change, before, fields, precondition: preconditionOf(first.object) },
    [],
  );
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
  const stopped = progress.stopReason();
  if (stopped !== undefined) {
    recordChange(progress, change, 'skipped', stopped);
    return false;
  }
  const result = attempt ?? (await send(progress, change));
  if (result === 'handedBack') {
    recordChange(progress, change, 'unnecessary', HANDED_BACK);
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
  { store, reconciliation, schedule }: Progress,
  change: ApplyChange,
): Promise<WriteResult | 'handedBack'> {
  const entry = decidedEntry(reconciliation, change.key);
  const isObserved = 'verdict' in schedule && schedule.verdict.code === 'observed';
  return entry !== undefined && (isObserved || isHandedOver(entry.kind, entry.schedule.object))
    ? writeSharedStatus(store, entry.kind, change, entry.schedule.object)
    : writeStatus(store, { ...change, read: entry?.schedule.object });
}

/** @returns whether the anchor is stored where the next tick reads it */
async function storeAnchor(progress: Progress, change: ApplyChange, object: KubeObject): Promise<boolean> {
  const rules = decidedEntry(progress.reconciliation, change.key)?.kind.rules;
  const place =
    rules === undefined
      ? ({ in: 'status' } as const)
      : await holdAnchor(progress.store, { ...change, object }, rules);
  switch (place.in) {
    case 'status':
      recordChange(progress, change, 'done');
      return true;
    case 'annotation':
      recordChange(progress, change, 'done', `${rules?.anchorAnnotation?.annotation ?? ''} records the slot`);
      return true;
    case 'nowhere':
      failWrite(progress, change, place.failure);
      return false;
  }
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
  const { resourceVersion = '' } = read.object.metadata;
  const fresh = { uid: precondition.uid, resourceVersion };
  const { kind, schedule } = entry;
  const fields = schedule.moveAnchor(withHeldAnchor(kind.rules, read.object), moved);
  const force = isHandedOver(kind, read.object);
  const result = await progress.store.applyStatus(type, key, fresh, fields, undefined, force);
  if (!result.ok) return result.failure;
  const place = await holdAnchor(progress.store, { type, key, fields, object: result.object }, kind.rules);
  return place.in === 'nowhere' ? place.failure : undefined;
}

/** The slot that fired, if all of its runs now exist. */
function settledSlot(
  { decision, schedule: { anchor, pin }, proved }: Entry,
  creates: readonly CreateOutcome[],
): SettledSlot | undefined {
  if (decision.state !== 'fire' || !isComplete(decision, creates)) return undefined;
  const { slot, next } = decision.owed;
  return {
    slot,
    next,
    plan: decision.plan,
    basesAfter: baseCutoff(decision.timing, { anchor, pin, proved }, next),
  };
}
