/**
 * Adds a note to the cause of a failed run whose pod is gone, and with it the log. The note says what deleted the pod,
 * and how to keep the next one. For example: "BackoffLimitExceeded; its pod is gone: restartPolicy: OnFailure deletes
 * failed pods with their logs; to keep them, set restartPolicy: Never".
 *
 * The health checks and the run history call `withGonePod`. The history stores the note with the cause, because the Job
 * and the settings may be different by the time of a reminder.
 *
 * `found` is the explanation so far: the `cause`, a command that prints the log (`logs`), and the saved end of the log
 * (`logTail`).
 */

import { startOfRun } from '#core/decide/stuck-run.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { memberAt, textMember, valueAt } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import { shell } from '#core/text/shell-quote.ts';
import { RUN_DELETED } from '#health/history/stored-causes.ts';
import {
  type Cause,
  type CausePart,
  hasPart,
  jobReasonOf,
  joinCauses,
  withAdvice,
} from '#kubernetes/pods/cause.ts';
import { namesOnlyLimits } from '#kubernetes/pods/limit-causes.ts';
import { type CauseAndLogs, podsOfRun } from './causes.ts';
import type { HealthContext } from './health.ts';
import { restartsInPlace } from './retry.ts';
import type { RunSeries } from './run-series.ts';

interface Failure {
  /** `series.object` is the schedule, such as a CronJob. */
  readonly series: RunSeries;
  /** `run.object` is a placeholder of another kind than `Job` if only the history still knows the run. */
  readonly run: Run;
  /** The Job controller's reason. Without one, the Job may have been deleted before it ended. */
  readonly reason: string | undefined;
  readonly context: HealthContext;
}

/** A setting that deletes the pod, this many seconds after the failure. */
interface Deleter {
  readonly setting: string;
  readonly fix: string;
  readonly seconds: number;
}

const ON_FAILURE: Deleter = {
  setting: 'restartPolicy: OnFailure',
  fix: 'set restartPolicy: Never',
  seconds: 0,
};
const NO_HISTORY: Deleter = {
  setting: 'failedJobsHistoryLimit: 0',
  fix: 'raise failedJobsHistoryLimit',
  seconds: 0,
};

/**
 * The note if no setting explains the missing pod. It lists the possibilities, because a deletion or a drain leaves no
 * Warning event that would say which one it was.
 */
const REMOVED = 'it was deleted or removed from its node, as in a drain, a preemption or a scale-down';
const CHECK_NODES = 'check what happened to the nodes';
const REPLACED =
  'concurrencyPolicy: Replace deletes a run that lasts until the next slot; to let it finish, set Forbid';

/** The reasons of the events with which Kubernetes stops a pod. */
const STOPPED = /\b(Evicted|Preempting): /;
/** The reasons for which Kubernetes evicts or preempts a pod. A retry would probably have succeeded. */
const DISRUPTION = /EvictionByEvictionAPI|PreemptionByScheduler|DeletionBy\w+|Evicted: The node was low/;
/** What Kubernetes reports only about a pod that had started. */
const AFTER_START = /^NodeNotReady.*|(Container|Pod) .* FailJob rule/s;

/** Whether Kubernetes has reported this, and not a container. */
function reports(cause: Cause | undefined, reason: RegExp): boolean {
  return cause?.some(({ kind, detail = '' }) => kind !== 'exit' && reason.test(detail)) ?? false;
}

/** Whether the cause has an exit with a reason or a message, or the stop of the pod by Kubernetes. */
function hasError(cause: Cause | undefined): boolean {
  const hasExitError = cause?.some((part) => part.kind === 'exit' && (part.reason ?? part.detail));
  return hasExitError || hasPart(cause, 'stop') || reports(cause, STOPPED);
}

/**
 * Keeps what happened after the pod had started. An earlier problem, such as a failed image pull, must have passed,
 * because a pod that cannot start does not fail its Job.
 */
function afterStart(part: CausePart): readonly CausePart[] {
  if (part.kind === 'exit') return [{ kind: 'exit', container: part.container, code: part.code }];
  const detail = AFTER_START.exec(part.detail ?? '')?.[0];
  return detail === undefined ? [] : [{ kind: part.kind === 'lastEvent' ? 'lastEvent' : 'text', detail }];
}

/** The Job's own setting, or its template's once the Job is gone. */
function jobSetting({ series, run }: Failure, name: string): Json | undefined {
  if (run.object.kind === 'Job') return memberAt(run.object.spec, name);
  return valueAt(series.object.spec, ['jobTemplate', 'spec', name]);
}

