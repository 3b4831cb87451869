import { expect, test } from 'vitest';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { expositionText } from '#health/render/metrics/exposition.ts';
import { tickMetrics } from '#health/render/metrics/tick-metrics.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { modeOf, StorageCluster } from '#test/backups/driver/support/storage-site.ts';
import { largeStore } from '#test/fakes/large-store.ts';

const results = (site: BackupCluster) =>
  site
    .all('Backup')
    .map((one) => verificationOf(one).verification?.result[0] ?? '-')
    .join('');
const testJobs = (site: BackupCluster) => site.all('Job').filter((job) => nameOf(job).endsWith('-verify'));
const request = (site: BackupCluster) =>
  site.annotate(site.first('Backup'), { 'verify-request': formatInstant(site.now) });
const wait = (site: BackupCluster, hours: number) =>
  Object.assign(site, { now: instant(site.now + hours * 3600) });

test.each<[Record<string, string>, string, string]>([
  [{}, '-----', 'Succeeded'],
  [{ verify: 'each' }, 'PPPPP', 'Succeeded'],
  // The first test runs at once. The next tick after Sunday noon finds Sunday's Backup.
  [{ verify: '0 12 * * 0' }, 'P-P--', 'Succeeded'],
  [{ verify: 'each', retension: 'daily=1' }, 'PPPPP', 'Misconfigured'],
  [{ verify: 'true' }, '-----', 'Misconfigured'],
  [{ verify: '0 0 31 2 *' }, '-----', 'Misconfigured'],
  [{ verfy: 'each' }, '-----', 'Misconfigured'],
])(
  'the Plan annotations %j give five daily Backups the test results %s (P: passed)',
  async (annotations, expected, reason) => {
    const site = await new BackupCluster(annotations).days(5);
    expect([results(site), (await site.health())?.reason]).toEqual([expected, reason]);
    expect(site.verified).toHaveLength(expected.replaceAll('-', '').length);
  },
);

test('a verify cron schedule tests the same Backup again, once per slot', async () => {
  const site = await new BackupCluster({ verify: '0 */6 * * *' }).days(1);
  await wait(site, 13).settle();
  expect(site.verified).toHaveLength(2);
});

test('a Plan is failing until a test of its newest Backup passes', async () => {
  const site = await new BackupCluster({ verify: 'each' }).days(2, 'verify');
  request(site);
  await site.settle();
  expect([results(site), (await site.health())?.state]).toEqual(['PF', 'failing']);
  expect((await (await site.days(1)).health())?.state).toBe('healthy');
});

test('a failed manual test of an older Backup makes the Plan unhealthy', async () => {
  const site = await new BackupCluster({ verify: 'each' }).days(2);
  request(site);
  await site.settle('verify');
  expect([results(site), (await site.health())?.reason]).toEqual(['FP', 'VerificationFailed']);
});

test.each([
  ['never starts', async () => {}],
  ['never ends', (site: BackupCluster) => site.tick()],
])('a restore test that %s is NotVerified at first, then VerificationOverdue', async (_name, act) => {
  const site = await new BackupCluster().days(1);
  site.annotate(site.first('Plan'), { verify: 'each' });
  await act(site);
  expect((await site.health())?.reason).toBe('NotVerified');
  expect((await wait(site, 3).health())?.reason).toBe('VerificationOverdue');
});

test('a passed restore test does not satisfy a later verify slot', async () => {
  const site = await new BackupCluster({ verify: '0 6 * * *' }).days(1);
  expect((await wait(site, 7).health())?.reason).toBe('Succeeded');
  expect((await wait(site, 2).health())?.reason).toBe('VerificationOverdue');
});

test.each([
  [null, 'has no spec.verifyTemplate'],
  [
    { spec: { containers: [{ name: 'a', image: '{{ Application.metadata.name }}' }] } },
    'undefined variable: Application',
  ],
])('the unusable verifyTemplate %j fails the restore test', async (verifyTemplate, cause) => {
  const site = await new BackupCluster({ verify: 'each' }, { verifyTemplate }).days(1);
  expect(await site.health()).toMatchObject({
    reason: 'VerificationFailed',
    message: expect.stringContaining(cause),
  });
});

test('a restore test runs again if its Job is deleted before the result is read', async () => {
  const site = await new BackupCluster().days(1);
  request(site);
  await site.tick();
  site.runJobs();
  for (const job of testJobs(site)) site.store.remove(keyOf(job));
  await site.settle('verify');
  expect(results(site)).toBe('F');
});

test('in a large cluster, a sweep finds unlabelled Backups', async () => {
  const site = await new BackupCluster().days(2);
  site.store = largeStore(site.store);
  site.reading = 'needed';
  request(site);
  site.annotate(site.first('Plan'), { verify: 'each' });
  for (let minute = 0; minute < 122; minute++) await site.settle();
  expect(results(site)).toBe('PP');
});

test.each([
  [undefined, ['passed 1', 'timestamp_seconds 1767312120', 'restore_duration_seconds 0']],
  ['verify', ['passed 0', 'timestamp_seconds 1767312120']],
])('the metrics show the result of a restore test (failing mode: %s)', async (failing, expected) => {
  const site = await new BackupCluster({ verify: 'each' }).days(1, failing);
  const text = expositionText(tickMetrics({ exitCode: 0, durations: {}, health: [await site.health()] }, 0));
  expect(text.replace(/\{.*\}/g, '').match(/(?<=^minutehand_health_verification_).*/gm)).toEqual(expected);
});

test('a restore test that passes with a warning records it, and leaves the Plan healthy', async () => {
  const warning = 'The test skipped the extensions set_user.';
  class WithWarning extends StorageCluster {
    async runPod(job) {
      if (modeOf(job) !== 'verify') return super.runPod(job);
      return [{ name: 'verify', exitCode: 0, message: `warning: ${warning}` }];
    }
  }
  const site = new WithWarning({ verify: 'each' });
  const plan = site.first('Plan');
  site.put({ ...plan, spec: { ...plan.spec, schedule: { cron: '0 0 * * *' } } });
  site.nextDay();
  await site.work();
  expect(verificationOf(site.first('Backup')).verification).toMatchObject({
    result: 'Passed',
    message: warning,
  });
  const health = await site.health();
  expect(health.state, health.reason).toBe('healthy');
});
