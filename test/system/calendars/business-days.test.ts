import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { calendarSchedule } from '#test/support/calendars.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { calendarWorld } from './world.ts';

/** The slots come from NumPy's `busday_offset`, dateutil's `rrule` and zoneinfo. The severities are model-labelled. */
const CASES = JSON.parse(readFileSync('test/fixtures/calendars/days.json', 'utf8'));
const now = '2027-01-01T00:00:00Z';

async function run(argv: string[], keys: Record<string, string>, parts = {}, at = now) {
  return (await runOnObjects(argv, [calendarSchedule({ keys, ...parts })], { now: at })).json;
}

async function findingsOf(keys: Record<string, string>, parts = {}) {
  const { diagnostics } = await run(['validate'], keys, parts);
  return diagnostics.filter(({ code, severity }) => severity !== 'note' || code === 'MonthWithoutRun');
}

test.each(CASES)('$name has the slots of NumPy or dateutil, and validates as $validate', async (one) => {
  const { cron, except, zone, slots, validate } = one;
  const { schedules } = await run(['next', '--count', '14'], { cron, except }, { zone });
  expect(schedules[0].slots.map(({ slot }) => slot)).toEqual(slots);
  const expected = validate === 'clean' ? [] : [{ code: 'MonthWithoutRun', severity: validate }];
  expect(await findingsOf({ cron, except }, { zone })).toMatchObject(expected);
});

test.each([
  ['cron', '0 9 B#0 * *', '`B#1` to `B#20`'],
  ['cron', '0 9 B#21 * *', '`B#1` to `B#20`'],
  ['cron', '0 9 B#-21 * *', '`B#1` to `B#20`'],
  ['cron', '0 9 B#1-5 * *', 'without a range'],
  ['cron', '0 9 15B * *', '`B#4`'],
  ['cron', '0 9 * * B#1', 'third field'],
  ['cron', '0 9 2027-06-15 * *', 'for a single run'],
  ['cron', '0 9 2027-06-15/0 * *', '1 to 999'],
  ['cron', '0 9 2027-06-15/1000 * *', '1 to 999'],
  ['cron', '0 9 2027-02-30/7 * *', 'a date that exists'],
  ['cron', '0 9 2207-01-04/14 * *', 'does not match any future time'],
  ['cron', '0 9 2027-01-04/14 * MON', 'both set'],
  ['cron', '0 9 B#1 * MON', 'both set'],
  ['except', '* * B#1 * *', 'an exclusion cannot use'],
  ['except', '* * 2027-01-04/14 * *', 'an exclusion cannot use'],
  ['except', '2027-01-04/14', 'an exclusion cannot use'],
])('%s: %s is an error that says "%s"', async (key, value, text) => {
  const [{ severity, what, why, fix }] = await findingsOf({ [key]: value });
  expect(severity).toBe('error');
  expect([what, why, fix].join('\n')).toContain(text);
});

test.each(['0 9 B#4 * *', '0 9 2027-01-04/14 * *'])(
  '%s in a spec is an error that names the annotation',
  async (schedule) => {
    expect(await findingsOf({}, { schedule })).toMatchObject([
      { severity: 'error', fix: expect.stringContaining('minutehand.dev/cron') },
    ]);
  },
);

test.each([
  ['0 18 B#-1 * *', '2027-01-29T18:00:00Z'],
  ['0 3 2027-01-04/14 * *', '2027-01-04T03:00:00Z'],
])('next evaluates the bare expression %s, and does not put it in words', async (expression, slot) => {
  const { stdout } = await runMinutehand(['next', expression, '--now', now, '-o', 'json']);
  expect(JSON.parse(stdout).slots[0].slot).toBe(slot);
  const text = await runMinutehand(['next', expression, '--count', '1', '--now', now]);
  expect(text.stdout.trim().split('\n')).toHaveLength(2);
});

test.each([
  ['0 18 LW * *', '2027-12-24..2028-01-02', ': 2027-12-31'],
  ['0 9 B#1 * *', '* * * 8 *', ': 2027-08-02, 2028-08-01'],
  ['0 9 B#1,B#20 * *', '2027-02-10', ': 2027-02-26'],
])('%s except %s names the lost runs%s', async (cron, except, dates) => {
  const [{ what }] = await findingsOf({ cron, except });
  expect(what.slice(what.indexOf(':'))).toBe(dates);
});

