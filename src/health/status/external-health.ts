import { createdAt } from '#core/decide/stuck-run.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { type CompiledTrigger, mergedSlots, previousSlot } from '#core/forecast/triggers.ts';
import type { ForecastKind, RunSource, StatusMessage } from '#core/kind/forecast-kind.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { formatInstant } from '#core/time/instant.ts';
import { joinCauses } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { excerpt } from '#kubernetes/pods/pod-cause.ts';
import { entryHealth } from './entry-health.ts';
import { forecastOnlySeries, type TriggerGroup } from './external-series.ts';
import {
  type Diagnosis,
  futureAnchor,
  HEALTH_STATES,
  type HealthContext,
  isUnhealthyReason,
  NO_OUTCOME,
  type RunFacts,
  STATE_BY_REASON,
  SUCCEEDED,
  SUSPENDED,
  withProblem,
} from './health.ts';
import { diagnoseSeries, runFactsOf } from './judge.ts';
import { type NextRunFacts, withBlockedStart, withUncertainStart } from './next-run-health.ts';
import type { RunSeries } from './run-series.ts';

type Health = Diagnosis & RunFacts;
type Listed = ReturnType<RunSource['read']> | undefined;
/**
 * Handles a schedule without a finished run: infers a success from the status totals, or explains the missing
 * outcome.
 */
function explainNoOutcome(
  { kind }: ForecastEntry,
  { progress }: CompiledTrigger,
  { runs }: RunSeries,
  listed: Listed,
): Diagnosis | undefined {
  // The last run succeeded if every failure in the totals is that of an earlier run.
  const earlier = runs.filter(({ phase }) => phase === 'failed').length;
  if (progress && progress.totals.failed <= earlier && progress.totals.succeeded > 0) return SUCCEEDED;
  if (listed?.state === 'unreadable')
    return { reason: 'Unreadable', message: `its runs could not be read: ${listed.reason}` };
  return listed || progress?.recordsSuccess ? undefined : notRecorded(kind);
}

function notRecorded({ operator }: ForecastKind): Diagnosis {
  return { reason: 'NotRecorded', message: `no field is known in which ${operator} records the outcome` };
}

/**
 * Whether the run belongs to this trigger. If triggers share a run type, the one with the latest preceding slot
 * owns it.
 */
function isStartedBy({ slot }: Run, [own]: TriggerGroup, { triggers }: ForecastEntry): boolean {
  const rivals = own.progress ? [] : triggers.filter((other) => other !== own && other.runs === own.runs);
  return !slot || rivals.every((other) => (previousSlot(other, slot) ?? 0) <= (previousSlot(own, slot) ?? 0));
}

function judgeTriggers(entry: ForecastEntry, triggers: TriggerGroup, context: HealthContext): Health {
  const [{ progress, runs: source, range }] = triggers;
  const listed = source?.read(entry.schedule.object, context.referents);
  const read =
    listed?.state === 'read' ? listed.runs.filter((run) => isStartedBy(run, triggers, entry)) : undefined;
  const series = forecastOnlySeries(entry, triggers, read, context);
  const counted = runFactsOf(series, context);
  const facts =
    read || counted.consecutiveFailures ? counted : { ...counted, consecutiveFailures: undefined };
  // A schedule that its operator stopped after a failure is failing, not suspended.
  if (entry.schedule.suspended && !(entry.schedule.stopped && facts.consecutiveFailures))
    return { ...facts, ...suspension(entry) };
  if (range !== undefined) return { ...facts, ...notRecorded(entry.kind) };
  const anchor = progress?.anchor ?? context.now;
  if (anchor > context.now + context.tolerance) return { ...facts, ...futureAnchor(anchor) };
  const health = { ...diagnoseSeries(series, context), ...facts };
  const isVague = ['Succeeded', 'NoOutcome', 'NoRecentSuccess'].includes(health.reason);
  const gap =
    read && isVague
      ? (findLoss(entry, triggers[0], read, context) ?? findGap(entry, series, context))
      : undefined;
  return {
    ...health,
    ...(gap ?? (health.reason === 'NoOutcome' && explainNoOutcome(entry, triggers[0], series, listed))),
  };
}

function suspension({ schedule: { suspendedBecause } }: ForecastEntry): Diagnosis {
  return suspendedBecause
    ? { ...SUSPENDED, message: `${SUSPENDED.message}, because ${suspendedBecause}` }
    : SUSPENDED;
}

/** Reports a schedule that has no backup left, although the last one has not expired. */
function findLoss(
  { schedule: { object, keepsSeconds = 0 } }: ForecastEntry,
  { progress, runs: source }: CompiledTrigger,
  runs: readonly Run[],
  { now, referents, isExcerpt }: HealthContext,
): Diagnosis | undefined {
  const started = progress?.started;
  if (!source || !started || !keepsSeconds || runs.length > 0 || now >= started + keepsSeconds)
    return undefined;
  const all = referents.inNamespace(source.type, object.metadata.namespace ?? '');
  if (isExcerpt && !(all.state === 'read' && all.objects.length > 0)) return undefined;
  const message = `no ${source.type.kind} is left, although the one from ${formatInstant(started)} has not expired`;
  return { reason: 'NoBackup', message };
}

