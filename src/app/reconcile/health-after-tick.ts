/**
 * Reads the health of all schedules after a tick has applied its changes. after-tick.ts uses the result for metrics,
 * notifications and the run history.
 * 1. `readSchedules` reads and decides a second time, without writing, so that each schedule's status shows the runs
 *    that the tick has just started. It skips the schedules that were healthy and have not changed.
 * 2. `readHealth` judges the others. Its result has one row for each schedule.
 * 3. The rows give the updates of the stored run history, and of the health conditions.
 */

import { planTickChecks, type TickChecks } from '#app/health/next-run/tick-checks.ts';
import { changedHistories, deletedHistories } from '#app/health/status/history-updates.ts';
import { readHealth } from '#app/health/status/read-health.ts';
import type { HistoryUpdates } from '#app/session/history/save-history.ts';
import { NO_INPUT } from '#app/session/load/input.ts';
import type { Session } from '#app/session/load/session.ts';
import { type AfterTick, LATER_TICK } from '#app/tick/read-for-health.ts';
import { scheduleOnlyTickOptions } from '#app/tick/select/find-schedule.ts';
import { decideTick, type SkippedSchedules, type Tick, wholeChangeSet } from '#app/tick/tick.ts';
import type { TickResult } from '#app/tick/tick-result.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Observed, objectsOf } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { isFinished } from '#core/run/phase.ts';
import { plural } from '#core/text/plural.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import { isFailedStart, writeErrors } from '#health/telemetry/write-errors.ts';
import { appliedVerdicts } from './applied-verdicts.ts';
import { type ConditionUpdate, conditionUpdates } from './health-conditions.ts';
import { dependsOnlyOnRuns, findStillHealthy } from './still-healthy.ts';

export interface TickHealth {
  readonly health: readonly ScheduleHealth[];
  /** If false, a schedule may be missing, or its failure unnoticed. */
  readonly complete: boolean;
  readonly warnings: readonly Diagnostic[];
  /** The run histories to store or delete. */
  readonly updates: HistoryUpdates;
  /** The changes of the conditions that show the health on the schedules themselves. */
  readonly conditions?: readonly ConditionUpdate[];
  /** Returns `health` after reading the pods and events of these schedules, whose causes came from the history. */
  readonly inspect?: (ids: ReadonlySet<string>) => Promise<readonly ScheduleHealth[]>;
}

/**
 * The finished runs that the tick saw, by kind. It may have deleted them since, so the second reading would miss their
 * outcomes.
 */
function finishedRunsOf({ reconciliation }: TickResult): AfterTick['finishedRuns'] {
  const withRuns = decidedEntries(reconciliation).filter(({ runs }) => runs.length > 0);
  return new Map(
    [...Map.groupBy(withRuns, ({ kind }) => kind)].map(([kind, entries]) => [
      kind,
      entries.flatMap(({ runs }) => runs.filter(isFinished).map(({ object }) => object)),
    ]),
  );
}

/**
 * Starting a history means reading all runs of a schedule. A tick that is short of time leaves some namespaces to
 * later ticks, and marks their rows with the message `LATER_TICK`. This warns about those rows.
 */
function postponedNote(rows: readonly ScheduleHealth[]): readonly Diagnostic[] {
  const count = rows.filter(({ message }) => message === LATER_TICK).length;
  const what = `the run history is still being filled, so later ticks read the health of ${plural(count, 'schedule')}`;
  return count === 0 ? [] : [{ code: 'BudgetExhausted', severity: 'warning', what }];
}

interface HealthRequest {
  /** Has the opened run history, if there is one. */
  readonly session: Session;
  readonly shard: Shard | undefined;
  /** What the tick has written. */
  readonly applied: TickResult;
  /** The time that is left for reading. */
  readonly readingMs: () => number;
  /** Half of that time is used, so lists that can wait are left to later ticks. */
  readonly isShortOfTime: () => boolean;
}

interface ScheduleReading {
  /** The second, read-only decision. */
  readonly reread: Tick;
  /** The forecast-only kinds that were read too. */
  readonly forecasts: Session['forecastKinds'];
  /** The checks of whether each schedule's next run can start. */
  readonly checks: TickChecks;
  /** The schedules that were left out of `reread`, because nothing has changed since they were last healthy. */
  readonly stillHealthy: readonly ScheduleHealth[];
}

/** Whether a schedule without a stored history gets one. `pages` is unset if the stored ones could not be read. */
function startsHistory({ history }: Session): boolean {
  return history?.pages !== undefined;
}

/**
 * The forecast-only kinds whose health this tick reads. On a cluster, only the first shard reads them, so that each is
 * reported once. A tick on local manifests (`-f`) reads none: listing a kind there also writes its manifests to the
 * state directory, and a tick must not write objects of these kinds.
 */
function forecastKindsToRead({ session, shard }: HealthRequest): Session['forecastKinds'] {
  const isFirstShard = shard === undefined || shard.index === 0;
  return session.origin === 'cluster' && isFirstShard ? session.forecastKinds : [];
}