/** Whether the Job's `ttlSecondsAfterFinished` can have deleted it by now. */
function hasExpired({ series, run, reason, context }: Failure, ttl: number): boolean {
  if (run.finishedAt !== undefined) return run.finishedAt + ttl <= context.now;
  const wasSeen = context.recordsOf(series.name).some((one) => one.slot === run.slot && one.startedAt);
  // If ticks saw the Job run and its time to live is long, they would also have seen it fail. If they saw no failure,
  // something else has deleted it. `tolerance` is the allowed delay of a tick, in seconds.
  const wasDeletedUnfinished = wasSeen && reason === undefined && ttl > context.tolerance;
  if (wasDeletedUnfinished) return false;
  const startedAt = startOfRun(run) ?? 0;
  return startedAt + ttl <= context.now;
}

/** The settings that have deleted the Job by now. A Job that is still listed may be terminating. */
function jobDeleters(failure: Failure): readonly Deleter[] {
  const { spec } = failure.series.object;
  const byLimit = memberAt(spec, 'failedJobsHistoryLimit') === 0 ? [NO_HISTORY] : [];
  const ttl = jobSetting(failure, 'ttlSecondsAfterFinished');
  if (typeof ttl !== 'number' || !hasExpired(failure, ttl)) return byLimit;
  const setting = `ttlSecondsAfterFinished: ${ttl}`;
  return [...byLimit, { setting, fix: 'raise ttlSecondsAfterFinished', seconds: ttl }];
}

/** Names the settings that delete the pod soonest, and says how to change them. Undefined if no setting deletes it. */
function deletingSettingsText(failure: Failure): string | undefined {
  const { series, reason } = failure;
  const ofJob = jobDeleters(failure);
  // With `OnFailure`, the Job controller deletes the pod when its retries are used up. If the reason is unknown, that
  // is assumed for a Job that was deleted by a setting for finished Jobs.
  const mayHaveUsedUpRetries = reason === undefined ? ofJob.length > 0 : reason === 'BackoffLimitExceeded';
  const deletesPod = mayHaveUsedUpRetries && restartsInPlace(series.object);
  const all = deletesPod ? [ON_FAILURE, ...ofJob] : ofJob;
  const earliest = all.filter(({ seconds }) => all.every((other) => seconds <= other.seconds));
  if (earliest.length === 0) return undefined;
  const settings = earliest.map(({ setting }) => setting).join(' and ');
  const fixes = earliest.map(({ fix }) => fix).join(' and ');
  return `${settings} ${earliest.length > 1 ? 'delete' : 'deletes'} failed pods with their logs; to keep them, ${fixes}`;
}

/** Whether `concurrencyPolicy: Replace` has deleted the unfinished Job for a later slot. */
function wasReplaced({ series, run, reason }: Failure): boolean {
  // `handled` is the latest slot that the scheduler has dealt with.
  const hasSuccessor = series.handled !== undefined && run.slot !== undefined && series.handled > run.slot;
  const isJobGone = run.object.kind !== 'Job';
  const isUnfinished = reason === undefined && run.finishedAt === undefined;
  return series.replaces === true && hasSuccessor && isJobGone && isUnfinished;
}

function retryAdvice(failure: Failure): string | undefined {
  const allowsNoRetry =
    failure.reason === 'BackoffLimitExceeded' && jobSetting(failure, 'backoffLimit') === 0;
  return allowsNoRetry ? 'to retry such a pod, raise backoffLimit from 0' : undefined;
}

/**
 * Whether a failed Job has no pod left, other than successful ones. Only a list from the cluster shows that, because
 * files (`isExcerpt`) may simply leave out the pods. It is false if the Job itself is gone.
 */
function hasLostPod({ series, run, reason, context }: Failure): boolean {
  if (run.recorded?.isGone || context.isExcerpt || reason === undefined) return false;
  const pods = podsOfRun(series, run, context.evidence);
  return pods?.every(({ status }) => textMember(status, 'phase') === 'Succeeded') ?? false;
}

/** The text of the note, or undefined if nothing shows that the pod is gone. */
function whyGone(failure: Failure, cause: Cause | undefined): string | undefined {
  if (wasReplaced(failure)) return REPLACED;
  const settings = deletingSettingsText(failure);
  if (settings !== undefined) return settings;
  if (!hasLostPod(failure)) return undefined;
  // The container failed by itself and its pod was removed later, so advice about retries or nodes would mislead.
  if (hasPart(cause, 'exit')) return `${REMOVED}; the chart's value health.podLogs keeps the end of a log`;
  return `${REMOVED}; ${retryAdvice(failure) ?? CHECK_NODES}`;
}

/** Whether the cause says why its pod is gone. */
export function hasNote(cause: Cause | undefined): boolean {
  return hasPart(cause, 'gone', 'deadline');
}

