import { describe, expect, test } from 'vitest';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { slotCluster } from '#test/system/properties/support/slots/cluster.ts';
import { utcText } from '#test/system/properties/support/slots/sketch.ts';
import { calendarWorld } from './world.ts';

/** A zone, its clock change, an expression, and the slots from two hours before to two hours after, in minutes from the change. */
const NIGHTS: readonly (readonly [string, string, string, readonly number[]])[] = [
  ['Europe/Berlin', '2027-03-28T01:00:00Z', '30 2,14 * * *', [0]],
  ['Europe/Berlin', '2027-03-28T01:00:00Z', '0,30 2,3 * * *', [0, 30]],
  ['Europe/Berlin', '2027-10-31T01:00:00Z', '30 2,14 * * *', [-30]],
  ['Europe/Berlin', '2027-10-31T01:00:00Z', '0 1-3 * * *', [-120, -60, 60]],
  ['America/New_York', '2027-03-14T07:00:00Z', '15 1-3 * * *', [-45, 0, 15]],
  ['America/New_York', '2027-11-07T06:00:00Z', '0,45 1 * * *', [-60, -15]],
  ['America/Santiago', '2027-09-05T04:00:00Z', '@daily', [0]],
  ['America/Santiago', '2027-04-04T03:00:00Z', '30 0,23 * * *', [-30, 90]],
  ['Australia/Lord_Howe', '2027-10-02T15:30:00Z', '0,15,45 2 * * *', [0, 15]],
  ['Australia/Lord_Howe', '2027-04-03T15:00:00Z', '15,45 1,2 * * *', [-45, -15, 45, 75]],
];

describe.each(NIGHTS)('in %s around %s, "%s"', (zone, change, cron, minutes) => {
  const timeAt = (minute: number): number => Date.parse(change) / 1000 + minute * 60;
  const start = utcText(timeAt(-121));
  const slots = minutes.map((minute) => utcText(timeAt(minute)));
  const job = { cron, group: '', spec: { timeZone: zone } };
  const sketches: MemberSketch[] = [
    { name: 'backup', plan: true, cron: `CRON_TZ=${zone} ${cron}`, group: '' },
    { ...job, name: 'calendar', cron: '0 12 1 1 *', annotations: { cron } },
    { ...job, name: 'follower', annotations: { after: 'plan/backup' } },
    { ...job, name: 'payout' },
  ];
  const objects = memberObjects(sketches).map((one) => ({
    ...one,
    metadata: { ...one.metadata, creationTimestamp: start },
  }));
  const forEach = <T>(value: T): T[] => sketches.map(() => value);

  test('gets one run for each slot, and its follower waits for that backup', async () => {
    let now = timeAt(-121);
    const runs = [];
    const cluster = slotCluster({
      manifests: objects,
      now: () => now,
      isLarge: false,
      onRun: (run) => runs.push(run),
    });
    const slotsOf = (name: string): string[] =>
      runs
        .filter(({ metadata }) => metadata.name.startsWith(name))
        .map(({ metadata }) => metadata.annotations['minutehand.dev/slot']);
    for (let minute = -120; minute < 120; minute += 15) {
      now = timeAt(minute);
      const [known, followed] = [runs.length, slotsOf('follower')];
      await cluster.command(['reconcile']);
      expect(slotsOf('follower')).toEqual(followed);
      if (runs.length === known) continue;
      now += 60;
      for (const run of runs.slice(known)) cluster.finish(run, true);
      await cluster.command(['reconcile']);
    }
    expect(sketches.map(({ name }) => slotsOf(name))).toEqual(forEach(slots));
  });

  test('has the same slots in next, simulate and diff', async () => {
    const cwd = await temporaryFolder({ 'base.json': list(), 'head.json': list(...objects) });
    async function schedulesOf(line: string) {
      const { stdout } = await runMinutehand(`${line} -f head.json --now ${start} -o json`.split(' '), {
        cwd,
      });
      return JSON.parse(stdout).schedules;
    }
    const times = (items: { slot: string }[]): string[] => items.map(({ slot }) => slot);
    expect((await schedulesOf('next --for 4h')).map((one) => times(one.slots))).toEqual(forEach(slots));
    const diffs = await schedulesOf('diff --base base.json --window 4h');
    expect(diffs.map(({ firings }) => times(firings.added))).toEqual(forEach(slots));
    const simulated = await schedulesOf('simulate --for 4h');
    expect(simulated.map(({ runs }) => runs)).toEqual(forEach(slots.length));
    expect(simulated.find(({ name }) => name === 'payout').starts).toMatchObject({
      first: slots[0],
      last: slots.at(-1),
    });
  });
});

