/** Reads the Backups and records of every release. The slow tests also run their pods. */
import { readdirSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { storedBackups } from '#app/backups/import/stored-backups.ts';
import { recordedParameters } from '#backups/api/parameters.ts';
import { resolveTarget } from '#backups/database/target.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { shippedFormat } from '#backups/storage/formats.ts';
import { instant } from '#core/time/instant.ts';
import {
  backupClass,
  backupJob,
  createdObject,
  planOrder,
  restoreJob,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { variablesOf } from '#test/backups/driver/support/storage-site.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { shippedStrategies } from '#tools/gen/strategies.ts';
import { backupFacts } from './backups.ts';
import { missingFacts, NEWEST, RELEASED, readAll, released, releasesSince, unpacked } from './interfaces.ts';
import { run } from './recordings.ts';

const STRATEGIES = shippedStrategies();
const parsed = new Map();
const objectsOf = (text: string) => parseAllDocuments(text).map((one) => one.toJS());
const backupsOf = (release: string) =>
  parsed.getOrInsertComputed(release, () => objectsOf(readAll(RELEASED, `${release}/backups.yaml`)));
const isPacked = (release: string) => releasesSince('0.3.0').includes(release);

async function bucketOf(release: string): Promise<string> {
  if (!isPacked(release)) return join(RELEASED, release, 'bucket');
  const bucket = await temporaryFolder();
  await execa`tar -xzf ${join(RELEASED, release, 'bucket.tar.gz')} --no-same-owner -C ${bucket}`;
  return bucket;
}

function filesIn(directory: string) {
  return new Map(
    readdirSync(directory).map((name) => {
      const bytes = readFileSync(join(directory, name));
      return [name, { sizeBytes: bytes.length, text: bytes.toString() }];
    }),
  );
}

function destinationOf({ spec: { planRef, applicationRef, strategyRef }, status }) {
  return {
    namespace: 'shop',
    plan: planRef.name,
    planObject: { metadata: { namespace: 'shop' } },
    applicationRef,
    strategyRef,
    parameters: {},
    parametersFor: () => ({}),
    directory: 's3://backups/shop/',
    extension: extname(status.artifact.uri),
  };
}

function identityOf(backup) {
  const { key, writer } = restorePointOf(backup);
  const { applicationRef, planRef } = backup.spec;
  const artifact = JSON.parse(backup.metadata.annotations['minutehand.dev/artifact']);
  return { key, writer, applicationRef, planRef, artifact };
}

function restoreOf(backup, strategies: readonly object[]) {
  const { kind, name } = backup.spec.applicationRef;
  const object = { apiVersion: 'apps/v1', kind, metadata: { name, namespace: 'shop' } };
  const order = restoreJob({}, { spec: { backupRef: { name: backup.metadata.name } } });
  const plan = planOrder({ objects: [order, backup, ...strategies], live: { state: 'found', object } });
  return createdObject(plan, 'Job');
}

describe.each(releasesSince('0.2.0'))('%s', (release) => {
  test('an import of its bucket gives each Backup its name, Plan, artifact and writer', async () => {
    const backups = backupsOf(release);
    const files = filesIn(join(await bucketOf(release), 'shop'));
    const stored = storedBackups(files, backups.map(destinationOf), instant(1_800_000_000));
    expect(stored.map(({ state }) => state)).toEqual(backups.map(() => 'complete'));
    expect(stored.map(({ backup }) => identityOf(backup))).toEqual(backups.map(identityOf));
  });

  test("without a Plan or class, today's strategies give each Backup a Job that restores its artifact", () => {
    const backups = backupsOf(release);
    const uris = backups.map((one) => variablesOf(restoreOf(one, STRATEGIES)).URI);
    expect(uris).toEqual(backups.map(({ status }) => status.artifact.uri));
  });
});

test("a copy of the newest release's PostgreSQL strategy gives Jobs for a backup and a restore", () => {
  const text = unpacked('interfaces/strategies')['postgres-s3.yaml'];
  const copy = objectsOf(text).find(({ kind }) => kind === 'JobBackupStrategy');
  const plan = planOrder({ objects: [backupJob(), backupClass(), strategy(copy.spec)] });
  expect(variablesOf(createdObject(plan, 'Job')).URI).toMatch(/^s3:\/\/silver\/shop\/.+\.pgdump$/);
  const backup = backupsOf(NEWEST).find(({ spec }) => spec.planRef.name === 'orders');
  expect(variablesOf(restoreOf(backup, [copy])).URI).toBe(backup.status.artifact.uri);
});

test.each(releasesSince('0.2.0-56adae44'))(
  'get backups keeps the values that %s printed',
  async (release) => {
    // A recording's Backups are taken at the next slots, and have no verdict while those are in the future.
    const now = '2030-01-01T00:00:00Z';
    const minutehand = async (line: string) =>
      (await run(`${line} -f backups.yaml --now ${now}`, join(RELEASED, release))).stdout;
    expect(missingFacts(released(`${release}/get-backups`), await backupFacts({ minutehand }))).toEqual([]);
  },
);

test.each([
  ['forum', 'mariadb'],
  ['wiki', 'sqlite'],
  ['files', undefined],
])('the commands that 0.3.0 recorded for %s select the shipped format %s', (plan, format) => {
  const parameters = recordedParameters(backupsOf('0.3.0').find(({ spec }) => spec.planRef.name === plan));
  for (const step of ['dump', 'restore', 'test'] as const)
    expect(shippedFormat(parameters, step), step).toBe(format);
});

test("a workload's user and password key are in the variables that copied strategies read", () => {
  const env = [
    { name: 'POSTGRES_USER', value: 'shop' },
    { name: 'POSTGRES_PASSWORD', valueFrom: { secretKeyRef: { name: 'login', key: 'pw' } } },
  ];
  const spec = { template: { spec: { containers: [{ image: 'postgres:17', env }] } } };
  const application = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec };
  expect(resolveTarget({ application, parameters: {}, strategyName: 'postgres-s3' })).toMatchObject({
    WorkloadSecret: 'login',
    WorkloadPasswordKey: 'pw',
    WorkloadUser: { name: 'WORKLOAD_USER', value: 'shop' },
  });
});
