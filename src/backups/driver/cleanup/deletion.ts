import { DELETING_ANNOTATION, MANUAL_DELETE_ANNOTATION } from '#backups/api/annotations.ts';
import { isMarkedDeleting } from '#backups/api/backup-status.ts';
import { backupsIn, isOfSameApplication, type ReadyBackup } from '#backups/api/plan-backups.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { observationIn } from '#backups/data-loss/observed-losses.ts';
import { causeOnBackup, failureCause, trackArtifactJob } from '#backups/driver/job/job-cause.ts';
import { isTerminating, jobEnd } from '#backups/driver/job/job-state.ts';
import { annotation } from '#backups/driver/recovery/record.ts';
import {
  artifactJobName,
  artifactJobsOf,
  type BackupDecision,
  buildArtifactJob,
  createJobStep,
  ownArtifactJobs,
  waitForStrategy,
} from '#backups/driver/stored/artifact-job.ts';
import type { BackupGroup } from '#backups/driver/stored/backup-groups.ts';
import { replacementContext } from '#backups/driver/templates/context.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import {
  backupsInUse,
  isPinnedBackup,
  isUnderRetention,
  isUsableBackup,
  replacementsOf,
} from '#backups/retention/protected-backups.ts';
import type { Observation } from '#backups/storage/artifact-state.ts';
import type { Live, OrderInput, OrderStep } from '#core/kind/driver.ts';
import type { EventDraft } from '#core/kind/kind.ts';
import { orderDelete } from '#core/kind/order-parts.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { readPodReport } from '#kubernetes/pods/pod-report.ts';
import { newestFirst } from './surplus-jobs.ts';

/** Seconds before a failed delete Job is removed and retried. Its logs are available until then. */
const RETRY_AFTER = HOUR;
/** The base limit on concurrent deletions per Plan. Each recent Backup adds one, so that hourly sweeps keep up. */
const MIN_DELETIONS = 10;
const RECENT = 2 * HOUR;
/** A Plan keeps this many failed delete Jobs, and starts no deletion while it has them all. */
const MAX_FAILED = 3;

/** The Backups that are being deleted or have expired. */
export function backupsToDelete({ backups, expired }: BackupGroup): readonly KubeObject[] {
  return [...backups.filter(isMarkedDeleting), ...expired];
}

/** Keyed by one tick's group, because each of its deletions asks. */
const failedJobsByGroup = new WeakMap<BackupGroup, readonly KubeObject[]>();

/** The Plan's failed delete Jobs, newest first. */
function failedJobs(group: BackupGroup, live: Live): readonly KubeObject[] {
  return failedJobsByGroup.getOrInsertComputed(group, () => {
    const jobs = backupsToDelete(group).flatMap((backup) => ownArtifactJobs(backup, 'delete', live));
    return newestFirst(jobs.filter((job) => jobPhase(job) === 'failed'));
  });
}

/** Returns the lost artifacts that a failed delete Job reported. */
function seenByJob(
  job: KubeObject,
  { ready }: BackupGroup,
  live: Live,
): readonly (readonly [ReadyBackup, Observation])[] {
  if (jobPhase(job) !== 'failed') return [];
  const report = readPodReport(failureCause(job, undefined, live));
  return ready.flatMap((backup) => {
    const observation = observationIn(report, jobEnd(job, 'Failed'), backup);
    return observation ? [[backup, observation] as const] : [];
  });
}

export function lossesSeenByDeleteJobs(
  group: BackupGroup,
  input: OrderInput,
): readonly (readonly [ReadyBackup, Observation])[] {
  return backupsToDelete(group)
    .flatMap((backup) => ownArtifactJobs(backup, 'delete', input.live))
    .flatMap((job) => seenByJob(job, group, input.live));
}

function deleteEvent(type: EventDraft['type'], reason: string, note: string): EventDraft {
  return { type, reason, action: 'Delete', note, identity: 'delete' };
}

