import { expect, test } from 'vitest';
import { type Sketch, sketchedObjects } from '#test/support/followers.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const BERLIN = 'Europe/Berlin';

/** Reads `EXPRESSION` or `EXPRESSION @ZONE`. */
function sketchOf(name: string, timing: string, annotations = {}): Sketch {
  const [cron, timeZone = 'Etc/UTC'] = timing.split(' @');
  return {
    name,
    cron: '0 0 1 1 *',
    created: '01 00:00',
    spec: { timeZone },
    annotations: { cron, ...annotations },
  };
}

async function warningsAbout(predecessor: string, follower: string, annotations = {}): Promise<string[]> {
  const sketches = [
    sketchOf('backup', predecessor, annotations),
    sketchOf('migrate', follower, { after: 'backup' }),
  ];
  const { json } = await runOnObjects(['validate'], sketchedObjects(sketches), {
    now: '2027-03-02T12:00:00Z',
  });
  return json.diagnostics.filter(({ severity }) => severity !== 'note').map(({ what }) => what);
}

test.each([
  ['0 2 * * *', `0 3 * * * @${BERLIN}`, '2027-03-28T01:00:00Z'],
  ['0 2 * * MON-FRI', `0 3 * * MON-FRI @${BERLIN}`, '2027-03-29T01:00:00Z'],
  ['0 2 * * SAT', `0 3 * * SAT @${BERLIN}`, undefined],
  [`0 6 * * * @${BERLIN}`, '30 4 * * *', undefined],
  ['0 17 L * *', '0 18 B#-1 * *', '2027-07-30T18:00:00Z'],
  ['0 17 L 1,4,7,10 *', '0 18 B#-1 1,4,7,10 *', '2027-07-30T18:00:00Z'],
  ['0 17 B#1 * *', '0 18 2 * *', '2027-05-02T18:00:00Z'],
])(
  'a predecessor at "%s" and a follower at "%s" get one warning, about %s',
  async (predecessor, follower, slot) => {
    // Without a slot, the follower is early within its next 14 rounds, which has its own warning.
    const text = slot ? `has no new run before the slot ${slot}` : 'after this CronJob';
    expect(await warningsAbout(predecessor, follower)).toEqual([expect.stringContaining(text)]);
  },
);

test.each([
  ['the same zone', `0 4 * * * @${BERLIN}`, `0 5 * * * @${BERLIN}`],
  ['a predecessor in the skipped hour', `0 2 * * * @${BERLIN}`, `0 3 * * * @${BERLIN}`],
  ['two zones with a margin', '0 1 * * *', `0 5 * * * @${BERLIN}`],
  ['a follower in the repeated hour', `0 1 * * * @${BERLIN}`, `30 2 * * * @${BERLIN}`],
  ['a daily follower of a weekday job', '0 2 * * MON-FRI', '0 3 * * *'],
  ['a daily follower of a six-day job', `0 4 * * MON-SAT @${BERLIN}`, `0 5 * * * @${BERLIN}`],
  ['shifted weekdays', '0 2 * * SUN-THU', '0 3 * * MON-FRI'],
  ['a daily follower of a job in office hours', '0 8-18 * * MON-FRI', '0 20 * * *'],
  ['a daily follower of a weekly job', '0 2 * * SUN', '0 3 * * *'],
  ['a weekly follower of a monthly job', '0 2 1 * *', '0 9 * * MON'],
  ['a fortnightly follower of a monthly job', '0 2 1 * *', '0 9 1,15 * *'],
  ['a monthly follower of a quarterly job', '0 2 1 */3 *', '0 9 1 * *'],
  ['a monthly follower of a weekly job', '0 2 * * SUN', '0 9 1 * *'],
  ['the first business day after the last day', '0 17 L * *', '0 9 B#1 * *'],
  ['an hourly follower', `0 2 * * * @${BERLIN}`, `30 * * * * @${BERLIN}`],
])('%s gets no warning: "%s" and "%s"', async (_case, predecessor, follower) => {
  expect(await warningsAbout(predecessor, follower)).toEqual([]);
});

test('a holiday of the predecessor gets no warning, because it holds the follower', async () => {
  expect(await warningsAbout('0 2 * * *', '0 3 * * *', { except: '2027-05-06' })).toEqual([]);
});

test('dst: clean on the predecessor gets a warning about the skipped hour', async () => {
  expect(await warningsAbout(`0 2 * * * @${BERLIN}`, `0 3 * * * @${BERLIN}`, { dst: 'clean' })).toEqual([
    expect.stringContaining('has no new run before the slot 2027-03-28T01:00:00Z'),
  ]);
});

test.each([
  ['0 3 B#1,3 * *', ['in `B#1,3`, the 3 is a calendar day, and not a business day']],
  ['0 3 B#-1,B#2,15 * *', ['in `B#2,15`, the 15 is a calendar day, and not a business day']],
  ['0 3 B#1,B#3 * *', []],
  ['0 3 3,B#1 * *', []],
  ['0 3 B#1,28 * *', []],
  ['0 3 B#1 1,7 * # not B#1,3 any more', []],
])('the calendar "%s" gets the notes %j', async (cron, expected) => {
  const { json } = await runOnObjects(['validate'], sketchedObjects([sketchOf('pay', cron)]), {
    now: '2027-03-02T12:00:00Z',
  });
  const notes = json.diagnostics.filter(({ code }) => code === 'MixedDayList');
  expect(notes.map(({ what, severity }) => severity === 'note' && what)).toEqual(expected);
});
