import {
  CAUSE_ANNOTATION,
  VERIFICATION_ANNOTATION,
  VERIFY_QUEUE_ANNOTATION,
  VERIFY_REQUEST_ANNOTATION,
} from '#backups/api/annotations.ts';
import { backupStatus } from '#backups/api/backup-status.ts';
import { restoreTestMark, type StoredTestMark } from '#backups/api/queue-mark.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { withClassAdvice } from '#backups/driver/job/extension-advice.ts';
import {
  causeOnBackup,
  failureCause,
  readJobPods,
  releaseFailedClaimSteps,
  trackArtifactJob,
} from '#backups/driver/job/job-cause.ts';
import { jobEnd } from '#backups/driver/job/job-state.ts';
import { podsOf, reportedLines, restoreSecondsOf } from '#backups/driver/job/pod-reports.ts';
import { releaseClaimSteps } from '#backups/driver/job/work-volume.ts';
import { WAIT_SECONDS } from '#backups/driver/order/order-plan.ts';
import { annotation } from '#backups/driver/recovery/record.ts';
import {
  type StoredVerification,
  testJobName,
  testParameters,
  verificationOf,
} from '#backups/restore-test/verification.ts';
import { verificationDueAt } from '#backups/restore-test/verify-schedule.ts';
import type { DriverInput, LabelledReference, Live, OrderInput, OrderStep } from '#core/kind/driver.ts';
import type { EventDraft } from '#core/kind/kind.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import type { QueueWait } from '#core/run/queue-wait.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { backupsForTests } from './active-backups.ts';
import {
  artifactJobsOf,
  type BackupDecision,
  buildArtifactJob,
  createJobStep,
  ownArtifactJobs,
  strategyOrClassReadError,
  waitForStrategy,
} from './artifact-job.ts';
import type { BackupGroup } from './backup-groups.ts';

export const TEST_STARTED = 'VerificationStarted';

/**
 * The deadline stops a hung test from blocking later ones. If the TTL deletes a Job before a tick sees it, the test
 * repeats.
 */
const JOB_DEFAULTS = { activeDeadlineSeconds: DAY, ttlSecondsAfterFinished: DAY };

/** A test that is due or has no result yet. */
interface RestoreTest {
  readonly backup: KubeObject;
  readonly requestedAt: Instant;
  readonly namespace: string;
  readonly jobName: string;
  readonly check: string | undefined;
}

/** A Plan runs one scheduled test at a time, always of its newest Backup. */
function dueBackup(
  { plan, settings: { verify, suspend } }: BackupGroup,
  input: DriverInput,
): KubeObject | undefined {
  if (plan === undefined || verify === undefined || suspend === 'true') return undefined;
  // The group has only the Backups of this shard or follow-up.
  const backups = backupsForTests(plan, input);
  const dueAt = verificationDueAt(verify, backups);
  const isBusy = backups.some(({ verifyingSince }) => verifyingSince);
  return dueAt === undefined || dueAt > input.now || isBusy ? undefined : backups[0]?.object;
}

export function restoreTestsOf(group: BackupGroup, input: DriverInput): readonly RestoreTest[] {
  const due = dueBackup(group, input);
  return group.backups.flatMap((backup) => {
    const requestedAt = backup === due ? input.now : verificationOf(backup).verifyingSince;
    if (requestedAt === undefined || backupStatus(backup).phase !== 'Ready') return [];
    const { namespace = '' } = backup.metadata;
    const jobName = testJobName(backup, requestedAt);
    return { backup, requestedAt, namespace, jobName, check: group.settings.verifyCheck };
  });
}

export function readsOfTest(test: RestoreTest): readonly LabelledReference[] {
  return [artifactJobsOf(test.backup, 'verify'), podsOf(test)];
}

export function jobOfTest(
  { backup, jobName }: Pick<RestoreTest, 'backup' | 'jobName'>,
  live: Live,
): KubeObject | undefined {
  return ownArtifactJobs(backup, 'verify', live).find(({ metadata }) => metadata.name === jobName);
}

function testEvent(test: RestoreTest, type: EventDraft['type'], reason: string, note: string): EventDraft {
  return { type, reason, action: 'Verify', note, identity: test.jobName };
}

/** The request is stored before the Job exists, so that retention keeps the Backup and a later tick finds the Job. */
function requestSteps({ backup, requestedAt }: RestoreTest): readonly OrderStep[] {
  if (verificationOf(backup).verifyingSince === requestedAt) return [];
  const change = annotation(BACKUP, backup, VERIFY_REQUEST_ANNOTATION, formatInstant(requestedAt));
  return [{ verb: 'annotate', change }];
}

/** Stores the request together with its state in the queue. */
function markSteps(test: RestoreTest, mark: Omit<StoredTestMark, 'requestedAt'>): readonly OrderStep[] {
  const requestedAt = formatInstant(test.requestedAt);
  const change = annotation(BACKUP, test.backup, VERIFY_REQUEST_ANNOTATION, requestedAt);
  const annotations = {
    ...change.annotations,
    [VERIFY_QUEUE_ANNOTATION]: canonicalJson({ requestedAt, ...mark }),
  };
  return [{ verb: 'annotate', change: { ...change, annotations } }];
}

export function waitSteps(test: RestoreTest, wait: QueueWait): readonly OrderStep[] {
  return markSteps(test, { wait: { ...wait, seenAt: formatInstant(wait.seenAt) } });
}

