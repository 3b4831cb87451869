import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { commandAt, SITUATIONS, situation, sketchedStore } from '#test/support/followers.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { type ClusterOptions, every, HOUR, MINUTE, START, simulatedCluster } from './cluster.ts';

const EXTRACT = { name: 'extract', cron: '0 3 * * *' };
const LOAD = { name: 'load', cron: '0 4 * * *', annotations: { after: 'extract' } };
const REPORT = { name: 'report', cron: '0 4 * * *', annotations: { after: 'load' } };
const NO_SUCCESS = 'CronJob extract had not succeeded';
const clock = (hours: number, minutes = 0) => START + hours * HOUR + minutes * MINUTE + 5;

interface Story extends ClusterOptions {
  /** The runs of `extract` that fail, counted from 0. */
  readonly failing?: readonly number[];
  /** The durations by name. Other runs take ten minutes. */
  readonly minutes?: Readonly<Record<string, number>>;
}

function clusterOf(
  sketches: readonly MemberSketch[],
  { failing = [], minutes = {}, ...options }: Story = {},
) {
  const members = sketches.map((one) => ({ group: '', ...one }));
  const cluster = simulatedCluster(memberObjects(members, 'shop', '2026-06-08'), {
    fate: (nth, { metadata: { name } }) => ({
      outcome: name === 'extract' && failing.includes(nth) ? 'failed' : 'succeeded',
      seconds: (minutes[name] ?? 10) * MINUTE,
    }),
    ...options,
  });
  async function healthAt(at: number, name = 'load') {
    cluster.advanceTo(at);
    return (await cluster.status()).schedules.find((one) => one.name === name);
  }
  /** Such as `firing extract`. */
  const alerts = () =>
    cluster.pushed.flatMap(({ body }) => JSON.parse(body).events.map((one) => `${one.status} ${one.name}`));
  const night = (day: number) => [3, 3.25, 4, 4.25, 4.5, 12].map((hour) => clock(24 * day + hour));
  return { ...cluster, healthAt, alerts, night };
}

async function unhealthyIn(name: string, sized = (store) => store) {
  const given = situation(name);
  const { stdout } = await commandAt(sized(sketchedStore(given)), given.now, 'status -o json');
  return JSON.parse(stdout).schedules.filter(({ health }) =>
    ['invalid', 'stuck', 'overdue', 'failing'].includes(health),
  );
}

test.each(SITUATIONS.filter(({ alerts }) => alerts))(
  'in the situation $name, status calls $alerts unhealthy',
  async ({ name, alerts }) => {
    for (const rows of [await unhealthyIn(name), await unhealthyIn(name, largeStore)])
      expect(rows.map((one) => one.name).sort()).toEqual(alerts);
  },
);

test.each([
  ['one-alert-for-a-chain', 'RunFailed', '; CronJobs load and report wait for it'],
  ['invalid-predecessor', 'Invalid', '; CronJob load waits for it'],
  ['after-a-failed-backup', 'RunFailed', '; CronJob load waits for it'],
  ['paused-predecessor', 'SlotNotStarted', '; CronJob report waits for it'],
  ['missing-predecessor', 'Misconfigured', 'names CronJob extract, which was not found'],
  ['cycle', 'Misconfigured', 'leads back here'],
  ['follower-not-handed-over', 'Misconfigured', 'has no effect, because the built-in CronJob controller'],
])('in the situation %s, the worst schedule is %s, and says "%s"', async (name, reason, text) => {
  const [worst] = await unhealthyIn(name);
  expect(worst).toMatchObject({ reason, message: expect.stringContaining(text) });
});

