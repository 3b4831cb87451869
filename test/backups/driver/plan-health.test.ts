import { expect, test } from 'vitest';
import { BACKUP } from '#backups/api/resources.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { Series } from '#test/backups/support/series.ts';
import { BackupCluster } from './support/site.ts';

async function reasonAfter(site: BackupCluster, hours = 0) {
  site.now = instant(site.now + hours * 3600);
  return (await site.health())?.reason;
}

test.each<[string, string, (site: BackupCluster) => unknown]>([
  ['deleted', 'NoBackup', (site) => site.store.remove(keyOf(site.first('Backup')))],
  [
    'unreadable',
    'Unreadable',
    (site) => site.store.setListing(BACKUP, { state: 'unreadable', reason: '403' }),
  ],
])('a Plan whose Backups are %s has the reason %s', async (_name, reason, act) => {
  const site = await new BackupCluster().days(1);
  expect(await reasonAfter(site)).toBe('Succeeded');
  act(site);
  expect(await reasonAfter(site)).toBe(reason);
});

test.each([
  ['works', 'Succeeded', {}, undefined],
  ['has no delete template', 'RetentionBlocked', { deleteTemplate: null }, undefined],
  ['has a failing delete Job', 'RetentionBlocked', {}, 'delete'],
])('a Plan whose retention %s has the reason %s', async (_name, reason, strategy, failing) => {
  const site = await new BackupCluster({ retention: 'latest=1' }, strategy).days(2, failing);
  expect([await reasonAfter(site), await reasonAfter(site, 3)]).toEqual(['Succeeded', reason]);
});

test('the Warning event of a blocked deletion is reported at once', async () => {
  const site = new BackupCluster({ retention: 'latest=1' }, { deleteTemplate: null });
  site.settings = { ...site.settings, events: 'on' };
  expect(await (await site.days(2)).health()).toMatchObject({
    reason: 'RetentionBlocked',
    cause: expect.stringContaining('deleteTemplate'),
  });
});

test('a failed restore is a failure for a day, and then a warning until a restore succeeds', async () => {
  const site = await new BackupCluster().days(1);
  site.restore('first');
  const status = { phase: 'Failed', completedAt: formatInstant(site.now), message: 'wrong password' };
  site.store.edit(keyOf(site.first('RestoreJob')), (old) => ({ ...old, status }));
  expect(await site.health()).toMatchObject({ reason: 'RestoreFailed', cause: 'wrong password' });
  expect(await reasonAfter(await site.days(2))).toBe('BackupWarning');
  site.restore('second');
  await site.settle();
  expect(await reasonAfter(site)).toBe('Succeeded');
});

test('a failed restore of a manual Backup that no longer exists is a failure of its Plan', async () => {
  const site = await new BackupCluster().days(1);
  site.restore('first');
  const spec = { backupRef: { name: `${site.first('Plan').metadata.name}-29000000-manual` } };
  const status = { phase: 'Failed', completedAt: formatInstant(site.now) };
  site.store.edit(keyOf(site.first('RestoreJob')), (old) => ({ ...old, spec, status }));
  expect(await site.health()).toMatchObject({ reason: 'RestoreFailed' });
});

test('the slots of a suspended Plan raise no alarm after it is resumed', async () => {
  const site = await new BackupCluster().days(1);
  site.annotate(site.first('Plan'), { suspend: 'true' });
  await site.days(4);
  site.annotate(site.first('Plan'), { suspend: 'false' });
  expect(await reasonAfter(site)).toBe('NoOutcome');
});

test.each(['BackupClass', 'JobBackupStrategy'])(
  'after a success, a Plan without any %s is misconfigured',
  async (kind) => {
    const site = await new BackupCluster().days(1);
    site.store.remove(keyOf(site.first(kind)));
    expect(await site.health()).toMatchObject({
      reason: 'Misconfigured',
      message: expect.stringContaining(kind),
    });
  },
);

test('a Plan whose slot a restore holds is Held, and overdue after six hours', async () => {
  const site = await new BackupCluster().days(1);
  site.restore('slow');
  expect([await reasonAfter(site, 25), await reasonAfter(site, 6)]).toEqual(['Held', 'SlotNotStarted']);
});

test.each(['{"missing":["a', '{"missing":"a"}', ''])(
  'the contents annotation %j leaves the health unknown',
  async (contents) => {
    const site = await new BackupCluster().days(1);
    site.annotate(site.first('Backup'), { contents });
    expect(await site.health()).toMatchObject({
      state: 'unknown',
      cause: expect.stringContaining('damaged'),
    });
  },
);

test('a Plan that now names another application advises a backup, and says that the old Backups stay', async () => {
  const site = await new BackupCluster().days(1);
  const application = site.first('Redis');
  site.put({ ...application, metadata: { name: 'cache', namespace: 'shop' } });
  const applicationRef = { kind: 'Redis', name: 'cache' };
  site.store.edit(keyOf(site.first('Plan')), (old) => ({ ...old, spec: { ...old.spec, applicationRef } }));
  expect((await site.health()).message).toMatch(/earlier one stay; run minutehand run plan\/nightly -n shop/);
});

const TALLIED = { contents: { databases: ['orders'], tallies: ['orders=40x6'] } };
const rebuilt = () => new Series().nights(1, { size: 400_000, ...TALLIED }).rebuild();

test.each([
  ['no undo Backup', 'may be empty', rebuilt().nights(1, { size: 500_000 })],
  ['a smaller undo Backup', 'may be empty', rebuilt().undo({ size: 300_000 })],
  ['a larger undo Backup without a tally', 'may be empty', rebuilt().undo({ size: 500_000 })],
  ['an undo Backup with the same tally', 'has probably survived', rebuilt().undo(TALLIED)],
  [
    'such an undo Backup and then a collapse',
    'may be empty',
    rebuilt().undo(TALLIED).nights(1, { size: 100_000 }),
  ],
])('after a rebuild with %s, the application %s', (_title, words, series) => {
  expect(series.findings()).toMatchObject([
    { code: 'BackupNotRestored', what: expect.stringContaining(words) },
  ]);
});

test.each([
  ['has collapsed', 'restore --lost', 100_000],
  ['shows nothing', 'restore backup/', 400_000],
])('after a rebuild with an undo Backup that %s, the advice is %s', (_title, command, size) => {
  expect(rebuilt().undo({ size }).findings()[0].fix).toContain(command);
});
