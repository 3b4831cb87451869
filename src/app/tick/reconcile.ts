import { NO_CONFIG } from '#app/config/config.ts';
import type { RejectedWriteMode } from '#app/config/notifications.ts';
import { DEFAULT_LEASE, type LeaseName } from '#app/config/parsers.ts';
import { hasFilters, selectionOf } from '#app/load/select.ts';
import { type Loaded, loadCall, type StoreRef, withSession } from '#app/load/session.ts';
import type { Optional } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { invalidOptions, MinutehandError } from '#app/result.ts';
import type { SinkPorts, TickObserver } from '#app/sinks/sink.ts';
import { withLease } from './lease.ts';
import { evaluateOptionsOf, type PlanOptions, pruneOptionsOf } from './plan.ts';
import type { TickResult } from './report.ts';
import { reuseSchedules } from './reuse-schedules.ts';
import { runTick } from './run-tick.ts';
import { loadSavedPlan } from './saved-plan.ts';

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

/** The Lease after which the run history and the notification state are named. */
function stateLease({ config, ref }: Loaded, { lease = config.lease }: ReconcileOptions, notifies: boolean) {
  if (ref.kind !== 'cluster') return DEFAULT_LEASE;
  if (lease !== undefined || !notifies) return lease;
  throw new MinutehandError(
    'InvalidConfig',
    'notifications need a Lease, because their state is stored next to it: set lease: NAMESPACE/NAME in the configuration',
  );
}

/** Opens the store, takes the Lease and runs one tick. */
export async function reconcileStore(
  ports: Ports & SinkPorts,
  ref: StoreRef,
  options: ReconcileOptions & { readonly health?: boolean },
  observer?: TickObserver,
): Promise<TickResult> {
  const startedMs = ports.clock();
  const { shard, dryRun } = options;
  if (dryRun !== undefined && dryRun !== 'server') throw invalidOptions('use plan for a client dry run');
  const loaded = await loadCall(ports, ref, options);
  observer?.onConfig(loaded.config.telemetry);
  const prune = pruneOptionsOf(loaded, options, false);
  const saved = await loadSavedPlan(loaded, options.savedPlan, options.planMaxAgeSeconds);
  const now = saved?.now ?? loaded.now;
  observer?.onFacts({ now, shard });
  if (ports.isStopped()) throw new MinutehandError('Stopped');

  const lease = dryRun === undefined ? (options.lease ?? loaded.config.lease) : undefined;
  const notifies = Boolean(loaded.config.notifications?.sinks?.length) && dryRun === undefined;
  const named = stateLease(loaded, options, notifies);
  const toleratesRejections = (options.rejectedWrites ?? loaded.config.rejectedWrites) === 'report';
  const coversAll = saved === undefined && !hasFilters(selectionOf(options, NO_CONFIG));
  const wantsMetrics = observer !== undefined && (options.health || loaded.config.telemetry?.health);
  const readsHealth = (wantsMetrics || notifies) && !dryRun;
  // A tick that loses its cluster-wide permissions must fail, not shrink to one namespace.
  return withSession({ ...loaded, prune, now, contextFallback: false }, async (session) => {
    observer?.onStore(session.store);
    const stores =
      readsHealth && ref.kind === 'cluster' ? reuseSchedules(session.store, session.kinds) : undefined;
    const applied = await withLease(session, { lease, shard, coversAll }, async (held) => {
      observer?.onFacts({ lag: held?.lag });
      const { onProgress } = options;
      const request = { ...evaluateOptionsOf(loaded, options), onPhaseEnd: observer?.onPhaseEnd };
      const result = await runTick({ ...session, ...(stores && { store: stores.forTick }) }, request, {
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
        session: { ...session, ...(stores && { store: stores.forHealth }) },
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
  });
}
