import {
  createdAt,
  findStuckRun,
  longestSuccessSeconds,
  type StuckRun,
  startOfWork,
} from '#core/decide/stuck-run.ts';
import { editedAt } from '#core/kind/edited-at.ts';
import { MAX_DURATION_ANNOTATION } from '#core/object/annotations.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import { type QueueWait, RENEW_SECONDS } from '#core/run/queue-wait.ts';
import type { Instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { HOUR } from '#core/time/units.ts';
import { hasPart, plainCause } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import {
  excerpt,
  hasRun,
  isLivePod,
  isStarting,
  outlastsContainer,
  type PodCause,
  reasonText,
  runningLogs,
} from '#kubernetes/pods/pod-cause.ts';
import {
  explainRun,
  type InspectedCause,
  inspectRun,
  latestWarning,
  nearestWarning,
  podsOfRun,
  statusCause,
} from './causes.ts';
import { type Diagnosis, type HealthContext, isUnhealthyReason } from './health.ts';
import { mayHideHang, type TimedRuns, withoutNodeWaits } from './node-wait.ts';
import type { RunOutcomes, RunSeries } from './run-series.ts';

/** A younger run is not inspected, because most pods start within this time. */
const START_SECONDS = 60;
/** How long a pod may be unable to start. A node or a volume can take longer to arrive than an image. */
const TIMEOUT_SECONDS = { blocked: 300, waiting: 540, hung: 300, failed: Infinity, lingering: Infinity };
/** How long a container may outlast another one, and the usual duration of the run. */
const SIDECAR_SECONDS = 120;
/** How long a run may be pending while its status reports an error. */
const PENDING_ERROR_SECONDS = 900;
/** How long the API server may reject an object that a run needs. A webhook restarts within this time. */
const REJECTED_SECONDS = 300;
/** How long a run may be without a pod if nothing reports an error, unless the next slot comes sooner. */
const SILENT_WAIT_SECONDS = 1800;
/** How long a run may be without any status. */
const PICK_UP_SECONDS = 300;
/** How long a running run may take if no earlier run shows the usual duration. */
const FIRST_RUN_SECONDS = 6 * HOUR;
/** With slots this far apart, a run is assumed to end before the next one. */
const SPARSE_SECONDS = 6 * HOUR;

const SIDECAR_ADVICE =
  'if the remaining container is a sidecar, make it an init container with restartPolicy: Always';

function countOf({ status }: KubeObject, field: string): number {
  return Number(memberAt(status, field) ?? 0);
}

function isJob({ object }: Run): boolean {
  return object.kind === 'Job';
}

function hasDeclaredLimit({ object }: RunSeries): boolean {
  return object.metadata.annotations?.[MAX_DURATION_ANNOTATION] !== undefined;
}

function isUnstarted({ phase, unstarted }: Run): boolean {
  return phase === 'pending' || unstarted === true;
}

/** How long a successful run takes. If the runs are gone, the time of the last success gives an estimate. */
function usualSeconds(series: RunSeries, { lastSuccess, active }: RunOutcomes): number | undefined {
  const measured = longestSuccessSeconds(series.runs) ?? series.recordedSeconds;
  // If the active run's slot passed during the last successful run, runs outlast the interval, so it is no estimate.
  if (measured !== undefined || lastSuccess === undefined || (active[0]?.slot ?? Infinity) <= lastSuccess)
    return measured;
  const slot = series.previous(lastSuccess) ?? lastSuccess;
  const interval = (series.next(slot) ?? slot) - slot;
  return interval >= SPARSE_SECONDS ? lastSuccess - slot : interval;
}

function findLongRun(series: RunSeries, { runs, usual }: TimedRuns, now: Instant): StuckRun | undefined {
  const isWorking = (run: Run): boolean =>
    run.phase === 'running' && !run.terminating && (!isJob(run) || countOf(run.object, 'ready') > 0);
  const candidates = runs.filter(
    (run) =>
      usual !== undefined ||
      hasDeclaredLimit(series) ||
      !isWorking(run) ||
      now - (startOfWork(run) ?? now) > FIRST_RUN_SECONDS,
  );
  return findStuckRun(candidates, { ...series, usual }, now);
}

function longRunAdvice(
  series: RunSeries,
  { since }: StuckRun,
  pods: readonly KubeObject[],
  now: Instant,
): string {
  const blocksSlot = series.forbidsOverlap && (series.next(since) ?? Infinity) <= now;
  const effect = blocksSlot ? ', and blocks later slots until it ends or you delete it' : '';
  if (pods.some(outlastsContainer)) return `${effect}; ${SIDECAR_ADVICE}, and delete this run`;
  return `${effect}; if that is normal, ${hasDeclaredLimit(series) ? 'raise' : 'set'} ${MAX_DURATION_ANNOTATION}`;
}

function tooLong(
  series: RunSeries,
  outcomes: RunOutcomes,
  { now, evidence }: HealthContext,
): Diagnosis | undefined {
  const usual = usualSeconds(series, outcomes);
  const timed = { runs: [...outcomes.active, ...(series.holders ?? [])], usual };
  if (!findLongRun(series, timed, now) && !mayHideHang(series, timed.runs, now)) return undefined;
  const stuck = findLongRun(series, withoutNodeWaits(series, timed, evidence), now);
  if (stuck === undefined) return undefined;
  const { run, ...diagnosis } = stuck;
  const mayBeNormal = diagnosis.reason === 'RunTooLong' && !outcomes.leftovers.includes(run);
  const pods = podsOfRun(series, run, evidence)?.filter(isLivePod) ?? [];
  const advice = mayBeNormal ? longRunAdvice(series, stuck, pods, now) : '';
  const found = explainRun(series, run, evidence);
  const logs = found.logs ?? pods.map(runningLogs).find(Boolean);
  return { ...diagnosis, message: diagnosis.message + advice, ...found, logs };
}

/** An active run that is being inspected. */
interface Suspect extends HealthContext {
  readonly name: string;
  readonly series: RunSeries;
  readonly run: Run;
  readonly started: Instant;
  readonly usual: number | undefined;
}

function cannotStart(what: string, since: Instant, now: Instant): Diagnosis {
  return { reason: 'PodCannotStart', message: `${what} for ${spanText(now - since)}`, since };
}

function withoutPods({ run: { object }, name, started, now }: Suspect): Diagnosis | undefined {
  if (now - started < TIMEOUT_SECONDS.blocked) return undefined;
  // The Job controller sets the start time before it creates a pod.
  const hasNone = ['active', 'failed', 'succeeded'].every((field) => countOf(object, field) === 0);
  return hasNone && memberAt(object.status, 'startTime')
    ? cannotStart(`${name} has had no pod`, started, now)
    : { reason: 'RunNotReady', message: `${name} has no ready pod, and its pods were not found` };
}

function byOwnStatus({ name, series, run, started: since, now }: Suspect): Diagnosis | undefined {
  const cause = (run.obstructed || (isUnstarted(run) && !run.parked)) && statusCause(series, run);
  if (!cause) return undefined;
  const reason = now - since >= PENDING_ERROR_SECONDS ? 'RunPending' : 'RunNotReady';
  return { reason, message: `${name} has been waiting for ${spanText(now - since)}`, since, cause };
}

/** The run's pods say nothing about a rejected create: there are none yet, or they have succeeded. */
function byRejection(series: RunSeries, run: Run, since: Instant, now: Instant): Diagnosis {
  const { kind, metadata } = run.object;
  const reason = now - since >= REJECTED_SECONDS ? 'RunPending' : 'RunNotReady';
  const message = `${kind} ${metadata.name} has been waiting for ${spanText(now - since)}`;
  return { reason, message, since, cause: statusCause(series, run) };
}

function byQueue(run: Run, wait: QueueWait, { now, tolerance }: HealthContext): Diagnosis {
  const name = `${run.object.kind} ${run.object.metadata.name}`;
  const details = { since: startOfWork(run), cause: parseCause(excerpt(wait.message)) };
  if (now - wait.seenAt > RENEW_SECONDS + tolerance) {
    const message = `${name} is queued, and no tick has updated it for ${spanText(now - wait.seenAt)}; check that ticks run with jobDriver: manage`;
    return { reason: 'RunPending', message, ...details };
  }
  if (wait.isBlocked)
    return { reason: 'RunPending', message: `${name} is in a queue that does not move`, ...details };
  return {
    reason: 'Queued',
    message: `${name} is queued, as of ${spanText(Math.max(0, now - wait.seenAt))} ago`,
    ...details,
  };
}

/** Diagnoses a run whose driver has stored why it waits. */
function byDriver(series: RunSeries, run: Run, context: HealthContext): Diagnosis | undefined {
  if (run.terminating) return undefined;
  if (run.queued !== undefined) return byQueue(run, run.queued, context);
  return run.rejectedSince && byRejection(series, run, run.rejectedSince, context.now);
}

/** Diagnoses a run to which no controller has written anything. */
function notPickedUp({ name, series, run, started: since, now, startError }: Suspect): Diagnosis | undefined {
  const { spec, status } = run.object;
  const isUntouched = run.object !== series.object && Object.keys(status ?? {}).length === 0;
  if (!isUntouched || now - since < PICK_UP_SECONDS) return undefined;
  const executor = textMember(spec, 'managedBy') ?? series.executor;
  const message = `no controller has picked up ${name} for ${spanText(now - since)}`;
  const cause =
    startError === undefined
      ? `it has no status; check that ${executor} is installed and running`
      : excerpt(startError);
  if (series.reportsQueuedRuns) return { reason: 'RunPending', message, since, cause: plainCause(cause) };
  return {
    reason: 'RunNotReady',
    message,
    since,
    cause: plainCause(`${cause}, and not busy with another run`),
  };
}

/** Diagnoses a pod that reports no error, and that no kubelet has accepted. */
function unacceptedCause(pod: KubeObject): readonly PodCause[] {
  const { spec, status } = pod;
  const isAccepted = ['startTime', 'containerStatuses', 'initContainerStatuses'].some((field) =>
    memberAt(status, field),
  );
  if (textMember(status, 'phase') !== 'Pending' || isAccepted || !isLivePod(pod)) return [];
  const scheduled = conditionOf(status, 'PodScheduled');
  const node = textMember(spec, 'nodeName');
  const text =
    scheduled?.['status'] === 'False'
      ? `the pod cannot be scheduled: ${reasonText(scheduled)}`
      : scheduled || node
        ? `the kubelet of ${node ?? 'its node'} has not accepted the pod`
        : `${textMember(spec, 'schedulerName') ?? 'the scheduler'} has not assigned the pod to a node`;
  return [{ state: 'waiting', cause: plainCause(text), since: createdAt(pod) }];
}

/** Inspects the pods of an active run, unless its Job reports them as ready. */
function notProgressing(
  series: RunSeries,
  run: Run,
  usual: number | undefined,
  context: HealthContext,
): Diagnosis | undefined {
  const { now, evidence } = context;
  const { object } = run;
  const started = startOfWork(run) ?? now;
  const isReady = isJob(run) && countOf(object, 'ready') >= Math.max(1, countOf(object, 'active'));
  if (now - started < START_SECONDS || run.terminating || isReady) return undefined;
  const name = object === series.object ? 'the run' : `${object.kind} ${object.metadata.name}`;
  if (memberAt(object.spec, 'suspend') === true)
    return { reason: 'RunNotReady', message: `${name} is suspended` };
  const { pods, cause } = inspectRun(series, run, evidence);
  const suspect = { ...context, name, series, run, started, usual };
  if (cause !== undefined)
    return cause.state === 'lingering' ? withSidecar(suspect, cause) : byCause(suspect, cause);
  if (pods?.length) return withQuietPods(suspect, pods);
  const podless = isJob(run) ? withoutPods(suspect) : notBegun(suspect, pods !== undefined);
  return podless?.cause === undefined ? (withoutController(suspect, podless) ?? podless) : podless;
}

/** A run that is stuck for another reason stays stuck. */
function withoutController(suspect: Suspect, podless: Diagnosis | undefined): Diagnosis | undefined {
  const ignored = notPickedUp(suspect);
  if (ignored && podless && isUnhealthyReason(podless)) return { ...ignored, reason: podless.reason };
  return ignored;
}

/** The remaining container may have work of its own, so the run is only stuck once it takes too long. */
function withSidecar({ name, started, usual = 0, now }: Suspect, found: PodCause): Diagnosis | undefined {
  const { since, cause, logs } = found;
  if (Math.min(now - started - usual, now - (since ?? 0)) < SIDECAR_SECONDS) return undefined;
  const message = `${name} does not end; ${SIDECAR_ADVICE}`;
  return { reason: 'RunNotReady', message, since, cause, logs };
}

/** Judges another operator's run for which no pod was found. */
function notBegun(suspect: Suspect, arePodsKnown: boolean): Diagnosis | undefined {
  const { run, started, usual = 0, now } = suspect;
  const own = byOwnStatus(suspect);
  if (own || run.parked || now - started < usual) return own;
  const waiting = arePodsKnown ? stillWithoutPod(suspect) : stillUnstarted(suspect);
  return waiting && now - started < TIMEOUT_SECONDS.waiting ? { ...waiting, reason: 'RunNotReady' } : waiting;
}

/** Judges a run whose pods report no error. */
function withQuietPods(suspect: Suspect, pods: readonly KubeObject[]): Diagnosis | undefined {
  const { name, now } = suspect;
  const [waiting] = pods.flatMap(unacceptedCause);
  if (waiting) return byCause(suspect, waiting);
  // A large image can take this long, so the run is not stuck yet.
  const isSlow = (pod: KubeObject): boolean =>
    isStarting(pod) && now - (createdAt(pod) ?? now) >= TIMEOUT_SECONDS.waiting;
  return pods.some(isSlow) ? { reason: 'RunNotReady', message: `${name} is waiting for its pod` } : undefined;
}

function stillWithoutPod(suspect: Suspect): Diagnosis | undefined {
  const { name, series, run, started, usual, now, evidence } = suspect;
  const isRequired = series.podsOf(run)?.isRequired;
  const cause =
    nearestWarning(series, run, evidence) ?? ((isRequired && statusCause(series, run)) || undefined);
  const podless: Diagnosis = {
    ...cannotStart(`${name} has been active without a pod`, started, now),
    ...(isUnstarted(run) && { reason: 'RunPending' }),
  };
  if (cause !== undefined) return { ...podless, cause };
  // The operator may be waiting for a snapshot or a lock.
  const patience = Math.min(SILENT_WAIT_SECONDS, (series.next(started) ?? Infinity) - started);
  const isLate = now - started >= Math.max(patience, 2 * (usual ?? 0));
  if (isRequired && isLate && !hasDeclaredLimit(series)) return podless;
  return usual === undefined && !isRequired ? undefined : { ...podless, reason: 'RunNotReady' };
}

/** A warning from its first minute may have been resolved. */
function stillUnstarted({ name, run, started: since, now, evidence }: Suspect): Diagnosis | undefined {
  const cause = isUnstarted(run) ? latestWarning(run.object, evidence, since + START_SECONDS) : undefined;
  const message = `${name} has been pending for ${spanText(now - since)}`;
  return cause === undefined ? undefined : { reason: 'RunPending', message, since, cause };
}

/** Distinguishes a Job that has run from one that has never started. */
function startProblem({ name, series, run, evidence }: Suspect, { cause }: PodCause): string {
  if (hasPart(cause, 'exit')) return `${name} has been crashing`;
  const hasEndedPod = isJob(run) && countOf(run.object, 'failed') + countOf(run.object, 'succeeded') > 0;
  const hasBegun = hasEndedPod || podsOfRun(series, run, evidence)?.some(hasRun);
  return hasBegun
    ? `${name} has run, and has been unable to continue`
    : `${name} has been unable to start a pod`;
}

function byCause(suspect: Suspect, found: InspectedCause): Diagnosis {
  const { name, started, now } = suspect;
  const { state, since = started, cause, logs, logTail } = found;
  const details = { cause, logs, logTail };
  const isStuck = now - since >= TIMEOUT_SECONDS[state];
  if (state === 'hung') {
    const message = `${name} has failed, but its pod does not end; ${SIDECAR_ADVICE}`;
    return { reason: isStuck ? 'RunTooLong' : 'RunNotReady', message, since, ...details };
  }
  if (isStuck) return { ...cannotStart(startProblem(suspect, found), since, now), ...details };
  const waiting = `${name} is waiting for its pod, and counts as stuck after ${spanText(TIMEOUT_SECONDS[state])}`;
  const message = state === 'failed' ? `${name} is retrying` : waiting;
  return { reason: 'RunNotReady', message, ...details };
}

function judgeRuns(series: RunSeries, outcomes: RunOutcomes, context: HealthContext): Diagnosis | undefined {
  if (outcomes.active.length === 0 && series.holders === undefined) return undefined;
  const usual = usualSeconds(series, outcomes);
  const found = outcomes.active.flatMap(
    (run) => byDriver(series, run, context) ?? notProgressing(series, run, usual, context) ?? [],
  );
  const stuck = found.find(isUnhealthyReason);
  if (stuck !== undefined) return stuck;
  const late = tooLong(series, outcomes, context);
  return late ? { ...late, cause: late.cause ?? found[0]?.cause } : found[0];
}

/** Returns a stuck diagnosis, or an unknown one if an active run may not be progressing. */
export function judgeActiveRuns(
  series: RunSeries,
  outcomes: RunOutcomes,
  context: HealthContext,
): Diagnosis | undefined {
  const current = judgeRuns(series, outcomes, context);
  const since = outcomes.activeRun?.since ?? Infinity;
  if (current?.reason === 'PodCannotStart' && since < (editedAt(series.object, context.now) ?? 0)) {
    const message = `${current.message}; it predates the last edit, so delete it if that was the fix`;
    return { ...current, message };
  }
  if (current?.reason === 'PodCannotStart' && outcomes.active.every(isJob))
    return { ...current, message: `${current.message}; if you fix its template, also delete this Job` };
  const left = current ? undefined : judgeRuns(series, { ...outcomes, active: outcomes.leftovers }, context);
  if (left === undefined || !isUnhealthyReason(left)) return current;
  const message = `${left.message}; a later run has succeeded, so delete this one`;
  return { ...left, reason: 'RunNotReady', message };
}
