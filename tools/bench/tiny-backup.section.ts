/** The CPU time of the pods of a PostgreSQL backup with a few rows, where starting programs is nearly all the work. */

import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { runContainers, type Secrets } from '#test/cluster/backups/container.ts';
import { startS3 } from '#test/cluster/backups/services.ts';
import { podOf } from '#test/system/strategies/pod-of.ts';
import { openResources } from '#test/system/strategies/pods.ts';
import type { Postgres } from '#test/system/strategies/postgres-server.ts';
import { applicationOf, childrenCpu, withPostgres } from './postgres-world.ts';
import { buildsWith, type Measurement, median, type NamedBuild, type Section } from './section.ts';
import { strategyOf, writableDirectory } from './strategy-pods.ts';
import { takeTurns } from './turns.ts';

/** Eight rows in each table. */
const SIZE = 0.00001;
/** The share of 0.12.0's CPU time. */
const TARGET = 0.5;
const CONTAINERS_OF_ROW: Readonly<Record<string, readonly string[]>> = {
  'backup pod': ['dump', 'upload'],
  'storage containers': ['upload', 'check', 'download', 'delete'],
};

interface Setting {
  readonly server: Postgres;
  readonly destination: 's3' | 'volume';
  readonly secrets: Secrets;
  readonly volume: string;
}

/** The CPU milliseconds of each container, by its name. */
type Times = Record<string, number>;

interface Stored {
  readonly Name: string;
  readonly Namespace: string;
  readonly Artifact: { readonly URI: string; readonly Checksum: string; readonly SizeBytes: number };
}

const lineOf = ({ Artifact: { SizeBytes, Checksum, URI } }: Stored): string =>
  `${SizeBytes} ${Checksum} listing ${URI}`;

/** Takes a first Backup. The returned function runs a later night: a backup, a check, a download and a deletion. */
async function nightsOf(
  { server, destination, secrets, volume }: Setting,
  { bundle }: NamedBuild,
): Promise<() => Promise<Times>> {
  const strategy = `postgres-${destination}`;
  const spec = strategyOf(strategy, bundle);
  const Namespace = randomUUID();
  const root = destination === 's3' ? 's3://backups' : 'pvc://backups';
  const Parameters = { bucket: 'backups', claim: 'backups' };
  const times: Times = {};
  let slot = 29_000_000;

  /** Returns the last container's message. */
  async function run(template: string, variables: object): Promise<string> {
    const pod = podOf(strategy, template, { Parameters, Release: { Name: 'db' }, ...variables }, {}, spec);
    const image = { path: server.env.PATH, work: await writableDirectory(join(server.root, 'work-')) };
    let message = '';
    for (const container of pod.containers.filter(({ name }) => name !== 'restore')) {
      const alone = { ...pod, containers: [container] };
      const before = childrenCpu('self');
      const [result] = await runContainers(alone, secrets, { backups: volume }, image);
      if (result?.exitCode !== 0) throw new Error(JSON.stringify(result));
      times[container.name] = childrenCpu('self') - before;
      message = result.message;
    }
    await rm(image.work, { recursive: true });
    return message;
  }

  async function backUp(previous?: Stored): Promise<Stored> {
    const [Name, UID] = [`db-${++slot}`, randomUUID()];
    const record = JSON.stringify({ planRef: { name: 'db' }, writer: 'benchmark' });
    const BackupJob = { Name, Namespace, UID, Record: record };
    const report = JSON.parse(await run('template', { BackupJob, ...(previous && { Previous: previous }) }));
    const URI = `${root}/${Namespace}/${Name}.${UID.slice(0, 8)}.pgdump`;
    return { Name, Namespace, Artifact: { URI, Checksum: report.checksum, SizeBytes: report.sizeBytes } };
  }

  let newest = await backUp();
  return async () => {
    const old = newest;
    newest = await backUp(old);
    const Backup = { ...newest, ApplicationRef: { Name: 'db', Kind: 'StatefulSet' } };
    const Check = { Artifacts: `${lineOf(newest)}\n${lineOf(old)}`, Writer: 'benchmark' };
    await run('checkTemplate', { Backup, Check });
    await run('restoreTemplate', { Backup });
    await run('deleteTemplate', { Backup: old, Replacement: { Artifacts: lineOf(newest), Parameters } });
    return { ...times };
  };
}

async function measure(
  title: string,
  setting: Setting,
  builds: readonly NamedBuild[],
  rounds: number,
): Promise<Measurement[]> {
  const subjects: (readonly [NamedBuild, () => Promise<Times>])[] = [];
  for (const build of builds) subjects.push([build, await nightsOf(setting, build)]);
  const results = await takeTurns(subjects, rounds, ([, night]) => night());
  return Object.entries(CONTAINERS_OF_ROW).flatMap(([row, containers]) =>
    results.map(([[{ suffix }], samples]): Measurement => {
      const parts = containers.map((name) => `${name} ${median(samples.map((one) => one[name] ?? 0))}`);
      const target = builds.length > 1 && suffix === '' ? [`target ${TARGET} of 0.12.0`] : [];
      return {
        scenario: `${row}, ${title}`,
        subject: `strategy${suffix}`,
        items: 1,
        clock: 'cpu',
        runs: samples.map((one) => containers.reduce((sum, name) => sum + (one[name] ?? 0), 0)),
        note: [...parts, ...target].join(', '),
      };
    }),
  );
}

async function measureAll(server: Postgres, builds: readonly NamedBuild[], rounds: number) {
  await using cleanUp = new AsyncDisposableStack();
  const { start, directory } = await openResources((close) => cleanUp.defer(close));
  const { secret } = await startS3(start, await directory());
  const volume = await directory();
  const measurements: Measurement[] = [];
  for (const destination of ['s3', 'volume'] as const)
    for (const isEncrypted of [false, true]) {
      const secrets = { ...applicationOf(server, isEncrypted).secrets(undefined), 'backup-s3': secret };
      const title = `${destination}, ${isEncrypted ? 'encrypted' : 'unencrypted'}`;
      measurements.push(...(await measure(title, { server, destination, secrets, volume }, builds, rounds)));
    }
  return measurements;
}

/** The baseline comes first, so that each ratio is this build's share of its time. */
export const tinyBackupSection = (rounds: number, baseline: string | undefined): Section => ({
  name: 'tiny-backup',
  run: (say) =>
    withPostgres(SIZE, say, ({ server }) => measureAll(server, buildsWith(baseline).toReversed(), rounds)),
});
