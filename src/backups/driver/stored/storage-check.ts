import {
  ARTIFACT_STATE_ANNOTATION,
  OTHER_WRITER_ANNOTATION,
  STORAGE_CHECK_ANNOTATION,
} from '#backups/api/annotations.ts';
import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { failureCause, readJobPods } from '#backups/driver/job/job-cause.ts';
import { jobEnd } from '#backups/driver/job/job-state.ts';
import { podsOf, storageCheckReportOf, surveyOf } from '#backups/driver/job/pod-reports.ts';
import { annotation } from '#backups/driver/recovery/record.ts';
import { CHECKED_BACKUPS_ANNOTATION } from '#backups/driver/resources.ts';
import { artifactLines } from '#backups/driver/templates/context.ts';
import {
  ARTIFACT_STATES,
  isBeingChecked,
  laterObservation,
  lossText,
  type Observation,
  type StorageCheck,
  storageStateOf,
} from '#backups/storage/artifact-state.ts';
import { checksOn, isCheckDue, storageKey } from '#backups/storage/check-schedule.ts';
import { type OtherWriter, otherWriterText, seenBetween } from '#backups/storage/other-writer.ts';
import { writerIdOf } from '#backups/storage/writers.ts';
import type { DriverInput, LabelledReference, Live, OrderInput, OrderStep } from '#core/kind/driver.ts';
import type { EventDraft } from '#core/kind/kind.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { fnv1a32 } from '#core/object/hash.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { plural } from '#core/text/plural.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import {
  ALL_CLASSES,
  ALL_STRATEGIES,
  artifactJobName,
  artifactJobsOf,
  type BackupDecision,
  buildArtifactJob,
  createJobStep,
  ownArtifactJobs,
  strategyOf,
  strategyOrClassReadError,
  waitForStrategy,
} from './artifact-job.ts';
import type { BackupGroup } from './backup-groups.ts';

/** The maximum number of Backups per check, so that their list fits into one rendered string. */
const MAX_BACKUPS = 200;
/** The TTL exceeds the interval of the hourly sweep. If it deletes a Job before a tick sees it, the check repeats. */
const JOB_DEFAULTS = { activeDeadlineSeconds: 4 * HOUR, ttlSecondsAfterFinished: 3 * HOUR };

interface CheckJob {
  /** The newest of the checked Backups. */
  readonly owner: ReadyBackup;
  readonly namespace: string;
  readonly jobName: string;
}

/** A check that is due or has no result yet. */
interface OpenCheck extends CheckJob {
  readonly backups: readonly ReadyBackup[];
  readonly request: StorageCheck;
}

/** The next writes of a storage check, and the artifact states that its Job reported. */
interface CheckProgress {
  readonly decisions: readonly (readonly [KubeObject, BackupDecision])[];
  readonly seen?: readonly (readonly [ReadyBackup, Observation])[];
}

/** Returns the open or due checks of one storage location, each with the Backups that it covers. */
function checksOfStorage(
  all: readonly ReadyBackup[],
  now: Instant,
): readonly (readonly [StorageCheck, ReadyBackup[]])[] {
  const open = all.flatMap((owner, index) => {
    const request = isBeingChecked(owner) && owner.storageCheck;
    if (!request) return [];
    const covered = all.slice(index).filter(({ takenAt }) => takenAt >= request.from);
    return [[request, covered] as const];
  });
  if (open.length > 0) return open;
  const checks = checksOn(all);
  return [...Map.groupBy(all, (_, index) => Math.floor(index / MAX_BACKUPS)).values()]
    .filter((backups) => backups.some((one) => isCheckDue(one, checks, now)))
    .map((backups) => [
      { requestedAt: now, from: backups.at(-1)?.takenAt ?? now, to: backups[0]?.takenAt ?? now },
      backups,
    ]);
}

export function checkJobName(owner: KubeObject, { requestedAt }: StorageCheck): string {
  return artifactJobName(owner, `-${fnv1a32(`${owner.metadata.uid} ${requestedAt}`)}-check`);
}

