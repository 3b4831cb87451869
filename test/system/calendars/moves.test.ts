import { describe, expect, test } from 'vitest';
import { type CalendarParts, calendarSchedule } from '#test/support/calendars.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { calendarWorld, march } from './world.ts';

const daily = (time: string) => `${Number(time.slice(3))} ${Number(time.slice(0, 2))} * * *`;

describe.each([
  ['its spec', (time: string): CalendarParts => ({ schedule: daily(time) })],
  ['a calendar', (time: string): CalendarParts => ({ keys: { cron: daily(time) } })],
])('with the time in %s', (_place, at) => {
  /** The job has run at its old time until noon on the 3rd. */
  async function movedAtNoon(kind: string, from: string, to: string) {
    const world = await calendarWorld({ kind, ...at(from) });
    await world.tick('03 11:00');
    world.apply(at(to), '03 12:00');
    return world;
  }

  test.each([
    ['CronJob', '15:00', '09:00', '12:01', ['03 09:00']],
    ['CronJob', '03:00', '06:45', '12:01', []],
    ['CronJob', '23:00', '01:00', '12:01', []],
    ['CronJob', '15:00', '03:00', '12:01', []],
    ['CronJob', '09:00', '15:00', '12:01', []],
    ['CronJob', '09:00', '15:00', '16:00', ['03 15:00']],
    ['CronJob', '15:00', '09:00', '16:00', ['03 09:00']],
    ['CronJob', '03:00', '06:45', '16:00', []],
    ['Plan', '15:00', '09:00', '12:01', ['03 09:00']],
    ['Plan', '03:00', '06:45', '12:01', ['03 06:45']],
    ['Plan', '09:00', '15:00', '16:00', ['03 15:00']],
  ])('a %s that moves from %s to %s at noon starts at %s: %j', async (kind, from, to, tick, started) => {
    const world = await movedAtNoon(kind, from, to);
    expect(await world.tick(`03 ${tick}`)).toEqual(started);
    expect(await world.tick(`03 ${tick}`)).toEqual([]);
    expect(await world.tick(`04 ${to}`)).toEqual([`04 ${to}`]);
  });

  test('a moved slot that is rejected stays due', async () => {
    const world = await movedAtNoon('CronJob', '15:00', '09:00');
    world.server.configure({ isForbidden: ({ verb }) => verb === 'create' });
    expect(await world.tick('03 12:01')).toEqual([]);
    world.server.configure({ isForbidden: () => false });
    expect(await world.tick('03 18:00')).toEqual(['03 09:00']);
  });

  test.each(['CronJob', 'Plan'])(
    'the moved slot of a %s runs once if the tick can record nothing',
    async (kind) => {
      const world = await movedAtNoon(kind, '15:00', '09:00');
      world.server.configure({ isForbidden: ({ verb }) => verb === 'patch' });
      expect(await world.tick('03 12:01')).toEqual(['03 09:00']);
      world.server.configure({ isForbidden: () => false });
      expect(await world.tick('03 16:00')).toEqual([]);
      expect(world.live().status.lastScheduleTime).toBe(march('03 09:00'));
      expect(await world.tick('04 09:00')).toEqual(['04 09:00']);
    },
  );

  test('a slot that waits for the next day raises no alert', async () => {
    const world = await movedAtNoon('CronJob', '03:00', '06:45');
    world.finish('03 11:10');
    await world.tick('03 12:01');
    expect(await world.run('03 23:00', 'status', '-A', '--fail-on', 'unhealthy')).toMatchObject({ code: 0 });
  });

  test('a manual run does not count as the last run', async () => {
    const world = await movedAtNoon('CronJob', '15:00', '09:00');
    expect(await world.run('03 12:00', 'run', 'cronjob/report', '-n', 'shop')).toMatchObject({ code: 0 });
    expect(await world.tick('03 12:01')).toEqual(['03 09:00']);
  });

  test.each([
    ['01:00', ['01 01:00']],
    ['23:00', []],
  ])(
    'a job that was created at midnight, and moves from 05:00 to %s before its first run, starts %j',
    async (to, started) => {
      const world = await calendarWorld(at('05:00'));
      await world.tick('01 00:01');
      world.apply(at(to), '01 02:00');
      expect(await world.tick('01 02:01')).toEqual(started);
    },
  );

  test.each([
    ['15:00', 'Asia/Dubai', ['03 11:00']],
    ['03:00', 'America/New_York', []],
  ])('a job for %s whose zone changes to %s starts %j', async (time, zone, started) => {
    const world = await calendarWorld(at(time));
    await world.tick('03 10:00');
    world.apply({ zone }, '03 12:00');
    expect(await world.tick('03 12:01')).toEqual(started);
  });
});

