import { DELETING_ANNOTATION } from '#api/backups/annotations.ts';
import { isMarkedDeleting } from '#api/backups/backup-status.ts';
import type { PlanSettings } from '#api/backups/plan-settings.ts';
import { BACKUP } from '#api/backups/resources.ts';
import { backupsInUse, expiredBackups, isPinnedBackup } from '#api/backups/retention.ts';
import { jobPhase } from '#api/job-phase.ts';
import { JOB } from '#api/resources.ts';
import type { DriverInput, OrderInput, OrderPlan, OrderStep } from '#core/kind/driver.ts';
import type { EventDraft } from '#core/kind/kind.ts';
import { preconditionOf } from '#core/model/change.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { formatInstant } from '#core/time/instant.ts';
import {
  artifactJobName,
  artifactJobsOf,
  buildArtifactJob,
  createJobStep,
  ownArtifactJobs,
} from '#drivers/job/artifact-job.ts';
import type { BackupGroup } from '#drivers/job/backup-groups.ts';
import { causeOnBackup, failureCause, followBackupJob } from '#drivers/job/job-cause.ts';
import { isLeaving, jobEnd } from '#drivers/job/job-state.ts';
import { annotation } from '#drivers/job/recovery/record.ts';

/** Seconds for which a failed delete Job and its logs are kept. */
const RETRY_AFTER = 3600;
/** Concurrent deletions per Plan. Each recent Backup allows one more, so that hourly sweeps keep up with any schedule. */
const MIN_DELETIONS = 10;
const RECENT = 2 * 3600;

type Deletion = Pick<OrderPlan, 'state'> & Partial<OrderPlan>;

export function hasDeletions({ backups, plan }: BackupGroup, input: DriverInput): boolean {
  return backups.some(isMarkedDeleting) || (plan !== undefined && expiredBackups(plan, input).length > 0);
}

function deleteEvent(type: EventDraft['type'], reason: string, note: string): EventDraft {
  return { type, reason, action: 'Delete', note, identity: 'delete' };
}

function blocked(problem: string): Deletion {
  const what = `retention cannot delete the Backup: ${problem}`;
  const why = 'a Backup is kept until its delete Job has succeeded';
  return {
    state: 'waiting',
    reason: 'DeleteBlocked',
    detail: problem,
    findings: [{ code: 'RetentionBlocked', severity: 'warning', path: ['metadata', 'name'], what, why }],
    events: [deleteEvent('Warning', 'DeleteBlocked', what)],
  };
}

/** Marks the Backup first, so that it is never restored or counted as kept once its data may be gone. */
function startDeletion(backup: KubeObject, input: OrderInput): Deletion {
  const built = buildArtifactJob(backup, { mode: 'delete', name: artifactJobName(backup, '-delete') }, input);
  if (!built.ok) return blocked(built.problem);
  const { job } = built;
  const mark = annotation(BACKUP, backup, DELETING_ANNOTATION, formatInstant(input.now));
  const steps: OrderStep[] = isMarkedDeleting(backup)
    ? []
    : [{ verb: 'annotate', change: { ...mark, reason: 'Retention' } }];
  steps.push(createJobStep(backup, job, (message) => deleteEvent('Warning', 'DeleteBlocked', message)));
  const detail = `the Backup has expired; Job ${job.metadata.name} deletes its data`;
  return {
    state: 'deleting',
    reason: 'DeleteStarted',
    detail,
    steps,
    events: [deleteEvent('Normal', 'DeleteStarted', detail)],
  };
}