/** The checks of a Plan's kept Backups, whether or not their strategy can run one. */
export function pendingStorageChecks(
  { plan, ready, expired }: BackupGroup,
  input: DriverInput,
): readonly OpenCheck[] {
  if (plan === undefined) return [];
  const kept = ready.filter(({ object, uri }) => uri && !expired.has(object));
  return [...Map.groupBy(kept, storageKey).values()]
    .flatMap((all) => checksOfStorage(all, input.now))
    .flatMap(([request, backups]) =>
      backups.slice(0, 1).map((owner) => {
        const jobName = checkJobName(owner.object, request);
        return { owner, backups, request, namespace: owner.key.namespace, jobName };
      }),
    );
}

/**
 * Whether the check can proceed. One that is already requested needs a result even if the strategy has lost its
 * template.
 */
export function canRun({ owner }: CheckJob, live: Live): boolean {
  return isBeingChecked(owner) || Boolean(memberAt(strategyOf(owner.object, live)?.spec, 'checkTemplate'));
}

export function readsOfCheck(check: CheckJob): readonly LabelledReference[] {
  const { owner } = check;
  return [
    ALL_CLASSES,
    artifactJobsOf(owner.object, 'check'),
    ...(isBeingChecked(owner) ? [podsOf(check)] : []),
  ];
}

export function jobOfCheck({ owner, jobName }: CheckJob, live: Live): KubeObject | undefined {
  return ownArtifactJobs(owner.object, 'check', live).find(({ metadata }) => metadata.name === jobName);
}

/** Retries on a conflict unless this annotation changed, because a restore may write another one in the same tick. */
function annotateStep(
  backup: KubeObject,
  name: string,
  text: string,
  more: Readonly<Record<string, string>> = {},
): OrderStep {
  const isStill = ({ metadata }: KubeObject): boolean =>
    metadata.annotations?.[name] === backup.metadata.annotations?.[name];
  const change = annotation(BACKUP, backup, name, text);
  return {
    verb: 'annotate',
    change: { ...change, annotations: { ...change.annotations, ...more } },
    isStill,
  };
}

function recordStep(
  { object }: ReadyBackup,
  { message, ...times }: StorageCheck,
  other?: OtherWriter,
): OrderStep {
  const stored = Object.entries(times).map(([field, at]) => [field, at && formatInstant(at)]);
  const text = canonicalJson({ ...Object.fromEntries(stored), message });
  return annotateStep(
    object,
    STORAGE_CHECK_ANNOTATION,
    text,
    other && { [OTHER_WRITER_ANNOTATION]: otherWriterText(other) },
  );
}

function failureEvent(jobName: string, note: string): EventDraft {
  return { type: 'Warning', reason: 'StorageCheckFailed', action: 'Check', note, identity: jobName };
}

function failed(
  { owner, request, jobName }: OpenCheck,
  completedAt: Instant,
  message: string,
): CheckProgress {
  const detail = `the storage could not be checked: ${message}`;
  const decision: BackupDecision = {
    state: 'waiting',
    reason: 'StorageCheckFailed',
    detail,
    steps: [recordStep(owner, { ...request, completedAt, message })],
    events: [failureEvent(jobName, detail)],
  };
  return { decisions: [[owner.object, decision]] };
}

function start(check: OpenCheck, input: OrderInput): CheckProgress {
  const { owner, request, jobName: name } = check;
  const backups = check.backups.slice(0, MAX_BACKUPS);
  if (strategyOrClassReadError(input.live) !== undefined) return { decisions: [] };
  const Writer = writerIdOf(objectsIfRead(input.live.labelled(ALL_STRATEGIES))) ?? '';
  const variables = { Check: { Artifacts: artifactLines(backups), Writer } };
  const annotations = { [CHECKED_BACKUPS_ANNOTATION]: backups.map(({ key }) => key.name).join(',') };
  const task = { mode: 'check', name, variables, annotations, defaults: JOB_DEFAULTS } as const;
  const built = buildArtifactJob(owner.object, task, input);
  if (!built.ok) return failed(check, input.now, built.problem);
  const create = createJobStep(owner.object, built.job, (note) => failureEvent(name, note));
  const decision: BackupDecision = {
    state: 'started',
    reason: 'StorageCheckStarted',
    detail: `Job ${name} looks for ${plural(backups.length, 'Backup')} in the storage`,
    // The request is stored first, so that retention keeps the Job's owner and a later tick finds the Job.
    steps: [...(isBeingChecked(owner) ? [] : [recordStep(owner, request)]), create],
  };
  return { decisions: [[owner.object, decision]] };
}

