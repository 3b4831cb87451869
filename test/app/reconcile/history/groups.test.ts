import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { type ClusterOptions, every, HOUR, MINUTE, START, simulatedCluster, time } from './cluster.ts';

const IMPORT = { name: 'import', cron: '0 1 * * *' };
const REPORT = { name: 'report', cron: '10 1 * * *' };
const HAD_GROUP = 'CronJob import had the concurrency group db';
const clock = (hours: number, minutes = 0) => START + hours * HOUR + minutes * MINUTE + 5;

/** @param minutes the durations by name; other runs take a minute */
function clusterOf(
  members: readonly MemberSketch[],
  minutes: Record<string, number>,
  options: ClusterOptions = {},
) {
  const cluster = simulatedCluster(memberObjects(members, 'shop', '2026-06-08'), {
    fate: (_nth, { metadata }) => ({ outcome: 'succeeded', seconds: (minutes[metadata.name] ?? 1) * MINUTE }),
    ...options,
  });
  async function healthAt(at: number, name = 'report') {
    cluster.advanceTo(at);
    return (await cluster.status()).schedules.find((one) => one.name === name);
  }
  return { ...cluster, healthAt };
}

test.each([
  ['no deadline', {}, false],
  ['a deadline', { startingDeadlineSeconds: 120 }, false],
  ['lists that are too long to read', {}, true],
])(
  'a frequent member with %s waits for an hour: its slots are skipped, and nobody is notified',
  async (_case, spec, isLarge) => {
    const cluster = clusterOf(
      [IMPORT, { name: 'report', cron: '*/10 * * * *', spec }],
      { import: 58 },
      { isLarge },
    );
    const reasons = new Set<string>();
    await cluster.tickAt(clock(0, 10));
    await cluster.ticksAt(every(10 * MINUTE, clock(0, 20), 4));
    for (const at of every(10 * MINUTE, clock(1), 8)) {
      reasons.add((await cluster.healthAt(at - 1)).reason);
      await cluster.tickAt(at);
      reasons.add((await cluster.healthAt(at + 1)).reason);
    }
    expect([...reasons].sort()).toEqual(['Held', 'Succeeded']);
    expect(cluster.notifications()).toEqual([]);
    const { history } = await cluster.healthAt(clock(2, 15));
    const others = history.slots.filter(({ outcome }) => outcome !== 'succeeded');
    expect(others).toMatchObject([{ outcome: 'skipped', count: 6, cause: HAD_GROUP }]);
  },
);

test.each([
  ['by default', {}, {}, 7],
  ["with the holder's max-duration of 9h", { 'max-duration': '9h' }, {}, 10],
  ['with two excluded hours', {}, { except: '* 3-4 * * *' }, 9],
])(
  '%s, a slot of 01:10 behind a hung run becomes overdue on time, and names the holder',
  async (_case, holder, own, hour) => {
    const cluster = clusterOf(
      [
        { ...IMPORT, annotations: holder },
        { ...REPORT, annotations: own },
      ],
      { import: Infinity },
    );
    await cluster.ticksAt([clock(1), clock(1, 10), clock(2), clock(3), clock(5)]);
    const named = expect.stringContaining('of CronJob import');
    expect(await cluster.healthAt(clock(hour, 5))).toMatchObject({ reason: 'Held', message: named });
    expect(cluster.notifications()).toEqual([]);
    await cluster.tickAt(clock(hour, 15));
    expect(await cluster.healthAt(clock(hour, 16))).toMatchObject({ health: 'overdue', cause: named });
    expect(cluster.notifications()).toContain('firing overdue SlotNotStarted');
  },
);

test('a slot that no tick starts after the group became free is overdue', async () => {
  const cluster = clusterOf([IMPORT, REPORT], { import: 60 });
  await cluster.ticksAt([clock(1), clock(1, 30)]);
  expect((await cluster.healthAt(clock(2, 2))).reason).toBe('Held');
  expect((await cluster.healthAt(clock(2, 10))).reason).toBe('SlotNotStarted');
});

test('a daily slot that expires in the queue is overdue at once, and names the holder', async () => {
  const cluster = clusterOf([IMPORT, { ...REPORT, spec: { startingDeadlineSeconds: 600 } }], { import: 60 });
  await cluster.ticksAt([clock(1), clock(1, 10), clock(1, 25)]);
  for (const at of [clock(1, 26), clock(5)])
    expect(await cluster.healthAt(at)).toMatchObject({ health: 'overdue', cause: HAD_GROUP });
});

test('members that are resumed ten hours after their slots take turns without an alert', async () => {
  const paused = [IMPORT, REPORT].map((one) => ({ ...one, annotations: { suspend: 'true' } }));
  const cluster = clusterOf(paused, { import: 30 });
  await cluster.ticksAt([clock(1), clock(10)]);
  for (const { name } of paused) await cluster.command('resume', `cronjob/${name}`);
  await cluster.ticksAt(every(10 * MINUTE, clock(11), 5));
  expect((await cluster.healthAt(clock(12))).reason).toBe('Succeeded');
  expect(cluster.notifications()).toEqual([]);
});

