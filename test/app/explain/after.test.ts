import { describe, expect, test } from 'vitest';
import { PLAN } from '#backups/api/resources.ts';
import { withLiveState } from '#review/diff/compare/state/live-state.ts';
import {
  commandAt,
  SITUATIONS,
  type Sketch,
  situation,
  sketchedObjects,
  sketchedStore,
  started,
  timeOf,
} from '#test/support/followers.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = timeOf('10 12:00');
const EXTRACT = { name: 'extract', cron: '0 3 * * *' };
const LOAD = { name: 'load', cron: '0 4 * * *', after: 'extract' };
const REPORT = { name: 'report', cron: '0 4 * * *', after: 'load' };

/** The schedules as a repository has them. */
function manifestsOf(sketches: readonly Sketch[]) {
  return sketchedObjects(sketches).map(({ status: _status, metadata, ...object }) => {
    const { uid: _uid, creationTimestamp: _created, ...declared } = metadata;
    return { ...object, metadata: declared };
  });
}

function run(line: string, sketches: readonly Sketch[]) {
  return runOnObjects(line.split(' '), manifestsOf(sketches), { now });
}

async function inSituation(name: string, line: string) {
  const given = situation(name);
  return commandAt(sketchedStore(given), given.now, line);
}

describe('explain', () => {
  test.each([
    ['failed', '10 04:00', { slot: timeOf('10 03:00'), state: 'failed' }],
    ['succeeded', '10 04:00', { slot: timeOf('10 03:00'), state: 'succeeded' }],
    ['old-slot-is-not-caught-up', '10 04:00', { slot: timeOf('10 03:00'), state: 'succeeded' }],
    ['follower-is-earlier', '11 02:55', { slot: timeOf('10 03:00'), state: 'succeeded' }],
    ['missing-predecessor', '10 04:00', null],
  ])('in the situation %s, the slot %s needs %j', async (name, slot, needed) => {
    const { stdout } = await inSituation(name, 'explain cronjob/load -n shop -o json');
    const problem = needed ? null : expect.stringContaining('not found');
    expect(JSON.parse(stdout).rules.after).toEqual({
      kind: 'CronJob',
      name: 'extract',
      slot: timeOf(slot),
      needed,
      problem,
    });
  });

  test.each([
    [
      'after-a-failed-backup',
      /after +a slot waits for a success of Plan extract .* needs its slot .*03:00.*, which has failed/,
    ],
    [
      'after-a-failed-backup',
      /it fires once Plan extract succeeds, as after minutehand run plan\/extract -n shop/,
    ],
    ['still-running', /it fires once CronJob extract succeeds Previous/],
    ['old-slot-is-not-caught-up', /wait for its next slot/],
  ])('in the situation %s, the text matches %s', async (name, text) => {
    const given = situation(name);
    const argv = ['explain', 'cronjob/load', '-o', 'text'];
    const { stdout } = await runOnObjects(argv, sketchedObjects(given.schedules), { now: timeOf(given.now) });
    expect(stdout.replace(/\s+/g, ' ')).toMatch(text);
  });
});

