import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { cronJob, defragPolicy, snapshotPolicy, snapshotSchedule } from '#test/cluster/world/objects.ts';
import { backupPlan } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { DAY, every, HOUR, nativeCronJob, START, simulatedCluster, time } from './cluster.ts';

const HOURLY = '0 * * * *';
const SCHEDULES = {
  'a CronJob': cronJob('shop/db', { spec: { schedule: HOURLY } }),
  'a handed-over CronJob': cronJob('shop/db', {
    spec: { schedule: HOURLY, suspend: true },
    metadata: { annotations: { 'minutehand.dev/scheduler': 'minutehand' } },
  }),
  'an EtcdDefragPolicy': defragPolicy('shop/db', { spec: { schedule: HOURLY } }),
  'a SnapshotSchedule': snapshotSchedule('shop/db', { cron: HOURLY }),
  'a SnapshotSchedule with jitter': snapshotSchedule('shop/db', {
    cron: HOURLY,
    jitter: '50s',
    runOnCreate: true,
  }),
  'a Plan': backupPlan('db', { cron: HOURLY }),
};
const NOW = START + 2 * HOUR + 600;

/** A cluster after two slots, and one tick that was this many seconds ahead. */
async function afterWrongTick(schedule, ahead: number, config: object = { cronJob: 'manage' }) {
  const objects = [schedule, snapshotPolicy('shop/pg')].map((one) => ({
    ...one,
    metadata: { ...one.metadata, namespace: 'shop', uid: one.kind, creationTimestamp: time(START) },
  }));
  const cluster = simulatedCluster(objects, { config });
  await cluster.ticksAt([...every(HOUR, START + 60, 3), NOW]);
  const before = (await cluster.status()).schedules[0];
  await cluster.command('reconcile', '--now', time(NOW + ahead));
  await cluster.tickAt(NOW + 60);
  const row = async () => (await cluster.status()).schedules[0];
  const repair = async (...flags: string[]) => {
    const [, line] = /minutehand (adopt .*)/.exec((await row()).cause);
    const result = await cluster.command(...line.split(' '), ...flags);
    expect(result.code, result.stderr).toBe(0);
  };
  return { ...cluster, schedule: objects[0], before, row, repair };
}

describe.each(Object.entries(SCHEDULES))('%s', (_, schedule) => {
  test.each([HOUR, 365 * DAY])(
    'after a tick %i s ahead is stuck until the printed command, and then runs each slot once',
    async (ahead) => {
      const cluster = await afterWrongTick(schedule, ahead);
      await cluster.repair('--dry-run=client');
      expect(await cluster.row()).toMatchObject({ health: 'stuck', reason: 'AnchorInFuture' });
      await cluster.repair();
      const known = cluster.runs.length;
      await cluster.tickAt(NOW + 120);
      expect((await cluster.row()).reason).toBe(cluster.before.reason);
      await cluster.ticksAt(every(HOUR / 2, START + 3 * HOUR + 60, 4));
      expect(cluster.runs.slice(known).map(({ slot }) => Math.floor((slot - START) / HOUR))).toEqual([3, 4]);
      const { reason, history } = await cluster.row();
      expect(reason).toBe(cluster.before.reason);
      expect(new Set(history.slots.map(({ outcome }) => outcome))).toEqual(new Set(['succeeded']));
      expect(history.slots).toHaveLength(cluster.before.history.slots.length + 2);
    },
  );

  test('with right times is not changed by --reset-anchor', async () => {
    const cluster = await afterWrongTick(schedule, 5);
    const objects = cluster.store.objects();
    expect((await cluster.command('adopt', '--all', '--reset-anchor')).stdout).toContain('Nothing to repair');
    expect(cluster.store.objects()).toEqual(objects);
  });
});

test('an anchor that was corrected without its run is still stuck, and the alert ends after the repair', async () => {
  const cluster = await afterWrongTick(SCHEDULES['a CronJob'], DAY);
  cluster.patchStatus(cluster.schedule, { lastScheduleTime: time(START + 2 * HOUR) });
  await cluster.repair();
  await cluster.tickAt(NOW + 120);
  expect(cluster.notifications()).toEqual([
    expect.stringMatching(/^firing/),
    expect.stringMatching(/^recovered/),
  ]);
});

test('a future Snapshot keeps its data, and does not restore the anchor while its finalizer runs', async () => {
  const cluster = await afterWrongTick(SCHEDULES['a SnapshotSchedule'], DAY);
  const { object } = cluster.runs.at(-1);
  cluster.store.edit(keyOf(object), (one) => ({
    ...one,
    metadata: { ...one.metadata, finalizers: ['a.example/b'] },
  }));
  await cluster.repair();
  await cluster.tickAt(START + 3 * HOUR + 60);
  expect(cluster.find(object).spec).toMatchObject({ deletionPolicy: 'Retain' });
  expect(cluster.runs.at(-1).slot).toBe(START + 3 * HOUR);
});

test('with a local clock that is behind the API server, --reset-anchor deletes no real run', async () => {
  const cluster = await afterWrongTick(SCHEDULES['a Plan'], 0);
  const serverClock = () => ({ timeMs: NOW * 1000, leadMs: (START - NOW) * 1000 });
  const { stdout } = await runMinutehand(['adopt', 'plan/db', '--reset-anchor'], {
    clock: () => START * 1000,
    openCluster: async () => ({ ok: true, store: { ...cluster.store, diagnostics: () => [], serverClock } }),
  });
  expect(stdout).toContain('Nothing to repair');
});

test('the history of an observed CronJob loses its future slots without a command', async () => {
  const cluster = await afterWrongTick(nativeCronJob('db', HOURLY), DAY, {});
  expect((await cluster.row()).history.slots).toEqual(cluster.before.history.slots);
});

test('a tick with a time in the past removes nothing from the history', async () => {
  const cluster = await afterWrongTick(SCHEDULES['a CronJob'], 0);
  for (const { object } of cluster.runs) cluster.store.remove(keyOf(object));
  await cluster.command('reconcile', '--now', time(START + 600));
  expect((await cluster.row()).history.slots).toEqual(cluster.before.history.slots);
});

test.each(['a CronJob', 'an EtcdDefragPolicy', 'a Plan'])(
  '%s in a state directory that is repaired before its first slot has the health of a new one',
  async (name) => {
    const { metadata, ...rest } = SCHEDULES[name];
    const schedule = { ...rest, metadata: { ...metadata, creationTimestamp: time(START + 10) } };
    const cwd = await temporaryFolder({
      'db.yaml': JSON.stringify(schedule),
      'config.yaml': 'cronJob: manage',
    });
    const run = async (line: string, at: number) => {
      const words = `${line} -f db.yaml --state state --config config.yaml -o json`.split(' ');
      return JSON.parse((await runMinutehand(words, { cwd, clock: () => at * 1000 })).stdout).schedules?.[0];
    };
    const { reason } = await run('status', START + 1800);
    await run('reconcile', START + DAY);
    expect((await run('adopt --all --reset-anchor', START + 1800)).repairs).toHaveLength(2);
    expect(await run('status', START + 1800)).toMatchObject({ reason });
    expect((await run('plan', START + HOUR)).verdict.code).toBe('fired');
  },
);
