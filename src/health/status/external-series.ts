import { createdAt, STUCK_SECONDS } from '#core/decide/stuck-run.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { type CompiledTrigger, mergedSlots, previousSlot } from '#core/forecast/triggers.ts';
import { editedAt } from '#core/kind/edited-at.ts';
import type { RunRecord, RunSource } from '#core/kind/forecast-kind.ts';
import { labelled } from '#core/mask/mask.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { textMember } from '#core/object/value-at.ts';
import { inferredRun, isFinished, type Run } from '#core/run/phase.ts';
import { type Instant, instant, latestOf } from '#core/time/instant.ts';
import { eventTime, excerpt, warningsAbout } from '#kubernetes/pods/pod-cause.ts';
import type { Evidence, HealthContext } from './health.ts';
import { hasLaterSuccess, type RunSeries, START_FIELDS } from './run-series.ts';

/** The time between an operator's record of a start and the creation of the run. */
const CREATION_SECONDS = 300;

/** Triggers that share their runs, such as the expressions of one CronWorkflow. */
export type TriggerGroup = readonly [CompiledTrigger, ...CompiledTrigger[]];

/** An operator may record a start while the schedule is paused. A pod from before the edit shows that it was not. */
function resumedAt(
  { kind, schedule: { object } }: ForecastEntry,
  { pods }: RunRecord,
  since: Instant,
  { now, evidence }: HealthContext,
): Instant | undefined {
  const edited = editedAt(object, now, kind.timingFields);
  if (edited === undefined || edited <= since) return undefined;
  const found = pods && evidence.pods(object.metadata.namespace ?? '', pods);
  return found?.some((pod) => (createdAt(pod) ?? edited) < edited) ? undefined : edited;
}

/** Whether the schedule has never had a run, although its status does not record runs. */
function hasNeverRun(
  { schedule: { object } }: ForecastEntry,
  source: RunSource,
  { referents, isExcerpt }: HealthContext,
): boolean {
  if (Object.keys(object.status ?? {}).length === 0) return true;
  if (isExcerpt || source.expires || source.fansOut) return false;
  // A history limit may apply to the namespace, so that the runs of another schedule replace this one's.
  const all = referents.inNamespace(source.type, object.metadata.namespace ?? '');
  return all.state === 'read' && all.objects.length === 0;
}

/** An operator without run objects shows its active run in the schedule's status. */
function statusRuns(
  entry: ForecastEntry,
  record: RunRecord | undefined,
  context: HealthContext,
): readonly Run[] {
  const { object } = entry.schedule;
  const since = record?.active?.since ?? record?.anchor;
  if (record?.active === undefined || since === undefined) return [];
  const startedAt = resumedAt(entry, record, since, context) ?? since;
  return [{ ...inferredRun(object, 'running'), slot: since, startedAt }];
}

/** Returns the failed runs of a schedule that no longer exist, but whose events do. */
function deletedFailures(
  schedule: KubeObject,
  { type, failureEvent }: RunSource,
  existing: readonly Run[],
  evidence: Evidence,
): readonly Run[] {
  if (failureEvent === undefined) return [];
  const { name: own, namespace = '' } = schedule.metadata;
  const slotOf = (name: string): number =>
    name.startsWith(own) ? Number(/^-(\d{10})$/.exec(name.slice(own.length))?.[1]) : Number.NaN;
  const seen = new Set(existing.map(({ object }) => object.metadata.name));
  return warningsAbout(
    evidence.warnings(namespace),
    // An earlier slot belongs to a deleted schedule of the same name.
    (name, kind) => kind === type.kind && slotOf(name) >= (createdAt(schedule) ?? 0),
  ).flatMap((event): Run | [] => {
    const name = textMember(event['regarding'] as Json, 'name') ?? '';
    if (event['reason'] !== failureEvent || seen.has(name)) return [];
    seen.add(name);
    const slot = instant(slotOf(name));
    const object = { apiVersion: apiVersionOf(type), kind: type.kind, metadata: { name, namespace } };
    const message = [failureEvent, event['note']].filter(Boolean).join(': ');
    return { ...inferredRun(object, 'failed'), slot, finishedAt: eventTime(event) ?? slot, message };
  });
}

/** Looks for the events of deleted runs only if the last slot that has ended has no run. */
function withDeletedFailures(
  { schedule }: ForecastEntry,
  { progress, runs: source }: CompiledTrigger,
  runs: readonly Run[],
  previous: RunSeries['previous'],
  { evidence }: HealthContext,
): readonly Run[] {
  const started = progress?.started;
  if (source?.failureEvent === undefined || started === undefined) return runs;
  const isActive = runs.some((run) => !isFinished(run) && (run.slot ?? 0) >= started);
  const ended = (isActive ? previous(instant(started - 1)) : started) ?? started;
  return runs.some((run) => isFinished(run) && (run.slot ?? 0) >= ended)
    ? runs
    : [...runs, ...deletedFailures(schedule.object, source, runs, evidence)];
}

