import { expect, test } from 'vitest';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { instant } from '#core/time/instant.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { memoryLease } from '#test/fakes/memory-watermark.ts';
import { runTick, SETTINGS } from '#test/system/properties/support/tick.ts';
import { planWorld, SLOT } from '#tools/bench/history-worlds.ts';

function nextSweep(namespace: string, from: number) {
  let now = instant(from);
  while (!isSweepDue(namespace, now)) now = instant(now + 60);
  return now;
}

/** A slot is due, and two Backups and BackupJobs are surplus. */
async function busySite() {
  const site = await new BackupCluster().days(3);
  site.annotate(site.first('Plan'), { retention: 'latest=1', 'successful-history-limit': '1' });
  site.nextDay();
  site.now = nextSweep('shop', site.now);
  return site;
}

test.each([
  { size: 'small', secondsPerWrite: 0, backupJobs: 2, deleteJobs: 2 },
  { size: 'large', secondsPerWrite: 0, backupJobs: 2, deleteJobs: 2 },
  { size: 'small', secondsPerWrite: 30, backupJobs: 4, deleteJobs: 0 },
  { size: 'large', secondsPerWrite: 30, backupJobs: 4, deleteJobs: 0 },
  { size: 'large', secondsPerWrite: 6, backupJobs: 3, deleteJobs: 0 },
])(
  'with a $size history and $secondsPerWrite s per write, the slot fires and cleanup respects cleanupTime',
  async (row) => {
    const site = await busySite();
    const notices = [];
    const ports = {
      clock: () => site.store.writes().length * row.secondsPerWrite * 1000,
      isStopped: () => false,
    };
    const store = row.size === 'large' ? largeStore(site.store) : site.store;
    const { report } = await runTick(store, site.now, site.settings, 'needed', undefined, {
      ports,
      notices,
      config: { cleanupTimeMs: 40_000 },
    });
    expect(site.all('BackupJob')).toHaveLength(row.backupJobs);
    expect(site.all('Job').filter((job) => nameOf(job).endsWith('-delete'))).toHaveLength(row.deleteJobs);
    expect(report.partial).toBe(false);
    expect(notices).toMatchObject(
      row.deleteJobs ? [] : [{ message: expect.stringContaining('cleanupTime') }],
    );
  },
);

test.each([false, true])(
  'after a long computation, a tick writes unless its Lease was taken: %s',
  async (isTaken) => {
    const site = await busySite();
    const leases = memoryLease();
    const { lease } = await leases.open('slow').take();
    leases.killAll();
    await leases.pass(30);
    if (isTaken) await leases.open('other').take();
    const [notices, before] = [[], site.store.writes().length];
    await runTick(site.store, site.now, site.settings, 'whole', undefined, { lease, notices });
    expect(site.store.writes().length === before).toBe(isTaken);
    expect(notices).toMatchObject(isTaken ? [{ message: expect.stringContaining('Lease') }] : []);
  },
);

test('sweeps prune a long history in batches, down to the newest runs', async () => {
  const { schedules, runOf } = planWorld(1, 1);
  const annotations = { 'minutehand.dev/successful-history-limit': '2' };
  const plans = schedules.map((one) => ({ ...one, metadata: { ...one.metadata, annotations } }));
  const runs = Array.from({ length: 40 }, (_, age) => runOf(plans[0], instant(SLOT - (40 - age) * 4 * 3600)));
  const [[, _runs], [, backups]] = planWorld(0.001, 1).history();
  const now = nextSweep('team-0', SLOT - 2 * 3600);
  const store = largeStore(memoryStore({ objects: [...plans, ...runs, ...backups], now }));
  const left = () =>
    store
      .objects()
      .filter(({ kind }) => kind === 'BackupJob')
      .map(nameOf);
  await runTick(store, now, SETTINGS, 'needed');
  expect(left().length).toBeGreaterThan(2);
  expect(left().length).toBeLessThanOrEqual(20);
  await runTick(store, now, SETTINGS, 'needed');
  expect(left()).toEqual(runs.slice(-2).map(nameOf));
});
