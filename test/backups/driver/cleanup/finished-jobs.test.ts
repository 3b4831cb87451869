import { describe, expect, test } from 'vitest';
import { cleanupsFor } from '#backups/driver/cleanup/finished-jobs.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { keyOf } from '#core/object/key.ts';
import { controllerOf } from '#core/object/owner.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { backupJob } from '#test/backups/driver/support/given.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { modeOf, StorageCluster } from '#test/backups/driver/support/storage-site.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { runTick } from '#test/system/properties/support/tick.ts';

const counts = (site) => ['Backup', 'BackupJob', 'Job'].map((kind) => site.all(kind).length);

describe.each(['whole', 'needed'])('with the read mode %s', (reading) => {
  const cluster = (spec = {}) => Object.assign(new BackupCluster({}, spec), { reading });

  test.each([
    ['succeed', {}, undefined, [6, 6, 1]],
    ['fail', {}, 'backup', [0, 6, 1]],
    ['have a time to live', { ttlSecondsAfterFinished: 1e7 }, undefined, [6, 6, 6]],
  ])('of six nightly Jobs that %s, only those that are kept remain', async (_, spec, failing, expected) => {
    expect(counts(await cluster(spec).days(6, failing))).toEqual(expected);
  });

  /** A tested Plan with a slot every five minutes. */
  function frequent() {
    const site = cluster();
    site.annotate(site.first('Plan'), { verify: 'each' });
    site.store.edit(keyOf(site.first('Plan')), (old) => ({
      ...old,
      spec: { ...old.spec, schedule: { cron: '*/5 * * * *' } },
    }));
    return site;
  }

  /** Runs one slot for each word, which is the mode that fails in it. Returns the Jobs that are left. */
  async function slots(site, words: string) {
    const store = reading === 'needed' ? largeStore(site.store) : site.store;
    for (const failing of words.split(' '))
      for (const step of [300 - (site.now % 300), 60, 60, 60, 60]) {
        site.now = instant(site.now + step);
        site.runJobs(failing);
        await runTick(store, site.now, site.settings, reading);
      }
    const orders = site.all('BackupJob').map(nameOf);
    return site
      .all('Job')
      .map((job) => `${modeOf(job)} ${orders.indexOf(controllerOf(job).name)}`)
      .sort();
  }

  test.each([
    ['- - - -', ['backup 3', 'verify 3']],
    ['- backup backup backup', ['backup 3', 'verify 0']],
    ['verify verify verify verify', ['backup 3', 'verify 3']],
    ['backup backup - -', ['backup 1', 'backup 3', 'verify 3']],
    ['verify - - verify - -', ['backup 5', 'verify 3', 'verify 5']],
    ['verify backup - -', ['backup 1', 'backup 3', 'verify 3']],
  ])('five-minute slots with the failures "%s" leave the Jobs %j', async (words, left) => {
    const site = frequent();
    expect(await slots(site, words)).toEqual(left);
    expect(site.all('Backup').filter((one) => !verificationOf(one).verification)).toEqual([]);
  });

  test('12 failed Jobs that no tick deleted go with the next backup, and still count as failures', async () => {
    const site = frequent();
    site.settings = { ...site.settings, maxDeletes: 0 };
    expect(await slots(site, Array(12).fill('backup').join(' '))).toHaveLength(12);
    site.settings = { ...site.settings, maxDeletes: undefined };
    expect(await slots(site, 'backup')).toEqual(['backup 12']);
    expect(await site.health()).toMatchObject({ state: 'failing', consecutiveFailures: 13 });
  });

  test('two tests that end together both stay in the tick that records them', async () => {
    const site = await cluster().days(2);
    for (const backup of site.all('Backup'))
      site.annotate(backup, { 'verify-request': formatInstant(site.now) });
    await site.tick();
    site.runJobs();
    await site.tick();
    expect(site.all('Job').filter((job) => modeOf(job) === 'verify')).toHaveLength(2);
    await site.days(1);
    expect(site.all('Job').filter((job) => modeOf(job) === 'verify')).toHaveLength(1);
  });

  test('a storage check that fails every hour leaves one Job', async () => {
    const site = await Object.assign(new StorageCluster(), { reading }).backUp();
    site.isReachable = false;
    await site.hours(26);
    expect(site.ran.filter((mode) => mode === 'check').length).toBeGreaterThan(2);
    expect(site.all('Job').map(modeOf)).toEqual(['check']);
  });

  test('eight deletions that fail leave three Jobs, and all succeed after the storage recovers', async () => {
    const site = await Object.assign(new StorageCluster(), { reading }).backUp(9);
    site.isReachable = false;
    site.annotate(site.first('Plan'), { retention: 'latest=1' });
    await site.work();
    expect(site.ran.filter((mode) => mode === 'delete')).toHaveLength(8);
    expect(site.all('Job').filter((job) => modeOf(job) === 'delete')).toHaveLength(3);
    site.isReachable = true;
    await site.hours(1);
    expect(site.all('Backup')).toHaveLength(1);
  });

  /** Starts a BackupJob with a label, two hours after the unlabelled Plan's run. */
  async function startAnother(site, store, selection) {
    site.now = instant(site.now + 7200);
    const { metadata, spec, ...rest } = backupJob();
    site.put({
      ...rest,
      metadata: { ...metadata, labels: { team: 'a' } },
      spec: { ...spec, planRef: undefined },
    });
    return runTick(store, site.now, site.settings, reading, undefined, { selection });
  }

  test.each([
    ['leaves out', ({ team }) => team === 'a', 2],
    ['includes', ({ team }) => team !== 'b', 1],
  ])("a selector that %s a Plan decides whether the Plan's old Job is deleted", async (_, selector, left) => {
    const site = await cluster().days(1);
    await startAnother(site, site.store, { selector });
    expect(site.all('Job')).toHaveLength(left);
    expect(site.all('Job').filter(({ status }) => !status)).toHaveLength(1);
  });

  test.each(['invalid', 'forbidden'])(
    'a deletion that an older admission policy denies as %s is a warning, and the backup starts',
    async (kind) => {
      const site = await cluster().days(1);
      const denying = {
        ...site.store,
        delete: async () => ({ ok: false, failure: { kind, message: 'denied' } }),
      };
      const { report } = await startAnother(site, denying, {});
      expect(report.diagnostics).toMatchObject([
        { code: 'WriteFailed', severity: 'warning', fix: expect.stringContaining('admission policies') },
      ]);
      expect(site.all('Job')).toHaveLength(2);
    },
  );

  test('a Job that ended a month ago stays until a tick has recorded its Backup', async () => {
    const site = cluster();
    site.nextDay();
    await site.tick();
    await site.tick();
    site.runJobs();
    const old = nameOf(site.first('Job'));
    site.now = instant(site.now + 30 * 86_400);
    site.put(backupJob());
    await site.tick();
    expect([site.all('Job').map(nameOf), site.all('Backup').length]).toEqual([
      expect.arrayContaining([old]),
      1,
    ]);
    await site.days(1);
    expect(site.all('Job').map(nameOf)).not.toContain(old);
  });

  test("a backlog of 1,200 Jobs shrinks by 100 at a backup's start and end, and another controller's Job stays", async () => {
    const site = await cluster().days(1);
    const job = site.first('Job');
    const copy = (metadata) => site.put({ ...job, metadata: { ...job.metadata, ...metadata } });
    for (let index = 1; index < 1200; index++) copy({ name: `old-${index}` });
    copy({ name: 'another', annotations: {} });
    await site.days(1);
    expect(counts(site)).toEqual([2, 2, 1002]);
    expect(site.all('Job').map(nameOf)).toContain('another');
  });
});

test.each([
  [1, 100],
  [50, 100],
  [51, 102],
])('with %i starting backups, a tick deletes up to %i Jobs of their namespace', (count, limit) => {
  expect(cleanupsFor(Array(count).fill(backupJob()), []).get('shop')).toBe(limit);
});