function finish(check: OpenCheck, job: KubeObject, { live, now }: OrderInput): CheckProgress {
  const { owner, backups, request } = check;
  const pods = readJobPods(job, live);
  if (pods === undefined) return { decisions: [] };
  const completedAt = jobEnd(job, 'Complete') ?? now;
  const names = job.metadata.annotations?.[CHECKED_BACKUPS_ANNOTATION]?.split(',') ?? [];
  const states = [...(storageCheckReportOf(pods, job) ?? '')].flatMap(
    (letter) => ARTIFACT_STATES.find((state) => state[0] === letter) ?? [],
  );
  if (states.length !== names.length) {
    const message = `no pod of Job ${job.metadata.name} reports the state of each artifact`;
    return failed(check, completedAt, message);
  }
  const seen = backups.flatMap((backup) => {
    const state = states[names.indexOf(backup.key.name)];
    return state ? [[backup, { state, at: request.requestedAt }] as const] : [];
  });
  // The check stays open until its findings are stored, so that a killed tick loses none.
  if (seen.some(([backup, observation]) => recordObservation(backup, observation)))
    return { decisions: [], seen };
  const detail = `${states.filter((one) => one === 'Present').length} of ${plural(states.length, 'artifact')} can be read`;
  // Record the result on both the newest and the oldest Backup, because retention may soon delete either.
  const ends = [...new Set([owner, backups.findLast((one) => !isBeingChecked(one)) ?? owner])];
  const decision = { state: 'succeeded', reason: 'StorageChecked', detail } as const;
  const result = { ...request, completedAt };
  const { otherWriter } = surveyOf(pods, job);
  const other = otherWriter && seenBetween(otherWriter, owner.takenAt, completedAt);
  return {
    decisions: ends.map((one) => [one.object, { ...decision, steps: [recordStep(one, result, other)] }]),
  };
}

export function decideStorageCheck(check: OpenCheck, input: OrderInput): CheckProgress {
  const { live, now } = input;
  const owner = check.owner.object;
  const job = jobOfCheck(check, live);
  const wait = job === undefined ? waitForStrategy(owner, 'check', live) : undefined;
  if (wait !== undefined) return { decisions: [[owner, wait]] };
  if (!canRun(check, live)) return { decisions: [] };
  if (live.labelled(artifactJobsOf(owner, 'check')).state !== 'read') return { decisions: [] };
  if (job === undefined) return start(check, input);
  const phase = jobPhase(job);
  if (phase === 'failed')
    return failed(check, jobEnd(job, 'Failed') ?? now, failureCause(job, undefined, live));
  return phase === 'succeeded' ? finish(check, job, input) : { decisions: [] };
}

/** Stores the latest observation of an artifact on its Backup, if that changes the state. */
export function recordObservation(backup: ReadyBackup, seen?: Observation): BackupDecision | undefined {
  const observation = laterObservation(backup.observation, seen);
  const known = [backup, storageStateOf(backup.object)].map((one) => one.observation?.state ?? 'Present');
  if (observation === undefined || known.every((state) => state === observation.state)) return undefined;
  const at = formatInstant(observation.at);
  const loss = lossText({ ...backup, observation });
  const reason = loss ? 'BackupLost' : 'BackupFound';
  const detail = loss ? `the Backup cannot be restored: ${loss}` : 'its artifact can be read again';
  return {
    state: loss ? 'failed' : 'succeeded',
    reason,
    detail,
    steps: [annotateStep(backup.object, ARTIFACT_STATE_ANNOTATION, canonicalJson({ ...observation, at }))],
    events: [{ type: loss ? 'Warning' : 'Normal', reason, action: 'Check', note: detail, identity: at }],
  };
}
