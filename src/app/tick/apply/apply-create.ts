/** Applies a tick's creates of runs. */

import type { Entry } from '#core/decide/settle.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import {
  asUnrecorded,
  asUnrecordedBackfill,
  nativeControllerMayPrune,
  withProvisionalTtl,
} from '#core/kind/unrecorded.ts';
import { isMinutehandStatusEntry } from '#core/kind/writer.ts';
import { type CreateChange, preconditionOf } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { CreateOutcome, DeleteOutcome } from '#core/run/outcome.ts';
import { isRunOfSlot } from '#core/run/ownership.ts';
import type { WriteFailure } from '#store/port.ts';
import { createOnce, type Progress, recordChange } from './writes.ts';

const MAX_CLAIM_ATTEMPTS = 3;

/** Returns the schedule's entry if it is handed over, and the store can patch its runs. */
function handedOverEntry({ store, reconciliation, owner }: Progress): Entry | undefined {
  const entry = decidedEntry(reconciliation, owner.key);
  if (entry === undefined || store.mergePatch === undefined) return undefined;
  return isHandedOver(entry.kind, entry.schedule.object) ? entry : undefined;
}

/** After a hand-back, the admission policy lets a tick record its run only if Minutehand is a manager of the status. */
function needsClaim({ rules }: ScheduleKind, { metadata }: KubeObject): boolean {
  return rules.handover?.activeField !== undefined && !metadata.managedFields?.some(isMinutehandStatusEntry);
}

/**
 * Checks that the schedule is still handed over, if its native controller could have run this slot and deleted the
 * run. Before the first run after a handover, it also applies an empty status to register Minutehand as a field
 * manager.
 */
export async function confirmHandover(progress: Progress): Promise<'proceed' | 'handedBack'> {
  const { store, owner } = progress;
  const entry = handedOverEntry(progress);
  if (entry?.decision.state !== 'fire' || 'backfill' in owner) return 'proceed';
  const { kind } = entry;
  if (!nativeControllerMayPrune(entry) && !needsClaim(kind, entry.schedule.object)) return 'proceed';
  for (let attempt = 0; attempt < MAX_CLAIM_ATTEMPTS; attempt += 1) {
    const read = await store.get(kind.resource, owner.key);
    if (read.state !== 'found') break;
    // A tick also starts a slot that an earlier hand-back left, if nothing has changed since.
    const isUnchanged =
      read.object.metadata.resourceVersion === entry.schedule.object.metadata.resourceVersion;
    if (!isUnchanged && !isHandedOver(kind, read.object)) return 'handedBack';
    if (!needsClaim(kind, read.object)) break;
    // Without the precondition, this write could erase the status that another tick has just applied.
    const claim = await store.applyStatus(kind.resource, owner.key, preconditionOf(read.object), {});
    if (claim.ok || claim.failure.kind !== 'conflict') break;
  }
  return 'proceed';
}

/** Creates runs one at a time. One failed target does not stop the others. */
export async function applyCreates(
  progress: Progress,
  replacedRuns: readonly DeleteOutcome[],
): Promise<readonly CreateOutcome[]> {
  const blocked = replacedRuns.some(({ state }) => state === 'failed' || state === 'skipped')
    ? 'the run being replaced could not be deleted'
    : undefined;
  const outcomes: CreateOutcome[] = [];
  for (const change of progress.owner.changes) {
    if (change.verb !== 'create') continue;
    const reason = progress.stopReason() ?? blocked;
    if (reason === undefined) outcomes.push(await applyCreate(progress, change));
    else {
      recordChange(progress, change, 'skipped', reason);
      outcomes.push({ state: 'skipped' });
    }
  }
  return outcomes;
}

/** Returns the run in a form that outlives its end, if the native controller could delete it before a tick has seen it. */
function unrecordedRun(
  { owner }: Progress,
  { object, slot }: CreateChange,
  entry: Entry,
): KubeObject | undefined {
  const mayPrune = nativeControllerMayPrune(entry);
  // A follower must see each backfill, or it would take that success for one of the slot that it needs.
  if ('backfill' in owner)
    return mayPrune || slot > entry.schedule.anchor ? asUnrecordedBackfill(object, entry) : undefined;
  return mayPrune ? asUnrecorded(object, entry) : undefined;
}

async function applyCreate(progress: Progress, change: CreateChange): Promise<CreateOutcome> {
  const entry = handedOverEntry(progress);
  const unrecorded = entry && unrecordedRun(progress, change, entry);
  const result = await createOnce(progress, change, {
    object: unrecorded ?? change.object,
    ifRejected: entry && unrecorded && withProvisionalTtl(unrecorded, entry),
    isWanted: (existing) => isWanted(existing, progress, change),
    foundText: 'the run for this slot already exists',
    takenText: 'is not the run for this schedule and slot',
  });
  if (result.state === 'taken') return { state: 'taken', message: result.message };
  return result.state === 'failed' ? failedCreateOutcome(result.failure) : result;
}

/** Whether the object is this schedule's run for this slot, and is not being deleted. */
function isWanted(object: KubeObject, { owner, reconciliation }: Progress, change: CreateChange): boolean {
  const kind = decidedEntry(reconciliation, owner.key)?.kind;
  if (kind === undefined || object.metadata.deletionTimestamp !== undefined) return false;
  const { uid } = owner;
  return (
    isRunOfSlot(object, { uid, slot: change.slot, ownedBy: kind.rules.ownedBy }) &&
    kind.isSameTarget(object, change.object)
  );
}

function failedCreateOutcome(failure: WriteFailure): CreateOutcome {
  switch (failure.kind) {
    case 'forbidden':
    case 'invalid':
      return { state: 'refused', message: failure.message };
    case 'terminating':
      return { state: 'terminating', message: failure.message };
    case 'transient':
    case 'conflict':
    case 'fieldConflict':
    case 'exists':
    case 'gone':
    case 'lost':
      return { state: 'failed', message: failure.message };
  }
}
