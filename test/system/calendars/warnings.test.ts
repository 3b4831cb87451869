import { expect, test } from 'vitest';
import { calendarSchedule } from '#test/support/calendars.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { calendarWorld } from './world.ts';

const now = '2027-03-01T12:00:00Z';

async function findingsOf(object: object, wanted: string) {
  const { json } = await runOnObjects(['validate'], [object], { now });
  return json.diagnostics.filter(({ code }) => code === wanted);
}

test.each([
  ['except', '2027-12-24 # Christmas Eve 2027-12-31 # last day of the year\n', '2027-12-31'],
  ['except', '2027-12-24 # Christmas Eve 2027-12-31\n', '2027-12-31'],
  ['except', '2027-12-24 # Christmas Eve; 2027-12-31', '2027-12-31'],
  ['except', '2027-05-01\n2027-12-24 # Christmas Eve 2027-12-31 # closed\n', '2027-12-31'],
  ['except', '# holidays: 2027-12-24 2027-12-27..2027-12-31\n', '2027-12-27..2027-12-31'],
  ['except', '2027-03-26 # Good Friday * * 25-26 12 * # every year\n', '* * 25-26 12 *'],
  ['cron', '0 8 * * 1-5 # weekdays 0 10 * * SAT\n', '0 10 * * SAT'],
  ['cron', '0 9 B#1 * * # opening 0 18 B#-1 * * # closing\n', '0 18 B#-1 * *'],
  ['cron', '0 8 * * 1-5 # weekdays; @monthly', '@monthly'],
])('%s: %j warns that a comment hides %s', async (key, value, hidden) => {
  expect(await findingsOf(calendarSchedule({ keys: { [key]: value } }), 'HiddenEntry')).toMatchObject([
    { severity: 'warning', what: expect.stringContaining(`\`${hidden}\``) },
  ]);
});

test.each([
  ['except', '2027-12-24 # Christmas Eve; the office is closed\n2027-12-31 # agreed on 2027-10-05\n'],
  ['except', '2027-12-31 # agreed on 2027-10-05'],
  ['except', '2027-12-31 # updated 2027-10-05'],
  ['except', '2027-12-31 # agreed (2027-10-05)'],
  ['except', '2027-12-24 # meeting 2027-10-05\n2027-12-31\n'],
  ['except', '2027-12-24\n# 2027-12-31 # open this year\n'],
  ['except', '2027-12-24\n# 2027-12-30; 2027-12-31\n'],
  ['except', '2027-12-24 # see ticket #123'],
  ['cron', '0 4 * * * # was 0 3 * * *'],
  ['cron', '0 4 * * 2#1 # old: 0 3 * * *'],
  ['cron', '# 0 3 * * *\n0 4 * * *'],
])('%s: %j has an ordinary comment', async (key, value) => {
  expect(await findingsOf(calendarSchedule({ keys: { [key]: value } }), 'HiddenEntry')).toEqual([]);
});

test('diff warns of a hidden date, and ticks still run on it without a warning', async () => {
  const world = await calendarWorld({});
  const edit = { keys: { except: '2027-03-02 # closed 2027-03-03 # also closed\n' } };
  expect((await world.diff('01 01:00', edit)).schedules[0].broken).toMatchObject([{ code: 'HiddenEntry' }]);
  world.apply(edit);
  expect(await world.run('01 01:00', 'reconcile')).toMatchObject({
    code: 0,
    stderr: expect.not.stringContaining('HiddenEntry'),
  });
  expect(await world.tick('03 03:00')).toEqual(['03 03:00']);
});

test.each([
  ['H H(0-5) * * *', undefined, true],
  ['H H(0-5) * * *', 'shop', false],
  ['0 3 * * THU # not H', undefined, false],
])('%s in the namespace %s gets a note on the namespace: %s', async (cron, namespace, isNoted) => {
  const schedule = calendarSchedule({ keys: { cron } });
  const object = { ...schedule, metadata: { ...schedule.metadata, namespace } };
  expect(await findingsOf(object, 'HashWithoutNamespace')).toMatchObject(
    isNoted ? [{ severity: 'note' }] : [],
  );
  const isNoticed = async (...flags: string[]) =>
    (await runOnObjects(['next', '-o', 'text', ...flags], [object], { now })).stderr.includes(
      'namespace default',
    );
  expect([await isNoticed(), await isNoticed('-n', 'shop')]).toEqual([isNoted, false]);
});

test.each([
  ['a CronJob with dst: clean', { keys: { cron: '30 2 * * 0L', dst: 'clean' } }, [true]],
  ['a line with a step', { keys: { cron: '*/30 2 * * 0L' } }, [false]],
  ['a CronJob that Kubernetes runs', { keys: { scheduler: undefined }, spec: { suspend: false } }, [false]],
  ['a handed-over CronJob', { keys: { cron: '30 2,14 * * 0L' } }, []],
])(
  'the notes on a clock change for %s name the safe rule only if it helps',
  async (_name, parts, expected) => {
    const object = calendarSchedule({ zone: 'Europe/Berlin', schedule: '30 2 * * *', ...parts });
    const notes = await findingsOf(object, 'ClockChange');
    expect(notes.map(({ fix }) => fix.includes('minutehand.dev/dst: safe'))).toEqual(expected);
  },
);
