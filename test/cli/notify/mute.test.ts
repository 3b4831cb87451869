import { expect, test } from 'vitest';
import {
  DAY,
  every,
  HOUR,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from '#test/app/reconcile/history/cluster.ts';

const MUTE = 'minutehand.dev/mute';
const withMetadata = (job, metadata) => ({ ...job, metadata: { ...job.metadata, ...metadata } });
const [report, sync, other] = [
  nativeCronJob('report', '0 * * * *'),
  nativeCronJob('sync', '0 * * * *'),
  nativeCronJob('other', '0 * * * *', {}, 'ops'),
];
const VELERO = {
  apiVersion: 'velero.io/v1',
  kind: 'Schedule',
  metadata: { name: 'daily', namespace: 'shop', uid: 'daily', creationTimestamp: time(START) },
  spec: { schedule: '0 3 * * *', template: {} },
};

function world(objects, options = {}) {
  const cluster = simulatedCluster(objects, options);
  return {
    ...cluster,
    run: (line) => cluster.command(...line.split(' ')),
    mutes: () => objects.map((one) => cluster.find(one).metadata.annotations?.[MUTE]),
  };
}

test('a mute ends the alert, shows in status and explain, and a new alert starts at its end', async () => {
  const w = world([report], { fate: () => ({ outcome: 'failed', seconds: 30 }) });
  await w.tickAt(START + HOUR + 60);
  const end = time(START + 3 * HOUR + 60);
  expect(await w.run('mute cronjob/report -n shop --for 2h')).toMatchObject({
    code: 0,
    stdout: `CronJob shop/report is muted until ${end}.\n`,
  });
  for (const line of ['status', 'explain cronjob/report'])
    expect((await w.run(line)).stdout.replace(/\s+/g, ' ')).toContain(`muted until ${end}`);
  await w.ticksAt([START + HOUR + 120, START + 2 * HOUR + 60, START + 3 * HOUR + 120]);
  expect(w.notifications().map((one) => one.split(' ')[0])).toEqual(['firing', 'muted', 'firing']);
  expect((await w.run('status')).stdout).not.toContain('muted');
});

test("a rare job's printed mute ends at its next slot, a chat's reminders continue after a mute, and a new failure is news", async () => {
  const monthly = withMetadata(
    { ...report, spec: { ...report.spec, schedule: '0 0 1 * *' } },
    { annotations: {} },
  );
  const config = {
    cronJob: 'manage',
    notifications: { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }] },
  };
  const w = world([monthly], { config, fate: () => ({ outcome: 'failed', seconds: 30 }) });
  const FIRST = START + 23 * DAY;
  async function messagesOn(from, days) {
    await w.ticksAt(every(DAY, FIRST + from * DAY + 120, days));
    return w.pushed.splice(0).map(({ body }) => JSON.parse(body).text);
  }
  await w.tickAt(FIRST + 10);
  const [, reminder] = await messagesOn(0, 2);
  const [, printed] = /Mute: `minutehand (.*)`/.exec(reminder);
  expect(printed).toBe('mute cronjob/report -n shop --until 2026-08-01T00:00:00Z');

  await w.run('mute cronjob/report -n shop --for 7d');
  const failing = expect.stringContaining('has been failing since');
  expect(await messagesOn(2, 6)).toEqual([expect.stringContaining('was muted')]);
  // The mute ends on the eighth day, and the weekly reminder follows on the fourteenth.
  expect(await messagesOn(8, 1)).toEqual([failing]);
  expect(await messagesOn(9, 5)).toEqual([]);
  expect(await messagesOn(14, 1)).toEqual([failing]);
  await w.run(printed);
  expect(await messagesOn(15, 16)).toEqual([expect.stringContaining('was muted')]);
  await w.tickAt(FIRST + 31 * DAY + 10);
  expect(await messagesOn(31, 1)).toEqual([expect.stringContaining('is failing')]);
});

test('--all covers one namespace and forecast-only kinds, and leaves a mute without an end', async () => {
  const w = world([report, withMetadata(sync, { annotations: { [MUTE]: 'true' } }), other, VELERO]);
  expect((await w.run('mute --all -n shop --for 1h')).code).toBe(0);
  const end = time(START + HOUR);
  expect(w.mutes()).toEqual([end, 'true', undefined, end]);
  await w.run('mute --all -n shop --for 0');
  expect(w.mutes()).toEqual([undefined, 'true', undefined, undefined]);
  await w.run('mute cronjob/sync -n shop --for 0');
  await w.run('mute schedule.velero.io/daily -n shop --for 1h');
  expect(w.mutes()).toEqual([undefined, undefined, undefined, end]);
});

test('-l selects by label', async () => {
  const w = world([withMetadata(report, { labels: { team: 'a' } }), sync]);
  const { stdout } = await w.run('mute -l team=a -A --for 1h -o json');
  expect(JSON.parse(stdout)).toMatchObject({
    schedules: [{ name: 'report', outcome: 'done', mute: time(START + HOUR) }],
    failed: [],
  });
  expect(w.mutes()).toEqual([time(START + HOUR), undefined]);
});

test.each([
  ['mute cronjob/report -n shop', 64, 'specify --for'],
  ['mute cronjob/report -n shop --for 2', 64, 'has no unit'],
  ['mute cronjob/report -n shop --until 2020-01-01', 64, 'is in the past'],
  ['mute --all --for 1h', 64, '-n NAMESPACE'],
  ['mute --for 1h', 64, 'specify KIND/NAME'],
  ['mute cronjob/report cronjob/repot -n shop --for 1h', 1, 'did you mean'],
  ['mute cronjob/report -n shop --for 1h --dry-run=client', 0, 'would be muted'],
])('%s exits with %i, and writes nothing', async (line, code, text) => {
  const w = world([report]);
  const result = await w.run(line);
  expect([result.code, result.stdout + result.stderr, w.mutes()]).toEqual([
    code,
    expect.stringContaining(text),
    [undefined],
  ]);
});