const OTHER_WRITER = [{ manager: 'cozystack', fieldsV1: { 'f:status': { 'f:lastScheduleTime': {} } } }];

test.each<[string, Partial<MemberSketch>, object, number]>([
  ['a handed-over CronJob with dst: clean', { annotations: { dst: 'clean' } }, {}, 2],
  ['that CronJob under defaults.dst', { annotations: { dst: 'clean' } }, { defaults: { dst: 'safe' } }, 2],
  ['a handed-over CronJob with a mistyped rule', { annotations: { dst: 'claen' } }, {}, 1],
  ['a handed-over CronJob with a step', { cron: '30 */2 * * *' }, {}, 2],
  ['a handed-over CronJob with ? as its hour', { cron: '30 ? * * *' }, {}, 2],
  ['a CronJob that Kubernetes runs', { native: true, annotations: { dst: 'safe' } }, {}, 2],
  ['a managed CronJob', { native: true }, { cronJob: 'manage' }, 2],
  [
    'a managed CronJob with dst: safe',
    { native: true, annotations: { dst: 'safe' } },
    { cronJob: 'manage' },
    1,
  ],
  [
    'a managed CronJob under defaults.dst',
    { native: true },
    { cronJob: 'manage', defaults: { dst: 'safe' } },
    1,
  ],
  ['a Plan with dst: clean', { plan: true, annotations: { dst: 'clean' } }, {}, 2],
  ['an observed Plan', { plan: true }, { backupPlan: 'observe' }, 2],
  ['a Plan whose status Cozystack writes', { plan: true, last: '00:00' }, {}, 2],
])('%s has this many slots at the repeated 02:30', async (_, sketch, config, count) => {
  const timing = sketch.plan
    ? { cron: 'CRON_TZ=Europe/Berlin 30 2 * * *' }
    : { cron: '30 2 * * *', spec: { timeZone: 'Europe/Berlin' } };
  const [object] = memberObjects([{ name: 'job', group: '', ...timing, ...sketch }]);
  const given = sketch.last
    ? { ...object, metadata: { ...object.metadata, managedFields: OTHER_WRITER } }
    : object;
  const { json } = await runOnObjects(['next', '--for', '2h'], [given], {
    now: '2027-10-31T00:00:00Z',
    config,
  });
  expect(json.schedules[0].slots).toHaveLength(count);
});

// Ticks under `dst: clean` write what earlier releases did. An upgrade leaves no time of an edit.
describe.each(['CronJob', 'Plan'])('a %s that changes to the safe rule', (kind) => {
  test.each([
    ['30 2 * * *', ['00:30'], '00:45'],
    ['30 2 * * *', ['00:30'], '01:30'],
    ['30 2 * * *', ['00:30', '01:30'], '01:31'],
    ['0,30 2 * * *', ['00:00', '00:30', '01:00'], '01:30'],
    ['0,30 2 * * *', ['00:00', '00:30'], '01:40'],
  ])('with "%s" and runs at %j UTC repeats none from %s on', async (cron, earlier, upgrade) => {
    const at = (time: string): string => `2027-10-31T${time}:00Z`;
    for (const keys of [{}, { cron }]) {
      const parts = { kind, zone: 'Europe/Berlin', schedule: cron };
      const world = await calendarWorld({ ...parts, keys: { ...keys, dst: 'clean' } });
      for (const time of earlier) expect(await world.tick(at(time))).toEqual([at(time)]);
      world.apply({ keys });
      for (const time of [upgrade, '01:45', '02:30']) expect(await world.tick(at(time))).toEqual([]);
      expect(await world.tick('2027-11-01T01:30:00Z')).toEqual(['2027-11-01T01:30:00Z']);
    }
  });
});
