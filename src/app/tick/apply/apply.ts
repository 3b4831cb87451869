/** Applies a tick's change set. */

import type {
  AppliedChange,
  AppliedOrder,
  AppliedRetention,
  AppliedSchedule,
  ApplyReport,
} from '#core/change/applied.ts';
import type { OrderChanges, RetentionChanges, ScheduleChanges } from '#core/change/change-set.ts';
import { isOnlyRejected } from '#core/change/rejections.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { compareKeys, keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Waitlist } from '#core/reconcile/waitlist.ts';
import type { Store } from '#store/port.ts';
import { applyOrder } from './apply-order.ts';
import {
  applyRemovals,
  applySchedule,
  SCHEDULE_ROUNDS,
  type ScheduleOutcome,
  UNTIL_RECORDED,
} from './apply-schedule.ts';
import type { NamespaceQueue } from './namespace-queue.ts';
import { markAdmitted, refundUnusedBudget } from './reuse-budget.ts';
import { type Isolation, withoutIsolation } from './slow-namespaces.ts';
import { stoppedByWebhook } from './webhook-outage.ts';
import type { Progress, Reason } from './writes.ts';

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
  /** An admission webhook that is down in only one namespace is a warning, and not a failure. */
  readonly toleratesNamespaceOutage?: boolean;
  /** Whether a schedule or an order has failed only in writes that the installation withholds on purpose. */
  readonly isWithheld?:
    | ((owner: ObjectKey, applied: readonly AppliedChange[]) => Promise<boolean>)
    | undefined;
  /** Default: every round waits for all namespaces. */
  readonly isolation?: Isolation | undefined;
  /**
   * Starts further runs, which the next-slot records wait for. Called once the other rounds have ended, and whenever only
   * slow namespaces are left, and none of them has finished for a while.
   */
  readonly followUp?: (() => Promise<unknown>) | undefined;
}

const STOPPED = 'stopped before this change';
const OUT_OF_TIME: Reason = {
  cause: 'cleanupTime',
  message: 'left to a later tick, because the time for cleanup is used up',
};
const PUT_OFF: Reason = {
  cause: 'slowNamespace',
  message: 'left to a later tick, because writes in this namespace are slow',
};
/** A namespace that had one slow write usually catches up in this time. */
const CATCH_UP_MS = 3000;

/** A schedule, a retention policy or an order. */
interface Keyed {
  readonly key: ObjectKey;
}

/** The state shared by all writes of one change set. */
interface ApplyContext {
  readonly progressOf: <Owner extends Keyed>(owner: Owner) => Progress<Owner>;
  /** Works on the items concurrently, and does not wait for those in slow namespaces. */
  readonly round: <Owner extends Keyed>(
    items: readonly Progress<Owner>[],
    work: (item: Progress<Owner>) => Promise<void>,
  ) => Promise<void>;
  readonly queue: NamespaceQueue;
  readonly waitlist: Waitlist | undefined;
  readonly halt: Progress['halt'];
  readonly reportProgress: () => void;
  /** One list for each owner, so that their order does not depend on the server's speed. */
  readonly diagnostics: readonly Diagnostic[][];
  readonly schedules: AppliedSchedule[];
  /** The writes of next-slot records that are left. */
  readonly records: Map<Progress<ScheduleChanges>, ScheduleOutcome['recordNextSlot']>;
  readonly retention: AppliedRetention[];
  readonly works: AppliedOrder[];
}

/**
 * Applies a change set. The writes of one schedule or order are sequential; the others are concurrent if the store
 * allows it. A failure affects only its own schedule. Status and events reflect the actual results. Runs have
 * deterministic names, so a repeated create cannot make a duplicate.
 */
export async function applyChangeSet(
  store: Store,
  reconciliation: Reconciliation,
  options: ApplyOptions = {},
): Promise<ApplyReport> {
  const { changeSet } = reconciliation;
  const context = createContext(store, reconciliation, options);
  await applySchedules(context, changeSet.schedules);
  await applyRetention(context, changeSet.retention);
  await applyOrders(context, changeSet.works.filter(hasChanges));
  const finish = (): Promise<void> => followUpAndRecord(context, options);
  await awaitSlowNamespaces(context.queue, finish);
  await finish();
  await context.queue.drain();
  context.schedules.sort((a, b) => compareKeys(a.schedule.key, b.schedule.key));
  context.works.sort((a, b) => compareKeys(a.work.key, b.work.key));
  await applyDeferredDeletes(context);
  return buildReport(context, options);
}

