import { join } from 'node:path';
import { expect, test } from 'vitest';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { nameOf } from '#test/backups/driver/support/site.ts';
import { modeOf, StorageCluster, variablesOf } from '#test/backups/driver/support/storage-site.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** Each Backup's number, with its phase or loss. */
const statesOf = (site: StorageCluster) =>
  site
    .backups()
    .map(restorePointOf)
    .map(({ key, phase, observation }) => `${key.name.split('-')[1]} ${observation?.state ?? phase}`);
const checks = (site: StorageCluster) => site.ran.filter((mode) => mode === 'check').length;
const reasonOf = async (site: StorageCluster) => (await site.health())?.reason;
const retain = (site: StorageCluster, retention: string) => site.annotate(site.first('Plan'), { retention });

test('a failed restore that found no artifact stops the deletion of the older Backup in the same tick', async () => {
  const file = join(import.meta.dirname, '../../../fixtures/job-driver/retention-keeps-lost-backup.yaml');
  const { stdout } = await runMinutehand(['plan', '-f', file, '--now', '2026-11-29T09:05:00Z', '-o', 'json']);
  const backups = JSON.parse(stdout).works.filter(({ kind }) => kind === 'Backup');
  expect(backups).toMatchObject([{ name: 'orders-lost', reason: 'BackupLost' }]);
});

test.each<[string, string, (site: StorageCluster) => unknown]>([
  ['a daily check', 'Missing', (site) => site.hours(21)],
  ['a restore', 'Missing', (site) => site.restore('undo', nameOf(site.backups()[1]))],
  [
    'a restore test',
    'Changed',
    (site) => site.annotate(site.backups()[1], { 'verify-request': formatInstant(site.now) }),
  ],
  ['a delete Job', 'Missing', (site) => retain(site, 'latest=1')],
])(
  'after %s finds the newest artifact %s, the Plan is failing and keeps the older Backup',
  async (_, state, find) => {
    const site = await new StorageCluster().backUp(2);
    await site.damage(site.backups()[1], state === 'Missing' ? 'missing' : 'truncated');
    await find(site);
    await site.work();
    retain(site, 'latest=1');
    await site.hours(2);
    expect([statesOf(site), await reasonOf(site)]).toEqual([['1 Ready', `2 ${state}`], 'BackupLost']);
    await site.backUp();
    expect(statesOf(site)).toEqual(['3 Ready']);
  },
);

test('get backups and restore show a lost Backup', async () => {
  const site = await new StorageCluster().backUp();
  await site.damage(site.first('Backup'), 'missing');
  await site.hours(21);
  const items = site.store.objects().filter(({ kind }) => kind !== 'Pod' && kind !== 'Job');
  const cwd = await temporaryFolder({
    'site.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
  });
  const run = (line: string) => runMinutehand(`${line} -f site.json`.split(' '), { cwd });
  expect((await run('get backups')).stdout).toContain('Ready,Missing');
  expect(JSON.parse((await run('get backups -o json')).stdout).backups).toMatchObject([
    { phase: 'Ready', lost: { reason: 'Missing', since: expect.any(String) } },
  ]);
  expect((await run('restore backup/nightly-1-manual --yes --dry-run=client')).stderr).toContain('is lost');
});

test('a lost older Backup does not fail the Plan, and restoring the artifact clears the loss', async () => {
  const site = await new StorageCluster().backUp(2);
  await site.damage(site.backups()[0], 'missing');
  await site.hours(21);
  expect([statesOf(site), await reasonOf(site)]).toEqual([['1 Missing', '2 Ready'], 'NoOutcome']);
  await site.damage(site.backups()[0], undefined);
  expect(statesOf(await site.hours(21))).toEqual(['1 Present', '2 Ready']);
});

test('a delete Job keeps a Backup if the artifact that replaces it in its period is missing', async () => {
  const site = await new StorageCluster().backUp(2);
  await site.hours(24);
  await site.backUp();
  await site.damage(site.backups()[1], 'missing');
  retain(site, 'daily=2');
  await site.work();
  expect(statesOf(site)).toEqual(['1 Ready', '2 Missing', '3 Ready']);
});

test('unreachable storage marks nothing as lost, is retried hourly, and fails the Plan after a day', async () => {
  const site = await new StorageCluster().backUp();
  site.isReachable = false;
  expect(await reasonOf(await site.hours(22))).toBe('NoOutcome');
  expect(await (await site.hours(2)).health()).toMatchObject({
    reason: 'StorageCheckFailed',
    cause: expect.stringContaining('permission denied'),
  });
  expect([statesOf(site), checks(site)]).toEqual([['1 Ready'], 4]);
  site.isReachable = true;
  expect(await reasonOf(await site.hours(2))).toBe('NoOutcome');
});