describe('validate', () => {
  async function problemsOf(sketches: readonly Sketch[], at = now) {
    const { json } = await runOnObjects(['validate'], sketchedObjects(sketches), { now: at });
    return json.diagnostics.filter(
      ({ severity, object }) => severity !== 'note' && object?.kind === 'CronJob',
    );
  }

  test.each(SITUATIONS.filter(({ flagged }) => flagged))(
    'in the situation $name, it flags $flagged',
    async (given) => {
      const problems = await problemsOf(given.schedules, timeOf(given.now));
      expect([...new Set(problems.map(({ object }) => object.name))].sort()).toEqual(given.flagged);
    },
  );

  test.each([
    ['0 3 * * *', '0 3 * * *', 3599, 'drops a run'],
    ['0 3 * * *', '0 3 * * *', 3600, undefined],
    ['0 3 * * *', '50 3 * * *', 600, undefined],
    ['0 3 * * *', '0 * * * *', 300, 'drops a run'],
    ['*/5 * * * *', '*/5 * * * *', 300, undefined],
    ['0 3 * * *', '0 21 * * *', undefined, 'runs 6 h after this CronJob'],
    ['0 3 * * *', '0 20 * * *', undefined, undefined],
    ['0 3 * * *', '0 2 * * SUN', undefined, 'runs 1 h after this CronJob'],
    ['0 3 * * SUN', '0 2 * * *', undefined, undefined],
    ['0 3 * * *', '0 2,4 * * *', undefined, undefined],
    ['0 * * * *', '55 2 * * *', undefined, undefined],
  ])(
    'a predecessor at "%s" and a follower at "%s" with the deadline %s give the warning: %s',
    async (predecessor, cron, deadline, text) => {
      const spec = deadline && { startingDeadlineSeconds: deadline };
      const problems = await problemsOf([
        { ...EXTRACT, cron: predecessor },
        { ...LOAD, cron, spec },
      ]);
      expect(problems.map(({ what }) => what)).toEqual(text ? [expect.stringContaining(text)] : []);
    },
  );

  test.each([
    ['cycle', 'error InvalidField'],
    ['two-names', 'error InvalidField'],
    ['missing-predecessor', 'warning MissingReference'],
    ['follower-not-handed-over', 'warning InvalidField'],
  ])('the situation %s is a %s', async (name, expected) => {
    const [{ severity, code }] = await problemsOf(situation(name).schedules);
    expect(`${severity} ${code}`).toBe(expected);
  });
});

describe('diff', () => {
  function diff(base: readonly Sketch[], head: readonly Sketch[], ...flags: string[]) {
    return runOnObjects(['diff', ...flags], manifestsOf(head), { now, base: manifestsOf(base) });
  }

  test.each([
    ['renamed', [{ ...EXTRACT, name: 'export' }]],
    ['deleted', []],
  ])('a %s predecessor fails likely-mistake, and its chain loses all starts', async (_edit, predecessors) => {
    const { code, json } = await diff(
      [EXTRACT, LOAD, REPORT],
      [...predecessors, LOAD, REPORT],
      '--fail-on',
      'likely-mistake',
    );
    const followers = json.schedules.filter(({ name }) => name === 'load' || name === 'report');
    expect(followers.map(({ firings }) => [firings.before > 0, firings.after])).toEqual([
      [true, 0],
      [true, 0],
    ]);
    expect(followers.map(({ broken }) => broken.map((one) => one.code))).toEqual([['MissingReference'], []]);
    expect(code).toBe(3);
  });

  test('renaming a predecessor together with its link passes likely-mistake, and names both links', async () => {
    const head = [
      { ...EXTRACT, name: 'export' },
      { ...LOAD, after: 'export' },
    ];
    const { code, stdout } = await diff([EXTRACT, LOAD], head, '--fail-on', 'likely-mistake', '-o', 'text');
    expect(stdout).toMatch(
      /after +no longer waits for CronJob extract and waits for a success of CronJob export/,
    );
    expect(code).toBe(0);
  });

  test('moving a predecessor to just after its unchanged follower warns about the follower', async () => {
    const { json } = await diff([EXTRACT, LOAD], [{ ...EXTRACT, cron: '0 5 * * *' }, LOAD]);
    const { broken } = json.schedules.find(({ name }) => name === 'load');
    expect(broken).toMatchObject([{ what: expect.stringContaining('runs 1 h after this CronJob') }]);
  });

  test.each([
    ['CronJob', EXTRACT, 'extract'],
    ['Plan', { ...EXTRACT, plan: true }, 'plan/extract'],
  ])(
    'without a status, a predecessor that is a %s is assumed to have succeeded, so a resumed follower starts',
    async (_kind, predecessor, after) => {
      const follower = { ...LOAD, after };
      const { json } = await diff(
        [predecessor, { ...follower, annotations: { suspend: 'true' } }],
        [predecessor, follower],
      );
      expect(json.schedules).toMatchObject([{ name: 'load', merge: { firesNow: { cause: 'unsuspended' } } }]);
    },
  );

  test('adding the annotation while the predecessor has failed holds the due slot', async () => {
    const [predecessor, follower] = situation('failed').schedules;
    const base = sketchedObjects([predecessor, { ...follower, after: undefined }]);
    const { json } = await runOnObjects(['diff'], sketchedObjects([predecessor, follower]), { now, base });
    const [{ merge, first: link }] = json.schedules;
    expect([Boolean(merge.holds), merge.noLongerFires]).toEqual([true, undefined]);
    expect(link).toEqual({ after: { kind: 'CronJob', name: 'extract' } });
  });

  test('the live record of a follower reaches its manifest, so an ignored success does not seem to release it', () => {
    const record = 'uid 2027-03-10T03:00:00Z ignored';
    const [live] = sketchedObjects([{ ...LOAD, annotations: { 'after-result': record } }]);
    const [declared] = manifestsOf([LOAD]);
    expect(withLiveState(declared, live).metadata.annotations).toEqual(live.metadata.annotations);
  });
});

