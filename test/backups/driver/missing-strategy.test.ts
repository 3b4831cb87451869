import { expect, test } from 'vitest';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { StorageCluster } from './support/storage-site.ts';

const BREAKAGES = {
  'does not exist': (site, strategy) => site.store.remove(keyOf(strategy)),
  'is invalid': (site, strategy) => site.put({ ...strategy, spec: { ...strategy.spec, template: {} } }),
};

/** Makes one Job due, on a Plan with two Backups. */
const TASKS = {
  verify: (site) => site.annotate(site.first('Plan'), { verify: 'each' }),
  delete: (site) => site.annotate(site.first('Plan'), { retention: 'latest=1' }),
  check: (site) => Object.assign(site, { now: instant(site.now + 21 * 3600) }),
};

const cases = Object.keys(TASKS).flatMap((mode) => Object.keys(BREAKAGES).map((text) => [mode, text]));

test.each(cases)('a %s Job waits while its strategy %s, and then runs', async (mode, problem) => {
  const site = await new StorageCluster().backUp(2);
  const strategy = site.first('JobBackupStrategy');
  const before = site.backups();
  BREAKAGES[problem](site, strategy);
  TASKS[mode](site);
  await site.hours(1);
  site.settings = { ...site.settings, events: 'all' };
  await site.tick();
  expect(site.backups()).toEqual(before);
  expect(site.all('Event')).toMatchObject([
    { type: 'Warning', reason: 'StrategyNotReady', note: expect.stringContaining(problem) },
  ]);
  site.put(strategy);
  await site.work();
  expect(site.ran).toEqual(['backup', 'backup', mode]);
});

test('a requested restore test fails after 30 minutes without its strategy', async () => {
  const site = await new StorageCluster().backUp();
  site.store.remove(keyOf(site.first('JobBackupStrategy')));
  site.annotate(site.first('Backup'), { 'verify-request': formatInstant(site.now) });
  site.now = instant(site.now + 29 * 60);
  await site.tick();
  expect(verificationOf(site.first('Backup')).verification).toBeUndefined();
  await site.tick();
  expect(verificationOf(site.first('Backup')).verification).toMatchObject({
    result: 'Failed',
    message: expect.stringContaining('does not exist'),
  });
});
