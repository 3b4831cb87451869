/** Fills an API server for the section `commands`. */

import { hash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ACTIVE_LABEL } from '#backups/api/annotations.ts';
import { BACKUP, BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { MINUTE } from '#core/time/units.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { backUpAndTest, earlierCopy, listEverywhere } from '#test/cluster/network/finished-work.ts';
import {
  addPlans,
  dailyAt,
  type Installation,
  installChart,
  measureTick,
  numbered,
  reportTickSuccess,
} from '#test/cluster/network/installation.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { seed } from '#tools/bench/etcd-seed.ts';
import { BUNDLE } from '#tools/bench/section.ts';
import { type LiveCronJob, liveCronJobs, type Size, withLinks } from './objects.ts';

const CONTROLLER = 'kube-controller-manager';
const FIRST = 'team-0';
/** The ticks that fill the run history. The commands run in the minute after them, in which nothing is due. */
const FILLING_MINUTES = [6, 7];
const IDLE_MINUTE = 8;

/** Installs the chart with Slack. The ticks' messages go to `sinkUrl`, and their time is not limited by a busy machine. */
export async function installWithSlack(
  server: ApiServer,
  sinkUrl: string,
  values = '',
): Promise<Installation> {
  const budgets = 'config: { budgets: { healthTime: 30m } }';
  const site = await installChart(server, `notifications: { url: "${sinkUrl}" }\n${budgets}\n${values}`);
  const urlFile = join(server.folder, 'url');
  await writeFile(urlFile, sinkUrl);
  await writeFile(site.config, (await readFile(site.config, 'utf8')).replace('/notifications/url', urlFile));
  return site;
}

export async function seedCronJobs(server: ApiServer, all: readonly LiveCronJob[]): Promise<void> {
  await seed(
    server,
    JOB,
    all.flatMap(({ jobs }) => jobs),
    CONTROLLER,
  );
  await seed(
    server,
    CRON_JOB,
    all.map(({ cronJob }) => cronJob),
    CONTROLLER,
  );
}

/** Moves an object of the first namespace. Equal uids stay equal, so owners are kept. */
function copyTo(namespace: string, object: KubeObject): KubeObject {
  const { resourceVersion: _version, ...metadata } = object.metadata;
  const text = JSON.stringify({ ...object, metadata });
  if (namespace === FIRST) return JSON.parse(text);
  const prefix = hash('sha256', namespace).slice(0, 8);
  return JSON.parse(text.replaceAll(FIRST, namespace).replace(/\w{8}(?=(-\w{4}){3}-\w{12})/g, prefix));
}

/** Writes a tiny artifact, and returns the Backup with its size and checksum. */
async function withArtifact(backup: KubeObject, storage: string): Promise<KubeObject> {
  const uri = textAt(backup.status, 'artifact', 'uri') ?? '';
  const path = join(storage, new URL(uri).pathname);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, uri);
  const text = JSON.stringify(backup)
    .replace(/sha256:\w{64}/g, `sha256:${hash('sha256', uri)}`)
    .replace(/(?<="sizeBytes":)\d+/g, String(uri.length));
  return JSON.parse(text);
}

function asActive(backup: KubeObject): KubeObject {
  const labels = { ...backup.metadata.labels, [ACTIVE_LABEL]: 'true' };
  return { ...backup, metadata: { ...backup.metadata, labels } };
}

/** The chart's ticks back up the first namespace. Its objects are then copied to earlier days and to the other namespaces. */
async function seedBackups(site: Installation, size: Size, storage: string): Promise<void> {
  const { server, slot } = site;
  const namespaces = numbered('team', size.namespaces);
  const annotations = { 'minutehand.dev/retention': `latest=${size.backups}` };
  const plans = { perNamespace: size.plans, cron: dailyAt(slot), annotations };
  await addPlans(site, { ...plans, namespaces: [FIRST] });
  await backUpAndTest(site, BUNDLE);
  const days = Array.from({ length: size.backups - 1 }, (_, day) => day + 1);
  const earlier = (all: readonly KubeObject[]) =>
    days.flatMap((day) => all.map((one) => earlierCopy(one, slot, 24 * day)));
  const [made = [], orders = [], newest = []] = await Promise.all(
    [PLAN, BACKUP_JOB, BACKUP].map((type) => listEverywhere(server, type)),
  );
  const backups = await Promise.all(
    [...newest.map(asActive), ...earlier(newest)].map((one) => withArtifact(one, storage)),
  );
  await addPlans(site, { ...plans, namespaces: namespaces.slice(1) });
  const originals = [
    [PLAN, made],
    [BACKUP_JOB, [...orders, ...earlier(orders)]],
    [BACKUP, backups],
  ] as const;
  for (const [type, objects] of originals)
    await seed(
      server,
      type,
      namespaces.flatMap((namespace) => objects.map((one) => copyTo(namespace, one))),
    );
}

export interface ClusterWorld extends Installation {
  readonly now: Instant;
  /** A directory with the artifacts of the first namespace. */
  readonly storage: string;
}

export async function fillCluster(server: ApiServer, size: Size, sinkUrl: string): Promise<ClusterWorld> {
  const site = await installWithSlack(server, sinkUrl, 'backups: { bucket: backups }\nhandover: [cronJob]');
  const storage = join(server.folder, 'storage');
  await seedBackups(site, size, storage);
  const now = instant(site.slot + IDLE_MINUTE * MINUTE);
  const places = Array.from({ length: size.namespaces }, (_, place) => place);
  const live = places.flatMap((place) => liveCronJobs(place, size.cronJobs, now));
  await seedCronJobs(
    server,
    live.map(({ cronJob, jobs }) => ({ cronJob: withLinks(cronJob), jobs })),
  );
  for (const minute of FILLING_MINUTES)
    await measureTick(site, { bundle: BUNDLE, now: instant(site.slot + minute * MINUTE) });
  await reportTickSuccess(site, now);
  return { ...site, now, storage };
}