/** Under a limit, the time of each attempt is stored too. That also ends a wait from before the limit was removed. */
function attemptSteps(test: RestoreTest, { settings, now }: DriverInput): readonly OrderStep[] {
  const { wait, attempts } = restoreTestMark(test.backup);
  if (settings.maxRunningBackups === undefined && wait === undefined) return requestSteps(test);
  return markSteps(test, {
    attempts: { first: formatInstant(attempts?.first ?? now), last: formatInstant(now) },
  });
}

function recordResult(
  test: RestoreTest,
  at: Instant,
  outcome: Omit<StoredVerification, 'requestedAt' | 'completedAt'>,
): BackupDecision {
  const stored = { ...outcome, requestedAt: formatInstant(test.requestedAt), completedAt: formatInstant(at) };
  const hasPassed = outcome.result === 'Passed';
  const reason = `Verification${outcome.result}`;
  const warning = outcome.message ? `; warning: ${outcome.message}` : '';
  const detail = hasPassed
    ? `the restore test passed${warning}`
    : `the restore test failed: ${outcome.message}`;
  const change = annotation(BACKUP, test.backup, VERIFICATION_ANNOTATION, canonicalJson(stored));
  const outdated = [CAUSE_ANNOTATION, VERIFY_QUEUE_ANNOTATION].filter(
    (name) => test.backup.metadata.annotations?.[name],
  );
  const cleared = Object.fromEntries(outdated.map((name) => [name, null]));
  return {
    state: hasPassed ? 'succeeded' : 'failed',
    reason,
    detail,
    steps: [
      ...requestSteps(test),
      { verb: 'annotate', change: { ...change, annotations: { ...change.annotations, ...cleared } } },
    ],
    events: [testEvent(test, hasPassed ? 'Normal' : 'Warning', reason, detail)],
  };
}

function startTest(test: RestoreTest, input: OrderInput): BackupDecision {
  const { backup, jobName: name, check = '' } = test;
  const unread = strategyOrClassReadError(input.live);
  if (unread !== undefined) return { state: 'unreadable', detail: unread };
  // A stored request holds back the Plan's later tests, so its wait ends. A scheduled test is not stored yet.
  const wait = waitForStrategy(backup, 'verify', input.live);
  const since = restoreTestMark(backup).wait?.seenAt ?? test.requestedAt;
  if (wait !== undefined && input.now <= since + WAIT_SECONDS) return wait;
  const [variables, overrides] = [{ Verify: { Check: check } }, testParameters(backup, test.requestedAt)];
  const task = { mode: 'verify', name, variables, overrides, defaults: JOB_DEFAULTS } as const;
  const built = buildArtifactJob(backup, task, input);
  if (!built.ok) return recordResult(test, input.now, { result: 'Failed', message: built.problem });
  const create = createJobStep(backup, built.job, (message) =>
    testEvent(test, 'Warning', 'VerificationBlocked', message),
  );
  return {
    state: 'started',
    reason: TEST_STARTED,
    detail: `Job ${name} tests the restore`,
    steps: [...attemptSteps(test, input), create],
  };
}

function recordPass(test: RestoreTest, job: KubeObject, input: OrderInput): BackupDecision {
  const end = jobEnd(job, 'Complete') ?? input.now;
  const start = timeOf(readTime(job.status, 'startTime')) ?? test.requestedAt;
  const pods = readJobPods(job, input.live) ?? [];
  const warnings = reportedLines('warning', pods, job);
  const passed = recordResult(test, end, {
    result: 'Passed',
    restoreSeconds: restoreSecondsOf(pods, job) ?? Math.max(0, end - start),
    ...(warnings && { message: warnings }),
  });
  return { ...passed, steps: [...(passed.steps ?? []), ...releaseClaimSteps(job)] };
}

function recordFailure(test: RestoreTest, job: KubeObject, input: OrderInput): BackupDecision {
  const cause = failureCause(job, causeOnBackup(test.backup, job), input.live);
  const message = withClassAdvice(cause, test.backup, input);
  const failed = recordResult(test, jobEnd(job, 'Failed') ?? input.now, { result: 'Failed', message });
  return { ...failed, steps: [...(failed.steps ?? []), ...releaseFailedClaimSteps(job, input.live)] };
}

export function decideRestoreTest(test: RestoreTest, input: OrderInput): BackupDecision {
  const { backup, jobName } = test;
  const jobs = input.live.labelled(artifactJobsOf(backup, 'verify'));
  if (jobs.state !== 'read') return { state: 'unreadable', detail: `jobs: ${jobs.reason}` };
  const job = jobOfTest(test, input.live);
  if (job === undefined) return startTest(test, input);
  const phase = jobPhase(job);
  if (phase === 'failed') return recordFailure(test, job, input);
  if (phase !== 'succeeded') {
    const { cause, steps } = trackArtifactJob(backup, job, input);
    const detail = `Job ${jobName} tests the restore${cause ? `, but has no ready pod: ${cause}` : ''}`;
    const events =
      cause && steps.length > 0 ? [testEvent(test, 'Warning', 'VerificationBlocked', detail)] : [];
    return { state: 'running', reason: TEST_STARTED, detail, steps, events };
  }
  return recordPass(test, job, input);
}
