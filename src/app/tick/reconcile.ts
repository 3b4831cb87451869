import { NO_CONFIG } from '#app/config/config.ts';
import type { LeaseName } from '#app/config/parsers.ts';
import type { TelemetryOptions } from '#app/config/telemetry.ts';
import { isSelective, selectionOf } from '#app/load/select.ts';
import type { StoreRef } from '#app/load/session.ts';
import { load, withSession } from '#app/load/session.ts';
import type { Optional } from '#app/options.ts';
import type { OpenedStore, Ports } from '#app/ports.ts';
import { healthAfterTick } from '#app/query/status.ts';
import { invalidOptions, MinutehandError } from '#app/result.ts';
import type { Phase, TickRecord } from '#core/telemetry/tick-record.ts';
import { withLease } from './lease.ts';
import type { PlanOptions } from './plan.ts';
import { evaluateOptionsOf, pruningOf } from './plan.ts';
import type { TickResult } from './report.ts';
import { runTick } from './run-tick.ts';
import { loadSavedPlan } from './saved-plan.ts';

export type ReconcileOptions = PlanOptions &
  Optional<{
    /** The API server validates and discards the writes. For a client dry run, call `plan`. */
    dryRun: 'server';
    /** The Lease that prevents concurrent ticks on a cluster. */
    lease: LeaseName;
    onProgress: (appliedSchedules: number, total: number) => void;
  }>;

/** Receives telemetry as it becomes known, so that a failed tick can be reported too. */
export interface TickObserver {
  readonly onConfig: (telemetry: TelemetryOptions | undefined) => void;
  readonly onStore: (store: OpenedStore) => void;
  readonly onPhaseEnd: (phase: Phase) => void;
  readonly onFacts: (facts: Pick<TickRecord, 'now' | 'outcome' | 'lag' | 'shard' | 'health'>) => void;
}

/** Opens the store, takes the Lease and runs one tick. */
export async function reconcileStore(
  ports: Ports,
  ref: StoreRef,
  options: ReconcileOptions & { readonly health?: boolean },
  observer?: TickObserver,
): Promise<TickResult> {
  const startedMs = ports.clock();
  const { shard, dryRun } = options;
  if (dryRun !== undefined && dryRun !== 'server') throw invalidOptions('use plan for a client dry run');
  const loaded = await load(ports, ref, options);
  observer?.onConfig(loaded.config.telemetry);
  const prune = pruningOf(loaded, options, false);
  const saved = await loadSavedPlan(loaded, options.savedPlan, options.planMaxAgeSeconds);
  const now = saved?.now ?? loaded.now;
  observer?.onFacts({ now, shard });
  if (ports.isStopped()) throw new MinutehandError('Stopped');

  const lease = dryRun === undefined ? (options.lease ?? loaded.config.lease) : undefined;
  const coversAll = saved === undefined && !isSelective(selectionOf(options, NO_CONFIG));
  // A tick that loses its cluster-wide permissions must fail, not shrink to one namespace.
  return withSession({ ...loaded, prune, now, contextFallback: false }, async (session) => {
    observer?.onStore(session.store);
    const applied = await withLease(session, { lease, shard, coversAll }, async (held) => {
      observer?.onFacts({ lag: held?.lag });
      const { onProgress } = options;
      const request = { ...evaluateOptionsOf(loaded, options), onPhaseEnd: observer?.onPhaseEnd };
      const result = await runTick(session, request, { lease: held, saved, startedMs, onProgress });
      observer?.onFacts({ outcome: result.outcome });
      return result;
    });
    const wantsHealth = options.health || loaded.config.telemetry?.health;
    if (observer === undefined || !wantsHealth || dryRun || ports.isStopped()) return applied;
    const { health, warnings } = await healthAfterTick(session, shard);
    observer.onFacts({ health });
    return { ...applied, diagnostics: [...applied.diagnostics, ...warnings] };
  });
}