describe('simulate', () => {
  async function simulate(flags: string, sketches: readonly Sketch[]) {
    const { json } = await run(`simulate --for 3d ${flags}`, sketches);
    return Object.fromEntries(json.schedules.map((one) => [one.name, one]));
  }

  test.each([
    ['a handed-over CronJob', EXTRACT, 'extract'],
    ['a CronJob of Kubernetes', { ...EXTRACT, native: true }, 'extract'],
    ['a Plan', { ...EXTRACT, plan: true }, 'plan/extract'],
    ['not selected', { ...EXTRACT, hidden: true }, 'extract'],
  ])(
    'if the predecessor is %s and runs take 90 minutes, a chain waits 30 and 120 minutes a night',
    async (_case, predecessor, after) => {
      const { load, report } = await simulate('--duration 90m -l shown=yes', [
        predecessor,
        { ...LOAD, after },
        REPORT,
      ]);
      expect(load).toMatchObject({
        runs: 3,
        held: { reasons: { AwaitsSuccess: { slots: 3, seconds: 3 * 1800 } } },
      });
      expect(report).toMatchObject({
        runs: 3,
        held: { reasons: { AwaitsSuccess: { slots: 3, seconds: 3 * 7200 } } },
      });
    },
  );

  test('a follower of a predecessor whose runs overlap and are deleted at once starts every night', async () => {
    const busy = { ...EXTRACT, cron: '*/10 * * * *', spec: { successfulJobsHistoryLimit: 0 } };
    expect((await simulate('--duration 15m', [busy, { ...LOAD, cron: '5 4 * * *' }])).load.runs).toBe(3);
  });

  test.each([
    ['fails', '--outcome failed', [EXTRACT, LOAD], 0],
    ['is missing', '--outcome succeeded', [LOAD], 0],
    ['is paused', '--outcome succeeded', [{ ...EXTRACT, annotations: { suspend: 'true' } }, LOAD], 0],
    [
      'fails, but the follower is not handed over',
      '--outcome failed',
      [EXTRACT, { ...LOAD, native: true }],
      3,
    ],
  ])(
    'if the predecessor %s (%s), the follower has the expected number of runs',
    async (_case, flags, sketches, runs) => {
      expect((await simulate(flags, sketches)).load.runs).toBe(runs);
    },
  );
});

test.each([
  ['failed', true],
  ['succeeded', false],
])('in the situation %s, run starts the follower, and warns: %s', async (name, warns) => {
  const store = sketchedStore(situation(name));
  const { code, stderr } = await commandAt(store, '10 04:00', 'run cronjob/load -n shop');
  expect([code, started(store)]).toEqual([0, ['load']]);
  expect(stderr.includes('of CronJob extract, which has failed; running it once anyway')).toBe(warns);
});

