import type { BackupJobSpec } from '#backups/api/backup-class.ts';
import { createdMessage } from '#backups/api/order-message.ts';
import { JOB_REJECTED, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { createBackupSteps, planTakenBackup, stateOfBackup } from '#backups/driver/backup/backup.ts';
import { foundNoDatabase, planEmptyTarget } from '#backups/driver/backup/empty-target.ts';
import { nextFloors } from '#backups/driver/backup/next-floors.ts';
import { surveyAnnotations } from '#backups/driver/backup/survey.ts';
import { currentCause, failureCause, releaseFailedClaimSteps } from '#backups/driver/job/job-cause.ts';
import { isTerminating, jobEnd, type PinnedStrategy } from '#backups/driver/job/job-state.ts';
import {
  backupReportOf,
  podsOf,
  reportedLines,
  surveyOf,
  wasInterrupted,
} from '#backups/driver/job/pod-reports.ts';
import { releaseClaimSteps } from '#backups/driver/job/work-volume.ts';
import { reportedDestination, reportedOutcome } from '#backups/driver/restore/restore-attempts.ts';
import { usesActiveLabel } from '#backups/driver/stored/active-backups.ts';
import { isUndoName } from '#backups/restore/undo-backup.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { DriverInput, OrderFact, OrderInput, OrderPlan, OrderStep } from '#core/kind/driver.ts';
import { fact } from '#core/kind/order-parts.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { isConditionTrue } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatIfSet, type Instant, instant } from '#core/time/instant.ts';
import { jobPhase, malformedJobStatus } from '#kubernetes/api/job-phase.ts';
import { isJobStalled } from '#kubernetes/api/job-trouble.ts';
import { joinLogs, splitLogs } from '#kubernetes/pods/parse-cause.ts';
import type { RestoreOutcome } from '#kubernetes/pods/pod-report.ts';
import type { Order } from './order.ts';
import { eventOf, orderPlan, planFailure, planUnreadable } from './order-plan.ts';
import {
  JOB_CREATED,
  JOB_SUSPENDED,
  type RestoreEnd,
  startedAt,
  statusOf,
  statusSteps,
  storedCause,
  wasJobCreated,
} from './status.ts';

/** An order whose Job exists. The Job alone determines the outcome. */
export interface RunningOrder {
  readonly state: 'hasJob';
  readonly order: Order;
  readonly job: KubeObject;
  readonly pinned: PinnedStrategy;
  /** Undefined for a restore. */
  readonly backup?: BackupJobSpec;
  readonly facts: readonly OrderFact[];
}

function jobFact({ job }: RunningOrder, text: string): OrderFact {
  return { label: 'job', text: `${job.metadata.name}, ${text}` };
}

/**
 * If the status was lost, the Job's creation is the start. With a later time, an old dump would supersede newer slots.
 * Without a time, a failed restore would count as having changed nothing.
 */
function startOf({ order, job }: RunningOrder): Instant {
  const created = createdAt(job) ?? order.now;
  return startedAt(order) ?? instant(Math.min(created, order.now));
}

/** Conditions of a Job that is suspended or about to finish. */
const TRANSITIONAL_CONDITIONS = ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'] as const;

function stageOf(job: KubeObject): string {
  if (isTerminating(job)) return 'being deleted';
  return TRANSITIONAL_CONDITIONS.find((type) => isConditionTrue(job.status, type)) ?? 'running';
}

function unreadPods({ order, job }: RunningOrder, { live, now }: OrderInput): readonly OrderFact[] {
  const pods = live.labelled(podsOf(order));
  if (pods.state === 'read' || !isJobStalled(job, now)) return [];
  return [{ label: 'pods', text: `none is ready, and they could not be read: ${pods.reason}` }];
}

/** Plans the status of an order whose Job is unfinished. Only the Job's activeDeadlineSeconds can time it out. */
function stillRunning(running: RunningOrder, input: OrderInput): OrderPlan {
  const { order, job, facts } = running;
  const isSuspended = isConditionTrue(job.status, 'Suspended');
  const stored = storedCause(order);
  const cause = currentCause(job, stored, input);
  // Keep the reason even if the Job has a problem, because all releases rely on it to avoid recreating the Job.
  const reason = isSuspended ? JOB_SUSPENDED : JOB_CREATED;
  const message = isSuspended
    ? `Job ${job.metadata.name} is suspended`
    : createdMessage(order.jobName, cause);
  // The create arrived although it seemed to fail. The time of the failed attempts is not part of the run.
  const started = readyReasonOf(order) === JOB_REJECTED ? order.now : startOf(running);
  const status = statusOf(order, {
    phase: 'Running',
    startedAt: started,
    condition: { status: 'False', reason, message },
  });
  const stage = stageOf(job);
  return orderPlan(order, 'running', {
    reason,
    detail: stage === 'running' || cause ? message : `Job ${job.metadata.name} is ${stage}`,
    facts: [
      ...facts,
      jobFact(running, stage),
      ...unreadPods(running, input),
      { label: 'awaits', text: 'Job completion' },
    ],
    steps: statusSteps(order, status),
    events: [
      ...(wasJobCreated(order)
        ? []
        : [eventOf(order, 'Normal', order.kindInfo.started, createdMessage(order.jobName))]),
      ...(cause && cause !== stored ? [eventOf(order, 'Warning', 'PodNotReady', message)] : []),
    ],
  });
}

function oddJob(running: RunningOrder): OrderPlan {
  const { order, job, facts } = running;
  const odd = malformedJobStatus(job) ?? 'an unknown status';
  const what = `Job ${job.metadata.name} has ${odd}, so its state is unknown`;
  return orderPlan(order, 'running', {
    detail: what,
    facts: [...facts, jobFact(running, 'unknown')],
    findings: [{ code: 'UnknownPhase', severity: 'warning', path: ['metadata', 'name'], what }],
  });
}

function restoreEndOf(running: RunningOrder, input: OrderInput): RestoreEnd {
  if (running.backup !== undefined) return {};
  const pods = knownPods(running, input);
  return {
    restoreOutcome: reportedOutcome(pods, running.job),
    destination: reportedDestination(pods, running.job),
  };
}

function endFacts({ restoreOutcome, destination }: RestoreEnd): readonly OrderFact[] {
  return [...fact('destination', destination), ...fact('outcome', restoreOutcome)];
}

interface Done {
  readonly steps: readonly OrderStep[];
  readonly message: string;
  readonly backup?: string;
  readonly warnings?: string;
  readonly end?: RestoreEnd;
}

function succeeded(running: RunningOrder, { steps, backup, warnings, end = {}, ...done }: Done): OrderPlan {
  const message = warnings ? `${done.message}; warning: ${warnings}` : done.message;
  const { order, facts } = running;
  const status = statusOf(order, {
    phase: 'Succeeded',
    startedAt: startOf(running),
    completedAt: jobEnd(running.job, 'Complete') ?? order.now,
    backup,
    ...end,
    ...(warnings && { message }),
    condition: { status: 'True', reason: order.kindInfo.completed, message },
  });
  return orderPlan(order, 'succeeded', {
    reason: order.kindInfo.completed,
    detail: message,
    facts: [...facts, jobFact(running, 'complete'), ...endFacts(end)],
    steps: [...steps, ...statusSteps(order, status), ...releaseClaimSteps(running.job)],
    findings: warnings
      ? [{ code: 'BackupWarning', severity: 'warning', path: ['metadata', 'name'], what: warnings }]
      : [],
    events: [eventOf(order, 'Normal', order.kindInfo.completed, message)],
  });
}

/** Whether to read a complete Job's pods for their termination messages. Not needed once a Backup has recorded them. */
export function needsJobPods(
  { order, job, pinned, backup }: RunningOrder,
  { referents }: DriverInput,
): boolean {
  if (jobPhase(job) !== 'succeeded') return false;
  if (backup === undefined) return true;
  if (pinned.artifact === undefined) return false;
  const found = referents.find(BACKUP, order.namespace, order.name);
  if (found.state === 'unreadable') return false;
  const state = stateOfBackup(found, order);
  return state === 'missing' || state === 'withoutStatus';
}

/** Returns no pods if they could not be read, so that a failed read does not delay the result. */
function knownPods({ order }: RunningOrder, { live }: OrderInput): readonly KubeObject[] {
  return objectsIfRead(live.labelled(podsOf(order)));
}

/** Creates the Backup before the BackupJob's status references it. */
function completeBackup(running: RunningOrder, spec: BackupJobSpec, input: OrderInput): OrderPlan {
  const { order, job, pinned, facts } = running;
  const { name } = order;
  const found = input.referents.find(BACKUP, order.namespace, name);
  if (found.state === 'unreadable') return planUnreadable(order, `backups: ${found.reason}`, facts);
  const message = `Backup ${name} was taken`;
  switch (stateOfBackup(found, order)) {
    case 'whole':
      return succeeded(running, { steps: [], message, backup: name });
    case 'taken':
      return planTakenBackup(order, facts);
    case 'leaving':
      return orderPlan(order, 'waiting', {
        detail: `waiting for the existing Backup ${name} to be deleted`,
        facts: [...facts, jobFact(running, 'complete')],
      });
    case 'missing':
    case 'withoutStatus': {
      const read = input.live.labelled(podsOf(order));
      if (pinned.artifact && read.state !== 'read')
        return planUnreadable(order, `pods: ${read.reason}`, facts);
      const report = backupReportOf(pinned.artifact?.uri, knownPods(running, input), job);
      const survey = surveyOf(knownPods(running, input), job);
      const surveyed = surveyAnnotations({
        order,
        uri: pinned.artifact?.uri,
        survey,
        referents: input.referents,
      });
      const steps = createBackupSteps({
        order,
        spec,
        pinned,
        job,
        report,
        surveyed,
        floors: nextFloors(order.object, input.referents, order.now),
        isActive: usesActiveLabel(input),
      });
      return succeeded(running, { steps, message, warnings: report.warnings, backup: name });
    }
  }
}

function failureText(running: RunningOrder, input: OrderInput, outcome: RestoreOutcome | undefined): string {
  const { order, job, backup } = running;
  const message = failureCause(job, storedCause(order), input.live);
  if (outcome === 'unchanged' || outcome === 'restored') return message;
  if (backup !== undefined || !wasInterrupted(knownPods(running, input), job)) return message;
  const cause = splitLogs(message);
  const text = `${cause.text}; the restore was interrupted, so the target may have been changed`;
  return joinLogs({ ...cause, text });
}

function planFailedJob(running: RunningOrder, end: RestoreEnd, input: OrderInput): OrderPlan {
  const { order, job, facts, backup } = running;
  const isEmpty = backup && isUndoName(order.name) && foundNoDatabase(knownPods(running, input), job);
  const plan = isEmpty
    ? planEmptyTarget(order)
    : planFailure(order, failureText(running, input, end.restoreOutcome), {
        ...end,
        startedAt: startOf(running),
        at: jobEnd(job, 'Failed') ?? order.now,
        facts: [...facts, jobFact(running, 'failed'), ...endFacts(end)],
      });
  return { ...plan, steps: [...plan.steps, ...releaseFailedClaimSteps(job, input.live)] };
}

export function planRunning(running: RunningOrder, input: OrderInput): OrderPlan {
  const { job, backup } = running;
  const end = restoreEndOf(running, input);
  switch (jobPhase(job)) {
    case 'succeeded':
      if (backup !== undefined) return completeBackup(running, backup, input);
      return succeeded(running, {
        steps: [],
        message: `Job ${job.metadata.name} is complete`,
        end,
        warnings: reportedLines('warning', knownPods(running, input), job),
      });
    case 'failed':
      return planFailedJob(running, end, input);
    case 'unknown':
      return oddJob(running);
    case 'pending':
    case 'running':
    case 'inert':
      return stillRunning(running, input);
  }
}

/** Fails an order whose recorded Job no longer exists. */
export function planDeletedJob(order: Order, facts: readonly OrderFact[]): OrderPlan {
  const message = `Job ${order.jobName} was deleted before its result was recorded and will not be recreated`;
  const cause = storedCause(order);
  const detail = cause ? `${message}; before that, ${splitLogs(cause).text}` : message;
  return planFailure(order, detail, { facts });
}

export function startedFacts(order: Order): readonly OrderFact[] {
  return fact('started', formatIfSet(startedAt(order)));
}
