import { expect, test } from 'vitest';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant } from '#core/time/instant.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { backupClass, restoreJob } from './support/given.ts';
import { statusField } from './support/site.ts';
import { containersOf, modeOf, StorageCluster, variablesOf } from './support/storage-site.ts';

const BACKUP = 'nightly-1-manual';
const lastJob = (site: StorageCluster, mode: string) =>
  site.all('Job').findLast((job) => modeOf(job) === mode);
const imageOf = (job) => job && containersOf(job).at(-1).image;
const keySecretOf = (job) => variablesOf(job).KEY_SECRET;

/** Returns a cluster with a Backup taken with `recorded` parameters, whose class now has `today`. */
async function siteWith(recorded: object, today: object) {
  const site = new StorageCluster();
  site.setParameters({ claim: 'backups', ...recorded });
  await site.backUp();
  site.setParameters({ claim: 'backups', ...today });
  return site;
}

async function restore(site: StorageCluster, parameters?: object) {
  site.put(
    restoreJob({}, { spec: { backupRef: { name: BACKUP }, ...(parameters && { options: { parameters } }) } }),
  );
  await site.work();
  return lastJob(site, 'restore');
}

test.each([
  { recorded: {}, today: { image: 'new' }, overrides: undefined, image: 'new' },
  { recorded: { image: 'old' }, today: { image: 'new' }, overrides: undefined, image: 'new' },
  { recorded: { image: 'old' }, today: { image: 'new' }, overrides: { image: 'old' }, image: 'old' },
])(
  'recorded $recorded, class $today and overrides $overrides give the image $image',
  async ({ recorded, today, overrides, image }) => {
    const site = await siteWith(recorded, today);
    const requestedAt = formatInstant(site.now);
    site.annotate(site.first('Backup'), {
      'verify-request': requestedAt,
      'verify-parameters': JSON.stringify({ requestedAt, parameters: overrides ?? {} }),
    });
    expect([imageOf(await restore(site, overrides)), imageOf(lastJob(site, 'verify'))]).toEqual([
      image,
      image,
    ]);
  },
);

test.each([
  [{ image: 'mine' }, /image cannot be "mine".*BackupClass/],
  [{ encryptionsecret: 'key' }, /did you mean encryptionSecret\?/],
  [{ databases: 'wiki' }, /no parameter databases; did you mean database\?/],
  [{ db: 'wiki' }, /no parameter db; it has capacity, database, /],
  [{ excludeTables: 'log' }, /only capacity, .*encryptionSecret/],
  [{ capacity: 20 }, /must map names to strings/],
])('a restore with the parameters %j fails without a Job', async (parameters, message) => {
  const site = await siteWith({}, {});
  expect(await restore(site, parameters)).toBeUndefined();
  expect(statusField(site.first('RestoreJob'), 'message')).toMatch(message);
});

test('a restore can name any encryption Secret, mode and capacity', async () => {
  const site = await siteWith({ encryptionSecret: 'recorded' }, {});
  const job = await restore(site, { encryptionSecret: 'old', restoreMode: 'merge', capacity: '$(X)' });
  expect(variablesOf(job)).toMatchObject({
    KEY_SECRET: 'old',
    REQUESTED_RESTORE_MODE: 'merge',
    REQUESTED_CAPACITY: '$$(X)',
  });
});

test('a strategy without overridableParameters keeps its default Secret when the class names another', async () => {
  const site = await siteWith({}, { encryptionSecret: 'new' });
  site.store.edit(keyOf(site.first('JobBackupStrategy')), (old) => ({
    ...old,
    spec: { ...(old.spec as object), overridableParameters: [] },
  }));
  expect(keySecretOf(await restore(site))).toBe('backup-encryption');
});

test.each([
  ['new', 'new'],
  ['other', 'docker.io/library/postgres:17'],
])('if the Plan is gone and a second class has the image %s, a restore uses %s', async (second, image) => {
  const site = await siteWith({}, { image: 'new' });
  site.store.remove(keyOf(site.first('Plan')));
  site.put({ ...backupClass({ parameters: { image: second } }), metadata: { name: 'gold' } });
  expect(imageOf(await restore(site))).toBe(image);
});

test('a later restore test does not inherit the overrides of an earlier one', async () => {
  const site = await siteWith({}, {});
  const requestedAt = formatInstant(site.now);
  const parameters = JSON.stringify({ requestedAt, parameters: { image: 'mine' } });
  site.annotate(site.first('Backup'), { 'verify-request': requestedAt, 'verify-parameters': parameters });
  await site.work();
  expect(verificationOf(site.first('Backup')).verification?.message).toContain('image cannot be');
  site.annotate(site.first('Backup'), { 'verify-request': formatInstant(site.now) });
  await site.work();
  expect(verificationOf(site.first('Backup')).verification?.result).toBe('Passed');
});

test.each([`restore backup/${BACKUP} --yes`, `verify backup/${BACKUP}`])(
  '%s passes --parameter to the Job, and rejects a value that no class has',
  async (line) => {
    const site = await siteWith({ image: 'old' }, { image: 'new' });
    site.annotate(site.first('Backup'), { notes: 'A restore needs 2 GiB.' });
    const items = site.store.objects().filter(({ kind }) => kind !== 'Pod' && kind !== 'Job');
    const cwd = await temporaryFolder({
      'site.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    });
    const run = (words: string) =>
      runMinutehand(`${words} -f site.json --state state --now ${formatInstant(site.now)}`.split(' '), {
        cwd,
      });
    expect(await run(`${line} --parameter image`)).toMatchObject({
      code: 64,
      stderr: expect.stringContaining('NAME=VALUE'),
    });
    expect(await run(`${line} --parameter image=mine`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('BackupClass'),
    });
    const { code, stderr } = await run(`${line} --parameter image=new`);
    expect([code, stderr.includes('A restore needs 2 GiB.')]).toEqual([0, line.startsWith('restore')]);
    expect((await run('plan -o json')).stdout).toContain('"image": "new"');
  },
);

test.each([
  ['65', '1089Mi'],
  ['1GB', '1Gi'],
])("with the Plan's indexMemoryMB %s, a restore test has the memory limit %s", async (value, limit) => {
  const site = await new StorageCluster({ verify: 'each', 'parameter.indexMemoryMB': value }).backUp();
  expect(containersOf(lastJob(site, 'verify')).at(-1).resources.limits.memory).toBe(limit);
});