/** The next-slot records come last, so that they delay no start. */
async function followUpAndRecord(
  { round, records }: ApplyContext,
  { followUp }: ApplyOptions,
): Promise<void> {
  await followUp?.();
  const left = new Map(records);
  records.clear();
  await round([...left.keys()], async (progress) => left.get(progress)?.());
}

async function awaitSlowNamespaces(queue: NamespaceQueue, onWaiting: () => Promise<void>): Promise<void> {
  const begun: Promise<unknown>[] = [];
  let busy = queue.countBusy();
  const timer = setInterval(() => {
    // The queue and the last call of `onWaiting` throw the same error again.
    if (queue.countBusy() === busy) begun.push(onWaiting().catch(() => undefined));
    busy = queue.countBusy();
  }, CATCH_UP_MS);
  await queue.drain().finally(() => clearInterval(timer));
  await Promise.all(begun);
}

function hasChanges({ changes }: ScheduleChanges | OrderChanges): boolean {
  return changes.length > 0;
}

function createContext(store: Store, reconciliation: Reconciliation, options: ApplyOptions): ApplyContext {
  const { queue, isPutOff } = options.isolation ?? withoutIsolation(store);
  const { schedules, retention, works } = reconciliation.changeSet;
  const total = [...schedules, ...works].filter(hasChanges).length + retention.length;
  const halt: Progress['halt'] = { reason: undefined };
  const protectedRuns: Progress['protectedRuns'] = new Map();
  const lists: Diagnostic[][] = [];
  let done = 0;

  function progressOf<Owner extends Keyed>(owner: Owner): Progress<Owner> {
    const stopReason = (): Reason | undefined => {
      if (options.isStopped?.() === true) halt.reason ??= STOPPED;
      if (halt.reason !== undefined) return { message: halt.reason };
      return isPutOff(owner.key.namespace) ? PUT_OFF : undefined;
    };
    const cleanupStop = (): Reason | undefined =>
      stopReason() ?? (options.isOutOfTime?.() ? OUT_OF_TIME : undefined);
    const diagnostics: Diagnostic[] = [];
    lists.push(diagnostics);
    return {
      store,
      reconciliation,
      owner,
      applied: [],
      diagnostics,
      halt,
      stopReason,
      cleanupStop,
      protectedRuns,
    };
  }

  /** Concurrent work stops after its current write. */
  function haltOnError(error: unknown): never {
    halt.reason ??= STOPPED;
    throw error;
  }

  return {
    progressOf,
    round: (items, work) =>
      queue.run(
        items,
        ({ owner }) => owner.key.namespace,
        (item) => work(item).catch(haltOnError),
      ),
    queue,
    waitlist: options.reuseBudget === true ? reconciliation.waitlist?.() : undefined,
    halt,
    reportProgress: () => {
      done += 1;
      options.onSchedule?.(Math.min(done, total), total);
    },
    diagnostics: lists,
    schedules: [],
    records: new Map(),
    retention: [],
    works: [],
  };
}

