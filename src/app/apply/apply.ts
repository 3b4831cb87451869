import type { AppliedOrder, AppliedRetention, AppliedSchedule, ApplyReport } from '#core/change/applied.ts';
import type { OrderChanges, ScheduleChanges } from '#core/change/change-set.ts';
import { isOnlyRejected, isRejection, lacksJobPermission } from '#core/change/rejections.ts';
import { slotStillDue } from '#core/decide/still-due.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { Outcomes } from '#core/kind/kind.ts';
import type { Change, DeleteChange } from '#core/model/change.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareKeys, keyId } from '#core/object/key.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Waitlist } from '#core/reconcile/waitlist.ts';
import type { CreateOutcome, DeleteOutcome } from '#core/run/outcome.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store } from '#store/port.ts';
import { applyCreates, confirmHandover } from './apply-create.ts';
import { applyDelete, deleteReplacedRuns } from './apply-delete.ts';
import { applyOrder } from './apply-order.ts';
import { applyStatus, HANDED_BACK_MESSAGE } from './apply-status.ts';
import { markAdmitted, refundUnusedBudget } from './reuse-budget.ts';
import { applyAnnotate, applyEvent, type Progress, type RunProtection, recordChange } from './writes.ts';

export interface ApplyOptions {
  /** Checked between writes. Writes in flight are completed. */
  readonly isStopped?: () => boolean;
  /** Once true, history limits and retention are left to a later tick. That is not a failure. */
  readonly isOutOfTime?: () => boolean;
  readonly onSchedule?: ((done: number, total: number) => void) | undefined;
  /** If a write is rejected, spends its budget on a deferred write. If false, only the planned changes are applied. */
  readonly reuseBudget?: boolean;
  /** A write that is rejected because of its namespace or object is a warning, and not a failure. */
  readonly toleratesRejections?: boolean;
  /** Whether the installation withholds the permission for Jobs in a namespace on purpose. */
  readonly forbidsJobsIn?: (namespace: string) => Promise<boolean>;
}

const SHORT_TTL_SECONDS = 3600;
const STOPPED = 'stopped before this change';
const OUT_OF_TIME = 'left to a later tick, because the time for cleanup is used up';

/**
 * Applies a change set. One schedule's writes are sequential; schedules run concurrently if the store allows
 * it. A failure affects only its own schedule. Status and events reflect the actual results. Runs have
 * deterministic names, so a repeated create cannot make a duplicate.
 */
export async function applyChangeSet(
  store: Store,
  reconciliation: Reconciliation,
  options: ApplyOptions = {},
): Promise<ApplyReport> {
  const diagnostics: Diagnostic[] = [];
  const halt: Progress['halt'] = { reason: undefined };
  const stopReason = (): string | undefined => {
    if (options.isStopped?.() === true) halt.reason ??= STOPPED;
    return halt.reason;
  };
  const cleanupStop = (): string | undefined =>
    stopReason() ?? (options.isOutOfTime?.() ? OUT_OF_TIME : undefined);
  const protectedRuns: Progress['protectedRuns'] = new Map();
  const progressOf = <Owner>(schedule: Owner, found = diagnostics): Progress<Owner> => ({
    store,
    reconciliation,
    schedule,
    applied: [],
    diagnostics: found,
    halt,
    stopReason,
    cleanupStop,
    protectedRuns,
  });
  const { changeSet } = reconciliation;
  const pending = changeSet.schedules.filter((schedule) => schedule.changes.length > 0);
  const orders = changeSet.works.filter((work) => work.changes.length > 0);
  const total = pending.length + changeSet.retention.length + orders.length;
  let done = 0;
  const reportProgress = (): void => {
    done += 1;
    options.onSchedule?.(Math.min(done, total), total);
  };
  const waitlist = options.reuseBudget === true ? reconciliation.waitlist?.() : undefined;
  const context: ApplyContext = { store, progressOf, waitlist, reportProgress };
  const applied = await applySchedules(context, pending);
  const schedules = applied.map(({ found: _found, ...one }): AppliedSchedule => one);
  for (const { found } of applied) diagnostics.push(...found);
  const retention: AppliedRetention[] = [];
  for (const owner of changeSet.retention) {
    const progress = progressOf(owner);
    await applyRemovals(progress);
    await refundUnusedBudget(progress, waitlist);
    retention.push({ owner, applied: progress.applied });
    reportProgress();
  }
  await applyDeferredDeletes(context, schedules, retention);
  const works: AppliedOrder[] = [];
  const applyOne = async (progress: Progress<OrderChanges>): Promise<void> => {
    const driven = reconciliation.works.get(keyId(progress.schedule.key));
    if (driven !== undefined) works.push(await applyOrder(progress, driven.work));
    reportProgress();
  };
  const { first = [], claiming = [], cleanup = [] } = Object.groupBy(orders, phaseOf);
  for (const order of [...first, ...claiming]) await applyOne(progressOf(order));
  await mapLimited(cleanup, store.writesAtOnce, (order) =>
    applyOne({ ...progressOf(order), stopReason: cleanupStop }),
  );
  works.sort((a, b) => compareKeys(a.work.key, b.work.key));
  const owners = [...schedules, ...retention, ...works];
  const isTolerant = options.toleratesRejections === true && halt.reason === undefined;
  const tolerated = new Set(isTolerant ? owners.filter(({ applied }) => isOnlyRejected(applied)) : []);
  for (const one of works)
    if (
      halt.reason === undefined &&
      isOnlyRejected(one.applied, lacksJobPermission) &&
      (await options.forbidsJobsIn?.(one.work.key.namespace))
    )
      tolerated.add(one);
  const partial = owners
    .filter((owner) => !tolerated.has(owner))
    .some(({ applied }) =>
      applied.some(
        ({ change, state, message }) =>
          change.verb !== 'event' && message !== OUT_OF_TIME && (state === 'failed' || state === 'skipped'),
      ),
    );
  return { schedules, retention, works, diagnostics: asWarnings(diagnostics, [...tolerated]), partial };
}

