import type { Entry } from '#core/decide/settle.ts';
import { isComplete } from '#core/decide/still-due.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { withHeldAnchor } from '#core/kind/held-anchor.ts';
import type { SettledSlot } from '#core/kind/kind.ts';
import type { ApplyChange } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { CreateOutcome } from '#core/run/outcome.ts';
import { baseCutoff } from '#core/slot/due-window.ts';
import type { WriteFailure } from '#store/port.ts';
import { failWrite, type Progress, recordChange, report } from './apply-progress.ts';
import { holdAnchor } from './hold-anchor.ts';
import { writeSharedStatus } from './shared-status.ts';
import { writeStatus } from './write-status.ts';

/**
 * Writes the status. After a resourceVersion conflict, rereads the schedule once and only advances its anchor
 * to the slot that just ran. Only the status of a handed-over schedule is forced.
 * @returns whether the whole status was written
 */
export async function applyStatus(
  progress: Progress,
  change: ApplyChange,
  creates: readonly CreateOutcome[],
): Promise<boolean> {
  const stopped = progress.stopReason();
  if (stopped !== undefined) {
    recordChange(progress, change, 'skipped', stopped);
    return false;
  }
  const entry = decidedEntry(progress.reconciliation, change.key);
  const result =
    entry !== undefined && isHandedOver(entry.kind, entry.schedule.object)
      ? await writeSharedStatus(progress.store, entry.kind, change, entry.schedule.object)
      : await writeStatus(progress.store, { ...change, read: entry?.schedule.object });
  if (result === 'handedBack') {
    recordChange(progress, change, 'unnecessary', 'the schedule was handed back during the tick');
    if (creates.length > 0)
      report(progress, change, 'ChangedMeanwhile', {
        message: 'it was handed back before the slot was recorded, which can stall its native scheduler',
        fix: 'record the slot in its status; see "Hand back" in docs/handover.md',
      });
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
