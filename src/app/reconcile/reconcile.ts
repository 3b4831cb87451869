/** The use case of `reconcile`: runs one tick under the Lease. */

import type { SinkPorts, TickObserver } from '#app/health/sinks/sink.ts';
import type { Config } from '#app/session/config/config.ts';
import { DEFAULT_LEASE, type LeaseName, type REJECTED_WRITES } from '#app/session/config/parsers.ts';
import { selectsAllConfigured } from '#app/session/load/select.ts';
import { type Call, type Loaded, type Session, withSession } from '#app/session/load/session.ts';
import type { Optional } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, MinutehandError, type Notice, notice } from '#app/session/result.ts';
import { isolateNamespaces } from '#app/tick/apply/slow-namespaces.ts';
import { ordersOnly } from '#app/tick/extra-tick.ts';
import { isOverlap, withLease } from '#app/tick/lease.ts';
import { evaluateOptionsOf, loadTickOptions, type PlanOptions } from '#app/tick/plan.ts';
import type { TickResult } from '#app/tick/tick-result.ts';
import { runTick } from './run-tick.ts';

export type ReconcileOptions = PlanOptions &
  Optional<{
    /** The API server validates and discards the writes. For a client dry run, call `plan`. */
    dryRun: 'server';
    /** The Lease that prevents concurrent ticks on a cluster. */
    lease: LeaseName;
    /** With `report`, a write that a quota or admission rejects leaves the tick complete. Default: `fail`. */
    rejectedWrites: (typeof REJECTED_WRITES)[number];
    onProgress: (appliedSchedules: number, total: number) => void;
  }>;

function assertNotificationsHaveLease(
  { config, ref }: Loaded,
  { lease = config.lease, dryRun }: ReconcileOptions,
): void {
  if (ref.kind !== 'cluster' || lease || dryRun || !config.notifications?.sinks?.length) return;
  throw new MinutehandError(
    'InvalidConfig',
    'notifications need a Lease, because their state is stored next to it: set lease: NAMESPACE/NAME in the configuration',
  );
}

type TickCall = Call<
  ReconcileOptions &
    Optional<{
      health: boolean;
      /** The time that the chart gives a tick. Undefined outside the chart. */
      tickSeconds: number;
      /** A waiting command has started the tick. It only advances orders, and leaves no sign that ticks run. */
      isExtra: boolean;
    }>,
  Ports & SinkPorts
>;

/** The pod's deadline in the chart and in the kustomize base. */
const DEFAULT_TICK_SECONDS = 50;

/** Opens the store, takes the Lease and runs one tick. */
export async function reconcileStore(call: TickCall, observer?: TickObserver): Promise<TickResult> {
  const { ports, options } = call;
  const startedMs = ports.clock();
  const { shard, dryRun } = options;
  if (dryRun !== undefined && dryRun !== 'server') throw invalidOptions('use plan for a client dry run');
  const beforeOpen: Call['beforeOpen'] = async (loaded) => {
    observer?.onConfig(loaded.config.telemetry);
    const tickOptions = await loadTickOptions(loaded, options, false);
    observer?.onFacts({ now: tickOptions.now, shard });
    if (ports.isStopped()) throw new MinutehandError('Stopped');
    assertNotificationsHaveLease(loaded, options);
    // A tick that loses its cluster-wide permissions must fail, not shrink to one namespace.
    return { ...tickOptions, contextFallback: false };
  };
  return withSession({ ...call, scope: 'tick', startsRuns: true, beforeOpen }, (session) =>
    reconcileSession(session, call, startedMs, observer),
  );
}

/** A tick that has left the work to the one that holds the Lease. */
interface SkippedTick {
  readonly skipped: Notice;
}

/**
 * Pods that have waited for a node start together. In the chart, the later ones leave the work to the first. An extra
 * tick leaves it to any other.
 */
