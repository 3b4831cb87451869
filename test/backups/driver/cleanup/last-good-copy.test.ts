import { expect, test } from 'vitest';
import { checkChangeSet, dropUnsafeChanges } from '#core/change/check.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant } from '#core/time/instant.ts';
import { BackupCluster, nameOf, statusField } from '#test/backups/driver/support/site.ts';
import { read } from '#test/system/properties/support/tick.ts';

const codesOf = async (site: BackupCluster) =>
  (await site.tick())?.changeSet.diagnostics.map(({ code }) => code);
const sizesOf = (site: BackupCluster) =>
  site.all('Backup').map((one) => statusField(one, 'artifact', 'sizeBytes'));

async function withSizes(sizes: (number | null)[]): Promise<BackupCluster> {
  const site = await new BackupCluster().days(sizes.length);
  for (const [index, backup] of site.all('Backup').entries())
    site.store.edit(keyOf(backup), (old) => ({
      ...old,
      status: { phase: 'Ready', artifact: { uri: nameOf(old), sizeBytes: sizes[index] ?? null } },
    }));
  site.annotate(site.first('Plan'), { retention: 'latest=1' });
  await site.settle();
  return site;
}

test.each([
  { sizes: [864_000, 865_280, 826, 827], kept: [865_280, 826, 827], warnings: 1 },
  { sizes: [865_280, 90_000, 0], kept: [865_280, 90_000, 0], warnings: 2 },
  { sizes: [9000, 7000, 5000, 4000], kept: [4000], warnings: 0 },
  { sizes: [865_280, null, null], kept: [865_280, null], warnings: 0 },
  { sizes: [300, 88], kept: [88], warnings: 0 },
])('with the Backup sizes $sizes, latest=1 keeps $kept', async ({ sizes, kept, warnings }) => {
  const site = await withSizes(sizes);
  expect(sizesOf(site)).toEqual(kept);
  expect(await codesOf(site)).toEqual(Array(warnings).fill('BackupShrank'));
  expect(await site.health()).toMatchObject({
    warnings: { length: warnings },
    reason: warnings ? 'DataLoss' : 'Succeeded',
  });
});

test('a size that recovers without a restore keeps the Backup before the collapse, with a note and no alarm', async () => {
  const site = await withSizes([865_280, 826, 827, 860_000]);
  expect(sizesOf(site)).toEqual([865_280, 826, 827, 860_000]);
  expect((await site.tick())?.changeSet.diagnostics).toMatchObject([
    { code: 'BackupShrank', severity: 'note' },
  ]);
  expect(await site.health()).toMatchObject({ reason: 'Succeeded' });
});

test('the restored Backup and the last one before the restore stay for a week after the RestoreJob is deleted', async () => {
  const site = await new BackupCluster().days(3);
  site.restore('repair');
  await site.settle();
  site.store.remove(keyOf(site.first('RestoreJob')));
  site.annotate(site.first('Plan'), { retention: 'latest=1' });
  expect((await site.days(6)).dates()).toEqual(['01-02', '01-04', '01-10']);
  expect((await site.days(2)).dates()).toEqual(['01-12']);
});

test('the accept-size annotation from a BackupShrank warning lets retention delete the larger Backup', async () => {
  const site = await withSizes([865_280, 826]);
  const fix = (await site.tick())?.changeSet.diagnostics[0]?.fix ?? '';
  site.annotate(site.first('Plan'), { 'accept-size': /accept-size: "(.*)"/.exec(fix)?.[1] ?? '' });
  await site.settle();
  expect(sizesOf(site)).toEqual([826]);
});

test('the newest verified Backup outlives untested ones', async () => {
  const site = await new BackupCluster({ retention: 'latest=1', verify: '@monthly' }).days(4);
  expect(site.dates()).toEqual(['01-02', '01-05']);
});

test('Backups that fail their tests do not rotate the good ones out', async () => {
  const site = await new BackupCluster({ retention: 'latest=3', verify: 'each' }).days(2);
  expect((await site.days(5, 'verify')).dates()).toEqual(['01-02', '01-03', '01-06', '01-07', '01-08']);
});

test('retention ignores an imported Backup', async () => {
  const site = await new BackupCluster({ retention: 'latest=1' }).days(1);
  site.annotate(site.first('Backup'), { imported: formatInstant(site.now) });
  expect((await site.days(2)).dates()).toEqual(['01-02', '01-04']);
});

test('an unknown annotation on the Plan stops the retry of a failed deletion', async () => {
  const site = await new BackupCluster({ retention: 'latest=1' }).days(2, 'delete');
  site.annotate(site.first('Plan'), { retain: 'daily=30' });
  expect((await site.days(1)).bucket.size).toBe(3);
});

test('a tick warns once about the Backups of a deleted Plan', async () => {
  const site = await new BackupCluster().days(3);
  site.store.remove(keyOf(site.first('Plan')));
  expect(await codesOf(site)).toEqual(['PlanGone']);
});

const onPlan = (values: Record<string, string>) => (site: BackupCluster) =>
  site.annotate(site.first('Plan'), values);
const onOldest = (values: Record<string, string>) => (site: BackupCluster) =>
  site.annotate(site.first('Backup'), values);
const AT = '2026-01-02T01:00:00Z';

// Check the change set against different input, which imitates a broken retention rule.
test.each<[string, (site: BackupCluster) => unknown]>([
  ['the newest Backup', (site) => site.store.remove(keyOf(site.all('Backup').at(-1) as KubeObject))],
  [
    'the newest verified',
    onOldest({ verification: JSON.stringify({ result: 'Passed', requestedAt: AT, completedAt: AT }) }),
  ],
  ['pinned', onOldest({ pinned: 'true' })],
  ['imported', onOldest({ imported: AT })],
  ['its retention keeps', onPlan({ retention: 'latest=2' })],
  ['its retention keeps', onPlan({ retention: 'weekly=2' })],
  ['without an active retention', onPlan({ retention: 'keep-all' })],
  ['existing Plan', (site) => site.store.remove(keyOf(site.first('Plan')))],
])('the self-check blocks all deletions if one is unsafe (problem: "%s")', async (what, change) => {
  const site = await new BackupCluster().days(4);
  onPlan({ retention: 'latest=1' })(site);
  const decided = await read(site.store, site.now, site.settings, 'whole');
  const { changeSet } = decided.reconciliation;
  expect([changeSet.works.length, checkChangeSet(changeSet, decided)]).toEqual([3, []]);
  change(site);
  const checked = dropUnsafeChanges(changeSet, await read(site.store, site.now, site.settings, 'whole'));
  expect(checked.problems[0]?.what).toContain(what);
  expect(checked.changeSet?.works).toEqual([]);
});
