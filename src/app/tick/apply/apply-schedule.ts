/** Applies the writes that a tick has decided for one schedule. */

import type { ScheduleChanges } from '#core/change/change-set.ts';
import { slotStillDue } from '#core/decide/still-due.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { Outcomes } from '#core/kind/kind.ts';
import type { AnnotateChange, Change, DeleteChange } from '#core/model/change.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyId } from '#core/object/key.ts';
import type { CreateOutcome, DeleteOutcome } from '#core/run/outcome.ts';
import { HOUR } from '#core/time/units.ts';
import { applyCreates, confirmHandover } from './apply-create.ts';
import { applyDelete, deleteReplacedRuns } from './apply-delete.ts';
import { applyAfterResult, applyNextSlot } from './apply-records.ts';
import { applyStatus, HANDED_BACK_MESSAGE } from './apply-status.ts';
import {
  applyAnnotate,
  applyEvent,
  type Progress,
  type Reason,
  type RunProtection,
  recordChange,
} from './writes.ts';

const SHORT_TTL_SECONDS = HOUR;
/** The number of steps that `applySchedule` takes at most. */
export const SCHEDULE_ROUNDS = 3;
export const UNTIL_RECORDED: RunProtection = { why: 'kept until the status is written' };

/** Whether a TTL or history limit may delete a new run soon. The slot must then be recorded at once. */
function isShortLived({ reconciliation, owner }: Progress, creates: readonly CreateOutcome[]): boolean {
  const history = decidedEntry(reconciliation, owner.key)?.schedule.history ?? [];
  return creates.some((outcome) => {
    const spec = 'object' in outcome ? outcome.object.spec : undefined;
    const ttl = isObject(spec) ? spec.ttlSecondsAfterFinished : undefined;
    return (typeof ttl === 'number' && ttl < SHORT_TTL_SECONDS) || history.some(({ limit }) => limit === 0);
  });
}

export interface ScheduleOutcome {
  readonly verdict: Verdict;
  /** The last write, which the caller leaves until all runs of the tick have started. */
  readonly recordNextSlot?: () => Promise<void>;
}

/** Writes in three rounds: runs, status, and then cleanup and events. Each `yield` waits for the other schedules. */
export async function* applySchedule(
  progress: Progress,
  schedule: ScheduleChanges,
): AsyncGenerator<void, ScheduleOutcome> {
  const { reconciliation } = progress;
  const stopped = progress.stopReason();
  if (stopped !== undefined) return skip(progress, schedule, 'skipped', stopped);
  if ((await confirmHandover(progress)) === 'handedBack') {
    progress.protectedRuns.delete(schedule.uid);
    return skip(progress, schedule, 'unnecessary', { message: HANDED_BACK_MESSAGE });
  }
  const victims = await deleteReplacedRuns(progress, deletesOf(schedule, true));
  const creates = await applyCreates(progress, victims);
  const isUrgent = isShortLived(progress, creates);
  // A held follower records what it has seen before the next round lets its predecessor's backfill be deleted.
  if (creates.length === 0) await applyAfterResult(progress, schedule);
  if (!isUrgent) yield;
  const firing: Outcomes = { victims, creates };
  const status = reconciliation.settleWith(schedule, firing)?.status;
  const recorded = await applyStatus(progress, status, creates);
  const protection = protectionOf(progress, creates, recorded);
  if (protection === undefined) progress.protectedRuns.delete(schedule.uid);
  else progress.protectedRuns.set(schedule.uid, protection);
  if (isUrgent) yield;
  // The next round may delete the predecessor's runs that this record describes.
  if (creates.length > 0) await applyAfterResult(progress, schedule);
  yield;
  const removals = await applyRemovals(progress);
  const marks = schedule.changes.filter(
    (change): change is AnnotateChange => change.reason === 'LeftoverMark',
  );
  for (const change of marks) await applyAnnotate(progress, change);
  const settlement = reconciliation.settleWith(schedule, { ...firing, removals });
  for (const change of settlement?.events ?? [])
    if (reconciliation.isNewEvent?.(change) !== false) await applyEvent(progress, change);
  return {
    verdict: deferredIfStopped(progress, creates, settlement?.verdict ?? schedule.verdict),
    recordNextSlot: () => applyNextSlot(progress, schedule, recorded ? status : undefined),
  };
}

function deferredIfStopped(progress: Progress, creates: readonly CreateOutcome[], verdict: Verdict): Verdict {
  const detail = creates.some(({ state }) => state === 'skipped')
    ? progress.stopReason()?.message
    : undefined;
  return detail === undefined ? verdict : { ...verdict, code: 'deferred', detail };
}

/** Protects runs whose slot is not yet recorded in the status. */
function protectionOf(
  { reconciliation, owner }: Progress,
  creates: readonly CreateOutcome[],
  recorded: boolean,
): RunProtection | undefined {
  if (!recorded) return UNTIL_RECORDED;
  const decision = reconciliation.entries.get(keyId(owner.key))?.decision;
  const slot = decision === undefined ? undefined : slotStillDue(decision, creates);
  return slot === undefined
    ? undefined
    : { why: 'kept because its slot is not recorded yet and would otherwise run again', slot };
}

/** Until the status records a slot, its run is the only evidence of it. Deleting the run would start the slot again. */
function whyKept({ slot }: DeleteChange, protection: RunProtection | undefined): string | undefined {
  return protection === undefined || (protection.slot !== undefined && protection.slot !== slot)
    ? undefined
    : protection.why;
}

export async function applyRemovals(progress: Progress): Promise<readonly DeleteOutcome[]> {
  const outcomes: DeleteOutcome[] = [];
  for (const change of deletesOf(progress.owner, false)) {
    const why =
      whyKept(change, progress.protectedRuns.get(change.owner ?? progress.owner.uid)) ??
      progress.cleanupStop();
    if (why !== undefined) recordChange(progress, change, 'skipped', progress.stopReason() ?? why);
    outcomes.push(why === undefined ? await applyDelete(progress, change) : { state: 'skipped' });
  }
  return outcomes;
}

function deletesOf({ changes }: Progress['owner'], replaced: boolean): readonly DeleteChange[] {
  const all: readonly Change[] = changes;
  return all.filter(
    (change): change is DeleteChange =>
      change.verb === 'delete' && (change.reason === 'Replaced') === replaced,
  );
}

/** Skips all changes of a schedule. Its slot stays due. */
function skip(
  progress: Progress,
  { changes, verdict }: ScheduleChanges,
  state: 'skipped' | 'unnecessary',
  reason: Reason,
): ScheduleOutcome {
  for (const change of changes) recordChange(progress, change, state, reason);
  const isDeferred = changes.some(({ verb }) => verb === 'create');
  return { verdict: isDeferred ? { ...verdict, code: 'deferred', detail: reason.message } : verdict };
}