/** Returns the first slot without a run. None counts as missed during an unfinished run, which may be holding it. */
function missedSlot(
  { schedule, delegate }: ForecastEntry,
  { progress, runs: source }: CompiledTrigger,
  { runs, next }: Pick<RunSeries, 'runs' | 'next'>,
  now: Instant,
  isUnstarted: boolean,
): Instant | undefined {
  if (
    delegate ||
    schedule.conditional ||
    schedule.suspended ||
    !runs.every((run) => isFinished(run) || hasLaterSuccess(run, runs))
  )
    return undefined;
  // Runs that the operator did not start, such as imported ones, do not show that it works.
  const own = runs.filter(({ slot = 0 }) => slot <= (progress?.anchor ?? Infinity) + CREATION_SECONDS);
  const covered = latestOf([progress?.anchor, ...own.flatMap(({ slot, finishedAt }) => [slot, finishedAt])]);
  const since = covered ?? (progress || isUnstarted ? createdAt(schedule.object) : undefined);
  const slot = since && next(since);
  if (slot === undefined || source !== undefined || progress?.recordsStarts) return slot;
  // The operator does not record starts, so the run may still be active. Wait until it would count as stuck.
  return now > (next(slot) ?? Infinity) + STUCK_SECONDS ? slot : undefined;
}

/**
 * Builds the run history of a forecast-only schedule.
 * @param read the run objects, if the kind has any and they could be read
 */
export function forecastOnlySeries(
  entry: ForecastEntry,
  triggers: TriggerGroup,
  read: readonly Run[] | undefined,
  context: HealthContext,
): RunSeries {
  const { schedule } = entry;
  const { catchUp } = schedule;
  const [{ name, progress, runs: source, compiled }] = triggers;
  const next = (after: Instant) => mergedSlots(triggers, after, undefined, 1)[0]?.slot;
  const previous = (at: Instant) => latestOf(triggers.map((trigger) => previousSlot(trigger, at)));
  const hasHistory = read?.some(({ phase }) => phase === 'succeeded');
  const existing = (
    read
      ? withDeletedFailures(entry, triggers[0], read, previous, context)
      : statusRuns(entry, progress, context)
  ).map(
    (run): Run => ({
      ...run,
      ...(source?.fansOut && run.slot && { slot: previous(run.slot) ?? run.slot }),
      // Treat a queued run as running, because the durations of earlier runs include their time in the queue.
      ...(hasHistory && run.phase === 'pending' && { phase: 'running', unstarted: true }),
    }),
  );
  const runs = context.recall(name, existing);
  // Runs expire oldest first, so if an older success still exists, no newer one has expired.
  const isTraceless =
    read === undefined ||
    (source?.expires && !hasHistory) ||
    schedule.conditional ||
    (context.isExcerpt && read.length === 0);
  // Another trigger's success can cover this slot: a full maintenance includes a quick one.
  const endsInSuccess = entry.triggers.some((one) => one.progress?.lastSuccess === progress?.anchor);
  const isUnstarted =
    read !== undefined && runs.length === 0 && source !== undefined && hasNeverRun(entry, source, context);
  const recorded = progress?.recordsSuccess ? progress.anchor : progress?.started;
  return {
    name,
    object: schedule.object,
    runs,
    next,
    previous,
    zone: progress?.recordsSuccess ? undefined : compiled.zone.name,
    recordedSuccess: endsInSuccess ? progress?.anchor : progress?.lastSuccess,
    recordedSeconds: progress?.lastSeconds,
    recordedFailures: progress?.totals.succeeded === 0 ? progress.totals.failed : 0,
    totals: progress?.totals,
    handled: lastEndedSlot(entry, previous) ?? latestOf([recorded, ...runs.map(({ slot }) => slot)]),
    absence: isTraceless ? 'nothing' : 'streak',
    executor: entry.kind.operator,
    missed: missedSlot(entry, triggers[0], { runs, next }, context.now, isUnstarted),
    timingFields: [...entry.kind.timingFields, ...START_FIELDS],
    catchesUp: catchUp?.edit === Infinity && catchUp.resume === Infinity && catchUp.timer === undefined,
    podsOf: ({ object }) => (object === schedule.object ? progress?.pods : source?.podsOf(object)),
    messageOf: ({ object: { kind, metadata }, message }) =>
      message ? labelled(`${kind} ${metadata.name}`, excerpt(message)) : '',
  };
}

/** The last slot whose Job, in the CronJob that the operator generated, has ended. */
function lastEndedSlot({ delegate }: ForecastEntry, previous: RunSeries['previous']): Instant | undefined {
  if (delegate?.schedule.anchorFrom !== 'status') return undefined;
  const { anchor } = delegate.schedule;
  return delegate.runs.every(isFinished) ? anchor : previous(instant(anchor - 1));
}
