/** CronJobs as backups: the one that an annotation names, and those that mount a claim. */

import {
  type BackupCaveat,
  type Inventory,
  type Mount,
  missingObjectCaveat,
} from '#core/kind/backup-rules.ts';
import { referentsOf } from '#core/model/referents.ts';
import { BACKUP_ANNOTATION } from '#core/object/annotations.ts';
import { keyId, keyIn, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import { itemsAt, memberAt, textMember } from '#core/object/value-at.ts';
import { backupSettings, CRON_JOB } from './annotations.ts';
import type { MountingJob } from './coverage.ts';
import type { DataStore } from './data.ts';
import { whyUnread } from './links.ts';
import type { ReferenceInput, ResolvedBackups } from './resolve-backups.ts';
import type { BackupLink, EvaluatedSchedules } from './schedules.ts';
import { evidentlyCreates, mayCreate } from './unrendered.ts';

function isWorkload({ state }: Mount): boolean {
  return state !== 'job';
}

function isOfJob({ pod }: Mount, { name }: ObjectKey): boolean {
  return pod.kind === CRON_JOB.kind && pod.metadata.name === name;
}

/** Identifies the mounts of workloads on both sides of a change, even if the volume or the path changes. */
export function mountIds(mounts: readonly Mount[]): readonly string[] {
  return mounts
    .filter(isWorkload)
    .flatMap(({ pod, volume, path = volume }) => [volume, path].map((one) => `${pod.metadata.name} ${one}`));
}

/**
 * Lists the CronJobs among the mounts of a claim. On a shared claim, a job serves the workloads that write to its
 * directory.
 * @param charts the mounts of unrendered charts
 */
export function mountingJobs(mounts: readonly Mount[], charts: readonly string[]): readonly MountingJob[] {
  const preferring = (all: readonly Mount[], test: (one: Mount) => boolean): readonly Mount[] =>
    all.some(test) ? all.filter(test) : all;
  const writers = preferring(mounts.filter(isWorkload), ({ isReadOnly }) => !isReadOnly);
  // A claim that no workload uses is often where the job puts its dumps.
  const otherwise =
    writers.length + charts.length > 0 ? '' : ', or with exempt if the backups are stored on it';
  return mounts
    .filter(({ pod }) => pod.kind === CRON_JOB.kind)
    .map(({ pod: { metadata }, subPath }) => ({
      schedule: keyIn(CRON_JOB, metadata.namespace, metadata.name),
      doubt: `it mounts the claim; if it is a backup, annotate the claim with ${BACKUP_ANNOTATION}: cronjob/${metadata.name}${otherwise}`,
      serves: [...mountIds(preferring(writers, (one) => one.subPath === subPath)), ...charts],
    }));
}

/**
 * Finds the claim that a job backs up instead of this one. Any other claim of the job may be its destination. A job that
 * names the workload of this claim may dump it over the network, in addition to the files of a running application.
 */
function otherSource(
  claim: KubeObject,
  job: ObjectKey,
  mounted: readonly ObjectKey[],
  { find, mountsOf }: Inventory,
): ObjectKey | undefined {
  if (mountsOf(claim).some((one) => isOfJob(one, job))) return undefined;
  return mounted.find(({ namespace, name }) => {
    const other = find(CLAIM, namespace, name);
    const own = other && mountsOf(other).find((one) => isOfJob(one, job));
    if (!other || !own || !(own.isReadOnly || backupSettings(other, undefined).cronJob?.name === job.name))
      return false;
    const text = JSON.stringify(memberAt(own.pod.spec, 'containers'));
    const isNamed = mountsOf(claim).some((one) => isWorkload(one) && text.includes(one.pod.metadata.name));
    return !(isNamed && mountsOf(other).some(isWorkload));
  });
}

/** Returns a function that links data with the CronJob that its annotation names. */
export function namedJobLinker(
  input: ReferenceInput & EvaluatedSchedules,
  { hidden, known, inventory }: ResolvedBackups,
): (schedule: ObjectKey, data: DataStore) => BackupLink {
  const { observed, isLive } = input;
  const scheduleIds = new Set(input.schedules.map(({ key }) => keyId(key)));
  const mountCaveat = (job: KubeObject, { owner, claims: [claim] }: DataStore): BackupCaveat => {
    const mounted = itemsAt(job.spec, 'jobTemplate', 'spec', 'template', 'spec', 'volumes')
      .flatMap((volume) => textMember(memberAt(volume, 'persistentVolumeClaim'), 'claimName') ?? [])
      .map((name) => keyIn(CLAIM, job.metadata.namespace, name));
    const absent = mounted.find(
      (key) => !known.has(keyId(key)) && !hidden.some((one) => evidentlyCreates(one, key)),
    );
    if (absent) return missingObjectCaveat(`its claim ${absent.name}`, input);
    // A StatefulSet or a database is usually dumped over the network.
    const other = !owner && claim && otherSource(claim, keyOf(job), mounted, inventory);
    return other ? { obstacle: `it mounts ${other.name} instead of this claim` } : {};
  };
  return (schedule, data) => {
    const { key } = data;
    const found = referentsOf(observed).find(CRON_JOB, schedule.namespace, schedule.name);
    if (found.state === 'found') return { key, schedule, ...mountCaveat(found.object, data) };
    if (scheduleIds.has(keyId(schedule))) return { key, schedule };
    const absent = isLive ? 'it does not exist' : 'it is not in the manifests';
    const creator = hidden.find((one) => mayCreate(one, schedule));
    const doubt =
      whyUnread(observed, CRON_JOB, schedule.namespace) ??
      (creator && `${absent}, unless ${creator.name} creates it`);
    return doubt ? { key, schedule, doubt } : { key, schedule, obstacle: absent };
  };
}
