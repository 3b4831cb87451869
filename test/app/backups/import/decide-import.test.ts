import { expect, test } from 'vitest';
import { decideImport } from '#app/backups/import/decide-import.ts';
import { artifactsIn } from '#app/backups/import/directory.ts';
import { newBackup } from '#backups/api/backup.ts';
import { recordedParameters } from '#backups/api/parameters.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { formatInstant, instant } from '#core/time/instant.ts';

const day = (number: number) => instant(1_740_000_000 + number * 86_400);
const FILE = 'db-29000000.0123abcd.pgdump';
const common = {
  namespace: 'shop',
  applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
  strategyRef: { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name: 'postgres-s3' },
};

const planOf = (plan: string, created = 0) => ({
  ...common,
  plan,
  planObject: { metadata: { name: plan, uid: 'today', creationTimestamp: formatInstant(day(created)) } },
  parameters: {},
  parametersFor: () => ({}),
  storageParameters: { bucket: 'new' },
  directory: 's3://new/shop/',
  extension: '.pgdump',
});

/** A Backup that this cluster took on day 5. */
function backupIn(bucket: string, { checksum = 'sha256:1', ...fields } = {}) {
  const backup = newBackup({
    ...common,
    name: 'db-29000000',
    planRef: { name: 'db' },
    takenAt: day(5),
    parameters: { bucket, encryptionSecret: 'old-key' },
    artifact: { uri: `s3://${bucket}/shop/${FILE}`, sizeBytes: 4, checksum },
    annotations: { 'minutehand.dev/owner-uid': '0123abcd' },
    ...fields,
  });
  return restorePointOf({
    ...backup,
    metadata: { ...backup.metadata, creationTimestamp: formatInstant(day(5)) },
  });
}

function decide({ destinations = [planOf('db')], backups = [], origin = {}, record = {}, ...more }) {
  const backup = { ...common, name: 'db-29000000', planRef: { name: 'db' }, ...origin };
  const text = JSON.stringify({
    formatVersion: 1,
    backup,
    takenAt: formatInstant(day(5)),
    sizeBytes: 4,
    checksum: 'sha256:1',
  });
  const files = new Map([
    [FILE, { sizeBytes: 4 }],
    [`${FILE}.json`, { text, ...record }],
  ]);
  const directory = {
    destinations,
    backups,
    now: day(9),
    writer: 'own',
    plans: new Set(destinations.map(({ plan }) => plan)),
    before: new Set(backups.map(({ uri }) => uri)),
    running: [],
    restoring: new Set(),
    ...more,
  };
  return decideImport({ ...directory, artifacts: artifactsIn(files, directory) }, {})[0];
}

const ARCHIVED = { text: undefined, error: 'blob in archive tier' };

test.each([
  ['a Backup in another bucket', 'moved', { backups: [backupIn('old')] }],
  ['a Backup with another checksum', 'imported', { backups: [backupIn('old', { checksum: 'sha256:2' })] }],
  ['a running restore', 'in-progress', { backups: [backupIn('old')], restoring: new Set(['db-29000000']) }],
  [
    'a Plan that still uses the old bucket',
    'exists',
    { backups: [backupIn('old')], destinations: [planOf('other')], plans: new Set(['db', 'other']) },
  ],
  ['an archived record', 'unreadable', { record: ARCHIVED }],
  ['an archived record and a Backup', 'exists', { record: ARCHIVED, backups: [backupIn('new')] }],
])('an artifact with %s is %s', (_, state, input) => {
  expect(decide(input).state).toBe(state);
});

test('a move merges the double that an earlier import made, and keeps the encryption Secret', () => {
  const annotations = { 'minutehand.dev/pinned': 'true', 'minutehand.dev/imported': 'then' };
  const double = backupIn('new', { name: 'db-29000000.0123abcd', annotations });
  const { backup, duplicate } = decide({ backups: [backupIn('old'), double] });
  expect(duplicate).toBe(double.object);
  expect(backup.metadata).toMatchObject({
    name: 'db-29000000',
    annotations: { 'minutehand.dev/pinned': 'true' },
  });
  expect(restorePointOf(backup).imported).toBe(false);
  expect(recordedParameters(backup)).toEqual({ bucket: 'new', encryptionSecret: 'old-key' });
});

test.each([
  ['a later Plan', 'nightly', [planOf('nightly', 6)]],
  ['a Plan that ran beside it', 'db', [planOf('hourly')]],
  ['one of each', 'nightly', [planOf('hourly'), planOf('nightly', 6)]],
  ['two later Plans', 'db', [planOf('hourly', 6), planOf('nightly', 6)]],
  [
    "another application's Plan",
    'db',
    [{ ...planOf('wiki', 6), applicationRef: { kind: 'StatefulSet', name: 'wiki' } }],
  ],
])('with its Plan gone and %s, a Backup belongs to %s', (_, plan, destinations) => {
  expect(decide({ destinations, backups: [backupIn('new')] }).backup.spec.planRef.name).toBe(plan);
});

test.each([
  [{ writer: 'own', planUID: 'today' }, 0, false],
  [{ writer: 'own', planUID: 'lost' }, 6, true],
  [{ writer: 'other', planUID: 'other' }, 0, true],
  [{}, 0, false],
  [{}, 6, true],
])('a record of day 5 with %j and a Plan of day %i is recovered: %s', (origin, created, expected) => {
  const { backup } = decide({ origin, destinations: [planOf('db', created)] });
  expect('minutehand.dev/recovered' in backup.metadata.annotations).toBe(expected);
});

test.each([
  ['began with empty storage', false, {}],
  [
    'found earlier Backups',
    true,
    { 'minutehand.dev/earlier-backups': '{"count":3,"foundAt":"2025-02-20T00:00:00Z"}' },
  ],
])("if the Plan %s, another cluster's later record is recovered: %s", (_, expected, marks) => {
  const annotations = { 'minutehand.dev/owner-uid': 'ffff0000', ...marks };
  const own = backupIn('new', { name: 'db-28990000', takenAt: day(1), artifact: undefined, annotations });
  const { backup } = decide({ origin: { writer: 'other', planUID: 'other' }, backups: [own] });
  expect('minutehand.dev/recovered' in backup.metadata.annotations).toBe(expected);
});