test.each([
  ['failed', true],
  ['old-slot-is-not-caught-up', false],
])(
  'in the situation %s, run says that the held slot still starts after the repair: %s',
  async (name, says) => {
    const { stderr } = await inSituation(name, 'run cronjob/load -n shop');
    const text = `Its slot ${timeOf('10 04:00')} stays due, and still starts once CronJob extract has succeeded`;
    expect(stderr.includes(text)).toBe(says);
  },
);

test.each([
  ['is due and released', [], true],
  ['has already started', ['reconcile'], false],
])(
  "if the follower's slot %s, run says that a tick starts it as well: %j, %s",
  async (_case, before, says) => {
    const store = sketchedStore(situation('succeeded'));
    for (const command of before) await commandAt(store, '10 04:00', command);
    const { stderr } = await commandAt(store, '10 04:01', 'run cronjob/load -n shop');
    expect(stderr.includes('CronJob extract has succeeded, so a tick starts that slot as well')).toBe(says);
  },
);

test.each([
  ['is handed over, and so waits for extract', false, false],
  ['is run by Kubernetes, which ignores its after', true, true],
])(
  'if extract has failed and the muted load %s (%s), report is overdue: %s',
  async (_case, native, isOverdue) => {
    const [extract, load] = situation('failed').schedules;
    const muted = { ...load, native, annotations: { mute: 'true' } };
    const report = { ...load, name: 'report', after: 'load' };
    const store = sketchedStore({ now: '10 12:00', schedules: [extract, muted, report] });
    const { stdout } = await commandAt(store, '10 12:00', 'status cronjob/report -n shop -o json');
    const [{ health }] = JSON.parse(stdout).schedules;
    expect(health === 'overdue').toBe(isOverdue);
  },
);

test('if a muted load waits for an unreadable Plan, report is overdue after six hours', async () => {
  const [backup, load] = situation('after-a-failed-backup').schedules;
  const muted = { ...load, annotations: { mute: 'true' } };
  const report = { ...load, name: 'report', after: 'load' };
  const store = sketchedStore({ now: '10 12:00', schedules: [backup, muted, report] });
  store.setListing(PLAN, { state: 'unreadable', reason: 'timeout' });
  const { stdout } = await commandAt(store, '10 12:00', 'status -n shop -o json');
  expect(JSON.parse(stdout).schedules).toContainEqual(
    expect.objectContaining({ name: 'report', health: 'overdue' }),
  );
});

test.each([
  ['failed', '--from 2027-03-09 --to 2027-03-09 --repeat', 0, ['load']],
  ['failed', '--from 2027-03-10', 3, []],
  ['failed', '--from 2027-03-09', 3, []],
  ['failed', '--from 2027-03-10 --despite-exclusion', 3, []],
  ['failed', '--from 2027-03-10 --despite-running', 0, ['load']],
  ['after-a-failed-backup', '--from 2027-03-10', 3, []],
  ['missing-predecessor', '--from 2027-03-09', 3, []],
  ['succeeded', '--from 2027-03-08 --to 2027-03-09 --repeat', 0, ['load', 'load']],
])('in the situation %s, backfill %s exits with %i, and starts %j', async (name, flags, code, runs) => {
  const store = sketchedStore(situation(name));
  const result = await commandAt(store, '10 04:00', `backfill cronjob/load -n shop ${flags}`);
  expect([result.code, started(store)]).toEqual([code, runs]);
  expect(result.stderr.includes('cannot start, because')).toBe(code === 3);
});

test.each([
  ['unselected-succeeded', 'fired'],
  ['unselected-failed', 'held'],
])('a capture of the situation %s with a selector gives the verdict %s offline', async (name, code) => {
  const { stdout } = await inSituation(name, 'capture -l shown=yes');
  const replay = await runMinutehand(['plan', '--from', '-', '-o', 'json'], {
    stdin: stdout,
  });
  expect(JSON.parse(replay.stdout).schedules).toMatchObject([{ name: 'load', verdict: { code } }]);
});
