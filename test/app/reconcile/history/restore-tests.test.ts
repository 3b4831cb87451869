import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { watchSite } from '#test/backups/driver/support/watch-site.ts';

test('after a quarter of weekly tests, all 14 results outlast their Backups and count as no run', async () => {
  const site = new BackupCluster({
    retention: 'latest=2',
    verify: 'each',
  });
  const { tick, run } = watchSite(site);
  site.store.edit(keyOf(site.first('Plan')), (old) => ({
    ...old,
    spec: { ...old.spec, schedule: { cron: '0 0 * * 6' } },
  }));
  const firstSlot = Date.parse('2026-01-03T00:00:00Z') / 1000;
  for (let week = 0; week < 14; week++) {
    site.now = instant(firstSlot + week * 7 * 86_400);
    await site.settle(week === 2 ? 'verify' : undefined);
    await tick();
  }
  const [{ health, history }] = JSON.parse(await run('status --history -o json')).schedules;
  const { Passed, Failed } = Object.groupBy(history.restoreTests, ({ result }) => result);
  expect(history.restoreTests).toHaveLength(14);
  expect(Passed.map(({ backup }) => backup)).toEqual(site.verified);
  expect(Failed).toMatchObject([
    { completedAt: expect.stringContaining('2026-01-17'), message: expect.stringContaining('failed') },
  ]);
  expect(site.all('Backup').map(nameOf)).not.toContain(Failed[0].backup);
  expect([health, history.counts]).toMatchObject(['healthy', { succeeded: 14, failed: 0 }]);
  const text = await run('explain plan/nightly -n shop');
  expect(text.match(/nightly-\d+ passed, restored in/g)).toHaveLength(13);
  expect(text).toContain(`${Failed[0].backup} failed after`);
});

test('two manual tests of one Backup of a suspended Plan are both recorded', async () => {
  const site = await new BackupCluster().days(1);
  site.annotate(site.first('Plan'), { suspend: 'true' });
  const { tick, run } = watchSite(site);
  const backup = nameOf(site.first('Backup'));
  for (const failing of ['verify', undefined]) {
    await run(`verify backup/${backup} -n shop`);
    await tick();
    site.runJobs(failing);
    await tick();
  }
  const { history } = JSON.parse(await run('explain plan/nightly -n shop -o json'));
  expect(history.restoreTests).toMatchObject([
    { backup, result: 'Failed', durationSeconds: 60 },
    { backup, result: 'Passed', durationSeconds: 60 },
  ]);
});

test('verify plan/NAME requests a test of the newest of three Backups', async () => {
  const site = await new BackupCluster().days(3);
  const { run } = watchSite(site);
  await run('verify plan/nightly -n shop');
  await site.settle();
  expect(site.verified).toEqual(site.all('Backup').map(nameOf).sort().slice(2));
  expect(site.verified).toHaveLength(1);
});

test.each([
  { completedAt: '2036-01-01T00:00:00Z' },
  { completedAt: '1960-01-01T00:00:00Z' },
  { restoreSeconds: 1e12 },
])('a result that was edited to %j leaves the history as it was', async (edit) => {
  const site = await new BackupCluster({ verify: 'each' }).days(1);
  const { tick, run } = watchSite(site);
  const recorded = async () =>
    JSON.parse(await run('explain plan/nightly -n shop -o json')).history.restoreTests;
  await tick();
  const [before] = await recorded();
  const { completedAt } = before;
  const verification = JSON.stringify({ result: 'Failed', requestedAt: completedAt, completedAt, ...edit });
  site.annotate(site.first('Backup'), { verification });
  await tick();
  expect(await recorded()).toEqual([before]);
});