export async function runOrSkipTick(
  call: TickCall,
  observer: TickObserver,
): Promise<TickResult | SkippedTick> {
  const { isExtra = false, tickSeconds = isExtra ? DEFAULT_TICK_SECONDS : undefined } = call.options;
  observer.onFacts({ isExtra });
  if (tickSeconds === undefined) return reconcileStore(call, observer);
  try {
    return await reconcileStore(call, observer);
  } catch (error) {
    if (!isOverlap(error, call.ports.clock(), tickSeconds)) throw error;
    observer.onFacts({ isSkipped: true });
    return { skipped: notice(error.message) };
  }
}

/** The time into a tick at which it stops waiting for slow namespaces. A fifth of the time for health is kept free. */
function slowWriteDeadlineMs({ healthTimeMs, cleanupTimeMs = Infinity }: Config): number {
  return healthTimeMs === undefined ? cleanupTimeMs : 0.8 * healthTimeMs;
}

/**
 * A tick waits for the Lease of an extra tick for up to 60% of its time. An extra tick waits for none, and gives up slow
 * writes after half as long, so that it ends within that wait.
 */
function leaseTimesOf(options: TickCall['options']): Record<'waitMs' | 'writeMs', number> {
  const waitMs = 0.6 * (options.tickSeconds ?? DEFAULT_TICK_SECONDS) * 1000;
  return options.isExtra ? { waitMs: 0, writeMs: waitMs / 2 } : { waitMs, writeMs: Infinity };
}

/** The failures that are only warnings. */
function toleranceOf(
  options: TickCall['options'],
  config: Config,
): Record<'toleratesRejections' | 'toleratesNamespaceOutage', boolean> {
  const rejectedWrites = options.rejectedWrites ?? config.rejectedWrites;
  return {
    toleratesRejections: rejectedWrites === 'report',
    toleratesNamespaceOutage: options.tickSeconds !== undefined && rejectedWrites !== 'fail',
  };
}

async function reconcileSession(
  opened: Session,
  { ports, options }: TickCall,
  startedMs: number,
  observer: TickObserver | undefined,
): Promise<TickResult> {
  const elapsedMs = (): number => ports.clock() - startedMs;
  const { shard, dryRun, isExtra = false } = options;
  const { waitMs, writeMs } = leaseTimesOf(options);
  const deadlineMs = Math.min(slowWriteDeadlineMs(opened.config), writeMs);
  const { store, isolation } = isolateNamespaces(opened.store, elapsedMs, deadlineMs);
  const session = { ...opened, store };
  const lease = dryRun === undefined ? (options.lease ?? session.config.lease) : undefined;
  const notifies = Boolean(session.config.notifications?.sinks?.length) && dryRun === undefined;
  // The run history and the notification state are named after this Lease.
  const named = session.ref.kind === 'cluster' ? lease : DEFAULT_LEASE;
  const tolerance = toleranceOf(options, session.config);
  const coversAll = !isExtra && session.saved === undefined && selectsAllConfigured(options, session.config);
  const wantsMetrics = observer !== undefined && (options.health || session.config.telemetry?.health);
  const readsHealth = (wantsMetrics || notifies) && !dryRun && !isExtra;
  const isHealthOff = !options.health && !session.config.telemetry?.health && !notifies;
  observer?.onStore(session.store);
  const keepsSchedules = readsHealth && session.ref.kind === 'cluster';
  const applied = await withLease(session, { lease, shard, coversAll, isExtra, waitMs }, async (held) => {
    observer?.onFacts({ lag: held?.lag });
    const { onProgress } = options;
    const request = {
      ...evaluateOptionsOf(session, options),
      ...(isExtra && ordersOnly(session)),
      onPhaseEnd: observer?.onPhaseEnd,
    };
    const run = { lease: held, startedMs, onProgress, keepsSchedules, isHealthOff, isExtra };
    const result = await runTick(session, request, { ...run, ...tolerance, isolation });
    observer?.onFacts({ outcome: result.outcome });
    return result;
  });
  if (!readsHealth || ports.isStopped()) return applied;
  const { afterTick } = await import('./after-tick.ts');
  const request = { session, ports, shard, lease: named, notifies, elapsedMs, isolation };
  const { result, facts } = await afterTick({ ...request, ...tolerance }, applied);
  const { health: _rows, ...summary } = facts;
  observer?.onFacts(wantsMetrics ? facts : summary);
  return result;
}