/** Finds targets that the last slot skipped although none of its runs failed. */
function findGap(
  { schedule }: ForecastEntry,
  { runs, handled }: RunSeries,
  context: HealthContext,
): Diagnosis | undefined {
  if (handled === undefined || handled < (createdAt(schedule.object) ?? 0)) return undefined;
  if (runs.some((run) => !isFinished(run) && run.slot === handled)) return undefined;
  if (context.isExcerpt && runs.length === 0) return undefined;
  const own = runs.filter(({ startedAt = 0 }) => startedAt >= handled);
  const gap = schedule.gaps?.find(own, handled, context.referents);
  return gap && { ...gap, cause: joinCauses(gap.cause) };
}

function operatorProblem(
  { kind, schedule }: ForecastEntry,
  { now, tolerance }: HealthContext,
): Diagnosis | undefined {
  const { error, failure, warning } = schedule;
  const of = (reason: Diagnosis['reason'], message: string, status: StatusMessage | undefined) =>
    status && { reason, message, since: status.since, cause: parseCause(excerpt(status.message)) };
  // Operators retry, so a recent error may be transient.
  const isLasting = now - (error?.since ?? 0) > tolerance;
  return (
    of('OperatorError', `${kind.operator} reports an error`, isLasting ? error : undefined) ??
    of('RunFailed', 'the last run failed', failure) ??
    of('BackupWarning', `${kind.operator} reports a problem`, error ?? warning)
  );
}

function rank({ reason }: Diagnosis): number {
  return HEALTH_STATES.indexOf(STATE_BY_REASON[reason]);
}

/** Judges each series of runs, such as K8up's backups and its checks. */
function worstSeries(entry: ForecastEntry, context: HealthContext): Health | undefined {
  const created = createdAt(entry.schedule.object);
  const groups = [...Map.groupBy(entry.triggers, (trigger) => trigger.progress ?? trigger).values()];
  const all = groups.map((group) => {
    const triggers = group as unknown as TriggerGroup;
    const health = judgeTriggers(entry, triggers, context);
    const message = groups.length > 1 ? `${triggers[0].name}: ${health.message}` : health.message;
    // Rank a series that has never been due last, so that a new weekly check does not mask a healthy nightly backup.
    const isBackup = triggers[0].name === entry.kind.backups?.trigger;
    const isNew =
      !isBackup &&
      health.message === NO_OUTCOME.message &&
      created !== undefined &&
      mergedSlots(triggers, created, context.now, 1).length === 0;
    return { health: { ...health, message }, isBackup, rank: isNew ? HEALTH_STATES.length : rank(health) };
  });
  const backup = all.find(({ isBackup }) => isBackup);
  const worst = all.sort((a, b) => a.rank - b.rank)[0]?.health;
  // A check or a prune does not stand for a backup.
  return worst && backup ? { ...worst, lastSuccess: backup.health.lastSuccess } : worst;
}

/**
 * Merges in the health of the CronJob that the operator generated. It shows that slots start, but not that runs
 * succeed.
 */
function withDelegate(own: Health, cronJob: Health): Health {
  const facts = { lastSuccess: own.lastSuccess, activeRun: cronJob.activeRun ?? own.activeRun };
  if (cronJob.reason === 'RunNotReady') return { ...own, ...withProblem(own, cronJob), ...facts };
  if (!isUnhealthyReason(cronJob) && cronJob.reason !== 'Suspended') return { ...own, ...facts };
  const cause = joinCauses(cronJob.cause, own.cause);
  return { ...own, ...cronJob, ...facts, cause };
}

function recordedHealth(entry: ForecastEntry, context: HealthContext): Health {
  const { schedule, delegate } = entry;
  const own = worstSeries(entry, context);
  if (schedule.suspended) return own ?? suspension(entry);
  const isBackup = ({ name }: { readonly name: string }): boolean => name === entry.kind.backups?.trigger;
  // A check or a prune does not stand for a backup that never runs.
  if (own === undefined || (schedule.triggers.some(isBackup) && !entry.triggers.some(isBackup)))
    return { reason: 'Invalid', message: `no date matches the ${own ? 'backup ' : ''}schedule` };
  const problem = operatorProblem(entry, context);
  if (problem !== undefined && (isUnhealthyReason(problem) || own.reason === 'Succeeded')) {
    const causes = [problem.cause, own.reason === 'PodCannotStart' && own.cause];
    return {
      ...own,
      logs: undefined,
      logTail: undefined,
      ...problem,
      cause: joinCauses(...causes) ?? own.cause,
    };
  }
  return delegate ? withDelegate(own, entryHealth(delegate, context)) : own;
}

export function externalHealth(entry: ForecastEntry, context: HealthContext, nextRun: NextRunFacts): Health {
  const health = recordedHealth(entry, context);
  if (STATE_BY_REASON[health.reason] === 'suspended') return health;
  return withUncertainStart(withBlockedStart(health, nextRun), nextRun);
}
