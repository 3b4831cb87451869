import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type CalendarParts, calendarSchedule } from '#test/support/calendars.ts';
import { policy, TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

interface SlotCase extends CalendarParts {
  readonly annotations: Record<string, string>;
  readonly start: string;
  /** Computed with python-dateutil, from rules that were written separately from the annotations. */
  readonly slots: readonly string[];
}

const CASES: SlotCase[] = JSON.parse(readFileSync('test/fixtures/calendars/slots.json', 'utf8'));
const now = '2027-03-01T12:00:00Z';

async function slotsOf(parts: CalendarParts, start: string, count: number): Promise<string[]> {
  const { json } = await runOnObjects(['next', '--count', `${count}`], [calendarSchedule(parts)], {
    now: start,
  });
  return json.schedules[0].slots.map(({ slot }: { slot: string }) => slot);
}

async function findingsOf(object: object, severity: string) {
  const { json } = await runOnObjects(['validate'], [object], { now });
  return json.diagnostics.filter((one: { severity: string }) => one.severity === severity);
}

async function healthOf(object: object) {
  return (await runOnObjects(['status'], [object], { now })).json.schedules[0];
}

test.each(CASES)('the calendar $name has the slots that dateutil computes', async (one) => {
  const keys = Object.fromEntries(
    Object.entries(one.annotations).map(([key, value]) => [key.split('/')[1], value]),
  );
  expect(await slotsOf({ ...one, keys }, one.start, 6)).toEqual(one.slots);
});

test('H has the released values for shop/report', async () => {
  const cron = 'H H H H *; H/10 H(0-5) * * H; H(0-29)/10 H/6 * * THU';
  const { json } = await runOnObjects(['explain', 'cronjob/report'], [calendarSchedule({ keys: { cron } })], {
    now,
  });
  expect(json.timing.resolved).toBe('8 6 6 10 *; 8-59/10 0 * * 0; 8-29/10 0-23/6 * * THU');
});

test.each(['2027-03-27T12:00:00Z', '2027-10-30T12:00:00Z'])(
  'despite dst: clean, a hashed hour runs once in the clock change after %s',
  async (start) => {
    const slots = await slotsOf(
      { zone: 'Europe/Berlin', keys: { cron: 'H H(2-2) * * *', dst: 'clean' } },
      start,
      2,
    );
    const days = slots.map((slot) => Math.ceil((Date.parse(slot) - Date.parse(start)) / 86_400_000));
    expect(days).toEqual([1, 2]);
  },
);

test('the safe rule applies to a fixed line, although another line has a step', async () => {
  const keys = { cron: '15 2 * * *; */40 2 * * *' };
  const slots = await slotsOf({ zone: 'Europe/Berlin', keys }, '2027-10-30T12:00:00Z', 5);
  expect(slots.map((slot) => slot.slice(11, 16))).toEqual(['00:00', '00:15', '00:40', '01:00', '01:40']);
});

test.each([
  ['cron', '0 3 * *', 'expected exactly 5 fields'],
  ['cron', '0 3 1-7 * MON', 'both set'],
  ['cron', '@every 90m', '@every is not supported'],
  ['cron', '0 3 15W * *', '`15W` is invalid'],
  ['cron', '0 3 31 2 *', 'no date matches'],
  ['cron', 'H H(22-3) * * *', 'hour `H(22-3)` is invalid'],
  ['cron', '0 3 H(1-31) * *', '`H(1-31)` is invalid'],
  ['cron', 'H/0 * * * *', '`H/0` is invalid'],
  ['cron', 'CRON_TZ=Asia/Tokyo 0 3 * * *', 'own time zone'],
  ['cron', '0 3 * * 1 0 4 * * 2', 'more than one entry'],
  ['cron', '0 3 * * FRI #2', '`FRI#2`, which is once a month, or every week with the comment "2"'],
  ['cron', '0 4 * * *; 0 3 * * mon,5 # 2 # payroll', '`5#2`'],
  ['cron', '0 3 * * FRI #2; 0 3 * * FRI #4', '`FRI#2`'],
  ['cron', '0 3 * * FRI #2,FRI #4', '`FRI#2`'],
  ['except', '* * * * SAT-SUN #1', '`SUN#1`'],
  ['except', '0 0 25 12 *', 'single minutes'],
  ['except', '@daily', 'single minutes'],
  ['except', '* H * * *', 'cannot use `H`'],
  ['except', '2027-02-30', 'not a valid date'],
  ['except', '12-25', 'not a valid date'],
  ['except', '..', 'not a valid date'],
  ['except', '2027-12-24T18:00Z..', 'not a valid date'],
  ['except', '2027-12-24T18:00', 'covers no time'],
  ['except', '2027-12-26..2027-12-24', 'covers no time'],
  ['except', '2027-12-24, 2027-12-25', 'more than one entry'],
])('the %s entry "%s" is an error that names its line', async (key, entry, problem) => {
  const errors = await findingsOf(
    calendarSchedule({ keys: { [key]: `# first\n0-9 5 * * *\n${entry}` } }),
    'error',
  );
  expect(errors).toMatchObject([
    { code: 'InvalidSchedule', path: ['metadata', 'annotations', `minutehand.dev/${key}`] },
  ]);
  expect(errors[0].what).toContain(`line 3 of minutehand.dev/${key}`);
  expect(errors[0].what).toContain(problem);
});

test.each([
  '0 3 * * FRI # 2 reports',
  '0 3 * * FRI # ticket #2',
  '0 3 * * FRI #2, as agreed',
  '0 3 * * FRI#2 #2',
  '0 3 * * FRIL #2',
  '0 3 * * * #2',
  '0 3 * * FRI; #2',
  '0 3 * * FRI\n#2',
  '@weekly #2',
])('the comment in %j is no error', async (cron) => {
  expect(await findingsOf(calendarSchedule({ keys: { cron } }), 'error')).toEqual([]);
});

test.each<[string, CalendarParts, string]>([
  ['an empty cron', { keys: { cron: '# none' } }, 'has no expression'],
  ['101 exclusions', { keys: { except: '2027-12-24;'.repeat(101) } }, 'has 101 entries'],
  [
    'an exclusion on @every',
    { schedule: '@every 1h', keys: { except: '2027-12-24' } },
    'cannot be used with @every',
  ],
  ['a bad spec under a valid cron', { schedule: '0 25 * * *', keys: { cron: '@daily' } }, 'hour `25`'],
  ['a window over every slot', { keys: { except: '* 3 * * *' } }, 'excludes every future slot'],
  [
    'such a window with an end',
    { keys: { except: '* 3 * * *; 2029-01-01..' } },
    'excludes every future slot',
  ],
  ['a Plan past its end', { kind: 'Plan', keys: { except: '2027-02-01..' } }, 'excludes every future slot'],
])('%s is invalid in validate and status', async (_, parts, problem) => {
  const object = calendarSchedule(parts);
  expect(await findingsOf(object, 'error')).toMatchObject([{ what: expect.stringContaining(problem) }]);
  expect(await healthOf(object)).toMatchObject({
    reason: 'Invalid',
    message: expect.stringContaining(problem),
  });
});

test.each<[string, CalendarParts]>([
  ['a CronJob past its end', { keys: { except: '2027-02-01..' } }],
  ['an empty list of exclusions', { schedule: '@every 1h', keys: { except: '' } }],
  [
    'a spec that never fires',
    { schedule: '0 0 31 2 *', keys: { cron: '0 3 L * *\r\n0 4 * * 7 # Sunday\r\n' } },
  ],
])('%s is valid', async (_, parts) => {
  expect(await findingsOf(calendarSchedule(parts), 'error')).toEqual([]);
  expect(await healthOf(calendarSchedule(parts))).toMatchObject({ reason: 'NoOutcome' });
});

test('an invalid CronJob also gets the error of its calendar', async () => {
  const object = calendarSchedule({ spec: { concurrencyPolicy: 'Never' }, keys: { except: 'soon' } });
  expect(await findingsOf(object, 'error')).toHaveLength(2);
});

const annotations = { 'minutehand.dev/cron': '0 5 * * *' };

test.each<[string, object]>([
  [
    'a CronJob that is not handed over',
    calendarSchedule({ spec: { suspend: false }, keys: { scheduler: undefined, cron: '0 5 * * *' } }),
  ],
  ['a Job template', calendarSchedule({ spec: { jobTemplate: { ...TEMPLATE, metadata: { annotations } } } })],
  ['an EtcdDefragPolicy', policy('kv', { metadata: { annotations, creationTimestamp: now } })],
])('a calendar on %s is reported, and the forecast follows the spec', async (_, object) => {
  expect(await findingsOf(object, 'warning')).toMatchObject([
    { what: expect.stringContaining('has no effect') },
  ]);
  expect(await healthOf(object)).toMatchObject({ reason: 'Misconfigured' });
  const { json } = await runOnObjects(['next'], [object], { now });
  expect(json.schedules[0].slots[0].slot).toBe('2027-03-02T03:00:00Z');
});

test.each([
  ['without the scheduler annotation', {}, 'Misconfigured'],
  ['that the configuration manages', { cronJob: 'manage' }, 'Suspended'],
])('a suspended CronJob with a calendar %s (%j) is %s', async (_, config, reason) => {
  const object = calendarSchedule({ keys: { scheduler: undefined, except: '2027-03-02' } });
  const { json } = await runOnObjects(['status'], [object], { now, config });
  expect(json.schedules).toMatchObject([{ reason }]);
});

test.each([
  ['with a handover', {}, {}, 1],
  ['without a handover', { suspend: false }, { scheduler: undefined }, 2],
])(
  'over two days with one holiday, a daily CronJob $0 has $3 simulated runs',
  async (_, spec, keys, runs) => {
    const object = calendarSchedule({ spec, keys: { ...keys, except: '2027-03-02' } });
    const { json } = await runOnObjects(['simulate', '--for', '2d'], [object], { now });
    expect(json.totals.runs).toBe(runs);
  },
);

test.each([
  [{ cron: '0 * * * *; 30 2 * * *' }, []],
  [{ cron: '0 * * * *; 30 2 * * *', dst: 'clean' }, ['ClockChange']],
  [{ cron: '0 * * * *; 30 4 * * *' }, []],
  [{ cron: '30 2 * * *', except: '* * * * SUN', dst: 'clean' }, []],
])('in Berlin, %j gets the advice %j', async (keys, codes) => {
  const notes = await findingsOf(calendarSchedule({ zone: 'Europe/Berlin', keys }), 'note');
  expect(notes.map(({ code }: { code: string }) => code)).toEqual(codes);
});

test('next forecasts a bare expression with LW, and rejects one with H', async () => {
  const lastWorkday = await runMinutehand(['next', '0 18 LW * *', '--now', now, '-o', 'json']);
  expect(JSON.parse(lastWorkday.stdout).slots[0].slot).toBe('2027-03-31T18:00:00Z');
  expect(lastWorkday.stderr).toContain('minutehand.dev/cron');
  const hashed = await runMinutehand(['next', 'H 3 * * *']);
  expect(hashed).toMatchObject({ code: 64, stderr: expect.stringContaining('minutehand.dev/cron') });
});

test('the status table abbreviates a long calendar', async () => {
  const keys = { cron: 'H 3 * * 1-5; 0 18 LW * *', except: '2027-12-24; 2027-12-31' };
  const { stdout } = await runMinutehand(['status', '-f', '-', '--now', now], {
    stdin: JSON.stringify(calendarSchedule({ keys })),
  });
  expect(stdout).toContain('H 3 * * 1-5 and 1 more (2 exclusions)');
});
