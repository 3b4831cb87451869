/** Reads the health of all schedules after a tick has applied its changes. */

import type { HistoryUpdates } from '#app/history/save-history.ts';
import { NO_INPUT } from '#app/load/input.ts';
import type { Session } from '#app/load/session.ts';
import { planTickChecks } from '#app/next-run/tick-checks.ts';
import { scheduleOnlyTickOptions } from '#app/query/find-schedule.ts';
import { readHealth } from '#app/query/read-health.ts';
import { decidedEntries, decidedEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { MinuteRange } from '#core/model/lag.ts';
import { incompleteReason, objectsOf, typeId } from '#core/model/observed.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { isFinished } from '#core/run/phase.ts';
import { plural } from '#core/text/plural.ts';
import { instant } from '#core/time/instant.ts';
import { keyOfId } from '#health/notify/alerts.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import type { AppliedVerdict } from '#health/status/series-view.ts';
import { isFailedStart, writeErrors } from '#health/telemetry/write-errors.ts';
import { type ConditionUpdate, conditionUpdates } from './health-conditions.ts';
import { type AfterTick, LATER_TICK } from './read-for-health.ts';
import { dependsOnlyOnRuns, findStillHealthy } from './still-healthy.ts';
import { decideTick, type Tick, wholeChangeSet } from './tick.ts';
import type { TickResult } from './tick-result.ts';

/** The history records a slot at most ten minutes late. */
const AFTER_GAP_SECONDS = 660;

export interface TickHealth {
  readonly health: readonly ScheduleHealth[];
  /** If false, a schedule may be missing, or its failure unnoticed. */
  readonly complete: boolean;
  readonly warnings: readonly Diagnostic[];
  readonly updates: HistoryUpdates;
  readonly conditions?: readonly ConditionUpdate[];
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

/** The slots of a long gap may be too many or too recent for the tick that ends it, so the next ticks explain them too. */
function minutesWithoutTicks({ lag, reconciliation }: TickResult): MinuteRange | undefined {
  const gap = lag?.gaps?.at(-1);
  const isRecent = gap !== undefined && reconciliation.changeSet.now - gap.to <= AFTER_GAP_SECONDS;
  return isRecent ? { first: gap.from, last: instant(gap.to - 60) } : lag?.missed;
}

function appliedVerdicts(result: TickResult): ReadonlyMap<string, AppliedVerdict> {
  const { outcome, reconciliation } = result;
  const withoutTicks = minutesWithoutTicks(result);
  const written = outcome.report.schedules.map(({ schedule: { key }, verdict }) => ({ key, verdict }));
  // An outage also explains the slots of a schedule for which the tick writes nothing, such as a paused one.
  const verdicts = withoutTicks
    ? [...reconciliation.changeSet.schedules, ...written]
    : written.filter(({ verdict }) => verdict.slot !== undefined);
  return new Map(
    verdicts.map(({ key, verdict }) => {
      const started = decidedEntry(reconciliation, key)?.runs.map(({ slot }) => slot) ?? [];
      return [keyId(key), { ...verdict, started, withoutTicks }];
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

interface HealthRequest {
  /** Has the opened run history, if there is one. */
  readonly session: Session;
  readonly shard: Shard | undefined;
  readonly result: TickResult;
  /** The time that is left for reading. */
  readonly readingMs: () => number;
  /** Half of that time is used, so lists that can wait are left to later ticks. */
  readonly isShortOfTime: () => boolean;
}

interface ScheduleReading {
  readonly tick: Tick;
  readonly forecasts: Session['forecastKinds'];
  readonly checks: Awaited<ReturnType<typeof planTickChecks>>;
  /** The schedules that were left out of `tick`, because nothing has changed since they were last healthy. */
  readonly stillHealthy: readonly ScheduleHealth[];
}

function startsHistory({ history }: Session): boolean {
  return history?.pages !== undefined;
}

/** Reads the schedules again, so that their status shows what the tick has written. */
async function readSchedules({
  session,
  shard,
  result,
  isShortOfTime,
}: HealthRequest): Promise<ScheduleReading> {
  const { history } = session;
  const isCluster = session.origin === 'cluster';
  // Skip forecast-only kinds in a state directory, where listing would store them. On a cluster, only shard 0 reports
  // them.
  const forecasts = isCluster && !shard?.index ? session.forecastKinds : [];
  const checking = planTickChecks(session, decidedEntries(result.reconciliation), dependsOnlyOnRuns);
  let stillHealthy: ReturnType<typeof findStillHealthy> = new Map();
  const deciding = decideTick(session.store, {
    ...session,
    ...scheduleOnlyTickOptions(session),
    ...{ reading: startsHistory(session) ? 'history' : 'health', shard, forecasts },
    afterTick: { finishedRuns: finishedRunsOf(result), isShortOfTime },
    skip: async (observed) => {
      const { hasProblem } = await checking;
      if (history && isCluster) stillHealthy = findStillHealthy(result, history, observed, hasProblem);
      return stillHealthy;
    },
  });
  const [checks, tick] = await Promise.all([checking, deciding]);
  return { tick, forecasts, checks, stillHealthy: [...stillHealthy.values()] };
}

/** The metadata of every listed schedule, by `keyId`. */
function listedMetadata({ tick, forecasts }: ScheduleReading): ReadonlyMap<string, KubeObject['metadata']> {
  const metadata = new Map<string, KubeObject['metadata']>();
  for (const { resource } of [...tick.kinds, ...forecasts])
    for (const { object } of objectsOf(tick.observed, resource))
      metadata.set(keyId(keyOf(object)), object.metadata);
  return metadata;
}

/** Removes the histories of schedules that no longer exist. */
function deletedHistories(
  { session, result }: HealthRequest,
  tick: Tick,
  existing: ReadonlyMap<string, unknown>,
): HistoryUpdates {
  // A manifest that cannot be parsed hides its schedules without an unreadable list.
  if (result.failedReads) return new Map();
  const unselected = new Set(tick.leftOut.map(keyId));
  const stored = [...(session.history?.homes.keys() ?? [])];
  const deleted = stored.filter((id) => !unselected.has(id) && isDeleted(id, tick, existing));
  return new Map(deleted.map((id) => [id, undefined]));
}

/** Sorting by key puts the schedules of a namespace on the same pages. */
function newHistories(rows: readonly ScheduleHealth[]): HistoryUpdates {
  const changed = rows.filter(({ isHistoryNew }) => isHistoryNew);
  changed.sort((a, b) => compareKeys(a.key, b.key));
  return new Map(changed.map(({ key, history }) => [keyId(key), history]));
}

/** A list that cannot be read is only a warning here, because the tick has done its work. */
function unreadLists(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const unread = diagnostics.filter(({ code }) => code === 'ListUnreadable' || code === 'ForecastUnreadable');
  return unread.map((one) => ({ ...one, severity: 'warning' }));
}

/** Reads the health for a tick's metrics, notifications and run history. */
export async function healthAfterTick(request: HealthRequest): Promise<TickHealth> {
  const { session, result, readingMs } = request;
  const schedules = await readSchedules(request);
  const { tick, checks, stillHealthy } = schedules;
  const changeSet = wholeChangeSet(tick, NO_INPUT);

  // A node that does not answer must leave time for the rest of the reading.
  const logOptions = { isConfigured: true, leftMs: () => readingMs() / 2 };
  const reading = await readHealth(session, tick, changeSet, {
    startsHistory: startsHistory(session),
    applied: appliedVerdicts(result),
    startErrors: writeErrors(result.outcome, isFailedStart),
    logs: session.config.telemetry?.podLogs ? logOptions : undefined,
    ...checks.optionsFor([...tick.reconciliation.entries.values()]),
  });

  const warnings = [...unreadLists(changeSet.diagnostics), ...postponedNote(reading.rows)];
  const metadata = listedMetadata(schedules);
  const rows = reading.rows.map((row) => ({ ...row, metadata: metadata.get(keyId(row.key)) }));
  return {
    health: [...rows, ...stillHealthy],
    complete: reading.hasAllRuns && warnings.length === 0 && !result.failedReads,
    warnings: [...warnings, ...reading.diagnostics],
    conditions: conditionUpdates(session, tick, reading.rows),
    updates: new Map([...deletedHistories(request, tick, metadata), ...newHistories(reading.rows)]),
  };
}