test('without a record, a CronJob starts the past slot as Kubernetes does', async () => {
  const world = await calendarWorld({ schedule: daily('06:45') });
  const { metadata, ...rest } = world.live();
  const status = { lastScheduleTime: march('03 03:00') };
  const { json } = await runOnObjects(['plan'], [{ ...rest, metadata, status }], { now: march('03 12:00') });
  expect(json.schedules[0].verdict).toMatchObject({ code: 'fired', slot: march('03 06:45') });
});

const EXCLUDED = { keys: { except: '2027-03-10T00:00..2027-03-10' } };
const BACKFILL =
  'minutehand backfill cronjob/report -n shop --from 2027-03-05T06:00:00Z --to 2027-03-05T06:00:00Z';

test.each([
  ['0 15 * * *', '0 9 * * *', {}, 21, undefined],
  ['0 3 * * *', '45 6 * * *', {}, 27.75, undefined],
  ['0 23 * * *', '0 1 * * *', {}, 26, undefined],
  ['0 9 * * *', '0 15 * * *', {}, 6, '2027-03-10T00:00..2027-03-10'],
  ['0 9 * * *', '0 21 * * *', {}, 12, '2027-03-10T00:00..2027-03-10'],
  ['0 9 * * *', '0 22 * * *', {}, 13, undefined],
  ['0 9 * * *', '0 15 * * *', EXCLUDED, 30, undefined],
  ['0 9 * * *', '0 9,15 * * *', {}, 6, undefined],
  ['0 9,21 * * *', '0 1,13 * * *', {}, 4, undefined],
  ['0 9 * * 3,6', '0 9 * * 4,6', {}, 24, '2027-03-11T00:00..2027-03-11'],
  ['0 15 * * *', '0 15 * * *', EXCLUDED, undefined, undefined],
  ['0 6 1 * *', '0 6 5 * *', {}, 35 * 24, undefined],
  ['0 6 15 * *', '0 6 5 * *', {}, 23 * 24 + 6, undefined],
  ['0 6 1 * *', '0 6 12 * *', {}, 11 * 24, '2027-03-12T00:00..2027-03-12'],
  ['0 6 25 * *', '0 6 5 * *', {}, 39 * 24, BACKFILL],
  ['0 6 25 * *', '0 6 5 * *', { keys: { except: '2027-03-05' } }, 39 * 24, undefined],
  ['0 6 15 * *', '0 6 5 * *', { spec: { startingDeadlineSeconds: 600 } }, 49 * 24, BACKFILL],
  ['0 6 25 * *', '0 6 5 1,4,7,10 *', {}, 39 * 24, undefined],
])(
  'diff of %s to %s with %j at noon on the 10th shows a gap of %s hours, and fails with %s',
  async (from, to, parts, hours, fix) => {
    const head = [calendarSchedule({ schedule: to, ...parts })];
    const input = { base: [calendarSchedule({ schedule: from })], now: march('10 12:00') };
    const { json, code } = await runOnObjects(['diff', '--fail-on', 'recommended'], head, input);
    const { gap } = json.schedules[0].merge;
    expect(gap && (Date.parse(gap.to) - Date.parse(gap.from)) / 3_600_000).toBe(hours);
    expect(gap?.fix).toEqual(fix && expect.stringContaining(fix));
    expect(code).toBe(fix ? 3 : 0);
  },
);

test('diff prints the gap, and how to exclude the run', async () => {
  const [base, head] = ['09:00', '15:00'].map((time) => [calendarSchedule({ schedule: daily(time) })]);
  const { stdout } = await runOnObjects(['diff', '-o', 'text'], head, { base, now: march('10 12:00') });
  expect(stdout).toMatch(
    /gap +6 h between the last run and the next, instead of 1 d\n +to leave out that run, add/,
  );
});