/** Lowers the severity of the errors about these owners' failed writes. */
function asWarnings(
  diagnostics: readonly Diagnostic[],
  owners: readonly Pick<AppliedSchedule, 'applied'>[],
): readonly Diagnostic[] {
  const ids = new Set(
    owners.flatMap(({ applied }) =>
      applied
        .filter((one) => isRejection(one) || lacksJobPermission(one))
        .map(({ change }) => keyId(change.key)),
    ),
  );
  return diagnostics.map((one) =>
    one.object && ids.has(keyId(one.object)) ? { ...one, severity: 'warning' } : one,
  );
}

/**
 * Sorts an order into an apply phase. A restore annotates its Backup, which changes the resourceVersion, so
 * restores run after the Backup's own writes and before Backups are deleted.
 */
function phaseOf({ state, key, changes }: OrderChanges): 'first' | 'claiming' | 'cleanup' {
  if (state === 'deleting') return 'cleanup';
  return changes.some((one) => one.verb === 'annotate' && one.key.kind !== key.kind) ? 'claiming' : 'first';
}

/** The state shared by all writes of one change set. */
interface ApplyContext {
  readonly store: Store;
  readonly progressOf: <Owner>(owner: Owner, found?: Diagnostic[]) => Progress<Owner>;
  readonly waitlist: Waitlist | undefined;
  readonly reportProgress: () => void;
}

type ScheduleResult = AppliedSchedule & { readonly found: readonly Diagnostic[] };

/** Applies the schedules. Deferred ones go last, because they can only use budget that the others leave unused. */
async function applySchedules(
  { store, progressOf, waitlist, reportProgress }: ApplyContext,
  pending: readonly ScheduleChanges[],
): Promise<readonly ScheduleResult[]> {
  const results: ScheduleResult[] = [];
  async function applyBatch(batch: readonly Progress<ScheduleChanges>[], isAdmitted = false): Promise<void> {
    const open = new Map(batch.map((progress) => [progress, applySchedule(progress, progress.schedule)]));
    while (open.size > 0) {
      await mapLimited([...open], store.writesAtOnce, async ([progress, rounds]) => {
        const { done, value: verdict } = await rounds.next().catch((error: unknown) => {
          // Concurrent schedules stop after their current write.
          progress.halt.reason ??= STOPPED;
          throw error;
        });
        if (!done) return;
        open.delete(progress);
        await refundUnusedBudget(progress, waitlist);
        const { schedule, applied, diagnostics: found } = progress;
        results.push({ schedule, verdict, applied: isAdmitted ? applied.map(markAdmitted) : applied, found });
        reportProgress();
      });
    }
  }
  const isWaiting = ({ key }: ScheduleChanges): boolean => waitlist?.has(key) === true;
  const asPlanned = (schedule: ScheduleChanges): Progress<ScheduleChanges> => progressOf(schedule, []);
  await applyBatch(pending.filter((schedule) => !isWaiting(schedule)).map(asPlanned));
  for (;;) {
    const admitted = waitlist?.admitSchedules() ?? [];
    if (admitted.length === 0) break;
    const batch = admitted.map(({ schedule, entry, settle }) => {
      const progress = progressOf(schedule, []);
      const reconciliation: Reconciliation = {
        ...progress.reconciliation,
        entries: new Map([[keyId(schedule.key), entry]]),
        settleWith: (_schedule, outcomes) => settle(outcomes),
      };
      return { ...progress, reconciliation };
    });
    await applyBatch(batch, true);
  }
  await applyBatch(pending.filter(isWaiting).map(asPlanned));
  return results.sort((a, b) => compareKeys(a.schedule.key, b.schedule.key));
}

