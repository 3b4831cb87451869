import { forbidsJobsIn, type Scheduler } from '#analysis/next-run/scheduler.ts';
import { applyChangeSet } from '#app/apply/apply.ts';
import { prepareStore, type Session } from '#app/load/session.ts';
import { readOwnScheduler } from '#app/next-run/read-scheduler.ts';
import type { Optional } from '#app/options.ts';
import { diagnosticError, MinutehandError, notice } from '#app/result.ts';
import { dropUnsafeChanges } from '#core/change/check.ts';
import { TOO_LARGE, typeId } from '#core/model/observed.ts';
import type { Store } from '#store/port.ts';
import { type EvaluateOptions, type Evaluation, evaluate, noteEmptySelection } from './evaluate.ts';
import type { HeldLease } from './lease.ts';
import { type AppliedPass, buildTickResult, type TickResult } from './report.ts';
import { assertPlanIsCurrent, type PlanFile } from './saved-plan.ts';

type RunOptions = Optional<{
  lease: HeldLease;
  saved: PlanFile;
  /** The time from which the budget for cleanup counts. */
  startedMs: number;
  toleratesRejections: boolean;
  onProgress: (done: number, total: number) => void;
}>;

/** The whole tick: read, decide, check, apply, sweep and report. */
export async function runTick(
  session: Session,
  request: EvaluateOptions,
  options: RunOptions,
): Promise<TickResult> {
  const { saved, lease, toleratesRejections } = options;
  const limits = limitsOf(session, options);
  const isDirectory = session.ref.kind === 'directory';
  // Preparing a state directory assigns UIDs and resource versions, so compare those first.
  if (saved && isDirectory) assertPlanIsCurrent(saved, await evaluate(session, request), false);
  await prepareStore(session);

  // Read and decide. Sweeps of large lists wait for a second pass, except with a saved plan or a dry run.
  const postponedSweeps = new Set<string>();
  const decided = await evaluate(
    session,
    saved || session.options.dryRun ? request : { ...request, postponedSweeps },
  ).finally(() => session.ports.isStopped() && limits.isStopped()); // Logs a signal that ended the reads.
  if (saved) assertPlanIsCurrent(saved, decided, isDirectory);
  if (request.shard === undefined) noteEmptySelection(decided);

  // Check and apply.
  const slots = await apply(check(decided, saved), limits, options);
  const isWhole = !(slots.report.partial && limits.isStopped());
  request.onPhaseEnd?.('apply');

  // Sweep. If this fails, the result of the first pass is still reported.
  let sweep: AppliedPass | MinutehandError | undefined;
  if (postponedSweeps.size > 0 && !limits.isStopped() && !limits.isOutOfTime()) {
    sweep = await evaluate(sweepSession(session, postponedSweeps, slots, limits.isOutOfTime), request)
      .then((swept) =>
        limits.isOutOfTime() ? undefined : apply(check(swept), limits, { lease, toleratesRejections }),
      )
      .catch((error: unknown) => (error instanceof MinutehandError ? error : Promise.reject(error)));
    request.onPhaseEnd?.('apply');
  }

  return buildTickResult(slots, sweep, isWhole, lease?.lag);
}

type Limits = Readonly<Record<'isStopped' | 'isOutOfTime', () => boolean>>;

/** Returns the checks for stopping and for the cleanup time budget. Each logs a warning the first time it is true. */
function limitsOf(
  { ports, config, notices }: Session,
  { lease, startedMs = ports.clock() }: RunOptions,
): Limits {
  const logged = new Set<string>();
  const elapsedMs = (): number => ports.clock() - startedMs;
  function stop(what: string, why: string): true {
    if (!logged.has(why))
      notices.push(notice(`${what} stopped after ${Math.round(elapsedMs() / 1000)} s: ${why}`, 'warning'));
    logged.add(why);
    return true;
  }
  return {
    isStopped: () =>
      (ports.isStopped() && stop('the tick', "it received a signal, for example at its pod's deadline")) ||
      (lease?.isLost() === true && stop('the tick', 'its Lease was taken over or could not be renewed')),
    isOutOfTime: () =>
      elapsedMs() >= (config.cleanupTimeMs ?? Infinity) &&
      stop('cleanup', 'budgets.cleanupTime is used up; if this repeats, give the tick more CPU or time'),
  };
}

/** Withholds the changes that fail the self-check. A saved plan must pass as a whole. */
function check(evaluation: Evaluation, saved?: PlanFile): Omit<AppliedPass, 'report'> {
  const { tick, input } = evaluation;
  const { changeSet, problems } = dropUnsafeChanges(tick.reconciliation.changeSet, tick);
  const diagnostics = [...tick.diagnostics, ...problems];
  if (changeSet === undefined || (saved && problems.length > 0))
    throw diagnosticError('SelfCheckFailed', [...input.diagnostics, ...diagnostics]);
  const reconciliation = { ...tick.reconciliation, changeSet };
  return {
    ...evaluation,
    tick: { ...tick, reconciliation, diagnostics },
    passedSelfCheck: problems.length === 0,
  };
}

async function apply(
  checked: Omit<AppliedPass, 'report'>,
  limits: Limits,
  { lease, saved, onProgress, toleratesRejections = false }: RunOptions,
): Promise<AppliedPass> {
  await lease?.renewIfDue();
  let scheduler: Promise<Scheduler> | undefined;
  const options = {
    ...limits,
    forbidsJobsIn: async (namespace: string) => {
      scheduler ??= readOwnScheduler(checked);
      return forbidsJobsIn(namespace, await scheduler);
    },
    toleratesRejections,
    reuseBudget: !saved && checked.passedSelfCheck,
    ...(onProgress && { onSchedule: onProgress }),
  };
  const report = await applyChangeSet(checked.store, checked.tick.reconciliation, options);
  return { ...checked, report, diagnostics: checked.store.diagnostics() };
}

/** The cleanup pass reads only the swept namespaces, creates no runs and gets the unused delete budget. */
function sweepSession(
  session: Session,
  swept: ReadonlySet<string>,
  { report }: AppliedPass,
  isCancelled: () => boolean,
): Session {
  const { store, kinds, settings } = session;
  const drivers = session.drivers.filter(({ archives }) => archives !== undefined);
  const types = [...kinds.map(({ resource }) => resource), ...drivers.flatMap(({ orders }) => orders)].map(
    typeId,
  );
  const bounds = swept.has('') ? {} : { namespaces: [...swept].sort() };
  const list: Store['list'] = async (type, narrowing) =>
    narrowing?.atMost
      ? TOO_LARGE
      : store.list(type, { ...(types.includes(typeId(type)) && bounds), ...narrowing, isCancelled });
  const deletes = [...report.schedules, ...report.retention]
    .flatMap(({ applied }) => applied)
    .filter(({ change, state }) => change.verb === 'delete' && state === 'done').length;
  const left = settings.maxDeletes !== undefined && {
    maxDeletes: Math.max(0, settings.maxDeletes - deletes),
  };
  return {
    ...session,
    drivers,
    store: { ...store, list },
    settings: { ...settings, maxCreates: 0, ...left },
  };
}
