/** Deletes surplus Jobs once their owners have recorded the result. A time to live would not wait for that. */

import { planOfRunName } from '#backups/api/plan-backups.ts';
import { PLAN_LABEL } from '#backups/api/provenance.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { isTerminating } from '#backups/driver/job/job-state.ts';
import { BACKUP_ORDER, RESTORE_ORDER } from '#backups/driver/order/order.ts';
import { PINNED_STRATEGY_ANNOTATION } from '#backups/driver/resources.ts';
import { ownArtifactJobs } from '#backups/driver/stored/artifact-job.ts';
import { checkJobName } from '#backups/driver/stored/storage-check.ts';
import { openOrdersIn } from '#backups/restore/open-restores.ts';
import { testJobName, verificationOf } from '#backups/restore-test/verification.ts';
import { isBeingChecked, storageStateOf } from '#backups/storage/artifact-state.ts';
import type { DriverInput, LabelledReference, Live, OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { orderDelete, planOf } from '#core/kind/order-parts.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf, isControlledBy } from '#core/object/owner.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';
import { modeOf, surplusJobs, timeToLive } from './surplus-jobs.ts';

/** A backlog must not use up a tick. */
const MAX_PER_NAMESPACE = 100;
/** A Job that ends can supersede this many, so the limit grows in a namespace with many Plans. */
const MAX_PER_CAUSE = 2;
const ORDER_KINDS = [BACKUP_ORDER, RESTORE_ORDER];
const BACKUP_MODES = ['verify', 'check'] as const;

/** The namespaces to clean in this tick, each with its limit of deletions. */
export type Cleanups = ReadonlyMap<string, number>;

/**
 * A namespace is cleaned when a Job starts or ends in it, so that an idle tick reads no Jobs.
 * @param starting the orders that can start
 * @param awaited the Jobs whose results are not recorded yet
 */
export function cleanupsFor(starting: readonly KubeObject[], awaited: readonly KubeObject[]): Cleanups {
  const causes = [...starting, ...awaited.filter(isFinishedOwnJob)];
  /* v8 ignore next -- orders and Jobs have a namespace */
  const namespaces = causes.map(({ metadata }) => metadata.namespace ?? '').sort();
  const limits = new Map<string, number>();
  for (const [namespace, { length }] of Map.groupBy(namespaces, String))
    limits.set(namespace, Math.max(MAX_PER_NAMESPACE, MAX_PER_CAUSE * length));
  return limits;
}

function isTestOrCheck(job: KubeObject): boolean {
  return controllerOf(job)?.kind === BACKUP.kind && BACKUP_MODES.some((mode) => mode === modeOf(job));
}

/** Whether this driver created the Job for a backup, restore, restore test or storage check, and it has ended. */
export function isFinishedOwnJob(job: KubeObject): boolean {
  const { annotations = {} } = job.metadata;
  if (!['succeeded', 'failed'].includes(jobPhase(job))) return false;
  if (isTestOrCheck(job)) return isControlledBy(job, annotations[OWNER_UID_ANNOTATION]);
  const isOfOrder = ORDER_KINDS.some(({ type }) => type.kind === controllerOf(job)?.kind);
  return isOfOrder && annotations[PINNED_STRATEGY_ANNOTATION] !== undefined;
}

/** Requests the driver's Jobs in a namespace, unless they were listed with the orders. */
export function finishedJobReads(
  namespace: string,
  { referents }: DriverInput,
): readonly LabelledReference[] {
  // Without an open order, the tick's own list of Jobs may leave out the driver's.
  const open = ORDER_KINDS.flatMap(({ type }) => objectsIfRead(openOrdersIn(referents, type, namespace)));
  if (open.length > 0 && referents.inNamespace(JOB, namespace).state === 'read') return [];
  const jobsOf = (mode: string): LabelledReference => ({
    type: JOB,
    namespace,
    labels: { [MODE_LABEL]: mode },
  });
  const compact = (job: KubeObject): KubeObject => ({
    ...job,
    spec: { ttlSecondsAfterFinished: timeToLive(job) },
  });
  // Tests and checks use the same lists, and need whole Jobs.
  return [...ORDER_KINDS.map(({ mode }) => ({ ...jobsOf(mode), compact })), ...BACKUP_MODES.map(jobsOf)];
}

function surplusIn(namespace: string, input: OrderInput): readonly KubeObject[] {
  const { referents, live, now } = input;
  const reads = finishedJobReads(namespace, input);
  const lists = reads.length > 0 ? reads.map(live.labelled) : [referents.inNamespace(JOB, namespace)];
  const finished = lists.flatMap(objectsIfRead).filter((job) => isFinishedOwnJob(job) && !isTerminating(job));
  return surplusJobs(finished, now);
}

/** Requests the Backups of a test's or check's Plan, if the tick has not read the one that owns the Job. */
function ownerReads(job: KubeObject, { referents }: DriverInput): readonly LabelledReference[] {
  const { namespace = '' } = job.metadata;
  /* v8 ignore next -- an own Job has a controller */
  const { name = '' } = controllerOf(job) ?? {};
  if (!isTestOrCheck(job) || referents.find(BACKUP, namespace, name).state !== 'unreadable') return [];
  return [{ type: BACKUP, namespace, labels: { [PLAN_LABEL]: planOfRunName(name) } }];
}

/** The lists that the cleanups need, given those that are already read. */
export function cleanupReads(cleanups: Cleanups, input: OrderInput): readonly LabelledReference[] {
  return [...cleanups.keys()].flatMap((namespace) => [
    ...finishedJobReads(namespace, input),
    ...surplusIn(namespace, input).flatMap((job) => ownerReads(job, input)),
  ]);
}

function awaitedNames(backup: KubeObject): readonly string[] {
  const { verifyingSince } = verificationOf(backup);
  const storage = storageStateOf(backup);
  const names = verifyingSince === undefined ? [] : [testJobName(backup, verifyingSince)];
  if (storage.storageCheck && isBeingChecked(storage)) names.push(checkJobName(backup, storage.storageCheck));
  return names;
}

/** The tests and checks whose results the Backup has not recorded yet. */
export function awaitedJobsOf(backup: KubeObject, live: Live): readonly KubeObject[] {
  const jobs = BACKUP_MODES.flatMap((mode) => ownArtifactJobs(backup, mode, live));
  return jobs.filter(({ metadata }) => awaitedNames(backup).includes(metadata.name));
}

/** The Backup of a test or check, if it no longer waits for that Job. */
function backupWithResult(job: KubeObject, input: OrderInput): KubeObject | undefined {
  const { namespace = '', name } = job.metadata;
  /* v8 ignore next -- an own Job has a controller */
  const found = input.referents.find(BACKUP, namespace, controllerOf(job)?.name ?? '');
  const listed = ownerReads(job, input).map(input.live.labelled).flatMap(objectsIfRead);
  const candidates = found.state === 'found' ? [found.object] : listed;
  const backup = candidates.find(({ metadata }) => isControlledBy(job, metadata.uid));
  return backup === undefined || awaitedNames(backup).includes(name) ? undefined : backup;
}

/** A tick may not have read a BackupJob that has succeeded. Its name then gives its Plan. */
function orderOfJob(job: KubeObject, { referents }: DriverInput): KubeObject {
  /* v8 ignore next -- an own Job has a controller */
  const { apiVersion = '', kind = '', name = '' } = controllerOf(job) ?? {};
  const { namespace = '' } = job.metadata;
  const { type } = kind === RESTORE_ORDER.type.kind ? RESTORE_ORDER : BACKUP_ORDER;
  const found = referents.find(type, namespace, name);
  if (found.state === 'found') return found.object;
  const planRef = { name: planOfRunName(name) };
  return { apiVersion, kind, metadata: { name, namespace }, spec: { planRef } };
}

function deletableIn(namespace: string, input: OrderInput): readonly KubeObject[] {
  const unrecorded = new Set<string | undefined>();
  for (const { type } of ORDER_KINDS) {
    const open = openOrdersIn(input.referents, type, namespace);
    if (open.state !== 'read') return [];
    for (const { metadata } of open.objects) unrecorded.add(metadata.uid);
  }
  const deletable = surplusIn(namespace, input).filter((job) => {
    if (unrecorded.has(controllerOf(job)?.uid)) return false;
    const owner = isTestOrCheck(job) ? backupWithResult(job, input) : orderOfJob(job, input);
    return owner !== undefined && input.isSelected?.(owner) !== false;
  });
  return deletable.sort((a, b) => compareText(a.metadata.name, b.metadata.name));
}

export function planFinishedJobs(cleanups: Cleanups, input: OrderInput): readonly OrderPlan[] {
  const jobs = [...cleanups].flatMap(([namespace, limit]) => deletableIn(namespace, input).slice(0, limit));
  return jobs.map(deletionOf);
}

function deletionOf(object: KubeObject): OrderPlan {
  const change = orderDelete(JOB, object, 'HistoryLimit');
  return planOf(JOB, { object }, 'deleting', {
    reason: change.reason,
    detail: 'its result is recorded',
    steps: [{ verb: 'delete', change, optional: true }],
  });
}
