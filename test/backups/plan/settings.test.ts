import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { controllerReference } from '#core/object/owner.ts';
import { instant } from '#core/time/instant.ts';
import { BackupCluster, statusField } from '#test/backups/driver/support/site.ts';

const verdictOf = async (site: BackupCluster) => (await site.tick())?.changeSet.schedules[0]?.verdict.code;

test.each([
  [{}, 'fired'],
  [{ 'concurrency-policy': 'Forbid' }, 'held'],
  [{ 'starting-deadline-seconds': '600' }, 'expired'],
  [{ suspend: 'true' }, 'suspended'],
  [{ suspend: 'yes' }, 'invalid'],
  [{ 'concurrency-policy': 'Replace' }, 'invalid'],
  [{ 'starting-deadline-seconds': '1h' }, 'invalid'],
])(
  'with the Plan annotations %j, a late slot after an unfinished backup is %s',
  async (annotations, verdict) => {
    const site = new BackupCluster();
    site.nextDay();
    await site.tick();
    site.annotate(site.first('Plan'), annotations);
    site.now = instant(site.now + 25 * 3600);
    expect(await verdictOf(site)).toBe(verdict);
  },
);

test('a resumed Plan skips the slots from its suspension', async () => {
  const site = await new BackupCluster({ suspend: 'true' }).days(2);
  site.annotate(site.first('Plan'), { suspend: 'false' });
  await site.settle();
  expect((await site.days(1)).dates()).toEqual(['01-04']);
});

test.each(['whole', 'needed'] as const)(
  'a Plan holds its slot until a restore has ended (read mode: %s)',
  async (reading) => {
    const site = await new BackupCluster().days(1);
    site.reading = reading;
    site.nextDay();
    site.restore('undo');
    expect([await verdictOf(site), await verdictOf(site)]).toEqual(['held', 'held']);
    await site.settle();
    expect(site.dates()).toEqual(['01-02', '01-03']);
  },
);

test('a BackupJob created just before a restore waits for the restore', async () => {
  const site = await new BackupCluster().days(1);
  site.nextDay();
  const { create } = site.store;
  site.store.create = (type, object) => {
    if (object.kind === 'BackupJob') site.restore('undo');
    return create(type, object);
  };
  expect((await site.tick())?.changeSet.works).toEqual([]);
  expect((await site.tick())?.changeSet.works.map(({ reason }) => reason)).toEqual([
    'HistoryLimit',
    'RestoreInProgress',
    'RestoreStarted',
  ]);
});

test('a restore waits while a backup is running', async () => {
  const site = await new BackupCluster().days(1);
  site.nextDay();
  await site.tick();
  await site.tick();
  site.restore('undo');
  expect((await site.tick())?.changeSet.works.map(({ reason }) => reason)).toEqual([
    'JobCreated',
    'BackupInProgress',
  ]);
  await site.settle();
  expect(site.restored).toEqual(['undo-restore']);
});

test('a Plan counts consecutive failures beyond its history limit, until a success', async () => {
  const site = await new BackupCluster({ 'failed-history-limit': '1', 'successful-history-limit': '0' }).days(
    1,
  );
  await site.days(3, 'backup');
  expect(site.first('Plan').status).toMatchObject({
    consecutiveFailures: 3,
    lastSuccessfulTime: '2026-01-02T00:01:00Z',
  });
  expect([site.all('BackupJob').length, site.all('Job').length]).toEqual([1, 1]);
  await site.days(1);
  expect(statusField(site.first('Plan'), 'consecutiveFailures')).toBe(0);
});

test('the history limit does not prune a BackupJob that owns its Backup', async () => {
  const site = await new BackupCluster().days(2);
  const ownerReferences = [controllerReference(site.first('BackupJob'))];
  site.store.edit(keyOf(site.first('Backup')), (old) => ({
    ...old,
    metadata: { ...old.metadata, ownerReferences },
  }));
  site.annotate(site.first('Plan'), { 'successful-history-limit': '0' });
  // A BackupJob is kept for as long as Cozystack could start its slot again.
  site.now = instant(site.now + 300);
  await site.settle();
  expect([site.all('BackupJob').length, site.all('Backup').length]).toEqual([1, 2]);
});