async function buildReport(context: ApplyContext, options: ApplyOptions): Promise<ApplyReport> {
  const { schedules, retention, works, halt } = context;
  const diagnostics = context.diagnostics.flat();
  const owners = [...schedules, ...retention, ...works];
  const isTolerant = options.toleratesRejections === true && halt.reason === undefined;
  const tolerated = new Set(isTolerant ? owners.filter(({ applied }) => isOnlyRejected(applied)) : []);
  if (options.toleratesNamespaceOutage && halt.reason === undefined)
    for (const one of stoppedByWebhook(owners)) tolerated.add(one);
  for (const one of halt.reason === undefined ? [...schedules, ...works] : []) {
    const { key } = 'work' in one ? one.work : one.schedule;
    if (await options.isWithheld?.(key, one.applied)) tolerated.add(one);
  }
  const partial = owners
    .filter((owner) => !tolerated.has(owner))
    .some(({ applied }) =>
      applied.some(
        ({ change, state, cause }) =>
          change.verb !== 'event' && cause !== 'cleanupTime' && (state === 'failed' || state === 'skipped'),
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
        .filter(({ change, state }) => state === 'failed' && change.verb !== 'event')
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

async function applyOrders(context: ApplyContext, orders: readonly OrderChanges[]): Promise<void> {
  const { progressOf, round, works, reportProgress } = context;
  async function applyOne(progress: Progress<OrderChanges>): Promise<void> {
    const driven = progress.reconciliation.works.get(keyId(progress.owner.key));
    if (driven !== undefined) works.push(await applyOrder(progress, driven.work));
    reportProgress();
  }
  const { first = [], claiming = [], cleanup = [] } = Object.groupBy(orders, phaseOf);
  await round(first.map(progressOf), applyOne);
  // Two restores may annotate the same Backup, so each round has one restore of each namespace.
  const restores = [...Map.groupBy(claiming.map(progressOf), ({ owner }) => owner.key.namespace).values()];
  while (restores.some((left) => left.length > 0)) {
    const next = restores.flatMap((left) => left.shift() ?? []);
    await round(next, applyOne);
  }
  await round(cleanup.map(progressOf), (progress) =>
    applyOne({ ...progress, stopReason: progress.cleanupStop }),
  );
}

async function applyRetention(context: ApplyContext, owners: readonly RetentionChanges[]): Promise<void> {
  const { progressOf, round, retention, waitlist, reportProgress } = context;
  const batch = owners.map(progressOf);
  for (const { owner, applied } of batch) retention.push({ owner, applied });
  await round(batch, async (progress) => {
    await applyRemovals(progress);
    await refundUnusedBudget(progress, waitlist);
    reportProgress();
  });
}

async function applyScheduleBatch(
  { round, schedules, records, waitlist, reportProgress }: ApplyContext,
  batch: readonly Progress<ScheduleChanges>[],
  isAdmitted = false,
): Promise<void> {
  // A retention policy in another namespace does not wait for a slow schedule.
  for (const { owner, protectedRuns } of batch) protectedRuns.set(owner.uid, UNTIL_RECORDED);
  const open = new Map(batch.map((progress) => [progress, applySchedule(progress, progress.owner)]));
  async function step(progress: Progress<ScheduleChanges>): Promise<void> {
    const result = await open.get(progress)?.next();
    if (!result?.done) return;
    open.delete(progress);
    await refundUnusedBudget(progress, waitlist);
    const { owner, applied } = progress;
    // The list stays the same one, because the record is added to it later.
    if (isAdmitted) applied.splice(0, applied.length, ...applied.map(markAdmitted));
    schedules.push({ schedule: owner, verdict: result.value.verdict, applied });
    records.set(progress, result.value.recordNextSlot);
    reportProgress();
  }
  for (let count = 0; count < SCHEDULE_ROUNDS; count += 1) await round(batch, step);
}

/** Applies the schedules. Deferred ones go last, because they can only use budget that the others leave unused. */
async function applySchedules(context: ApplyContext, all: readonly ScheduleChanges[]): Promise<void> {
  const { progressOf, waitlist, queue } = context;
  const isWaiting = ({ key }: ScheduleChanges): boolean => waitlist?.has(key) === true;
  const pending = all.filter(hasChanges);
  await applyScheduleBatch(context, pending.filter((schedule) => !isWaiting(schedule)).map(progressOf));
  while (all.some(isWaiting)) {
    // A slow namespace has to return its share, or its old slots would take the budget of every tick.
    await queue.drain();
    const admitted = waitlist?.admitSchedules() ?? [];
    if (admitted.length === 0) break;
    const batch = admitted.map(({ schedule, entry, settle }) => {
      const progress = progressOf(schedule);
      const reconciliation: Reconciliation = {
        ...progress.reconciliation,
        entries: new Map([[keyId(schedule.key), entry]]),
        settleWith: (_schedule, outcomes) => settle(outcomes),
      };
      return { ...progress, reconciliation };
    });
    await applyScheduleBatch(context, batch, true);
  }
  await applyScheduleBatch(context, pending.filter(isWaiting).map(progressOf));
}

/** Spends the refunded delete budget, and adds each write to the result of its owner. */
async function applyDeferredDeletes({
  progressOf,
  waitlist,
  schedules,
  retention,
}: ApplyContext): Promise<void> {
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