test('in a cycle with a follower outside it, each member names only the schedules that have no alert of their own', async () => {
  const links = { a: 'c', b: 'a', c: 'b', outside: 'a' };
  const schedules = Object.entries(links).map(([name, after]) => ({ name, after, cron: '0 4 * * *' }));
  const { stdout } = await commandAt(
    sketchedStore({ now: '10 04:00', schedules }),
    '10 04:00',
    'status -o json',
  );
  const rows = JSON.parse(stdout).schedules.map(({ name, reason, message }) => [
    name,
    reason,
    /CronJobs? [^;]* waits? for it/.exec(message)?.[0],
  ]);
  expect(rows).toEqual([
    ['a', 'Misconfigured', 'CronJob outside waits for it'],
    ['b', 'Misconfigured', undefined],
    ['c', 'Misconfigured', undefined],
    ['outside', 'NoScheduler', undefined],
  ]);
});

describe.each([false, true])('with lists that are too long to read: %s', (isLarge) => {
  test.each([
    ['no deadline', {}],
    ['a deadline', { startingDeadlineSeconds: 3600 }],
  ])(
    'a failed night of a chain with %s gives one alert and one recovery, and each follower skips one slot',
    async (_case, spec) => {
      const cluster = clusterOf([EXTRACT, { ...LOAD, spec }, { ...REPORT, spec }], { failing: [1], isLarge });
      for (const day of [0, 1, 2]) await cluster.ticksAt(cluster.night(day));
      expect(cluster.alerts()).toEqual(['firing extract', 'recovered extract']);
      expect(cluster.pushed[0].body).toContain('CronJobs load and report wait for it');
      const { reason, history } = await cluster.healthAt(clock(61));
      expect(reason).toBe('Succeeded');
      expect(history.slots.map(({ outcome }) => outcome)).toEqual(['succeeded', 'skipped', 'succeeded']);
      expect(history.slots[1].cause).toBe(NO_SUCCESS);
    },
  );

  test('an hourly follower is held through three failed days, and is healthy again without an alert of its own', async () => {
    const cluster = clusterOf(
      [
        { ...EXTRACT, cron: '0 0 * * *', last: '00:00', run: { at: '00:00', end: 'Complete' } },
        { ...LOAD, cron: '0 */4 * * *' },
      ],
      { failing: [0, 1, 2], isLarge },
    );
    for (const at of every(4 * HOUR, clock(4), 26)) await cluster.ticksAt([at, at + 15 * MINUTE]);
    expect(cluster.alerts()).toEqual(['firing extract', 'recovered extract']);
    expect((await cluster.healthAt(clock(105))).reason).toBe('Succeeded');
  });
});

test('a predecessor and its followers in different shards give one alert, which names the followers', async () => {
  const cluster = clusterOf([EXTRACT, LOAD, REPORT], { failing: [0] });
  for (const at of cluster.night(0))
    for (const index of [0, 1, 2]) await cluster.tickAt(at, '--shard', `${index}/3`);
  expect(cluster.alerts()).toEqual(['firing extract']);
  expect(cluster.pushed[0].body).toContain('CronJobs load and report wait for it');
});

test('the alert does not name a weekly follower whose slot needs a later run, or a paused one', async () => {
  const paused = { ...LOAD, name: 'paused', annotations: { ...LOAD.annotations, suspend: 'true' } };
  const cluster = clusterOf([EXTRACT, { ...LOAD, cron: '0 4 * * SUN' }, paused], { failing: [0] });
  await cluster.ticksAt(cluster.night(0));
  expect((await cluster.healthAt(clock(13), 'extract')).message).toBe('the last run failed');
});

test('a follower is overdue five minutes after its release, and not from its slot', async () => {
  const cluster = clusterOf([EXTRACT, LOAD], { minutes: { extract: 180 } });
  await cluster.ticksAt([clock(3), clock(4), clock(5)]);
  expect((await cluster.healthAt(clock(6, 4))).health).not.toBe('overdue');
  expect(await cluster.healthAt(clock(6, 6))).toMatchObject({
    reason: 'SlotNotStarted',
    message: expect.stringContaining('was due 2 h 6 min'),
  });
});