test('a changed passphrase causes a warning about older Backups until it is changed back', async () => {
  const site = await new StorageCluster().backUp(2);
  site.passphrase = 'second';
  await site.backUp();
  expect((await (await site.hours(21)).health())?.warnings).toEqual([
    expect.stringMatching(/2 Backups.*PASSPHRASE_OLD/),
  ]);
  site.passphrase = 'first';
  expect(statesOf(await site.hours(21))).toEqual(['1 Present', '2 Present', '3 Undecryptable']);
});

test('a Plan with a backup every two hours has one or two checks a day', async () => {
  const site = new StorageCluster({ retention: 'latest=1,daily=3' });
  for (let hour = 0; hour < 72; hour += 2) await (await site.backUp()).hours(2);
  expect(checks(site)).toBeGreaterThanOrEqual(2);
  expect(checks(site)).toBeLessThanOrEqual(5);
});

test('450 Backups with two sets of parameters are each checked once, in Jobs of at most 200', async () => {
  const site = await new StorageCluster().backUp();
  const model = site.first('Backup');
  site.store.remove(keyOf(model));
  for (let index = 0; index < 450; index++) {
    const uri = `pvc://backups/shop/${index}`;
    site.artifacts.set(uri, { passphrase: 'first' });
    const driverMetadata = {
      'jobdriver.backups.cozystack.io/parameter/claim': index % 45 ? 'backups' : 'other',
    };
    site.put({
      ...model,
      metadata: { name: `old-${index}`, namespace: 'shop' },
      spec: {
        ...(model.spec as object),
        driverMetadata,
        takenAt: formatInstant(instant(site.now - 86_400 - index)),
      },
      status: { phase: 'Ready', artifact: { uri } },
    });
  }
  await site.hours(2);
  const sizes = site
    .all('Job')
    .filter((job) => modeOf(job) === 'check')
    .map((job) => variablesOf(job).ARTIFACTS.split('\n').length);
  expect(sizes.sort((a, b) => a - b)).toEqual([10, 40, 200, 200]);
});

test('a storage check whose pod is gone records no result and is repeated', async () => {
  const site = await new StorageCluster().backUp();
  await site.damage(site.first('Backup'), 'missing');
  site.now = instant(site.now + 25 * 3600);
  expect(await reasonOf(site)).toBe('NoOutcome');
  await site.tick();
  await site.runPods();
  for (const pod of site.all('Pod')) site.store.remove(keyOf(pod));
  await site.work();
  expect([statesOf(site), await reasonOf(site)]).toEqual([['1 Ready'], 'StorageCheckFailed']);
  expect(statesOf(await site.hours(1))).toEqual(['1 Missing']);
});

test('Backups with a warning do not displace the newest one without', async () => {
  const site = await new StorageCluster().backUp(4);
  for (const backup of site.backups().slice(2))
    site.annotate(backup, { warnings: 'The standby is not receiving.' });
  retain(site, 'latest=1');
  await site.work();
  expect(statesOf(site)).toEqual(['2 Ready', '4 Ready']);
});

test.each([
  ['latest=1', ['content']],
  ['latest=2', ['listing', 'listing']],
])('under %s, a delete Job checks its replacements by %j', async (retention, depths) => {
  const site = await new StorageCluster().backUp(3);
  retain(site, retention);
  await site.tick();
  const { ARTIFACTS } = variablesOf(site.all('Job').find((job) => modeOf(job) === 'delete'));
  expect(ARTIFACTS.split('\n').map((line) => line.split(' ')[2])).toEqual(depths);
});

test("a backup's passphrase warning ends when a check finds the passphrase again", async () => {
  const site = await new StorageCluster().backUp(2);
  const { uri } = restorePointOf(site.backups()[0]);
  site.annotate(site.backups()[1], {
    warnings: `The passphrase does not decrypt ${uri}. Add it as PASSPHRASE_OLD.`,
  });
  expect((await site.health())?.warnings).toEqual([expect.stringContaining('does not decrypt 1 Backup')]);
  await site.work();
  expect([statesOf(site), (await site.health())?.warnings]).toEqual([['1 Present', '2 Ready'], []]);
});
