/** Runs the passes of `reconcile` in order. */

import { prepareStore, type Session } from '#app/session/load/session.ts';
import type { Optional } from '#app/session/options.ts';
import { assertClockIsNotAhead, warnIfTimeIsAhead } from '#app/tick/clock-check.ts';
import { trackCreatedOrders } from '#app/tick/created-orders.ts';
import { decideFollowUp } from '#app/tick/follow-up.ts';
import { evaluateForNamespace } from '#app/tick/one-namespace.ts';
import { assertPlanIsCurrent } from '#app/tick/plan.ts';
import { withQueueElsewhere } from '#app/tick/queue-elsewhere.ts';
import { keepSchedules } from '#app/tick/reuse-schedules.ts';
import { type EvaluateOptions, type Evaluation, evaluate, noteEmptySelection } from '#app/tick/tick.ts';
import { type TickLimits, tickLimits } from '#app/tick/tick-limits.ts';
import { type AppliedPass, buildTickResult, type LaterPass, type TickResult } from '#app/tick/tick-result.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { KubeObject } from '#core/object/object.ts';
import { followingDrivers } from '#core/reconcile/follow-up.ts';
import {
  type ApplyOptions,
  applyPass,
  type CheckedPass,
  checkPass,
  type PassContext,
  runLaterPass,
} from './apply-pass.ts';
import { conditionRemovals, writeConditions } from './health-conditions.ts';
import { sweep } from './sweep-pass.ts';

type RunOptions = ApplyOptions &
  Optional<{
    /** The time from which the budget for cleanup counts. */
    startedMs: number;
    onProgress: (done: number, total: number) => void;
    /** Keeps the long lists of schedules in the result, for the health check. */
    keepsSchedules: boolean;
    /** An extra tick leaves the sweep to the scheduled ones, which wait for its Lease. */
    isExtra: boolean;
  }>;

/** The whole tick: read, decide, check, apply, follow up, sweep and report. */
export async function runTick(
  session: Session,
  request: EvaluateOptions,
  options: RunOptions,
): Promise<TickResult> {
  const limits = tickLimits(session, options.lease, options.startedMs);
  const { decided, postponedSweeps } = await readAndDecide(session, request, options, limits);
  const checked = checkPass(decided);

  // Both wrappers watch the writes: one keeps the listed schedules current, and one collects the new orders.
  const kept = options.keepsSchedules ? keepSchedules(session.store, decided.tick) : undefined;
  const drivers = followingDrivers(session.drivers, session.settings);
  const isDryRun = Boolean(session.options.dryRun);
  const { store, orders } = trackCreatedOrders(kept?.store ?? session.store, drivers, isDryRun);
  const context = { store, request, limits, options };

  const { mainPass, isWhole, followUp } = await applyAndFollowUp(
    context,
    checked,
    orders,
    options.onProgress,
  );
  const swept = options.isExtra ? undefined : await sweep(context, session, postponedSweeps, mainPass);

  const laterPasses = [followUp, swept].filter((pass) => pass !== undefined);
  const result = buildTickResult(mainPass, laterPasses, isWhole, options.lease?.lag);
  const unremoved = await removeHealthConditions(context, session, decided);
  return { ...result, diagnostics: [...result.diagnostics, ...unremoved], keptSchedules: kept?.lists };
}

interface TickDecision {
  readonly decided: Evaluation;
  /** The namespaces whose long lists of runs are read only after the due runs have started. */
  readonly postponedSweeps: ReadonlySet<string>;
}

/** Throws if the clock is wrong, or if a saved plan no longer matches the decision. */
async function readAndDecide(
  session: Session,
  request: EvaluateOptions,
  { keepsSchedules, isExtra }: RunOptions,
  limits: TickLimits,
): Promise<TickDecision> {
  const { saved } = session;
  const isDirectory = session.ref.kind === 'directory';
  // Preparing a state directory assigns UIDs and resource versions, so compare those first.
  if (saved && isDirectory) await assertPlanIsCurrent(await evaluate(session, request), request, false);
  await prepareStore(session);

  // A saved plan and a dry run show all changes in one pass.
  const mayPostpone = !saved && !session.options.dryRun;
  const postponedSweeps = new Set<string>();
  const decided = await evaluateForNamespace(withQueueElsewhere(session), {
    ...request,
    // The health check reports on the schedules that other controllers run.
    ...(mayPostpone && { postponedSweeps, omitsForecasts: keepsSchedules }),
    ...(keepsSchedules && { reads: { withEdits: session.kinds.map(({ resource }) => resource) } }),
  }).finally(() => session.ports.isStopped() && limits.isStopped()); // Logs a signal that ended the reads.

  assertClockIsNotAhead(session);
  warnIfTimeIsAhead(session);
  await assertPlanIsCurrent(decided, request, isDirectory);
  if (request.shard === undefined && !isExtra) noteEmptySelection(decided);
  return { decided, postponedSweeps };
}

interface AppliedPasses {
  readonly mainPass: AppliedPass;
  /** False if the tick was stopped before the main pass had written everything. */
  readonly isWhole: boolean;
  readonly followUp: LaterPass | undefined;
}

/**
 * Applies the main pass, and then starts the orders that it has created: a Plan's new BackupJob gets its Job in the
 * same tick. If one namespace's writes are slow, the follow-up begins without it, and leaves its orders to the next tick.
 */
async function applyAndFollowUp(
  context: PassContext,
  checked: CheckedPass,
  createdOrders: () => readonly KubeObject[],
  onSchedule: RunOptions['onProgress'],
): Promise<AppliedPasses> {
  const { request, limits, options } = context;
  let followUp: Promise<LaterPass | undefined> | undefined;

  async function followUpOnce(): Promise<unknown> {
    const isIdle = ({ metadata }: KubeObject): boolean =>
      options.isolation?.queue.isIdle(metadata.namespace ?? '') ?? true;
    const ready = createdOrders().filter(isIdle);
    if (followUp === undefined && ready.length > 0 && !limits.isStopped()) {
      request.onPhaseEnd?.('apply');
      followUp = runLaterPass(context, () => decideFollowUp(checked, ready, request.reading));
    }
    return followUp;
  }

  const mainPass = await applyPass(context, checked, { onSchedule, followUp: followUpOnce });
  const isWhole = !(mainPass.report.partial && limits.isStopped());
  request.onPhaseEnd?.('apply');
  return { mainPass, isWhole, followUp: await followUp };
}

/** Once health is turned off, the conditions that earlier ticks wrote would stay as they are for ever. */
async function removeHealthConditions(
  { limits, options }: PassContext,
  session: Session,
  { tick }: Evaluation,
): Promise<readonly Diagnostic[]> {
  if (!options.isHealthOff || limits.isStopped() || limits.isOutOfTime()) return [];
  return writeConditions(session, conditionRemovals(session, tick), options.isolation);
}
