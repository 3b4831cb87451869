/** Finds the backups and restore tests that use the limit, including those that this tick does not select. */

import { planNameOf } from '#backups/api/plan-backups.ts';
import { LIMIT_SETTING, restoreTestMark } from '#backups/api/queue-mark.ts';
import { BACKUP_REJECTED, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { BACKUP, BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { causeOnBackup, readJobPods } from '#backups/driver/job/job-cause.ts';
import { findJob } from '#backups/driver/job/job-state.ts';
import { waitingSince } from '#backups/driver/job/pod-wait.ts';
import { earlierDecision } from '#backups/driver/order/earlier-decision.ts';
import { BACKUP_ORDER, orderOf } from '#backups/driver/order/order.ts';
import { startedAt, storedCause, wasJobCreated } from '#backups/driver/order/status.ts';
import { artifactJobsOf } from '#backups/driver/stored/artifact-job.ts';
import { jobOfTest, TEST_STARTED } from '#backups/driver/stored/restore-test.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import { testJobName, verificationOf } from '#backups/restore-test/verification.ts';
import type { DriverInput, LabelledReference, OrderInput } from '#core/kind/driver.ts';
import { objectsOf } from '#core/model/observed.ts';
import { MAX_DURATION_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { QueueWait } from '#core/run/queue-wait.ts';
import { parseDuration } from '#core/time/duration.ts';
import type { Instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { HOUR } from '#core/time/units.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { hasPart } from '#kubernetes/pods/cause.ts';
import { parseCause, splitLogs } from '#kubernetes/pods/parse-cause.ts';

interface Holder {
  /** A BackupJob, or the Backup under test. */
  readonly object: KubeObject;
  readonly since: Instant;
  /** Why its Job has no working pod. */
  readonly cause?: string | undefined;
}

/** How long a run may have a place and no working pod. */
const NO_POD_SECONDS = 900;
/** How long a run may have a place, unless its Plan declares a duration. */
const LONG_RUN_SECONDS = 6 * HOUR;
const MAX_NAMED = 3;

export function everyOrder(type: ResourceType, { observed, unfiltered }: DriverInput): readonly KubeObject[] {
  return objectsOf(unfiltered ?? observed, type).map(({ object }) => object);
}

/** The Jobs of all unfinished tests, if there is a limit. */
export function holderReads(input: DriverInput): readonly LabelledReference[] {
  if (input.settings.maxRunningBackups === undefined) return [];
  const tested = everyOrder(BACKUP, input).filter((one) => verificationOf(one).verifyingSince !== undefined);
  return tested.map((backup) => artifactJobsOf(backup, 'verify'));
}

function hasEnded(job: KubeObject): boolean {
  return ['succeeded', 'failed'].includes(jobPhase(job));
}

/**
 * Returns undefined if the run has waited too long for its pod, and so gives up its place. If the tick has not read the
 * pods, as in another shard, the stored cause decides.
 */
function unlessUnstarted(holder: Holder, job: KubeObject | undefined, input: OrderInput): Holder | undefined {
  const { since, cause } = holder;
  const arePodsRead = job !== undefined && readJobPods(job, input.live) !== undefined;
  const wasWaiting =
    cause !== undefined && !hasPart(parseCause(cause), 'exit') && !memberAt(job?.status, 'ready');
  const storedWait = wasWaiting ? since : undefined;
  const wait = arePodsRead ? waitingSince(job, input) : storedWait;
  if (wait === undefined) return holder;
  return input.now - Math.max(since, wait) < NO_POD_SECONDS ? { ...holder, cause: undefined } : undefined;
}

function runningBackup(object: KubeObject, input: OrderInput): Holder | undefined {
  if (!isOpenOrder(object)) return undefined;
  const order = orderOf(BACKUP_ORDER, { object }, input);
  const found = findJob(order, input);
  const isRunning = found.state === 'own' && found.pinned !== undefined && !hasEnded(found.job);
  // After an interrupted start, the status lacks the Job. A follow-up learns of it from the tick's first decision.
  const wasFoundEarlier = earlierDecision(object, input)?.state === 'running';
  const isRecorded = wasJobCreated(order) && readyReasonOf(object) !== BACKUP_REJECTED;
  const mayBeRunning = found.state === 'unreadable' && (isRecorded || wasFoundEarlier);
  if (!isRunning && !mayBeRunning) return undefined;
  const holder = { object, since: startedAt(order) ?? input.now, cause: storedCause(order) };
  return unlessUnstarted(holder, isRunning ? found.job : undefined, input);
}

function runningTest(backup: KubeObject, input: OrderInput): Holder | undefined {
  const { live } = input;
  const requestedAt = verificationOf(backup).verifyingSince;
  if (requestedAt === undefined) return undefined;
  const { wait, attempts } = restoreTestMark(backup);
  const holder = { object: backup, since: attempts?.last ?? requestedAt };
  if (live.labelled(artifactJobsOf(backup, 'verify')).state !== 'read') return wait ? undefined : holder;
  const job = jobOfTest({ backup, jobName: testJobName(backup, requestedAt) }, live);
  if (job === undefined || hasEnded(job)) return undefined;
  return unlessUnstarted({ ...holder, cause: causeOnBackup(backup, job) }, job, input);
}

/** A follow-up has not read the Jobs that the tick's first decision created. */
function justStarted(object: KubeObject, input: DriverInput): Holder | undefined {
  const earlier = earlierDecision(object, input);
  const isLimited = earlier?.reason === BACKUP_ORDER.started || earlier?.reason === TEST_STARTED;
  return isLimited && earlier?.state === 'started' ? { object, since: input.now } : undefined;
}

export function findHolders(input: OrderInput): readonly Holder[] {
  const backups = everyOrder(BACKUP_JOB, input).map(
    (one) => justStarted(one, input) ?? runningBackup(one, input),
  );
  const tests = everyOrder(BACKUP, input).map((one) => justStarted(one, input) ?? runningTest(one, input));
  return [...backups, ...tests].filter((one) => one !== undefined);
}

/** Says why a run is not expected to give up its place. */
function problemOf({ object, since, cause }: Holder, { referents, now }: DriverInput): string | undefined {
  if (cause !== undefined && now - since >= NO_POD_SECONDS) return splitLogs(cause).text;
  const plan = referents.find(PLAN, object.metadata.namespace ?? '', planNameOf(object) ?? '');
  const annotations = plan.state === 'found' ? plan.object.metadata.annotations : undefined;
  const allowed = parseDuration(annotations?.[MAX_DURATION_ANNOTATION] ?? '') || LONG_RUN_SECONDS;
  return now - since > allowed ? `unfinished for more than ${spanText(allowed)}` : undefined;
}

function holderText(holder: Holder, input: DriverInput): string {
  const name = keyText(keyOf(holder.object));
  const subject = holder.object.kind === BACKUP.kind ? `the restore test of ${name}` : name;
  const problem = problemOf(holder, input);
  return problem === undefined ? subject : `${subject} (${problem})`;
}

/** Describes the wait of the runs that get no place. */
export function waitBehind(holders: readonly Holder[], limit: number, input: DriverInput): QueueWait {
  const names = holders.slice(0, MAX_NAMED).map((one) => holderText(one, input));
  const more = holders.length > MAX_NAMED ? ` and ${holders.length - MAX_NAMED} more` : '';
  const users = names.length === 0 ? '' : `, used by ${names.join(', ')}${more}`;
  const stuck = holders.filter((one) => problemOf(one, input) !== undefined);
  const message = `waiting for its turn: ${LIMIT_SETTING} is ${limit}${users}`;
  return { message, isBlocked: stuck.length >= limit, seenAt: input.now };
}