/** Makes the second decision, without the schedules that are still healthy. It returns their rows separately. */
async function rereadChanged(
  { session, shard, applied, isShortOfTime }: HealthRequest,
  forecasts: Session['forecastKinds'],
  checking: Promise<TickChecks>,
): Promise<Pick<ScheduleReading, 'reread' | 'stillHealthy'>> {
  const { history } = session;
  let skipped: ReadonlyMap<KubeObject, ScheduleHealth> = new Map();

  /** `decideTick` awaits this once, after it has listed the schedules. `skipped` does not change after that. */
  async function skipStillHealthy(listed: Observed): Promise<SkippedSchedules> {
    // A schedule whose next run may not start is not skipped.
    const { hasProblem } = await checking;
    if (history !== undefined && session.origin === 'cluster')
      skipped = findStillHealthy(applied, history, listed, hasProblem);
    return skipped;
  }

  const reread = await decideTick(session.store, {
    ...session,
    ...scheduleOnlyTickOptions(session),
    // A new history needs more runs than the latest ones, which suffice for health.
    reading: startsHistory(session) ? 'history' : 'health',
    shard,
    forecasts,
    afterTick: { finishedRuns: finishedRunsOf(applied), isShortOfTime },
    skip: skipStillHealthy,
  });
  return { reread, stillHealthy: [...skipped.values()] };
}

async function readSchedules(request: HealthRequest): Promise<ScheduleReading> {
  const { session, applied } = request;
  const forecasts = forecastKindsToRead(request);
  // Both steps send requests, so they overlap to save time. `dependsOnlyOnRuns` selects the kinds that can be skipped.
  const checking = planTickChecks(session, decidedEntries(applied.reconciliation), dependsOnlyOnRuns);
  const rereading = rereadChanged(request, forecasts, checking);
  const [checks, { reread, stillHealthy }] = await Promise.all([checking, rereading]);
  return { reread, forecasts, checks, stillHealthy };
}

/** The metadata of every listed schedule, by `keyId`. */
function listedMetadata({ reread, forecasts }: ScheduleReading): ReadonlyMap<string, KubeObject['metadata']> {
  const metadata = new Map<string, KubeObject['metadata']>();
  for (const { resource } of [...reread.kinds, ...forecasts])
    for (const { object } of objectsOf(reread.observed, resource))
      metadata.set(keyId(keyOf(object)), object.metadata);
  return metadata;
}

/** A list that cannot be read is only a warning here, because the tick has done its work. */
function unreadLists(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const unread = diagnostics.filter(({ code }) => code === 'ListUnreadable' || code === 'ForecastUnreadable');
  return unread.map((one) => ({ ...one, severity: 'warning' }));
}

/** Reads the health for a tick's metrics, notifications and run history. */
export async function healthAfterTick(request: HealthRequest): Promise<TickHealth> {
  const { session, applied, readingMs } = request;
  const schedules = await readSchedules(request);
  const { reread, checks, stillHealthy } = schedules;
  // `NO_INPUT` stands for no manifest files. It leaves out the diagnostics of those files, which the tick has reported.
  const changeSet = wholeChangeSet(reread, NO_INPUT);

  const logOptions = {
    // The user has turned on `telemetry.podLogs`, so a missing permission to read logs gets a note.
    isConfigured: true,
    // The logs get only half of the time, so that a node that does not answer leaves some for the rest of the reading.
    leftMs: () => readingMs() / 2,
  };
  const options = {
    startsHistory: startsHistory(session),
    applied: appliedVerdicts(applied),
    startErrors: writeErrors(applied.outcome, isFailedStart),
    logs: session.config.telemetry?.podLogs ? logOptions : undefined,
    ...checks.optionsFor([...reread.reconciliation.entries.values()]),
  };
  const reading = await readHealth(session, reread, changeSet, { ...options, trustsHistory: true });

  const warnings = [...unreadLists(changeSet.diagnostics), ...postponedNote(reading.rows)];
  const metadata = listedMetadata(schedules);
  const withMetadata = (row: ScheduleHealth): ScheduleHealth => ({
    ...row,
    metadata: metadata.get(keyId(row.key)),
  });
  const health = [...reading.rows.map(withMetadata), ...stillHealthy];
  async function inspect(ids: ReadonlySet<string>): Promise<readonly ScheduleHealth[]> {
    const schedules = changeSet.schedules.filter(({ key }) => ids.has(keyId(key)));
    const { rows } = await readHealth(session, reread, { ...changeSet, schedules }, options);
    const inspected = new Map(rows.map((row) => [keyId(row.key), withMetadata(row)]));
    return health.map((row) => inspected.get(keyId(row.key)) ?? row);
  }
  // A manifest that cannot be parsed hides its schedules, which must not count as deleted.
  const deleted = applied.failedReads ? [] : deletedHistories(session, reread, metadata);
  return {
    health,
    inspect,
    complete: reading.hasAllRuns && warnings.length === 0 && !applied.failedReads,
    warnings: [...warnings, ...reading.diagnostics],
    conditions: conditionUpdates(session, reread, reading.rows),
    updates: new Map([...deleted, ...changedHistories(reading.rows)]),
  };
}
