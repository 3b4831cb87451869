/** The stores `s3` and `s3-offsite` both have a bucket "vault". The tests in cluster/disaster use real servers. */

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { storageAccess, storageLayout } from '#app/backups/import/destinations.ts';
import { renderTemplate } from '#backups/driver/templates/template.ts';
import { USABLE_BUCKET } from '#backups/storage/bucket.ts';
import { storageKey } from '#backups/storage/check-schedule.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnStore } from '#test/support/run-on-store.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = '2027-03-10T04:00:00Z';
const FILES = {
  'in/strategy.yaml': readFileSync('examples/strategies/postgres-s3.yaml', 'utf8'),
  'in/input.yaml': readFileSync('test/fixtures/second-store/input.yaml', 'utf8'),
  'in/moved.yaml': readFileSync('test/fixtures/second-store/moved.yaml', 'utf8'),
};
const objects = () =>
  Object.values(FILES).flatMap((text) => parseAllDocuments(text).map((one) => one.toJS()));
const objectOf = (kind: string) => objects().find((one) => one.kind === kind);

test("a Plan that has moved to s3-offsite uploads with that Secret, and its deletion keeps both stores' keys apart", async () => {
  const cwd = await temporaryFolder({ ...FILES, 'config.yaml': 'jobDriver: manage' });
  await runMinutehand(`reconcile --full -f in --state state --config config.yaml --now ${NOW}`.split(' '), {
    cwd,
  });
  function storeSecrets(step: string) {
    const [file] = globSync(`${cwd}/state/batch/job/port/*-${step}.json`);
    const [{ envFrom }] = JSON.parse(readFileSync(file, 'utf8')).spec.template.spec.containers;
    const sources = envFrom.map(({ prefix = '', secretRef }) => [prefix, secretRef.name]);
    return sources.filter(([, name]) => name !== 'backup-encryption');
  }
  expect(storeSecrets('backup')).toEqual([['', 'backup-s3-offsite']]);
  expect(storeSecrets('delete')).toEqual([
    ['', 'backup-s3'],
    ['OWN_', 'backup-s3'],
    ['REPLACEMENT_', 'backup-s3-offsite'],
  ]);
});

test.each([
  ['s3-offsite:vault', undefined, 'backup-s3-offsite'],
  ['s3-offsite:vault', 's3://vault/port/a.pgdump', 'backup-s3'],
  ['vault', 's3-offsite://vault/port/a.pgdump', 'backup-s3-offsite'],
  ['my-vault', 's3://my-vault/port/a.pgdump', 'backup-s3'],
])('with the bucket %s and the URI %s, a command reads the Secret %s', (bucket, storedUri, secret) => {
  const context = { parameters: { bucket }, namespace: 'port', application: 'cargo', storedUri };
  expect(storageLayout(objectOf('JobBackupStrategy'), context, renderTemplate).secrets).toEqual([secret]);
});

test.each([
  ['s3://vault/port/', undefined, { path: ':s3:vault/port/', isNamedStore: false }],
  ['s3-offsite://vault/port/', undefined, { path: ':s3:vault/port/', isNamedStore: true }],
  ['sftp-site-2:///srv/port/', undefined, { path: ':sftp:/srv/port/', isNamedStore: true }],
  ['s3-offsite://vault/port/', 'mine:copy', { path: 'mine:copy/port/', secret: undefined }],
])('the directory %s with the source %s is reached as %j', async (directory, source, expected) => {
  const place = { directory, namespace: 'port', secrets: [] };
  expect(await storageAccess({ ports: {} }, place, { source, env: {} })).toMatchObject(expected);
});

test('Backups with the same parameters and URIs in two stores get separate storage checks', () => {
  const keyOf = (uri: string) => storageKey({ strategy: { name: 'postgres-s3' }, object: { spec: {} }, uri });
  expect(keyOf('s3://vault/a')).toBe(keyOf('s3://vault/b'));
  expect(keyOf('s3://vault/a')).not.toBe(keyOf('s3-offsite://vault/a'));
});

test.each([
  ['s3-offsite:vault', true],
  ['local-backups/live', true],
  ['localstack:vault', true],
  ['local-x:vault', false],
  ['crypt-x:vault', false],
  ['pvc-x:vault', false],
  ['s3-offsite://vault', false],
  ['s3_offsite:vault', false],
])('validate finds the bucket %s usable: %s', (bucket, expected) => {
  expect(USABLE_BUCKET.test(bucket)).toBe(expected);
});

test('import backups --source with Plans in s3 and s3-offsite exits with 64, and names -l', async () => {
  const [plan, nearClass] = [objectOf('Plan'), objectOf('BackupClass')];
  plan.metadata.name = 'cargo-near';
  plan.spec.backupClassName = 'near';
  nearClass.metadata.name = 'near';
  nearClass.spec.strategies[0].parameters.bucket = 'vault';
  const store = memoryStore({ objects: [...objects(), plan, nearClass] });
  const { code, stderr } = await runOnStore('import backups --source copy', store, NOW);
  expect([code, stderr]).toEqual([64, expect.stringMatching(/stands for one store.* with -l/)]);
});

test.each(['local-x', 'crypt-x'])('download rejects a Backup whose URI begins with %s://', async (scheme) => {
  const backup = objectOf('Backup');
  backup.status.artifact.uri = `${scheme}://vault/port/a.pgdump`;
  const store = memoryStore({ objects: [objectOf('JobBackupStrategy'), backup] });
  const cwd = await temporaryFolder({});
  const { code, stderr } = await runOnStore(`download backup/${backup.metadata.name} -n port`, store, NOW, {
    cwd,
  });
  expect([code, stderr]).toEqual([1, expect.stringContaining('names no file in a storage')]);
});