test('a native member whose short runs always overlap starves the others, although its old runs are deleted', async () => {
  const cluster = clusterOf(
    [{ name: 'import', cron: '0 * * * *', native: true }, REPORT],
    { import: 70 },
    { ttl: 1 },
  );
  const [native] = memberObjects([IMPORT]);
  cluster.store.edit(keyOf(native), (one) => {
    const annotations = { ...one.metadata.annotations, period: String(HOUR) };
    return { ...one, metadata: { ...one.metadata, annotations } };
  });
  await cluster.ticksAt(every(HOUR, clock(1, 30), 7));
  expect(await cluster.healthAt(clock(7, 31))).toMatchObject({
    health: 'overdue',
    cause: expect.stringContaining('of CronJob import'),
  });
});

test('a member whose creates are rejected stays overdue while another member has the group', async () => {
  const cluster = clusterOf(
    [{ ...IMPORT, cron: '30 * * * *' }, REPORT],
    { import: 20 },
    {
      rejects: ({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('report'),
    },
  );
  await cluster.ticksAt([clock(0, 30), clock(1, 10)]);
  for (const at of every(10 * MINUTE, clock(1, 20), 5)) {
    await cluster.tickAt(at);
    expect(await cluster.healthAt(at + 1)).toMatchObject({
      health: 'overdue',
      cause: expect.stringContaining('quota'),
    });
  }
  expect(cluster.runs).toHaveLength(2);
});

test('slots that a tick superseded without storing the history are still recorded as skipped', async () => {
  const cluster = clusterOf([IMPORT, { name: 'report', cron: '* 1 * * *' }], { import: 2.5 });
  await cluster.ticksAt([clock(0, 59), clock(1)]);
  const pages = cluster.pages();
  await cluster.ticksAt(every(MINUTE, clock(1, 1), 3));
  for (const page of pages) cluster.store.put(page);
  await cluster.tickAt(clock(1, 4));
  const { history } = await cluster.healthAt(clock(1, 4));
  const idle = history.slots.filter(({ startedAt }) => startedAt === null);
  expect(idle).toMatchObject([{ outcome: 'skipped', count: 3, cause: HAD_GROUP }]);
});

test("a Plan's slot that expires in the queue makes it fail, and the cause names the holder", async () => {
  const annotations = { 'starting-deadline-seconds': '600' };
  const cluster = clusterOf([IMPORT, { ...REPORT, plan: true, annotations }], { import: 60 });
  await cluster.ticksAt([clock(1), clock(1, 10), clock(1, 25)]);
  expect(await cluster.healthAt(clock(1, 26))).toMatchObject({
    health: 'failing',
    cause: expect.stringContaining(HAD_GROUP),
  });
});

test("the ticks' metrics count the waits for a group and for an exclusion, but not those for an own run", async () => {
  const late = { ...REPORT, name: 'late', annotations: { except: '* 2 * * *' } };
  const cluster = clusterOf([{ ...IMPORT, cron: '0 1,2 * * *' }, REPORT, late], { import: 120 });
  await cluster.tickAt(clock(1));
  await cluster.tickAt(clock(2, 5), '--pushgateway', 'http://gateway.example');
  const { body } = cluster.pushed.find(({ url }) => url.includes('gateway'));
  expect(body).toContain('minutehand_schedules{kind="CronJob",verdict="held"} 3\n');
  expect(body).toContain('minutehand_intended_waits{kind="CronJob"} 2\n');
});

test('an hourly member whose every slot expires behind a short run is overdue within six hours', async () => {
  const report = { name: 'report', cron: '5 * * * *', spec: { startingDeadlineSeconds: 300 } };
  const cluster = clusterOf([{ ...IMPORT, cron: '1 * * * *' }, report], { import: 20 });
  const states: string[] = [];
  for (let hour = 0; hour < 8; hour++) {
    await cluster.ticksAt([clock(hour, 1), clock(hour, 15)]);
    states.push((await cluster.healthAt(clock(hour, 40))).health);
  }
  expect(states).toEqual([...Array(6).fill('unknown'), 'overdue', 'overdue']);
  expect(cluster.notifications()).toEqual(['firing overdue SlotNotStarted']);
});

test.each([
  ['nobody is due', 0, ''],
  ['a member is due', 30, '; CronJob report waits for it'],
  ['a Plan is due too, and a follower waits', 60, '; CronJobs report and mail and Plan dump wait for it'],
])('a member hangs, and %s: its message names those who wait', async (_case, minutes, waiting) => {
  const follower = { name: 'mail', cron: '0 6 * * *', group: 'other' };
  const members = [
    { ...IMPORT, last: '01:00', run: { at: '01:00' }, annotations: { 'max-duration': '1h' } },
    { name: 'dump', cron: '50 3 * * *', plan: true },
    { name: 'report', cron: '20 3 * * *' },
    { ...follower, annotations: { after: 'plan/dump' } },
  ];
  const objects = memberObjects(members, 'shop', '2026-06-08');
  const { json } = await runOnObjects(['status', 'cj/import'], objects, { now: time(clock(3, minutes)) });
  expect(json.schedules[0].message.split('it holds the concurrency group db')[1]).toBe(waiting);
});
