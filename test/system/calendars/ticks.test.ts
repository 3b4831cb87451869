import { describe, expect, test } from 'vitest';
import { type CalendarParts, calendarSchedule } from '#test/support/calendars.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { calendarWorld, march } from './world.ts';

type Keys = NonNullable<CalendarParts['keys']>;

/** Each edit on the 1st at 12:00 adds a slot that is after the last run, and in the past. */
const ADDITIONS: [string, Keys, Keys, next: string][] = [
  ['adding a line', { cron: '0 3 * * *' }, { cron: '0 3 * * *; 0 9 * * *' }, '02 03:00'],
  [
    'ending a freeze',
    { cron: '0 3,9 * * *', except: '2027-03-01T04:00..2027-03-09' },
    { cron: '0 3,9 * * *' },
    '02 03:00',
  ],
];
const MOVES: typeof ADDITIONS = [
  ['adding a calendar', {}, { cron: '0 5 * * *' }, '02 05:00'],
  ['removing the calendar', { cron: '0 1 * * *' }, {}, '02 03:00'],
];

describe.each(['CronJob', 'Plan'])('a %s', (kind) => {
  // A Plan starts a slot that was moved.
  test.each(kind === 'Plan' ? ADDITIONS : [...ADDITIONS, ...MOVES])(
    '%s starts no run for the past, as the offline diff says',
    async (_, before, after, next) => {
      const world = await calendarWorld({ kind, keys: before });
      await world.tick('01 00:01');
      expect(await world.tick('01 03:00')).toHaveLength(1);
      world.apply({ keys: after });
      expect(await world.tick('01 12:00')).toEqual([]);
      expect(world.record()).toBe(next);
      expect(await world.tick(next)).toEqual([next]);

      const [base, head] = [before, after].map((keys) => [calendarSchedule({ kind, keys })]);
      const { stdout, json } = await runOnObjects(['diff'], head ?? [], {
        base: base ?? [],
        now: march('01 12:00'),
      });
      expect(json.schedules).toHaveLength(1);
      expect(stdout).not.toMatch(/"firesNow": *\{|next-slot/);
    },
  );

  test('a slot that an outage missed still runs after an edit', async () => {
    const world = await calendarWorld({ kind, schedule: '0 0 31 2 *', keys: { cron: '0 5 * * *' } });
    await world.tick('01 00:01');
    world.apply({ keys: { cron: '0 5 * * *', except: '2027-12-24' } });
    expect(await world.tick('01 12:00')).toEqual(['01 05:00']);
  });

  test('a rejected create keeps its slot in the record, and starts later', async () => {
    const world = await calendarWorld({ kind, keys: { cron: '0 1 * * *' } });
    world.server.configure({ isForbidden: ({ verb }) => verb === 'create' });
    expect(await world.tick('01 01:00')).toEqual([]);
    expect(world.record()).toBe('01 01:00');
    world.server.configure({ isForbidden: () => false });
    expect(await world.tick('01 02:00')).toEqual(['01 01:00']);
  });

  test('a bad value starts nothing and keeps the record, so the slot runs after the fix', async () => {
    const world = await calendarWorld({ kind, keys: { except: '2027-12-24' } });
    await world.tick('01 00:01');
    world.apply({ keys: { except: '2027-12-32' } });
    expect(await world.tick('01 03:00')).toEqual([]);
    expect(world.record()).toBe('01 03:00');
    world.apply({});
    expect(await world.tick('01 09:00')).toEqual(['01 03:00']);
  });

  test('an idle tick and an excluded time write nothing', async () => {
    const world = await calendarWorld({ kind, keys: { except: '2027-03-01' } });
    await world.tick('01 00:01');
    const before = world.server.requests().length;
    await world.tick('01 03:00');
    await world.tick('02 00:30');
    expect(
      world.server
        .requests()
        .slice(before)
        .filter(({ method }) => method !== 'GET'),
    ).toEqual([]);
  });

  test('a late run waits for the end of an exclusion, which plan, explain and simulate show', async () => {
    const world = await calendarWorld({ kind, keys: { except: '* 4 * * *; 0-29 5 * * *' } });
    expect(await world.tick('01 04:10')).toEqual([]);
    expect((await world.json('01 04:10', 'plan')).schedules[0].verdict).toMatchObject({
      code: 'held',
      reason: 'Excluded',
    });
    const { stdout } = await world.run('01 04:10', 'explain', `${kind.toLowerCase()}/report`, '-n', 'shop');
    expect(stdout).toContain('`* 4 * * *` holds a late run until 2027-03-01T05:30:00Z');
    expect(JSON.stringify(await world.json('01 04:10', 'simulate', '--for', '3h'))).toMatch(
      /"2027-03-01T05:30:\d\dZ"/,
    );
    expect(await world.tick('01 05:30')).toEqual(['01 03:00']);
  });

  test('a slot at the edge of an exclusion starts within the grace period', async () => {
    const world = await calendarWorld({ kind, keys: { cron: '59 1 * * *', except: '* 2 * * *' } });
    expect(await world.tick('01 02:00')).toEqual(['01 01:59']);
  });

  test('a state directory keeps the record', async () => {
    const manifest = calendarSchedule({ kind, schedule: '0 0 31 2 *', keys: { cron: '0 5 * * *' } });
    const cwd = await temporaryFolder({ 'in.json': JSON.stringify(manifest) });
    const tick = (time: string) =>
      runMinutehand(['reconcile', '-f', 'in.json', '--state', 'state', '--now', march(time)], { cwd });
    await tick('01 00:01');
    const late = await tick('01 12:00');
    expect(late.stdout).toContain(`report-${Date.parse(march('01 05:00')) / 60_000}`);
    expect(late.stderr).not.toContain('annotate');
  });

  test.each([
    ['exept', 'except'],
    ['exclude', 'except'],
    ['corn', 'cron'],
    ['schedule', 'cron'],
    ['concurrencyGroup', 'concurrency-group'],
  ])('the key %s is reported as a slip for %s, and only backups continue', async (key, meant) => {
    const world = await calendarWorld({ kind, keys: { [key]: '* 3 * * *' } });
    expect(await world.tick('01 03:00')).toHaveLength(kind === 'Plan' ? 1 : 0);
    const [row] = (await world.json('01 03:00', 'status', '-A')).schedules;
    expect(row.message).toContain(`did you mean minutehand.dev/${meant}?`);
    if (kind === 'CronJob') expect(row.reason).toBe('Misconfigured');
  });
});

test.each([
  ['CronJob', ['01 05:00']],
  ['Plan', []],
])('a paused %s with a calendar starts %j on resume', async (kind, started) => {
  const world = await calendarWorld({ kind, keys: { cron: '0 5 * * *', suspend: 'true' } });
  await world.tick('01 00:01');
  await world.tick('01 06:00');
  world.apply({ keys: { cron: '0 5 * * *' } });
  expect(await world.tick('01 07:00')).toEqual(started);
});

test('a CronJob past its end records none, and removing the end starts nothing', async () => {
  const world = await calendarWorld({ keys: { except: '2027-03-02..' } });
  await world.tick('01 03:00');
  expect(world.record()).toBe('none');
  world.apply({ keys: {} });
  expect(await world.tick('09 12:00')).toEqual([]);
});

test('a late run is not held for an exclusion without an end', async () => {
  const world = await calendarWorld({ keys: { except: '2027-03-02..' } });
  expect((await world.json('02 01:00', 'plan')).schedules[0].verdict.code).toBe('waiting');
});

test('an unreadable record counts as missing, and is replaced', async () => {
  const world = await calendarWorld({ keys: { cron: '0 1 * * *', 'next-slot': 'soon' } });
  expect(await world.tick('01 02:00')).toEqual([]);
  expect(world.record()).toBe('02 01:00');
});

test('run starts a Job during a freeze, and backfill --despite-exclusion only the slots outside it', async () => {
  const world = await calendarWorld({ keys: { except: '2027-03-02; 2027-03-04' } });
  await world.tick('03 03:00');
  await world.run(
    '04 12:00',
    'backfill',
    '--despite-exclusion',
    'cronjob/report',
    '-n',
    'shop',
    '--from',
    march('01 00:00'),
    '--to',
    march('03 00:00'),
  );
  await world.run('04 12:00', 'run', 'cronjob/report', '-n', 'shop');
  const jobs = world.server.objects().filter(({ kind }) => kind === 'Job');
  const slots = jobs.map(({ metadata }) => metadata.annotations?.['minutehand.dev/slot']);
  expect(slots.sort()).toEqual([march('01 03:00'), march('03 03:00'), undefined]);
  expect(world.record()).toBe('05 03:00');
});