test('a slot that has expired in the wait is overdue five minutes after the predecessor succeeds', async () => {
  const cluster = clusterOf([EXTRACT, { ...LOAD, spec: { startingDeadlineSeconds: 600 } }], {
    minutes: { extract: 180 },
  });
  await cluster.ticksAt([clock(3), clock(4), clock(5)]);
  expect(await cluster.healthAt(clock(5, 59))).toMatchObject({
    reason: 'Held',
    message: expect.stringContaining('has expired'),
  });
  expect(await cluster.healthAt(clock(6, 6))).toMatchObject({ health: 'overdue', cause: NO_SUCCESS });
});

const TEAM_SINKS = ['yes', 'no'].map((shown) => ({
  name: shown,
  type: 'webhook',
  urlEnv: 'HOOK',
  selector: `shown=${shown}`,
}));

test.each([
  ['is paused', { annotations: { suspend: 'true' } }, {}, []],
  ['is paused and invalid', { cron: '0 25 * * *', annotations: { suspend: 'true' } }, {}, []],
  ['is muted', { annotations: { mute: 'true' } }, {}, []],
  [
    'alerts only another sink',
    { hidden: true },
    { notifications: { sinks: TEAM_SINKS } },
    ['firing extract'],
  ],
])(
  'if the predecessor %s, its follower alerts after six hours, and the next one stays silent',
  async (_case, predecessor, config, earlier) => {
    const cluster = clusterOf([{ ...EXTRACT, ...predecessor }, LOAD, REPORT], { failing: [0], config });
    await cluster.ticksAt([clock(3), clock(4), clock(9, 55)]);
    expect(cluster.alerts()).toEqual(earlier);
    await cluster.tickAt(clock(10, 5));
    expect(cluster.alerts()).toEqual([...earlier, 'firing load']);
    expect((await cluster.healthAt(clock(10, 6))).cause).toContain('CronJob extract');
  },
);

test('if the selector leaves out a predecessor that nothing runs, its follower alerts after six hours', async () => {
  const cluster = clusterOf([{ ...EXTRACT, hidden: true }, LOAD], { config: { selector: 'shown=yes' } });
  await cluster.ticksAt([clock(4), clock(10, 5)]);
  expect(cluster.alerts()).toEqual(['firing load']);
});

test('a muted schedule in the middle of a chain adds no alert to that of the failed predecessor', async () => {
  const muted = { ...LOAD, annotations: { ...LOAD.annotations, mute: 'true' } };
  const cluster = clusterOf([EXTRACT, muted, REPORT], { failing: [0] });
  await cluster.ticksAt(cluster.night(0));
  expect(cluster.alerts()).toEqual(['firing extract']);
});

test("a predecessor that always outlasts the follower's next slot makes the follower overdue", async () => {
  const hourly = [EXTRACT, LOAD].map((one) => ({ ...one, cron: '0 * * * *' }));
  const cluster = clusterOf(hourly, { minutes: { extract: 70 } });
  for (const at of every(HOUR, clock(1), 8)) await cluster.ticksAt([at, at + 15 * MINUTE]);
  expect(cluster.alerts()).toContain('firing load');
  expect(await cluster.healthAt(clock(8, 20))).toMatchObject({
    health: 'overdue',
    cause: expect.stringContaining('which is running'),
  });
});

test('a follower whose creates are rejected stays overdue while its predecessor runs again', async () => {
  const cluster = clusterOf([EXTRACT, LOAD], {
    rejects: ({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('load'),
  });
  await cluster.ticksAt([...cluster.night(0), clock(27)]);
  expect((await cluster.healthAt(clock(27, 5))).health).toBe('overdue');
  const { history } = await cluster.healthAt(clock(27, 5));
  expect(history.slots).toMatchObject([{ outcome: 'missed', cause: expect.stringContaining('quota') }]);
});

test('a follower of a deleted predecessor alerts in the next tick', async () => {
  const cluster = clusterOf([EXTRACT, LOAD]);
  await cluster.ticksAt(cluster.night(0));
  cluster.store.remove(keyOf(memberObjects([EXTRACT])[0]));
  await cluster.tickAt(clock(13));
  expect(cluster.notifications()).toEqual(['firing invalid Misconfigured']);
});
