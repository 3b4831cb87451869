import { phaseIn, phaseText, phaseValue, slotMark } from '#core/kind/run-fields.ts';
import { MANUAL_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { conditionOf } from '#core/object/condition.ts';
import { labelValue } from '#core/object/label-value.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerKeys, isControlledBy } from '#core/object/owner.ts';
import { readTime, readTimeValue, timeOf } from '#core/object/time-field.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import { belongsTo } from '#core/run/ownership.ts';
import type { Run, RunPhase } from '#core/run/phase.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { centralJobName, nameLabel, slotFromSnapshotName } from './names.ts';
import { SCHEDULE_LABEL } from './resources.ts';

/** Runs without a timestamp are pruned first. */
const OLDEST = instant(-62_135_596_800);

const PHASES: Readonly<Record<string, RunPhase>> = {
  '': 'pending',
  Pending: 'pending',
  Running: 'running',
  Succeeded: 'succeeded',
  Unchanged: 'succeeded',
  Failed: 'failed',
  Discovered: 'inert',
  Deleting: 'inert',
};

/** A new run has no phase and counts as active. */
export function phaseOf(run: KubeObject): RunPhase {
  return phaseIn(run, PHASES);
}

/** Returns the run's policy, if it is in the same namespace. */
export function policyOf(run: KubeObject): string | undefined {
  const ref = isObject(run.spec) ? run.spec.policyRef : undefined;
  const name = textMember(ref, 'name');
  const namespace = isObject(ref) ? ref.namespace : undefined;
  const isLocal = namespace === undefined || namespace === null || namespace === run.metadata.namespace;
  return isLocal ? name : undefined;
}

/** Kopiur shortens and hashes a long name, so the Job does not always have the Snapshot's. */
export function moverJobName({ status }: KubeObject): string | undefined {
  return textMember(memberAt(status, 'job'), 'name') || undefined;
}

/**
 * Under a repository's `execution.mode: Central`, the Job runs in Kopiur's namespace. Its name must be that of this
 * Snapshot, or whoever can write the status could have the logs of any Job reported.
 */
export function moverNamespace(run: KubeObject): string | undefined {
  const { namespace = '', name } = run.metadata;
  const recorded = textMember(memberAt(run.status, 'job'), 'namespace');
  return recorded && moverJobName(run) === centralJobName(namespace, name) ? recorded : undefined;
}

function isRunning(run: KubeObject): boolean {
  return phaseValue(run) === 'Running' && run.metadata.deletionTimestamp === undefined;
}

function scheduleKey(namespace: string | undefined, schedule: string): string {
  return `schedule ${namespace ?? ''}/${schedule}`;
}

export function policyKey(namespace: string | undefined, policy: string): string {
  return `policy ${namespace ?? ''}/${policy}`;
}

/** Indexes a run by schedule. A running one is also indexed by policy, because it can hold other schedules. */
export function runKeys(run: KubeObject): readonly string[] {
  const { namespace, labels } = run.metadata;
  const keys = [...controllerKeys(run)];
  const schedule = labels?.[SCHEDULE_LABEL];
  if (schedule !== undefined) keys.push(scheduleKey(namespace, schedule));
  const policy = isRunning(run) ? policyOf(run) : undefined;
  if (policy !== undefined) keys.push(policyKey(namespace, policy));
  return keys;
}

/** Stored Snapshots can have a long name in Minutehand's own short form. */
function labelsFor(name: string): readonly string[] {
  return nameLabel(name) === name ? [name] : [nameLabel(name), labelValue(name)];
}

export function ownKeys({ metadata: { name, namespace, uid } }: KubeObject): readonly string[] {
  const byLabel = labelsFor(name).map((label) => scheduleKey(namespace, label));
  return uid === undefined ? byLabel : [...byLabel, uid];
}

/** Ownership needs a matching uid in addition to the label or controller reference. */
function isOwn(run: KubeObject, schedule: KubeObject): boolean {
  const { uid, name } = schedule.metadata;
  const claimed =
    labelsFor(name).includes(run.metadata.labels?.[SCHEDULE_LABEL] ?? '') || isControlledBy(run, uid);
  return claimed && belongsTo(run, uid, 'controllerOrMark');
}

/** Reads the slot from the annotation, or from the name for runs created by Kopiur. */
function slotOf(run: KubeObject, schedule: KubeObject): Instant | undefined {
  const marked = parseInstant(slotMark(run, schedule) ?? '');
  return marked ?? slotFromSnapshotName(run.metadata.name, schedule.metadata.name);
}

function isParked(run: KubeObject, phase: RunPhase): boolean {
  return phase === 'pending' && conditionOf(run.status, 'RepositorySlotAvailable')?.status === 'False';
}

/** Whether the Snapshot stored data. History limits never prune such a run, even if it failed. */
export function hasStoredData({ status }: KubeObject): boolean {
  const snapshot = isObject(status) ? status.snapshot : undefined;
  return snapshot !== undefined && snapshot !== null;
}

/** Whether failedJobsHistoryLimit may prune the run. */
export function isPrunableFailure(run: KubeObject): boolean {
  return phaseOf(run) === 'failed' && !hasStoredData(run);
}

/** Under `ignoreFileErrors`, a Snapshot succeeds without the files that it could not read. */
function skippedFilesWarning({ status }: KubeObject): Pick<Run, 'warning'> {
  const count = Number(memberAt(memberAt(status, 'stats'), 'filesFailed'));
  return count > 0 ? { warning: `the Snapshot lacks unreadable files (stats.filesFailed: ${count})` } : {};
}

function baseRun(run: KubeObject): Run {
  const phase = phaseOf(run);
  const timing = isObject(run.status) ? run.status.timing : undefined;
  const finishedAt = timeOf(readTime(timing, 'endTime'));
  const createdAt = timeOf(readTimeValue(run.metadata.creationTimestamp));
  return {
    object: run,
    phase,
    phaseText: phaseText(run),
    terminating: run.metadata.deletionTimestamp !== undefined,
    manual: false,
    historyTime: finishedAt ?? createdAt ?? OLDEST,
    ...(isParked(run, phase) ? { parked: true } : {}),
    ...(hasStoredData(run) ? { kept: true } : {}),
    ...skippedFilesWarning(run),
    ...(finishedAt === undefined ? {} : { finishedAt }),
    ...(createdAt === undefined ? {} : { createdAt }),
  };
}

export function readRun(run: KubeObject, schedule: KubeObject): Run | undefined {
  if (!isOwn(run, schedule)) return undefined;
  const slot = slotOf(run, schedule);
  return slot === undefined ? baseRun(run) : { ...baseRun(run), slot };
}

/** A manual run lacks the schedule's label, so it is identified by Minutehand's markers. */
export function readManualRun(run: KubeObject, schedule: KubeObject): Run | undefined {
  const { annotations, namespace } = run.metadata;
  if (annotations?.[MANUAL_ANNOTATION] !== 'true' || namespace !== schedule.metadata.namespace)
    return undefined;
  if (!belongsTo(run, schedule.metadata.uid, 'controllerOrMark') || isOwn(run, schedule)) return undefined;
  return { ...baseRun(run), manual: true };
}

/** Reads a running Snapshot of a target policy that this schedule did not start. */
export function readOther(
  run: KubeObject,
  schedule: KubeObject,
  policies: ReadonlySet<string>,
): Run | undefined {
  const policy = policyOf(run);
  if (policy === undefined || !policies.has(policy) || !isRunning(run) || isOwn(run, schedule))
    return undefined;
  return baseRun(run);
}