function followJob(backup: KubeObject, job: KubeObject, input: OrderInput): Deletion {
  const { name } = job.metadata;
  const phase = jobPhase(job);
  if (phase === 'succeeded') {
    const change = {
      verb: 'delete',
      type: BACKUP,
      key: keyOf(backup),
      reason: 'Retention',
      precondition: preconditionOf(backup),
    } as const;
    return {
      state: 'deleting',
      reason: 'DeleteCompleted',
      detail: `Job ${name} has deleted the data`,
      steps: [{ verb: 'delete', change }],
    };
  }
  if (phase !== 'failed') {
    const { cause, steps } = followBackupJob(backup, job, input);
    if (cause !== undefined) return { ...blocked(`Job ${name} has no ready pod: ${cause}`), steps };
    return { state: 'deleting', reason: 'DeleteStarted', detail: `Job ${name} is running`, steps };
  }
  const cause = failureCause(job, causeOnBackup(backup, job), input.live);
  const failure = blocked(`Job ${name} failed and is retried after an hour: ${cause}`);
  const failedAt = jobEnd(job, 'Failed') ?? 0;
  if (input.now < failedAt + RETRY_AFTER || isLeaving(job)) return failure;
  const change = {
    verb: 'delete',
    type: JOB,
    key: keyOf(job),
    reason: 'WorkEnded',
    precondition: preconditionOf(job),
  } as const;
  return { ...failure, steps: [{ verb: 'remove', batch: 0, change, isStill: () => true }] };
}

function continueDeletion(backup: KubeObject, settings: PlanSettings, input: OrderInput): Deletion {
  const { name, namespace = '' } = backup.metadata;
  const jobs = input.live.labelled(artifactJobsOf(backup, 'delete'));
  if (jobs.state !== 'read') return { state: 'unreadable', detail: `jobs: ${jobs.reason}` };
  const [job] = ownArtifactJobs(backup, 'delete', input.live);
  if (job !== undefined) return followJob(backup, job, input);
  if (isPinnedBackup(backup))
    return blocked(
      `it was pinned after its deletion began; if its data is intact, remove the annotation ${DELETING_ANNOTATION}`,
    );
  if (settings.findings.length > 0) return blocked('its Plan has an invalid or unknown setting');
  if (settings.suspend === 'true') return { state: 'deleting', detail: 'its Plan is suspended' };
  if (backupsInUse(input.referents, namespace)?.has(name) !== false)
    return blocked('an unfinished RestoreJob or BackupJob may be using it');
  return startDeletion(backup, input);
}

/** Reports one blocked Backup per Plan, because the others usually have the same cause. */
function startDeletions(
  expired: readonly KubeObject[],
  room: number,
  input: OrderInput,
): ReadonlyMap<KubeObject, Deletion> {
  const deletions = new Map<KubeObject, Deletion>();
  let started = 0;
  for (const backup of expired) {
    if (started >= room) break;
    const deletion = startDeletion(backup, input);
    if (deletion.steps !== undefined || deletions.size === started) deletions.set(backup, deletion);
    if (deletion.steps !== undefined) started += 1;
  }
  return deletions;
}

/** Decides the next step for each Backup that is expired or being deleted. */
export function decideDeletions(
  groups: readonly BackupGroup[],
  input: OrderInput,
): ReadonlyMap<KubeObject, Deletion> {
  const deletions = new Map<KubeObject, Deletion>();
  let budget = input.settings.maxDeletes ?? Number.POSITIVE_INFINITY;
  for (const { backups, plan, settings } of groups) {
    const marked = backups.filter(isMarkedDeleting);
    for (const backup of marked) deletions.set(backup, continueDeletion(backup, settings, input));
    const active = marked.filter((one) => deletions.get(one)?.reason !== 'DeleteCompleted').length;
    const recent = backups.filter((one) => (timeOf(readTime(one.spec, 'takenAt')) ?? 0) > input.now - RECENT);
    const room = Math.min(budget, MIN_DELETIONS + recent.length - active);
    if (plan === undefined || room <= 0) continue;
    for (const [backup, deletion] of startDeletions(expiredBackups(plan, input), room, input)) {
      deletions.set(backup, deletion);
      if (deletion.steps !== undefined) budget -= 1;
    }
  }
  return deletions;
}
