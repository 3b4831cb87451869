import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { instant } from '#core/time/instant.ts';
import type { Store } from '#store/port.ts';
import { BackupCluster, statusField } from '#test/backups/driver/support/site.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { planTick, runTick, SETTINGS } from '#test/system/properties/support/tick.ts';
import { planWorld, SLOT } from '#tools/bench/history-worlds.ts';

const NOW = instant(SLOT + 10);
const { schedules, runOf } = planWorld(1);

function largeSite(annotations: Record<string, string>): BackupCluster {
  const site = new BackupCluster(annotations);
  site.store = largeStore(site.store);
  site.reading = 'needed';
  return site;
}

async function sweep(site: BackupCluster, namespace: string): Promise<void> {
  while (!isSweepDue(namespace, instant(site.now + 60))) site.now = instant(site.now + 60);
  await site.settle();
}

test('with a large history, restores finish without a sweep, and sweeps apply retention and history limits', async () => {
  const site = await largeSite({ retention: 'latest=2', 'successful-history-limit': '1' }).days(4);
  site.restore('undo');
  await site.settle();
  expect(statusField(site.first('RestoreJob'), 'phase')).toBe('Succeeded');
  await sweep(site, 'shop');
  await sweep(site, 'shop');
  expect([site.dates(), site.orphans(), site.all('BackupJob').length]).toEqual([
    ['01-02', '01-04', '01-05'],
    [],
    1,
  ]);
});

test('the cluster-wide scan finishes a deletion whose Plan is gone and whose Backup has no label', async () => {
  const site = await new BackupCluster().days(2);
  site.annotate(site.first('Plan'), { retention: 'latest=1' });
  await site.tick();
  site.store = largeStore(site.store);
  site.reading = 'needed';
  site.store.remove(keyOf(site.first('Plan')));
  expect(site.dates()).toHaveLength(2);
  await sweep(site, '');
  expect(site.dates()).toEqual(['01-03']);
});

test('a success between two failed BackupJobs resets consecutiveFailures', async () => {
  const objects = schedules.slice(0, 1).flatMap((plan) => [
    plan,
    ...['Failed', 'Succeeded', 'Failed'].map((phase, age) => {
      const run = runOf(plan, instant(SLOT - (age + 1) * 4 * 3600));
      return { ...run, status: { ...(run.status as object), phase } };
    }),
  ]);
  const store = largeStore(memoryStore({ objects, now: NOW }));
  await runTick(store, NOW, SETTINGS, 'needed');
  expect(store.objects().find(({ kind }) => kind === 'Plan')?.status).toMatchObject({
    consecutiveFailures: 1,
  });
});

test('a failed lookup blocks only the schedules in its namespace', async () => {
  const inner = largeStore(memoryStore({ objects: schedules.slice(0, 2), now: NOW }));
  const store: Store = {
    ...inner,
    get: async (type, key) =>
      key.namespace === 'team-0' ? { state: 'failed', message: 'timeout' } : inner.get(type, key),
    list: async (type, narrowing) =>
      narrowing?.name ? { state: 'unreadable', reason: 'timeout' } : inner.list(type, narrowing),
  };
  const { changeSet } = await planTick(store, NOW, SETTINGS, 'needed');
  expect(changeSet.schedules.map(({ verdict }) => verdict.code)).toEqual(['unreadable', 'fired']);
});
