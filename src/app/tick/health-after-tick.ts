import type { ScheduleHealth } from '#analysis/health/health.ts';
import type { AppliedVerdict } from '#analysis/health/series-view.ts';
import { keyOfId } from '#analysis/notify/alerts.ts';
import type { HistoryUpdates } from '#app/history/save-history.ts';
import { NO_INPUT } from '#app/load/input.ts';
import type { Session } from '#app/load/session.ts';
import { scheduleOnlyTickOptions } from '#app/query/find-schedule.ts';
import { readHealth } from '#app/query/read-health.ts';
import { decidedEntries, decidedEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { incompleteReason, objectsOf, typeId } from '#core/model/observed.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { isFinished } from '#core/run/phase.ts';
import { plural } from '#core/text/plural.ts';
import { nextRunChecks } from './next-run-checks.ts';
import { type AfterTick, LATER_TICK } from './read-unrecorded-runs.ts';
import type { TickResult } from './report.ts';
import { findStillHealthy } from './still-healthy.ts';
import { decideTick, type Tick, wholeChangeSet } from './tick.ts';

export interface TickHealth {
  readonly health: readonly ScheduleHealth[];
  /** If false, a schedule may be missing, or its failure unnoticed. */
  readonly complete: boolean;
  readonly warnings: readonly Diagnostic[];
  readonly updates: HistoryUpdates;
}

function finishedRunsOf({ reconciliation }: TickResult): AfterTick['finishedRuns'] {
  const withRuns = decidedEntries(reconciliation).filter(({ runs }) => runs.length > 0);
  return new Map(
    [...Map.groupBy(withRuns, ({ kind }) => kind)].map(([kind, entries]) => [
      kind,
      entries.flatMap(({ runs }) => runs.filter(isFinished).map(({ object }) => object)),
    ]),
  );
}

function appliedVerdicts({ outcome, reconciliation, lag }: TickResult): ReadonlyMap<string, AppliedVerdict> {
  const due = outcome.report.schedules.filter(({ verdict }) => verdict.slot !== undefined);
  return new Map(
    due.map(({ schedule: { key }, verdict }) => {
      const started = decidedEntry(reconciliation, key)?.runs.map(({ slot }) => slot) ?? [];
      return [keyId(key), { ...verdict, started, withoutTicks: lag?.missed }];
    }),
  );
}

/** Whether a complete list shows that the schedule no longer exists. */
function isDeleted(id: string, { observed }: Tick, existing: ReadonlyMap<string, unknown>): boolean {
  if (existing.has(id)) return false;
  const key = keyOfId(id);
  const listing = observed.get(typeId(key));
  return listing?.state === 'read'
    ? incompleteReason(listing, key.namespace) === undefined && !listing.unreadable?.length
    : listing?.state === 'absent';
}

function postponedNote(rows: readonly ScheduleHealth[]): readonly Diagnostic[] {
  const count = rows.filter(({ message }) => message === LATER_TICK).length;
  const what = `the run history is still being filled, so later ticks read the health of ${plural(count, 'schedule')}`;
  return count === 0 ? [] : [{ code: 'BudgetExhausted', severity: 'warning', what }];
}

/** Reads the health for a tick's metrics, notifications and run history. A list that cannot be read is only a warning. */
export async function healthAfterTick(
  session: Session,
  shard: Shard | undefined,
  result: TickResult,
  isShortOfTime: () => boolean,
): Promise<TickHealth> {
  // Skip forecast-only kinds in a state directory, where listing would store them. On a cluster, only shard 0 reports
  // them.
  const forecasts = session.origin === 'cluster' && !shard?.index ? session.forecastKinds : [];
  const { history } = session;
  const startsHistory = history?.pages !== undefined;
  const checks = await nextRunChecks(session, result);
  let healthy: ReturnType<typeof findStillHealthy> = new Map();
  const tick = await decideTick(session.store, {
    ...session,
    ...scheduleOnlyTickOptions(session),
    ...{ reading: startsHistory ? 'history' : 'health', shard, forecasts },
    afterTick: { finishedRuns: finishedRunsOf(result), isShortOfTime },
    skip: (observed) => {
      if (history && session.origin === 'cluster')
        healthy = findStillHealthy(result, history, observed, checks.isExcluded);
      return healthy;
    },
  });
  const changeSet = wholeChangeSet(tick, NO_INPUT);
  const reading = await readHealth(session, tick, changeSet, {
    startsHistory,
    applied: appliedVerdicts(result),
    ...checks,
  });
  const warnings = [
    ...changeSet.diagnostics
      .filter(({ code }) => code === 'ListUnreadable' || code === 'ForecastUnreadable')
      .map((one): Diagnostic => ({ ...one, severity: 'warning' })),
    ...postponedNote(reading.rows),
  ];
  const metadata = new Map<string, KubeObject['metadata']>();
  for (const { resource } of [...tick.kinds, ...forecasts])
    for (const { object } of objectsOf(tick.observed, resource))
      metadata.set(keyId(keyOf(object)), object.metadata);
  const unselected = new Set(tick.leftOut.map(keyId));
  // A manifest that cannot be parsed hides its schedules without an unreadable list.
  const stored = result.failedReads
    ? []
    : [...(history?.homes.keys() ?? [])].filter((id) => !unselected.has(id));
  return {
    health: [
      ...reading.rows.map((row) => ({ ...row, metadata: metadata.get(keyId(row.key)) })),
      ...healthy.values(),
    ],
    complete: reading.hasAllRuns && warnings.length === 0 && !result.failedReads,
    warnings: [...warnings, ...reading.diagnostics],
    updates: new Map([
      ...stored.filter((id) => isDeleted(id, tick, metadata)).map((id) => [id, undefined] as const),
      ...newHistories(reading.rows.filter(({ isHistoryNew }) => isHistoryNew)),
    ]),
  };
}

/** Sorting by key puts the schedules of a namespace on the same pages. */
function newHistories(rows: readonly ScheduleHealth[]): HistoryUpdates {
  return new Map(
    rows.toSorted((a, b) => compareKeys(a.key, b.key)).map(({ key, history }) => [keyId(key), history]),
  );
}
