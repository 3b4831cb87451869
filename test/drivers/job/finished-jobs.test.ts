import { describe, expect, test } from 'vitest';
import { instant } from '#core/time/instant.ts';
import { backupJob } from './support/given.ts';
import { BackupCluster, nameOf } from './support/site.ts';

const counts = (site) => ['Backup', 'BackupJob', 'Job'].map((kind) => site.all(kind).length);

describe.each(['whole', 'needed'])('with the read mode %s', (reading) => {
  const cluster = (spec = {}) => Object.assign(new BackupCluster({}, spec), { reading });

  test.each([
    ['succeed', {}, undefined, [6, 6, 1]],
    ['fail', {}, 'backup', [0, 6, 3]],
    ['have a time to live', { ttlSecondsAfterFinished: 1e7 }, undefined, [6, 6, 6]],
  ])('of six nightly Jobs that %s, only those that are kept remain', async (_, spec, failing, expected) => {
    expect(counts(await cluster(spec).days(6, failing))).toEqual(expected);
  });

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

  test("a backlog of 1,200 Jobs shrinks by 100 with each backup, and another controller's Job stays", async () => {
    const site = await cluster().days(1);
    const job = site.first('Job');
    const copy = (metadata) => site.put({ ...job, metadata: { ...job.metadata, ...metadata } });
    for (let index = 1; index < 1200; index++) copy({ name: `old-${index}` });
    copy({ name: 'another', annotations: {} });
    await site.days(1);
    expect(counts(site)).toEqual([2, 2, 1102]);
    expect(site.all('Job').map(nameOf)).toContain('another');
  });
});