/**
 * Adds the note for a Job that has reached its `activeDeadlineSeconds`. It advises a longer deadline only if the cause
 * names no other problem. More time does not help a pod that could not start.
 */
function withDeadlineNote(found: CauseAndLogs, failure: Failure): CauseAndLogs {
  const deadline = jobSetting(failure, 'activeDeadlineSeconds');
  if (typeof deadline !== 'number' || found.logs !== undefined) return found;
  const advice = namesOnlyLimits(found.cause) ? '; raise it if the run needs longer' : '';
  const detail = `${deadline}, and deletes the pod with its log${advice}`;
  return { ...found, cause: joinCauses(found.cause, [{ kind: 'deadline', detail }]) };
}

/** Whether the cause needs no note, because it has an error, or a log that can still be read. */
function isExplained({ cause, logs, logTail }: CauseAndLogs, failure: Failure): boolean {
  if (hasError(cause) || logTail?.lines.length) return true;
  // Without a sign that the Job has failed, a cause such as a failed image pull is the whole explanation: the pod may
  // never have started. A deletion, a limit such as `backoffLimit` or a mere exit code leaves the error open.
  const leavesErrorOpen =
    cause?.[0]?.detail === RUN_DELETED || namesOnlyLimits(cause) || hasPart(cause, 'exit');
  if (failure.reason === undefined && !leavesErrorOpen) return true;
  // A tick can still see the pod of a Job that is being deleted, but its log will be gone when the user looks.
  if (logs === undefined || failure.run.terminating) return false;
  const isAboutToBeDeleted = jobDeleters(failure).includes(NO_HISTORY);
  return !isAboutToBeDeleted;
}

function withCronJobNote(found: CauseAndLogs, failure: Failure): CauseAndLogs {
  const { cause, logTail } = found;
  if (failure.reason === 'DeadlineExceeded') return withDeadlineNote(found, failure);
  // The cause of a disruption already says why the pod is gone, so it gets only the advice to retry, and that once.
  const retry = reports(cause, DISRUPTION) ? retryAdvice(failure) : undefined;
  if (cause && retry !== undefined && cause.at(-1)?.detail !== retry)
    return { ...found, cause: withAdvice(cause, retry) };
  const why = isExplained(found, failure) ? undefined : whyGone(failure, cause);
  if (why === undefined) return found;
  const ofJob: Cause = failure.reason === undefined ? [] : [{ kind: 'job', reason: failure.reason }];
  // The `logs` command is dropped, because it needs the pod.
  return { cause: joinCauses(ofJob, cause?.flatMap(afterStart), [{ kind: 'gone', detail: why }]), logTail };
}

/**
 * For a schedule other than a CronJob, a driver or an operator creates the Jobs. Their settings are not known here, so
 * the note names none.
 */
function withOtherKindNote(found: CauseAndLogs, failure: Failure): CauseAndLogs {
  const namesOnlyBackoffLimit = failure.reason === 'BackoffLimitExceeded' && namesOnlyLimits(found.cause);
  if (!namesOnlyBackoffLimit || !hasLostPod(failure)) return found;
  return {
    ...found,
    cause: joinCauses(found.cause, [{ kind: 'gone', detail: `${REMOVED}; ${CHECK_NODES}` }]),
  };
}

/** Adds the note to the cause of a failed run, unless the error or the pod's log is still there. */
export function withGonePod(
  found: CauseAndLogs,
  series: RunSeries,
  run: Run,
  context: HealthContext,
): CauseAndLogs {
  const { cause } = found;
  if (hasNote(cause)) return found;
  const failure = { series, run, reason: jobReasonOf(cause), context };
  const hasTemplate = memberAt(series.object.spec, 'jobTemplate') !== undefined;
  return hasTemplate ? withCronJobNote(found, failure) : withOtherKindNote(found, failure);
}

export function jobLogsCommand({ metadata }: KubeObject): string {
  return shell`kubectl logs -n ${metadata.namespace ?? 'default'} job/${metadata.name} --all-containers`;
}

/**
 * If Minutehand could not read the pods of a Job, this says so, and adds a `kubectl logs` command. The user may have
 * the permission that Minutehand lacks. The history does not store this.
 */
export function withUnreadPods(
  found: CauseAndLogs,
  series: RunSeries,
  run: Run,
  { evidence }: HealthContext,
): CauseAndLogs {
  const { cause, logs } = found;
  if (run.object.kind !== 'Job' || logs !== undefined || hasNote(cause)) return found;
  if (podsOfRun(series, run, evidence) !== undefined) return found;
  return {
    ...found,
    cause: joinCauses(cause, 'its pods could not be read'),
    logs: jobLogsCommand(run.object),
  };
}
