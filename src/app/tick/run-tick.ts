import { forbidsJobsIn, type Scheduler } from '#analysis/next-run/scheduler.ts';
import type { Lag } from '#analysis/telemetry/lag.ts';
import { toLagDocument } from '#analysis/telemetry/lag-document.ts';
import type { TickOutcome } from '#analysis/telemetry/tick-record.ts';
import { applyChangeSet } from '#app/apply/apply.ts';
import { prepareStore, type Session } from '#app/load/session.ts';
import { readOwnScheduler } from '#app/next-run/read-scheduler.ts';
import type { Optional } from '#app/options.ts';
import { diagnosticError, MinutehandError, notice, type ResultStatus } from '#app/result.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { toAppliedDocument } from '#core/change/applied-document.ts';
import { type ChangeSet, countChanges } from '#core/change/change-set.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { dropUnsafeChanges } from '#core/change/check.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import type { Observed } from '#core/model/observed.ts';
import { compareKeys, keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { isReported } from '#core/reconcile/orders.ts';
import type { Store } from '#store/port.ts';
import { joinDiagnostics } from './join-plans.ts';
import type { HeldLease } from './lease.ts';
import { assertPlanIsCurrent, type PlanResult } from './plan.ts';
import { keepSchedules } from './reuse-schedules.ts';
import {
  type EvaluateOptions,
  type Evaluation,
  evaluate,
  noteEmptySelection,
  resultStatusOfReads,
  wholeChangeSet,
} from './tick.ts';

type RunOptions = Optional<{
  lease: HeldLease;
  /** The time from which the budget for cleanup counts. */
  startedMs: number;
  toleratesRejections: boolean;
  onProgress: (done: number, total: number) => void;
  /** Keeps the long lists of schedules in the result, for the health check. */
  keepsSchedules: boolean;
}>;

/** The whole tick: read, decide, check, apply, sweep and report. */
export async function runTick(
  session: Session,
  request: EvaluateOptions,
  options: RunOptions,
): Promise<TickResult> {
  const { saved } = session;
  const { lease, toleratesRejections, keepsSchedules } = options;
  const limits = limitsOf(session, options);
  const isDirectory = session.ref.kind === 'directory';
  // Preparing a state directory assigns UIDs and resource versions, so compare those first.
  if (saved && isDirectory) assertPlanIsCurrent(saved, await evaluate(session, request), false);
  await prepareStore(session);

  // Read and decide. Sweeps of large lists wait for a second pass, except with a saved plan or a dry run.
  const postponedSweeps = new Set<string>();
  const decided = await evaluate(session, {
    ...request,
    ...(!saved && !session.options.dryRun && { postponedSweeps }),
    ...(keepsSchedules && { reads: { withEdits: session.kinds.map(({ resource }) => resource) } }),
  }).finally(() => session.ports.isStopped() && limits.isStopped()); // Logs a signal that ended the reads.
  if (saved) assertPlanIsCurrent(saved, decided, isDirectory);
  if (request.shard === undefined) noteEmptySelection(decided);

  // Check and apply.
  const kept = keepsSchedules ? keepSchedules(session.store, decided.tick) : undefined;
  const store = kept?.store ?? session.store;
  const slots = await apply(store, check(decided), limits, options);
  const isWhole = !(slots.report.partial && limits.isStopped());
  request.onPhaseEnd?.('apply');

  // Sweep. If this fails, the result of the first pass is still reported.
  let sweep: AppliedPass | MinutehandError | undefined;
  if (postponedSweeps.size > 0 && !limits.isStopped() && !limits.isOutOfTime()) {
    sweep = await evaluate(sweepSession(session, postponedSweeps, slots, limits.isOutOfTime), request)
      .then((swept) =>
        limits.isOutOfTime() ? undefined : apply(store, check(swept), limits, { lease, toleratesRejections }),
      )
      .catch((error: unknown) => (error instanceof MinutehandError ? error : Promise.reject(error)));
    request.onPhaseEnd?.('apply');
  }
  return { ...buildTickResult(slots, sweep, isWhole, lease?.lag), keptSchedules: kept?.lists };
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
function check(evaluation: Evaluation): Omit<AppliedPass, 'report'> {
  const { tick, input, saved } = evaluation;
  const { changeSet, problems } = dropUnsafeChanges(tick.reconciliation.changeSet, tick);
  const diagnostics = [...tick.diagnostics, ...problems];
  if (changeSet === undefined || (saved && problems.length > 0))
    throw diagnosticError('SelfCheckFailed', [...input.diagnostics, ...diagnostics]);
  const reconciliation = { ...tick.reconciliation, changeSet };
  const passedSelfCheck = problems.length === 0;
  return { ...evaluation, tick: { ...tick, reconciliation, diagnostics }, passedSelfCheck };
}

async function apply(
  store: Store,
  checked: Omit<AppliedPass, 'report'>,
  limits: Limits,
  { lease, onProgress, toleratesRejections = false }: RunOptions,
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
    reuseBudget: !checked.saved && checked.passedSelfCheck,
    onSchedule: onProgress,
  };
  const report = await applyChangeSet(store, checked.tick.reconciliation, options);
  return { ...checked, report, diagnostics: checked.store.diagnostics() };
}

/** The cleanup pass reads only the swept namespaces, creates no runs and gets the unused delete budget. */
function sweepSession(
  session: Session,
  swept: ReadonlySet<string>,
  { report }: AppliedPass,
  isCancelled: () => boolean,
): Session {
  const { kinds, settings } = session;
  const drivers = session.drivers.filter(({ archives }) => archives !== undefined);
  const types = [...kinds.map(({ resource }) => resource), ...drivers.flatMap(({ orders }) => orders)];
  const namespaces = swept.has('') ? undefined : [...swept].sort();
  const deletes = [...report.schedules, ...report.retention]
    .flatMap(({ applied }) => applied)
    .filter(({ change, state }) => change.verb === 'delete' && state === 'done').length;
  const left = settings.maxDeletes !== undefined && {
    maxDeletes: Math.max(0, settings.maxDeletes - deletes),
  };
  const reads = { isCancelled, sweep: { types, namespaces } };
  return { ...session, drivers, reads, settings: { ...settings, maxCreates: 0, ...left } };
}

/** A decision that was checked and applied. Its `diagnostics` are those of the store after the writes. */
interface AppliedPass extends Evaluation {
  readonly passedSelfCheck: boolean;
  readonly report: ApplyReport;
}

export interface TickDocument {
  readonly formatVersion: 1;
  readonly changeSet: ChangeSetDocument;
  readonly applied: ReturnType<typeof toAppliedDocument>;
  readonly lag?: ReturnType<typeof toLagDocument>;
}

export interface TickResult extends PlanResult<TickDocument> {
  readonly outcome: TickOutcome;
  readonly lag: Lag | undefined;
  /** The long lists of schedules after the tick's writes, if they were kept. */
  readonly keptSchedules?: (() => Observed) | undefined;
}

/** Concatenates `field` of the entries for the same object. The first entry keeps its verdict. */
function joined<Field extends string, T extends Readonly<Record<Field, readonly unknown[]>>>(
  first: readonly T[],
  second: readonly T[],
  field: Field,
  keyOf: (entry: T) => ObjectKey,
): readonly T[] {
  if (second.length === 0) return first;
  const byKey = new Map(first.map((entry) => [keyId(keyOf(entry)), entry]));
  for (const entry of second) {
    const id = keyId(keyOf(entry));
    const earlier = byKey.get(id);
    byKey.set(id, earlier ? { ...earlier, [field]: [...earlier[field], ...entry[field]] } : entry);
  }
  return [...byKey.values()].sort((a, b) => compareKeys(keyOf(a), keyOf(b)));
}

function joinChangeSets(first: ChangeSet, second: ChangeSet): ChangeSet {
  const changed = second.schedules.filter(({ changes }) => changes.length > 0);
  const schedules = joined(first.schedules, changed, 'changes', ({ key }) => key);
  const retention = joined(first.retention, second.retention, 'changes', ({ key }) => key);
  const works = joined(first.works, second.works, 'changes', ({ key }) => key);
  const counts = countChanges(schedules, retention, works, first.counts.works?.failedEarlier);
  const diagnostics = joinDiagnostics(first.diagnostics, second.diagnostics);
  return { ...first, schedules, retention, works, counts, diagnostics };
}

function joinReports(first: ApplyReport, second: ApplyReport): ApplyReport {
  return {
    schedules: joined(first.schedules, second.schedules, 'applied', ({ schedule }) => schedule.key),
    retention: joined(first.retention, second.retention, 'applied', ({ owner }) => owner.key),
    works: joined(first.works, second.works, 'applied', ({ work }) => work.key),
    diagnostics: joinDiagnostics(first.diagnostics, second.diagnostics),
    partial: first.partial || second.partial,
  };
}

function statusOf(pass: AppliedPass): ResultStatus {
  return !pass.failedReads && (pass.report.partial || !pass.passedSelfCheck)
    ? 'partial'
    : resultStatusOfReads(pass);
}

/** Reports a tick and its sweep as one. */
function buildTickResult(
  slots: AppliedPass,
  sweep: AppliedPass | MinutehandError | undefined,
  isWhole: boolean,
  lag: Lag | undefined,
): TickResult {
  const { kinds, drivers, reconciliation } = slots.tick;
  const passes = sweep === undefined || sweep instanceof MinutehandError ? [slots] : [slots, sweep];
  const changeSet = passes.map(({ tick, input }) => wholeChangeSet(tick, input)).reduce(joinChangeSets);
  const report = passes.map((pass) => pass.report).reduce(joinReports);
  const swept = [...(passes[1]?.tick.reconciliation.works ?? [])].filter(([, { work }]) => isReported(work));
  const works = new Map([...swept, ...reconciliation.works]);
  const hasSweepFailed = sweep instanceof MinutehandError || (sweep && statusOf(sweep) !== 'complete');
  const scheduleKinds = kinds.map(({ resource }) => resource.kind);
  const orderKinds = [...new Set(drivers.flatMap(({ orders }) => orders.map(({ kind }) => kind)))];
  return {
    status: hasSweepFailed ? 'partial' : statusOf(slots),
    diagnostics: [
      changeSet.diagnostics,
      slots.diagnostics,
      sweep?.diagnostics ?? [],
      report.diagnostics,
    ].reduce(joinDiagnostics),
    failedReads: passes.some(({ failedReads }) => failedReads),
    lag,
    reconciliation: { ...reconciliation, changeSet, works },
    outcome: { changeSet, report, isWhole, works, kinds: scheduleKinds, orderKinds },
    document: () => ({
      formatVersion: 1,
      changeSet: toChangeSetDocument(changeSet),
      applied: toAppliedDocument(report),
      ...(lag && { lag: toLagDocument(lag) }),
    }),
  };
}
