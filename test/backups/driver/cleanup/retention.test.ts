import { expect, test } from 'vitest';
import { BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject } from '#core/object/object.ts';
import { BackupCluster, nameOf, statusField } from '#test/backups/driver/support/site.ts';

const ALL = ['01-02', '01-03', '01-04'];
const codesOf = async (site: BackupCluster) =>
  (await site.tick())?.changeSet.diagnostics.map(({ code }) => code);

/** Three Backups, of which two have just expired. */
async function expiring(strategy: JsonObject = {}): Promise<BackupCluster> {
  const site = await new BackupCluster({}, strategy).days(3);
  site.annotate(site.first('Plan'), { retention: 'latest=1' });
  return site;
}

test('retention deletes no Backup or BackupJob by default', async () => {
  const site = await new BackupCluster().days(3);
  expect(['Backup', 'BackupJob'].map((kind) => site.all(kind).length)).toEqual([3, 3]);
});

test.each([
  [{}, ['01-04']],
  [{ retention: 'daily=2' }, ['01-03', '01-04']],
  [{ retention: 'keep-all' }, ALL],
])(
  'the Plan annotations %j give the expected Backups with a default retention of latest=1',
  async (annotations, dates) => {
    const site = new BackupCluster(annotations);
    site.settings = { ...site.settings, kindDefaults: { 'backup-plan': { retention: 'latest=1' } } };
    expect((await site.days(3)).dates()).toEqual(dates);
    expect(site.orphans()).toEqual([]);
  },
);

test.each<Record<string, string>>([
  ...['', '7', 'latest=0', 'latest=-1', 'latest=1,dayly=7', 'latest=9,latest=1'].map((retention) => ({
    retention,
  })),
  { retension: 'daily=30' },
  { 'keep-daily': '30' },
  { 'failed-history-limit': 'few' },
])('the invalid Plan annotation %j is an error that deletes nothing and stops no backup', async (bad) => {
  const site = await new BackupCluster({
    retention: 'latest=1',
    'successful-history-limit': '1',
    ...bad,
  }).days(3);
  expect(site.dates()).toEqual(ALL);
  expect(site.all('BackupJob')).toHaveLength(3);
  expect(await codesOf(site)).toEqual(['InvalidField']);
});

const editSpec = (fields: JsonObject) => (site: BackupCluster) =>
  site.store.edit(keyOf(site.first('Backup')), (old) => ({
    ...old,
    spec: { ...(old.spec as JsonObject), ...fields },
  }));

test.each<[string, (site: BackupCluster) => void]>([
  ['is pinned', (site) => site.annotate(site.first('Backup'), { pinned: 'true' })],
  ['has a shortened pin', (site) => site.annotate(site.first('Backup'), { pin: 'true' })],
  ['has a misspelled pin', (site) => site.annotate(site.first('Backup'), { Pnined: 'true' })],
  ['is being restored', (site) => site.restore('undo')],
  [
    "is another driver's",
    editSpec({ strategyRef: { apiGroup: 'example.net', kind: 'JobBackupStrategy', name: 'dump' } }),
  ],
  ["is another Plan's", editSpec({ planRef: { name: 'weekly' } })],
  ['is the newest of its application', editSpec({ applicationRef: { kind: 'Redis', name: 'carts' } })],
  ['is dated in the future', editSpec({ takenAt: '2036-01-02T00:00:00Z' })],
  ['has an invalid date', editSpec({ takenAt: '2026-01-02 or so' })],
])('retention keeps an expired Backup that %s', async (_name, protect) => {
  const site = await expiring();
  protect(site);
  await site.tick();
  site.runJobs();
  await site.tick();
  expect(site.dates()).toEqual(['01-02', '01-04']);
});

test.each<[string, (site: BackupCluster) => unknown]>([
  ['the Plan is suspended', (site) => site.annotate(site.first('Plan'), { suspend: 'true' })],
  ['the Plan is gone', (site) => site.store.remove(keyOf(site.first('Plan')))],
  [
    'RestoreJobs are unreadable',
    (site) => site.store.setListing(RESTORE_JOB, { state: 'unreadable', reason: '403' }),
  ],
  [
    'BackupJobs are unreadable',
    (site) => site.store.setListing(BACKUP_JOB, { state: 'unreadable', reason: '403' }),
  ],
  [
    'the driver only observes',
    (site) => Object.assign(site.settings, { writers: { 'job-driver': 'observe' } }),
  ],
  ['the delete budget is 0', (site) => Object.assign(site.settings, { maxDeletes: 0 })],
])('retention deletes nothing if %s', async (_name, change) => {
  const site = await expiring();
  change(site);
  await site.settle();
  expect(site.dates()).toEqual(ALL);
});

test.each<[JsonObject, string[]]>([
  [{ deleteTemplate: null }, ['RetentionBlocked']],
  [{ artifact: { uri: 'the-same-key' } }, []],
])('retention deletes nothing with the strategy %j', async (strategy, codes) => {
  const site = await expiring(strategy);
  await site.settle();
  expect(site.dates()).toEqual(ALL);
  expect(await codesOf(site)).toEqual(codes);
});

test('retention keeps a Backup that is pinned during the tick', async () => {
  const site = await expiring();
  site.store.beforeWrite(site.store.writes().length + 1, () =>
    site.annotate(site.first('Backup'), { pinned: 'true' }),
  );
  await site.settle();
  expect(site.dates()).toEqual(['01-02', '01-04']);
});

test('after a failed deletion, the Backup remains, cannot be restored, and is deleted on a retry', async () => {
  const site = await expiring();
  await site.settle('delete');
  expect(site.dates()).toEqual(ALL);
  expect(await codesOf(site)).toEqual(['RetentionBlocked', 'RetentionBlocked']);
  site.restore('undo');
  await site.days(1);
  expect([site.dates(), site.orphans(), site.restored]).toEqual([['01-05'], [], []]);
  expect(statusField(site.first('RestoreJob'), 'phase')).toBe('Failed');
});

test('retention spreads a backlog of deletions over several ticks', async () => {
  const site = await new BackupCluster().days(15);
  site.annotate(site.first('Plan'), { retention: 'latest=1' });
  await site.tick();
  await site.tick();
  expect(site.all('Job').filter((job) => nameOf(job).endsWith('-delete'))).toHaveLength(11);
  await site.settle();
  expect(site.dates()).toEqual(['01-16']);
});