test('a lost run of LW passes validate --strict, and one of B#-1 does not', async () => {
  const codeOf = async (cron: string) => {
    const object = calendarSchedule({ keys: { cron, except: '* * * 12 *' } });
    return (await runOnObjects(['validate', '--strict'], [object], { now })).code;
  };
  expect([await codeOf('0 18 LW * *'), await codeOf('0 18 B#-1 * *')]).toEqual([0, 3]);
});

test('H chooses the time of a business day, and each schedule keeps its own holidays', async () => {
  const cron = 'H H(0-5) B#1 * *';
  const objects = [
    calendarSchedule({ name: 'a', keys: { cron, except: '2027-01-01' } }),
    calendarSchedule({ name: 'b', keys: { cron } }),
  ];
  const { json } = await runOnObjects(['next', '--count', '1'], objects, { now: '2026-12-31T00:00:00Z' });
  expect(json.schedules.map(({ slots }) => slots[0].slot)).toEqual([
    expect.stringMatching(/^2027-01-04T0[0-5]/),
    expect.stringMatching(/^2027-01-01T0[0-5]/),
  ]);
});

test.each(['CronJob', 'Plan'])(
  'a %s starts on the moved day only, and is not overdue before it',
  async (kind) => {
    const world = await calendarWorld({
      kind,
      keys: { cron: '0 9 B#2 * *', except: '2027-03-02..2027-03-03' },
    });
    expect([
      await world.tick('01 09:00'),
      await world.tick('02 09:00'),
      await world.tick('03 23:00'),
    ]).toEqual([[], [], []]);
    expect((await world.json('03 23:00', 'status', '-A')).schedules[0].health).not.toBe('overdue');
    expect([await world.tick('04 09:00'), await world.tick('05 09:00')]).toEqual([['04 09:00'], []]);
  },
);

test('a business day that no tick has started is overdue, and then catches up', async () => {
  const world = await calendarWorld({ keys: { cron: '0 9 B#2 * *', except: '2027-03-02' } });
  await world.tick('01 09:00');
  expect((await world.json('04 09:00', 'status', '-A')).schedules[0].health).toBe('overdue');
  expect(await world.tick('04 09:00')).toEqual(['03 09:00']);
});

const MONTH_END = '0 18 B#-1 * *';
const EASTER = '2027-03-26..2027-03-31';

async function editedAt(time: string, before: string, after: string) {
  const world = await calendarWorld({ keys: { cron: MONTH_END, except: before } });
  await world.tick('01 00:01');
  const started = await world.tick(time);
  world.finish(time);
  const edit = { keys: { cron: MONTH_END, except: after } };
  const [{ broken, merge }] = (await world.diff(time, edit)).schedules;
  world.apply(edit);
  for (let day = Number.parseInt(time, 10); day <= 31; day++)
    started.push(...(await world.tick(`${day} 18:00`)));
  started.push(...(await world.tick('2027-04-01T00:00:00Z')));
  return {
    warnings: [...broken.map(({ code }) => code), ...(merge.gap?.effect ? [merge.gap.effect] : [])],
    started,
  };
}

test.each([
  ['adds holidays in time', '20 12:00', '', EASTER, [], ['25 18:00']],
  ['moves the run into the past', '27 12:00', '', EASTER, [], ['25 18:00']],
  ['removes holidays in time', '20 12:00', EASTER, '', [], ['31 18:00']],
  ['removes holidays after the run', '27 12:00', EASTER, '', ['halved'], ['25 18:00', '31 18:00']],
  ['adds a freeze', '20 12:00', '', '2027-03-31T00:00..2027-03-31', ['MonthWithoutRun'], []],
  ['adds a holiday beside an older loss', '20 12:00', '* * * 8 *', '* * * 8 *; 2027-03-31', [], ['30 18:00']],
])(
  'an edit that %s (on %s, from "%s" to "%s") warns with %j, and starts %j',
  async (_what, time, before, after, warnings, started) => {
    expect(await editedAt(time, before, after)).toEqual({ warnings, started });
  },
);
