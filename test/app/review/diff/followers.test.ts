import { expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { cronJob } from '#test/support/manifests.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

/** A Wednesday. */
const NOW = '2027-11-10T12:00:00Z';

type Keys = Readonly<Record<string, string>>;

function job(name: string, schedule: string, keys: Keys = {}, spec: JsonObject = {}): JsonObject {
  const entries = Object.entries({ scheduler: 'minutehand', ...keys });
  const annotations = Object.fromEntries(entries.map(([key, value]) => [`minutehand.dev/${key}`, value]));
  return cronJob(name, { metadata: { annotations }, spec: { suspend: true, schedule, ...spec } });
}

const pull = (keys: Keys = {}, schedule = '0 3 * * *') => job('pull', schedule, keys);
const load = (schedule = '0 4 * * *', spec: JsonObject = {}) =>
  job('load', schedule, { after: 'pull' }, spec);
const REPORT = job('report', '0 5 * * *', { after: 'load' });
const PAUSED = { suspend: 'true' };
const FROZEN = { except: '2027-11-12..2027-11-14' };
const WEEKLY = '0 4 * * 5';

async function diff(base: readonly object[], head: readonly object[]) {
  const args = ['diff', '--fail-on', 'recommended'];
  const { json } = await runOnObjects(args, head, { now: NOW, base });
  const { stdout } = await runOnObjects([...args, '-o', 'markdown'], head, { now: NOW, base });
  const followers = json.schedules.filter(({ name }) => name !== 'pull');
  const stops = json.tripped.find(({ guard }) => guard === 'stops')?.schedules ?? [];
  return {
    comment: stdout,
    followers,
    firings: followers.map(({ name, firings }) => `${name} ${firings.before} → ${firings.after}`),
    stopped: stops.map(({ name }) => name),
  };
}

test.each<[string, Keys, JsonObject[], firings: string[], stopped: string[]]>([
  ['a pause stops a daily follower', PAUSED, [load()], ['load 7 → 0'], ['load', 'pull']],
  [
    'a pause stops a whole chain',
    PAUSED,
    [load(), REPORT],
    ['load 7 → 0', 'report 7 → 0'],
    ['load', 'pull', 'report'],
  ],
  ['a pause stops a monthly follower', PAUSED, [load('0 4 1 * *')], ['load 0 → 0'], ['load', 'pull']],
  [
    'a pause leaves the slots that today’s run releases',
    PAUSED,
    [load('0 18 * * *')],
    ['load 7 → 1'],
    ['load', 'pull'],
  ],
  ['a freeze skips the same days in a chain', FROZEN, [load(), REPORT], ['load 7 → 4', 'report 7 → 4'], []],
  [
    'a freeze beyond the window stops nothing',
    { except: '2027-11-11..2027-11-30' },
    [load()],
    ['load 7 → 0'],
    [],
  ],
  ['a freeze only delays a weekly follower', FROZEN, [load(WEEKLY)], [], []],
  [
    'a freeze skips a weekly follower with a deadline',
    FROZEN,
    [load(WEEKLY, { startingDeadlineSeconds: 7200 })],
    ['load 1 → 0'],
    [],
  ],
  [
    'a freeze that delays a weekly follower skips the next one in the chain, which has a deadline',
    FROZEN,
    [load(WEEKLY), job('report', '0 5 * * 5', { after: 'load' }, { startingDeadlineSeconds: 3600 })],
    ['report 1 → 0'],
    [],
  ],
  [
    "a freeze that delays a weekly follower skips nothing in the chain if it ends before the next one's next slot",
    FROZEN,
    [load(WEEKLY), job('report', '0 5 * * 2,5', { after: 'load' })],
    [],
    [],
  ],
  [
    'excluding today, after its run, does not affect a follower that runs later today',
    { except: '2027-11-10' },
    [load('0 18 * * *')],
    [],
    [],
  ],
  [
    'a last date in the window stops a chain',
    { except: '2027-11-14..' },
    [load(), REPORT],
    ['load 7 → 3', 'report 7 → 3'],
    ['load', 'pull', 'report'],
  ],
  ['a holiday on another weekday changes nothing', { except: '2027-12-22' }, [load(WEEKLY)], [], []],
  ['another time changes nothing', { cron: '0 2 * * *' }, [load(), REPORT], [], []],
  [
    'a pause leaves a paused follower alone',
    PAUSED,
    [job('load', '0 4 * * *', { after: 'pull', ...PAUSED })],
    [],
    ['pull'],
  ],
])('in a predecessor, %s', async (_, keys, followers, firings, stopped) => {
  expect(await diff([pull(), ...followers], [pull(keys), ...followers])).toMatchObject({ firings, stopped });
});

test.each<[string, Keys, Keys, object]>([
  [
    'a freeze',
    {},
    { except: '2027-12-24..2027-12-26' },
    { slot: '2027-12-24T04:00:00Z', change: 'removed', before: 365, after: 362 },
  ],
  [
    'a last date',
    {},
    { except: '2030-01-01..' },
    { slot: '2030-01-01T04:00:00Z', change: 'removed', after: 0 },
  ],
  ['a lifted freeze', { except: '2027-12-24' }, {}, { slot: '2027-12-24T04:00:00Z', change: 'added' }],
])('%s of a predecessor after the window names its follower, and passes', async (_, before, after, later) => {
  const { followers, stopped } = await diff([pull(before), load()], [pull(after), load()]);
  expect([followers, stopped]).toMatchObject([[{ name: 'load', change: 'affected', later }], []]);
});

test('pausing a monthly predecessor names the first slot that its daily follower loses', async () => {
  const { followers } = await diff([pull({}, '0 3 1 * *'), load()], [pull(PAUSED, '0 3 1 * *'), load()]);
  expect(followers).toMatchObject([{ later: { slot: '2027-12-01T04:00:00Z', after: 0 } }]);
});

test('the comment on a pause says whom the stopped follower follows', async () => {
  const { comment } = await diff([pull(), load()], [pull(PAUSED), load()]);
  expect(comment).toContain('## Check failed: 2 schedules stop running');
  expect(comment).toMatch(/load` .*\*\*stops\*\*; follows CronJob pull; 7 → 0 firings/);
  expect(comment).not.toContain('beyond the window');
});

test('after a long freeze, the next slot of a follower is the first that its predecessor releases', async () => {
  const { comment } = await diff([pull(), load()], [pull({ except: '2027-11-11..2027-11-30' }), load()]);
  expect(comment).toContain('Wed 2027-12-01 04:00 UTC, beyond the window');
});

test('a follower whose predecessor is renamed has no next slot', async () => {
  const { comment, firings, stopped } = await diff([pull(), load()], [job('pull-v2', '0 3 * * *'), load()]);
  expect([firings, stopped]).toEqual([['load 7 → 0', 'pull-v2 0 → 7'], []]);
  expect(comment).not.toContain('beyond the window');
});

test('resuming a predecessor gives its follower its firings back', async () => {
  const { firings, stopped } = await diff([pull(PAUSED), load()], [pull(), load()]);
  expect([firings, stopped]).toEqual([['load 0 → 7'], []]);
});

test('editing the follower of a predecessor that was already paused does not match stops', async () => {
  const { stopped } = await diff([pull(PAUSED), load()], [pull(PAUSED), load('0 5 * * *')]);
  expect(stopped).toEqual([]);
});

test('a pause does not pass through a CronJob that Kubernetes runs, whose annotation has no effect', async () => {
  const metadata = { annotations: { 'minutehand.dev/after': 'pull' } };
  const others = [cronJob('load', { metadata, spec: { schedule: '0 4 * * *' } }), REPORT];
  const { firings, stopped } = await diff([pull(), ...others], [pull(PAUSED), ...others]);
  expect([firings, stopped]).toEqual([[], ['pull']]);
});

test('a follower on Sundays has no next slot if its predecessor excludes every Sunday', async () => {
  const follower = load('0 4 * * 0', { startingDeadlineSeconds: 7200 });
  const { stopped } = await diff([pull(), follower], [pull({ except: '* * * * 0' }), follower]);
  expect(stopped).toEqual(['load']);
});

test("a new follower gets no start today if today's slot of its predecessor was excluded", async () => {
  const excluded = pull({ except: '2027-11-10' });
  const { firings } = await diff([excluded], [excluded, load('0 18 * * *')]);
  expect(firings).toEqual(['load 0 → 6']);
});

test('a new time zone that moves a predecessor into a later freeze names the follower', async () => {
  const frozen = (timeZone: string) =>
    job('pull', '0 3 * * *', { except: '2027-12-06T00:00..2027-12-06T12:00' }, { timeZone });
  const follower = load('0 4 * * *', { timeZone: 'Etc/UTC' });
  const { followers } = await diff([frozen('Etc/UTC'), follower], [frozen('America/New_York'), follower]);
  expect(followers).toMatchObject([
    { name: 'load', later: { slot: '2027-12-06T04:00:00Z', change: 'added' } },
  ]);
});
