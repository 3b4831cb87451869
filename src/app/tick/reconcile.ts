import { NO_CONFIG } from '#app/config/config.ts';
import type { RejectedWriteMode } from '#app/config/notifications.ts';
import { DEFAULT_LEASE, type LeaseName } from '#app/config/parsers.ts';
import { hasFilters, selectionOf } from '#app/load/select.ts';
import { type Call, type Loaded, type Session, type StoreRef, withSession } from '#app/load/session.ts';
import type { Optional } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { invalidOptions, MinutehandError } from '#app/result.ts';
import type { SinkPorts, TickObserver } from '#app/sinks/sink.ts';
import { withLease } from './lease.ts';
import { evaluateOptionsOf, type PlanOptions, pruneOptionsOf } from './plan.ts';
import type { TickResult } from './report.ts';
import { reuseSchedules } from './reuse-schedules.ts';
import { runTick } from './run-tick.ts';
import { loadSavedPlan, type PlanFile } from './saved-plan.ts';

export type ReconcileOptions = PlanOptions &
  Optional<{
    /** The API server validates and discards the writes. For a client dry run, call `plan`. */
    dryRun: 'server';
    /** The Lease that prevents concurrent ticks on a cluster. */
    lease: LeaseName;
    /** With `report`, a write that a quota or admission rejects leaves the tick complete. Default: `fail`. */
    rejectedWrites: RejectedWriteMode;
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

/** Opens the store, takes the Lease and runs one tick. */
export async function reconcileStore(
  ports: Ports & SinkPorts,
  ref: StoreRef,
  options: TickCall['options'],
  observer?: TickObserver,
): Promise<TickResult> {
  const startedMs = ports.clock();
  const { shard, dryRun } = options;
  if (dryRun !== undefined && dryRun !== 'server') throw invalidOptions('use plan for a client dry run');
  let saved: PlanFile | undefined;
  const beforeOpen: Call['beforeOpen'] = async (loaded) => {
    observer?.onConfig(loaded.config.telemetry);
    const prune = pruneOptionsOf(loaded, options, false);
    saved = await loadSavedPlan(loaded, options.savedPlan, options.planMaxAgeSeconds);
    const now = saved?.now ?? loaded.now;
    observer?.onFacts({ now, shard });
    if (ports.isStopped()) throw new MinutehandError('Stopped');
    assertNotificationsHaveLease(loaded, options);
    // A tick that loses its cluster-wide permissions must fail, not shrink to one namespace.
    return { prune, now, contextFallback: false };
  };
  return withSession({ ports, ref, options, scope: 'tick', startsRuns: true, beforeOpen }, (session) =>
    reconcileSession(session, { ports, options, observer, saved, startedMs }),
  );
}

interface TickCall {
  readonly ports: Ports & SinkPorts;
  readonly options: ReconcileOptions & { readonly health?: boolean };
  readonly observer: TickObserver | undefined;
  readonly saved: PlanFile | undefined;
  readonly startedMs: number;
}

async function reconcileSession(
  session: Session,
  { ports, options, observer, saved, startedMs }: TickCall,
): Promise<TickResult> {
  const { shard, dryRun } = options;
  const lease = dryRun === undefined ? (options.lease ?? session.config.lease) : undefined;
  const notifies = Boolean(session.config.notifications?.sinks?.length) && dryRun === undefined;
  // The run history and the notification state are named after this Lease.
  const named = session.ref.kind === 'cluster' ? lease : DEFAULT_LEASE;
  const toleratesRejections = (options.rejectedWrites ?? session.config.rejectedWrites) === 'report';
  const coversAll = saved === undefined && !hasFilters(selectionOf(options, NO_CONFIG));
  const wantsMetrics = observer !== undefined && (options.health || session.config.telemetry?.health);
  const readsHealth = (wantsMetrics || notifies) && !dryRun;
  observer?.onStore(session.store);
  const stores =
    readsHealth && session.ref.kind === 'cluster'
      ? reuseSchedules(session.store, session.kinds)
      : { forTick: session.store, forHealth: session.store };
  const applied = await withLease(session, { lease, shard, coversAll }, async (held) => {
    observer?.onFacts({ lag: held?.lag });
    const { onProgress } = options;
    const request = { ...evaluateOptionsOf(session, options), onPhaseEnd: observer?.onPhaseEnd };
    const result = await runTick({ ...session, store: stores.forTick }, request, {
      lease: held,
      saved,
      startedMs,
      onProgress,
      toleratesRejections,
    });
    observer?.onFacts({ outcome: result.outcome });
    return result;
  });
  if (!readsHealth || ports.isStopped()) return applied;
  const { afterTick } = await import('./after-tick.ts');
  const elapsedMs = (): number => ports.clock() - startedMs;
  const { result, facts } = await afterTick(
    {
      session: { ...session, store: stores.forHealth },
      ports,
      shard,
      lease: named,
      notifies,
      elapsedMs,
    },
    applied,
  );
  const { health: _rows, ...summary } = facts;
  observer?.onFacts(wantsMetrics ? facts : summary);
  return result;
}
