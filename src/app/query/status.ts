import type { ScheduleHealth } from '#analysis/health/health.ts';
import { type HealthReport, toStatusDocument } from '#analysis/health/status-document.ts';
import { NO_INPUT } from '#app/load/input.ts';
import type { Loaded, Session, StoreRef } from '#app/load/session.ts';
import type { CommonOptions, Optional } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import type { UseCaseResult } from '#app/result.ts';
import { type Evaluation, resultStatusOfReads } from '#app/tick/evaluate.ts';
import { decideTick, wholeChangeSet } from '#app/tick/tick.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { objectsOf } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import type { StatusDocument } from '#schemas/status-schema.ts';
import { findSchedules, scheduleOnlyTickOptions, withAllSchedules } from './find-schedule.ts';
import type { ObjectRef } from './object-ref.ts';
import { readHealth } from './read-health.ts';
import { withSchedulerProblems } from './scheduler-health.ts';

export type StatusOptions = CommonOptions &
  Optional<{
    /** `KIND/NAME`. Default: all schedules. */
    schedule: string;
    /** Adds the recent runs of each schedule. */
    history: boolean;
  }>;

export interface StatusResult extends UseCaseResult<StatusDocument>, HealthReport {}

/** Reports the health of every schedule, worst first. */
export function status(ports: Ports, store: StoreRef, options: StatusOptions): Promise<StatusResult> {
  const report = async (evaluation: Evaluation, ref: ObjectRef | undefined): Promise<StatusResult> => {
    const { tick, now, failedReads } = evaluation;
    const changeSet = findSchedules(evaluation, ref);
    const reading = await readHealth(evaluation, tick, changeSet, options.history);
    const rows = await withSchedulerProblems(evaluation, reading.rows);
    const listed = new Set(rows.map(({ key }) => keyId(key)));
    // A row already gives the reason for its schedule.
    const diagnostics = changeSet.diagnostics.filter(
      ({ object, code }) => code !== 'KindAbsent' && !(object && listed.has(keyId(object))),
    );
    const complete =
      !failedReads &&
      !diagnostics.some(({ code }) => code === 'ForecastUnreadable' || code === 'NamespaceFallback');
    const health = { rows, now, complete };
    return {
      ...health,
      status: resultStatusOfReads(evaluation),
      diagnostics: [...diagnostics, ...reading.diagnostics],
      document: () => toStatusDocument(health),
    };
  };
  return withAllSchedules(ports, store, options, report, {
    overrides: (loaded) => healthRequest(loaded, options.history),
    installedConfig: true,
  });
}

function healthRequest(loaded: Loaded, history = false) {
  return { ...scheduleOnlyTickOptions(loaded), reading: history ? 'history' : 'health' } as const;
}

/** Reads the health for a tick's metrics. A list that cannot be read is only a warning. */
export async function healthAfterTick(
  session: Session,
  shard: Shard | undefined,
): Promise<{
  readonly health: readonly ScheduleHealth[];
  /** If false, a schedule may be missing, or its failure unnoticed. */
  readonly complete: boolean;
  readonly warnings: readonly Diagnostic[];
}> {
  // Skip forecast-only kinds in a state directory, where listing would store them. On a cluster, only shard 0 reports
  // them.
  const forecasts = session.origin === 'cluster' && !shard?.index ? session.forecastKinds : [];
  const tick = await decideTick(session.store, { ...session, ...healthRequest(session), shard, forecasts });
  const changeSet = wholeChangeSet(tick, NO_INPUT);
  const { rows, hasAllRuns, diagnostics: notes } = await readHealth(session, tick, changeSet);
  const warnings = changeSet.diagnostics
    .filter(({ code }) => code === 'ListUnreadable' || code === 'ForecastUnreadable')
    .map((one): Diagnostic => ({ ...one, severity: 'warning' }));
  const metadata = new Map(
    [...tick.kinds, ...forecasts]
      .flatMap(({ resource }) => objectsOf(tick.observed, resource))
      .map(({ object }) => [keyId(keyOf(object)), object.metadata]),
  );
  const health = rows.map((row) => ({
    ...row,
    metadata: metadata.get(keyId(row.key)),
  }));
  return { health, complete: hasAllRuns && warnings.length === 0, warnings: [...warnings, ...notes] };
}
