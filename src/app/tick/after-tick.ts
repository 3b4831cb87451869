import type { Isolation } from '#app/apply/slow-namespaces.ts';
import type { LeaseName } from '#app/config/parsers.ts';
import { openHistory, type StoredHistory } from '#app/history/open-history.ts';
import { type HistoryUpdates, saveHistory } from '#app/history/save-history.ts';
import { copyHistory } from '#app/history/tenant-history.ts';
import { NO_INPUT } from '#app/load/input.ts';
import type { Session } from '#app/load/session.ts';
import { planTickChecks } from '#app/next-run/tick-checks.ts';
import type { NotifyRequest, NotifyResult } from '#app/notify/notify.ts';
import { scheduleOnlyTickOptions } from '#app/query/find-schedule.ts';
import { readHealth } from '#app/query/read-health.ts';
import { decidedEntries, decidedEntry } from '#core/forecast/entries.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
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
import type { TickRecord } from '#health/telemetry/tick-record.ts';
import { isFailedStart, writeErrors } from '#health/telemetry/write-errors.ts';
import { type ConditionUpdate, conditionUpdates, writeConditions } from './health-conditions.ts';
import { type AfterTick, LATER_TICK } from './read-for-health.ts';
import { dependsOnlyOnRuns, findStillHealthy } from './still-healthy.ts';
import { decideTick, type Tick, wholeChangeSet } from './tick.ts';
import type { TickResult } from './tick-result.ts';

type AfterRequest = Pick<
  NotifyRequest,
  'session' | 'ports' | 'shard' | 'elapsedMs' | 'toleratesNamespaceOutage'
> & {
  /** The run history and the notification state are named after it. */
  readonly lease: LeaseName | undefined;
  readonly notifies: boolean;
  readonly isolation: Isolation;
};

/** Time reserved for sending notifications and storing the history, up to half of `budgets.healthTime`. */
const RESERVED_MS = 4000;
/** The history records a slot at most ten minutes late. */
const AFTER_GAP_SECONDS = 660;

const OUT_OF_TIME: Diagnostic = {
  code: 'BudgetExhausted',
  severity: 'warning',
  what: 'health was not read, because budgets.healthTime is used up',
  fix: 'if this repeats, give the tick more CPU or time, or use shards',
};

const NO_LEASE: Diagnostic = {
  code: 'HistoryUnavailable',
  severity: 'note',
  what: 'no run history is kept, because it is stored next to the Lease of the ticks',
  fix: 'set lease: NAMESPACE/NAME in the configuration',
};

/** Returns `late` if the task takes longer than `ms`. Its requests are cancelled when the store closes. */
function within<T>(ms: number, work: () => Promise<T>, late: T): Promise<T> {
  if (ms === Number.POSITIVE_INFINITY) return work();
  if (ms <= 0) return Promise.resolve(late);
  let timer: ReturnType<typeof setTimeout>;
  const limit = new Promise<T>((resolve) => {
    timer = setTimeout(resolve, ms, late);
  });
  return Promise.race([work(), limit]).finally(() => clearTimeout(timer));
}

/** Roles of earlier releases do not allow the history, so a missing permission is only a note. */
function historyProblem(what: string, { namespace, name }: LeaseName): Diagnostic {
  const code = 'HistoryUnavailable';
  if (!/forbidden/.test(what)) return { code, severity: 'warning', what };
  const fix = `allow this account to list Leases in ${namespace}, and to get and patch ${name}-history-0 to -31; the Helm chart does that`;
  return { code, severity: 'note', what, fix };
}

async function record(
  { session, shard }: AfterRequest,
  history: StoredHistory,
  { updates }: TickHealth,
): Promise<readonly Diagnostic[]> {
  const failure = history.pages && (await saveHistory(session.store, history, updates, shard));
  const { problem } = history;
  // Shards would overwrite each other's copies, so the first one writes them all.
  const copies = session.config.telemetry?.tenantHistory && !shard?.index && !problem;
  const uncopied = copies && (await copyHistory(session, history, updates));
  const problems = [
    ...(problem ? [`${problem.message}; health is judged by the objects that exist`] : []),
    ...(failure ? [`the run history could not be stored: ${failure.message}`] : []),
  ].map((what) => historyProblem(what, history.lease));
  const what = `the run history could not be copied for tenants: ${uncopied}`;
  return uncopied ? [...problems, { code: 'HistoryUnavailable', severity: 'warning', what }] : problems;
}

/**
 * Reads health, stores the run history and sends notifications. The tick has started its runs and released its Lease
 * by then.
 */
