import { describe, expect, test } from 'vitest';
import { instant } from '#core/time/instant.ts';
import { runTick } from '#test/system/properties/support/tick.ts';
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