/** Spends the refunded delete budget, and adds each write to the result of its owner. */
async function applyDeferredDeletes(
  { progressOf, waitlist }: ApplyContext,
  schedules: AppliedSchedule[],
  retention: AppliedRetention[],
): Promise<void> {
  for (const { owner, change } of waitlist?.admitDeletes() ?? []) {
    const progress = progressOf({ ...owner, changes: [change] });
    await applyRemovals(progress);
    await refundUnusedBudget(progress, waitlist);
    const applied = progress.applied.map(markAdmitted);
    if ('verdict' in owner)
      mergeResult(schedules, { schedule: owner, verdict: owner.verdict, applied }, (one) => one.schedule.uid);
    else mergeResult(retention, { owner, applied }, (one) => one.owner.uid);
  }
}

function mergeResult<Result extends AppliedSchedule | AppliedRetention>(
  results: Result[],
  added: Result,
  idOf: (result: Result) => string,
): void {
  const index = results.findIndex((result) => idOf(result) === idOf(added));
  const earlier = results[index];
  if (earlier === undefined) results.push(added);
  else results[index] = { ...earlier, applied: [...earlier.applied, ...added.applied] };
}

/** Whether a TTL or history limit may delete a new run soon. The slot must then be recorded at once. */
function isShortLived({ reconciliation, schedule }: Progress, creates: readonly CreateOutcome[]): boolean {
  const history = decidedEntry(reconciliation, schedule.key)?.schedule.history ?? [];
  return creates.some((outcome) => {
    const spec = 'object' in outcome ? outcome.object.spec : undefined;
    const ttl = isObject(spec) ? spec.ttlSecondsAfterFinished : undefined;
    return (typeof ttl === 'number' && ttl < SHORT_TTL_SECONDS) || history.some(({ limit }) => limit === 0);
  });
}

/** Writes in three rounds: runs, status, and then cleanup and events. Each `yield` waits for the other schedules. */
async function* applySchedule(progress: Progress, schedule: ScheduleChanges): AsyncGenerator<void, Verdict> {
  const { reconciliation } = progress;
  if (progress.stopReason() !== undefined) return skip(progress, schedule);
  if ((await confirmHandover(progress)) === 'handedBack')
    return skip(progress, schedule, 'unnecessary', HANDED_BACK_MESSAGE);
  const victims = await deleteReplacedRuns(progress, deletesOf(schedule, true));
  const creates = await applyCreates(progress, victims);
  const isUrgent = isShortLived(progress, creates);
  if (!isUrgent) yield;
  const firing: Outcomes = { victims, creates };
  const status = reconciliation.settleWith(schedule, firing)?.status;
  const recorded = await applyStatus(progress, status, creates);
  const protection = protectionOf(progress, creates, recorded);
  if (protection !== undefined) progress.protectedRuns.set(schedule.uid, protection);
  if (isUrgent) yield;
  yield;
  const removals = await applyRemovals(progress);
  for (const change of schedule.changes)
    if (change.reason === 'LeftoverMark') await applyAnnotate(progress, change);
  const settlement = reconciliation.settleWith(schedule, { ...firing, removals });
  for (const change of settlement?.events ?? [])
    if (reconciliation.isNewEvent?.(change) !== false) await applyEvent(progress, change);
  const verdict = settlement?.verdict ?? schedule.verdict;
  return creates.some(({ state }) => state === 'skipped') && progress.halt.reason !== undefined
    ? { ...verdict, code: 'deferred', detail: progress.halt.reason }
    : verdict;
}

/** Protects runs whose slot is not yet recorded in the status. */
function protectionOf(
  { reconciliation, schedule }: Progress,
  creates: readonly CreateOutcome[],
  recorded: boolean,
): RunProtection | undefined {
  if (!recorded) return { why: 'kept until the status is written' };
  const decision = reconciliation.entries.get(keyId(schedule.key))?.decision;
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

async function applyRemovals(progress: Progress): Promise<readonly DeleteOutcome[]> {
  const outcomes: DeleteOutcome[] = [];
  for (const change of deletesOf(progress.schedule, false)) {
    const why =
      whyKept(change, progress.protectedRuns.get(change.owner ?? progress.schedule.uid)) ??
      progress.cleanupStop();
    if (why !== undefined) recordChange(progress, change, 'skipped', progress.stopReason() ?? why);
    outcomes.push(why === undefined ? await applyDelete(progress, change) : { state: 'skipped' });
  }
  return outcomes;
}

function deletesOf({ changes }: Progress['schedule'], replaced: boolean): readonly DeleteChange[] {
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
  state: 'skipped' | 'unnecessary' = 'skipped',
  message = progress.stopReason() ?? STOPPED,
): Verdict {
  for (const change of changes) recordChange(progress, change, state, message);
  return changes.some(({ verb }) => verb === 'create')
    ? { ...verdict, code: 'deferred', detail: message }
    : verdict;
}