export async function afterTick(
  request: AfterRequest,
  applied: TickResult,
): Promise<{ result: TickResult; facts: Pick<TickRecord, 'health' | 'healthComplete' | 'notifications'> }> {
  const { session, shard, lease, elapsedMs } = request;
  const { healthTimeMs = Number.POSITIVE_INFINITY } = session.config;
  const leftMs = (): number => healthTimeMs - elapsedMs();
  const readingMs = (): number => leftMs() - (lease ? Math.min(RESERVED_MS, healthTimeMs / 2) : 0);
  const reads = { isCancelled: () => readingMs() <= 0, known: applied.keptSchedules?.() };
  let read: TickHealth = { health: [], complete: false, warnings: [OUT_OF_TIME], updates: new Map() };
  let recording: Promise<readonly Diagnostic[]> = Promise.resolve(lease ? [] : [NO_LEASE]);
  let publishing: Promise<readonly Diagnostic[]> = Promise.resolve([]);
  const readHealth = async (): Promise<TickHealth> => {
    const half = readingMs() / 2;
    let history: StoredHistory | undefined;
    const work = async (): Promise<TickHealth> => {
      history = lease && (await openHistory(session.store, lease));
      return healthAfterTick(
        { ...session, history, reads },
        shard,
        applied,
        () => readingMs() < half,
        readingMs,
      );
    };
    read = await within(readingMs(), work, read);
    const what = 'the run history was not stored, because budgets.healthTime is used up';
    const [opened, health] = [history, read];
    if (opened)
      recording = within(leftMs(), () => record(request, opened, health), [{ ...OUT_OF_TIME, what }]);
    // A later tick writes the conditions for which no time is left.
    publishing = within(
      leftMs(),
      () => writeConditions(session, health.conditions ?? [], request.isolation),
      [],
    );
    // Both are awaited after the notifications, which must not wait for them.
    recording.catch(() => undefined);
    publishing.catch(() => undefined);
    return read;
  };
  let notified: NotifyResult | undefined;
  if (lease === undefined || !request.notifies) await readHealth();
  else {
    const { notify } = await import('#app/notify/notify.ts');
    const what = 'notifications were not finished, because budgets.healthTime is used up';
    const late = { diagnostics: [{ ...OUT_OF_TIME, severity: 'error', what }], sinks: [] } as const;
    const { outcome, lag } = applied;
    const work = () => notify({ ...request, lease, outcome, lag, readHealth, leftMs });
    notified = await within(leftMs(), work, late);
  }
  const { diagnostics = [], sinks } = notified ?? {};
  return {
    result: {
      ...applied,
      status: applied.status === 'complete' && diagnostics.some(isError) ? 'partial' : applied.status,
      diagnostics: [
        ...applied.diagnostics,
        ...read.warnings,
        ...(await recording),
        ...(await publishing),
        ...diagnostics,
      ],
    },
    facts: { health: read.health, healthComplete: read.complete, ...(sinks && { notifications: sinks }) },
  };
}

interface TickHealth {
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

/** Reads the health for a tick's metrics, notifications and run history. A list that cannot be read is only a warning. */
async function healthAfterTick(
  session: Session,
  shard: Shard | undefined,
  result: TickResult,
  isShortOfTime: () => boolean,
  readingMs: () => number,
): Promise<TickHealth> {
  // Skip forecast-only kinds in a state directory, where listing would store them. On a cluster, only shard 0 reports
  // them.
  const forecasts = session.origin === 'cluster' && !shard?.index ? session.forecastKinds : [];
  const { history } = session;
  const startsHistory = history?.pages !== undefined;
  const checking = planTickChecks(session, decidedEntries(result.reconciliation), dependsOnlyOnRuns);
  let healthy: ReturnType<typeof findStillHealthy> = new Map();
  const deciding = decideTick(session.store, {
    ...session,
    ...scheduleOnlyTickOptions(session),
    ...{ reading: startsHistory ? 'history' : 'health', shard, forecasts },
    afterTick: { finishedRuns: finishedRunsOf(result), isShortOfTime },
    skip: async (observed) => {
      const { hasProblem } = await checking;
      if (history && session.origin === 'cluster')
        healthy = findStillHealthy(result, history, observed, hasProblem);
      return healthy;
    },
  });
  const [checks, tick] = await Promise.all([checking, deciding]);
  const changeSet = wholeChangeSet(tick, NO_INPUT);
  const applied = appliedVerdicts(result);
  const startErrors = writeErrors(result.outcome, isFailedStart);
  const options = checks.optionsFor([...tick.reconciliation.entries.values()]);
  // A node that does not answer must leave time for the rest of the reading.
  const logOptions = { isConfigured: true, leftMs: () => readingMs() / 2 };
  const logs = session.config.telemetry?.podLogs ? logOptions : undefined;
  const reading = await readHealth(session, tick, changeSet, {
    startsHistory,
    applied,
    startErrors,
    logs,
    ...options,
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
    conditions: conditionUpdates(session, tick, reading.rows),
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