function blocked(problem: string): BackupDecision {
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

function unmarkSteps(backup: KubeObject): OrderStep[] {
  const change = annotation(BACKUP, backup, DELETING_ANNOTATION, null);
  return isMarkedDeleting(backup) ? [{ verb: 'annotate', change }] : [];
}

/** Marks the Backup first, so that it is never restored or counted as kept once its data may be gone. */
function startDeletion(
  backup: KubeObject,
  { ready, expired }: BackupGroup,
  input: OrderInput,
): BackupDecision {
  const kept = ready.filter(({ object }) => !expired.has(object) && isOfSameApplication(object, backup));
  const replacements = replacementsOf(restorePointOf(backup), kept);
  if (replacements.length === 0) {
    const detail = 'no intact Backup replaces this one, so it is kept';
    return { state: 'finished', reason: 'DeleteCancelled', detail, steps: unmarkSteps(backup) };
  }
  const isLastCopy = kept.filter(isUsableBackup).filter(isUnderRetention).length <= 1;
  const variables = { Replacement: replacementContext(replacements, isLastCopy) };
  const name = artifactJobName(backup, '-delete');
  const built = buildArtifactJob(backup, { mode: 'delete', name, variables }, input);
  if (!built.ok) return { ...blocked(built.problem), ...waitForStrategy(backup, 'delete', input.live) };
  const { job } = built;
  const mark = annotation(BACKUP, backup, DELETING_ANNOTATION, formatInstant(input.now));
  const steps: OrderStep[] = isMarkedDeleting(backup)
    ? []
    : [{ verb: 'annotate', change: { ...mark, reason: 'Retention' } }];
  steps.push(createJobStep(backup, job, (message) => deleteEvent('Warning', 'DeleteBlocked', message)));
  const cause = isMarkedDeleting(backup) ? 'is marked for deletion' : 'has expired';
  const detail = `the Backup ${cause}; Job ${job.metadata.name} deletes its data`;
  const events = [deleteEvent('Normal', 'DeleteStarted', detail)];
  return { state: 'deleting', reason: 'DeleteStarted', detail, steps, events };
}

function followJob(
  backup: KubeObject,
  job: KubeObject,
  group: BackupGroup,
  input: OrderInput,
): BackupDecision {
  const { name } = job.metadata;
  const phase = jobPhase(job);
  if (phase === 'succeeded') {
    return {
      state: 'deleting',
      reason: 'DeleteCompleted',
      detail: `Job ${name} has deleted the data`,
      steps: [{ verb: 'delete', change: orderDelete(BACKUP, backup, 'Retention') }],
    };
  }
  if (phase !== 'failed') {
    const { cause, steps } = trackArtifactJob(backup, job, input);
    if (cause !== undefined) return { ...blocked(`Job ${name} has no ready pod: ${cause}`), steps };
    return { state: 'deleting', reason: 'DeleteStarted', detail: `Job ${name} is running`, steps };
  }
  return afterFailure(backup, job, group, input);
}

/**
 * Handles a failed delete Job. A Backup with untouched data becomes restorable again. If the Job found a lost
 * replacement, it is removed at once so that retention can be re-evaluated.
 */
function afterFailure(
  backup: KubeObject,
  job: KubeObject,
  group: BackupGroup,
  { live, now }: OrderInput,
): BackupDecision {
  const { name } = job.metadata;
  const cause = failureCause(job, causeOnBackup(backup, job), live);
  const isUntouched = readPodReport(cause).isNothingDeleted;
  const hasFoundLoss = isUntouched && seenByJob(job, group, live).length > 0;
  const change = orderDelete(JOB, job, 'WorkEnded');
  const isSurplus = failedJobs(group, live).indexOf(job) >= MAX_FAILED;
  const isRetryDue = now >= (jobEnd(job, 'Failed') ?? 0) + RETRY_AFTER;
  const isOver = !isTerminating(job) && (hasFoundLoss || isSurplus || isRetryDue);
  const steps: OrderStep[] = isUntouched ? unmarkSteps(backup) : [];
  if (isOver) steps.push({ verb: 'remove', batch: 0, change, isStill: () => true });
  if (hasFoundLoss)
    return {
      state: 'finished',
      reason: 'DeleteCancelled',
      detail: `Job ${name} has kept the data: ${cause}`,
      steps,
    };
  return { ...blocked(`Job ${name} failed and is retried after an hour: ${cause}`), steps };
}

/** Some of the files may be gone, so a tick neither unmarks the Backup nor starts a Job for it. */
function awaitCommand({ metadata }: KubeObject, since: string, now: Instant): BackupDecision {
  if (now < (parseInstant(since) ?? 0) + RETRY_AFTER)
    return { state: 'deleting', detail: 'minutehand delete has begun to remove its files' };
  const finish = shell`minutehand delete backup/${metadata.name} -n ${metadata.namespace}`;
  return blocked(`its deletion was interrupted; to finish it, run ${finish}`);
}

function continueDeletion(backup: KubeObject, group: BackupGroup, input: OrderInput): BackupDecision {
  const { name, namespace = '' } = backup.metadata;
  const { settings } = group;
  const manualSince = backup.metadata.annotations?.[MANUAL_DELETE_ANNOTATION];
  if (manualSince !== undefined) return awaitCommand(backup, manualSince, input.now);
  const jobs = input.live.labelled(artifactJobsOf(backup, 'delete'));
  if (jobs.state !== 'read') return { state: 'unreadable', detail: `jobs: ${jobs.reason}` };
  const [job] = ownArtifactJobs(backup, 'delete', input.live);
  if (job !== undefined) return followJob(backup, job, group, input);
  if (isPinnedBackup(backup))
    return blocked(
      `it was pinned after its deletion began; if its data is intact, remove the annotation ${DELETING_ANNOTATION}`,
    );
  if (settings.findings.length > 0) return blocked('its Plan has an invalid or unknown setting');
  if (settings.suspend === 'true') return { state: 'deleting', detail: 'its Plan is suspended' };
  if (input.settings.maxDeletes === 0) return { state: 'deleting', detail: 'this tick may delete nothing' };
  if (failedJobs(group, input.live).length >= MAX_FAILED)
    return { state: 'deleting', detail: "it is retried together with its Plan's failed deletions" };
  if (backupsInUse(input.referents, namespace)?.has(name) !== false)
    return blocked('an unfinished RestoreJob or BackupJob may be using it');
  if (backupsIn(input.referents, namespace) === undefined)
    return { state: 'deleting', detail: 'the Backups that replace it are read in the next sweep' };
  return startDeletion(backup, group, input);
}

/** Reports one blocked Backup per Plan, because the others usually have the same cause. */
function startDeletions(
  expired: readonly KubeObject[],
  group: BackupGroup,
  capacity: number,
  input: OrderInput,
): ReadonlyMap<KubeObject, BackupDecision> {
  const deletions = new Map<KubeObject, BackupDecision>();
  let started = 0;
  for (const backup of expired) {
    if (started >= capacity) break;
    const deletion = startDeletion(backup, group, input);
    if (deletion.steps !== undefined || deletions.size === started) deletions.set(backup, deletion);
    if (deletion.steps !== undefined) started += 1;
  }
  return deletions;
}

/** Decides the next step for each of a Plan's Backups that is expired or being deleted. */
export function decideDeletions(
  group: BackupGroup,
  budget: number,
  input: OrderInput,
): ReadonlyMap<KubeObject, BackupDecision> {
  const { backups, expired } = group;
  const deletions = new Map(
    backups.filter(isMarkedDeleting).map((backup) => [backup, continueDeletion(backup, group, input)]),
  );
  for (const backup of expired) {
    const failed = ownArtifactJobs(backup, 'delete', input.live).find((job) => jobPhase(job) === 'failed');
    if (failed !== undefined) deletions.set(backup, afterFailure(backup, failed, group, input));
  }
  // Start no deletions while a reported loss is unrecorded, because it changes which Backups have expired.
  if (lossesSeenByDeleteJobs(group, input).length > 0) return deletions;
  if (failedJobs(group, input.live).length >= MAX_FAILED) return deletions;
  const active = [...deletions.values()].filter(({ reason }) => reason !== 'DeleteCompleted').length;
  const recent = backups.filter((one) => (timeOf(readTime(one.spec, 'takenAt')) ?? 0) > input.now - RECENT);
  const capacity = Math.min(budget, MIN_DELETIONS + recent.length - active);
  const waiting = [...expired].filter((backup) => !deletions.has(backup));
  return new Map([...deletions, ...startDeletions(waiting, group, capacity, input)]);
}

/** The part of the delete budget that these decisions use. */
export function countStarted(deletions: ReadonlyMap<KubeObject, BackupDecision>): number {
  return [...deletions].filter(
    ([backup, { reason }]) => reason === 'DeleteStarted' && !isMarkedDeleting(backup),
  ).length;
}
