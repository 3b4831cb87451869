/** Stands in for the Job controller, the kubelet and the passing of a day. */

import { hash } from 'node:crypto';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { CHECKED_BACKUPS_ANNOTATION } from '#backups/driver/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { asObject, valueAt } from '#core/object/value-at.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { endConditions } from '#test/cluster/support/server-version.ts';
import { create, listAll, patchStatus, SETUP_CONCURRENCY } from '#test/cluster/world/api.ts';
import { seed } from '#tools/bench/etcd-seed.ts';
import { HOUR, type Installation, measureTick } from './installation.ts';

/** More Jobs would exceed the size of one etcd transaction. */
const SEEDED_AT_ONCE = 10;

export async function listEverywhere(server: ApiServer, type: ResourceType): Promise<readonly KubeObject[]> {
  const items = (await listAll(server, type, '')) as unknown as readonly KubeObject[];
  return items.map((item) => ({ ...item, apiVersion: apiVersionOf(type), kind: type.kind }));
}

async function finishJob(server: ApiServer, job: KubeObject, at: string, succeeds: boolean): Promise<void> {
  const { name, namespace = '' } = job.metadata;
  const { metadata, spec } = asObject(valueAt(job.spec, ['template']));
  const ownerReferences = [controllerReference(job)];
  await create(server, POD, { metadata: { ...asObject(metadata), name, namespace, ownerReferences }, spec });
  const report = { sizeBytes: 1_000_000, checksum: `sha256:${hash('sha256', namespace + name)}` };
  const checked = job.metadata.annotations?.[CHECKED_BACKUPS_ANNOTATION]?.split(',');
  const message = succeeds
    ? JSON.stringify(checked ? { artifacts: 'P'.repeat(checked.length) } : report)
    : 'the server refused the connection';
  const terminated = { exitCode: succeeds ? 0 : 1, message, startedAt: at, finishedAt: at };
  const containerStatuses = [{ name: valueAt(spec, ['containers', 0, 'name']) ?? '', state: { terminated } }];
  const phase = succeeds ? 'Succeeded' : 'Failed';
  await patchStatus(server, { type: POD, namespace, name }, { phase, containerStatuses });
  const conditions = endConditions(succeeds).map((type) => ({
    type,
    status: 'True',
    lastTransitionTime: at,
  }));
  const result = succeeds ? { succeeded: 1, completionTime: at } : { failed: 1 };
  await patchStatus(server, { type: JOB, namespace, name }, { startTime: at, conditions, ...result });
}

/** Gives each new Job a pod that has ended. */
export async function finishJobs(server: ApiServer, at: Instant, succeeds = true): Promise<void> {
  const jobs = await listEverywhere(server, JOB);
  const fresh = jobs.filter(({ status }) => Object.keys(status ?? {}).length === 0);
  await mapLimited(fresh, SETUP_CONCURRENCY, (job) => finishJob(server, job, formatInstant(at), succeeds));
}

/** Returns the object as an earlier slot would have left it. */
export function earlierCopy(object: KubeObject, slot: Instant, hours: number): KubeObject {
  const { resourceVersion: _version, ...metadata } = object.metadata;
  const seconds = hours * HOUR;
  const text = JSON.stringify({ ...object, metadata: { ...metadata, uid: crypto.randomUUID() } })
    .replaceAll(String(slot / 60), String((slot - seconds) / 60))
    .replace(/sha256:\w{64}/g, (sum) => `sha256:${hash('sha256', sum + hours)}`)
    .replace(/[\d-]{10}T[\d:]{8}Z/g, (time) => formatInstant(instant(Date.parse(time) / 1000 - seconds)));
  return JSON.parse(text);
}

/** Takes the due Plans to Backups with finished restore tests, in the first three minutes of the slot. */
export async function backUpAndTest(site: Installation, bundle: string, testsPass = true): Promise<void> {
  const { server, slot } = site;
  await measureTick(site, { bundle, now: slot });
  await finishJobs(server, instant(slot + 30));
  await measureTick(site, { bundle, now: instant(slot + 60) });
  await finishJobs(server, instant(slot + 90), testsPass);
  await measureTick(site, { bundle, now: instant(slot + 120) });
}

/** Copies the slot's BackupJobs, Backups and restore tests to the 23 hours before it. Release 0.5.0 keeps them all. */
export async function addEarlierHours({ server, slot }: Installation): Promise<void> {
  for (const type of [BACKUP_JOB, BACKUP, JOB]) {
    const all = await listEverywhere(server, type);
    const kept = all.filter(({ metadata }) => type !== JOB || metadata.labels?.[MODE_LABEL] === 'verify');
    for (let hours = 1; hours < 24; hours++) {
      const copies = kept.map((one) => earlierCopy(one, slot, hours));
      while (copies.length > 0) await seed(server, type, copies.splice(0, SEEDED_AT_ONCE));
    }
  }
}
