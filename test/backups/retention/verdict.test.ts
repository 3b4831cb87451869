import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expiredBackups, judgeApplications } from '#backups/retention/verdict.ts';
import { KEEP_REASONS, VERDICTS } from '#backups/retention/verdict-codes.ts';
import { AT, FAILED, LOST, PASSED, Series, TERMINATING } from '#test/backups/support/series.ts';

const EMPTY = { size: 10_000 };
const HALVED = { size: 150_000 };
const BOTH = { contents: { databases: ['orders', 'wiki'] } };
const PREVIEW = { size: 900_000, contents: { databases: ['orders', 'pr_7'] } };
const checked = (fields) => ({
  'storage-check': JSON.stringify({ requestedAt: AT, from: AT, to: AT, ...fields }),
});
const only = (database) => ({ options: { parameters: { database } } });
const excluding = (series) => series.annotate({ 'parameter.excludeDatabases': 'pr_*' });
const sizes = (series, ...kilobytes) =>
  kilobytes.reduce((s, size) => s.nights(1, { size: size * 1000 }), series);

/** The result has the day and the reasons of each Backup that stays. */
const KEEPING = [
  ['three nights', 'latest=2', '2:latest 3:latest', (s) => s.nights(3)],
  ['three nights', 'hourly=1,daily=2', '2:daily 3:hourly,daily', (s) => s.nights(3)],
  ['nine nights', 'weekly=2', '7:weekly 9:weekly', (s) => s.nights(9)],
  ['33 nights', 'monthly=2,yearly=1', '31:monthly 2:monthly,yearly', (s) => s.nights(33)],
  ['two nights', 'keep-all', '1:no-rule 2:no-rule', (s) => s.nights(2)],
  ['a suspension', 'daily=1', '1:paused 2:daily', (s) => s.nights(2).annotate({ suspend: 'true' })],
  [
    'the deletion of the Plan',
    'daily=1',
    '1:paused 2:daily',
    (s) => s.nights(2).patch(s.plan, 'metadata', TERMINATING),
  ],
  ['suspend: false', 'daily=1', '2:daily', (s) => s.nights(2).annotate({ suspend: 'false' })],
  ['pinned: false', 'daily=1', '2:daily', (s) => s.nights(1, { pinned: 'false' }).nights(1)],
  ['pinned: yes', 'daily=1', '1:pinned 2:daily', (s) => s.nights(1, { pinned: 'yes' }).nights(1)],
  ['keep: true', 'daily=1', '1:pinned 2:daily', (s) => s.nights(1, { keep: 'true' }).nights(1)],
  [
    'a pin in a label',
    'daily=1',
    '1:pinned 2:daily',
    (s) =>
      s
        .nights(1)
        .patchNewest('metadata', { labels: { 'minutehand.dev/pinned': 'true' } })
        .nights(1),
  ],
  [
    'an import of a newer Backup',
    'daily=1',
    '1:daily 2:imported',
    (s) => s.nights(1).nights(1, { imported: AT }),
  ],
  ['a pin', 'daily=1', '2:daily 3:pinned', (s) => s.nights(2).nights(1, { pinned: 'true' })],
  [
    'a renamed Plan',
    'daily=1',
    '1:imported 3:daily',
    (s) => s.nights(1, { imported: AT, 'owner-uid': 'a' }).nights(2),
  ],
  ['a running restore', 'daily=2', '1:in-use 4:daily 5:daily', (s) => s.nights(5).restore(0, 'Running')],
  ['a running test', 'daily=1', '1:in-use 3:daily', (s) => s.nights(1, { 'verify-request': AT }).nights(2)],
  ['a running check', 'daily=1', '1:in-use 2:daily', (s) => s.nights(1, checked()).nights(1)],
  ['a finished check', 'daily=1', '2:daily', (s) => s.nights(1, checked({ completedAt: AT })).nights(1)],
  ['two passed tests', 'daily=1', '2:tested 3:daily', (s) => s.nights(2, PASSED).nights(1)],
  ['a failed manual test', 'daily=1', '3:daily', (s) => s.nights(1, FAILED).nights(2)],
  [
    'a passed and a failed weekly test',
    'daily=1',
    '1:tested 2:tested 3:daily',
    (s) => s.annotate({ verify: '@weekly' }).nights(1, PASSED).nights(1, FAILED).nights(1),
  ],
  ['a passed test', 'daily=2', '1:tested 4:daily 5:daily', (s) => s.nights(1, PASSED).nights(4)],
  [
    'a failed weekly test',
    'daily=1',
    '1:tested 3:daily',
    (s) => s.annotate({ verify: '@weekly' }).nights(1, FAILED).nights(2),
  ],
  ['two failed tests', 'daily=1', '1:daily 3:daily', (s) => s.nights(1).nights(2, FAILED)],
  [
    'a lasting warning, and two incomplete Backups',
    'daily=1',
    '1:no-warning 3:daily',
    (s) =>
      s
        .nights(1, { warnings: 'Slow.' })
        .nights(2, { warnings: 'Slow.', contents: { databases: ['orders'], missing: ['Damaged.'] } }),
  ],
  ['two warnings', 'daily=1', '1:no-warning 3:daily', (s) => s.nights(1).nights(2, { warnings: 'Stale.' })],
  [
    'three manual backups',
    'daily=7,monthly=1',
    '1:daily,monthly 1m:manual 1m:manual 1m:daily,monthly,manual',
    (s) => s.nights(1).manual().manual().manual(),
  ],
  [
    'three manual backups',
    'daily=2',
    '1:daily 1m:manual 1m:daily,manual',
    (s) => s.nights(1).manual().manual().manual(),
  ],
  [
    'nearly a week since a manual backup',
    'daily=1',
    '1m:manual 8:daily',
    (s) => s.nights(1).manual().nights(7),
  ],
  ['a week since a manual backup', 'daily=1', '9:daily', (s) => s.nights(1).manual().nights(8)],
  [
    'nearly a week since a restore',
    'daily=1',
    '1:restore 2:restore 9:daily',
    (s) => s.nights(2).restore(0).nights(7),
  ],
  ['a week since a restore', 'daily=1', '10:daily', (s) => s.nights(2).restore(0).nights(8)],
  [
    'a restore that only the Backup records',
    'daily=1',
    '1:restore 2:daily',
    (s) => s.nights(1, { 'restored-at': AT }).nights(1),
  ],
  [
    'nearly a week since an undo Backup',
    'daily=1',
    '1m:restore 8:daily',
    (s) => s.nights(1).undo().nights(7),
  ],
  ['a restore', 'daily=1', '1:restore 3:restore 5:daily', (s) => s.nights(3).restore(0).nights(2)],
  [
    'two empty undo Backups',
    'daily=1',
    '1m:restore 1m:restore 3:daily',
    (s) => s.nights(1).undo(EMPTY).undo(EMPTY).nights(2),
  ],
  ['a week since an undo Backup', 'daily=1', '9:daily', (s) => s.nights(1).undo(EMPTY).nights(8)],
  ['the loss of all files', 'daily=1', '1:no-replacement 2:daily', (s) => s.nights(2, LOST)],
  [
    'the loss of all files but imported ones',
    'daily=1',
    '1:imported 2:no-replacement 3:daily',
    (s) => s.nights(1, { imported: AT, 'owner-uid': 'a' }).nights(2, LOST),
  ],
  [
    'a fixed key of only expired Backups',
    'daily=1',
    '3:daily',
    (s) => s.nights(2, { file: 'fixed' }).nights(1),
  ],
  ['a fixed key', 'daily=1', '1:shared-files 2:daily', (s) => s.nights(2, { file: 'fixed' })],
  ['Backups without a size', 'daily=1', '1:comparison 3:daily', (s) => s.nights(1).nights(2, { size: 0 })],
  [
    'a slow decline',
    'weekly=2',
    '7:weekly 9:comparison 11:weekly',
    (s) => sizes(s.nights(7), 300, 220, 170, 130),
  ],
  ['a lasting halving', 'daily=1', '2:daily,dip 3:dip 11:daily', (s) => s.nights(2).nights(40, HALVED)],
  [
    'a halving that healed 29 days ago',
    'daily=1',
    '1:dip 2:dip 4:comparison 2:daily',
    (s) => s.nights(1).nights(2, HALVED).nights(30),
  ],
  [
    'a halving that healed 31 days ago',
    'daily=1',
    '4:daily',
    (s) => s.nights(1).nights(2, HALVED).nights(32),
  ],
  [
    'a wipe that refilled months ago',
    'daily=1',
    '1:loss 2:loss 4:loss 12:daily',
    (s) => sizes(s, 400, 10, 80, 160).nights(100),
  ],
  [
    'a wipe after a lost Backup',
    'daily=1',
    '1:loss 2:loss 3:loss 4:daily',
    (s) => s.nights(1).nights(1, LOST).nights(1, EMPTY).nights(1),
  ],
  [
    'a wipe and a restore of one database of two',
    'daily=1',
    '1:loss 2:loss 11:daily',
    (s) =>
      s
        .nights(1, BOTH)
        .nights(1, { ...BOTH, ...EMPTY })
        .restore(0, 'Succeeded', only('orders'))
        .nights(9, BOTH),
  ],
  [
    'a wipe and a restore of one database a day',
    'daily=1',
    '12:daily',
    (s) =>
      s
        .nights(1, BOTH)
        .nights(1, { ...BOTH, ...EMPTY })
        .restore(0, 'Succeeded', only('wiki'))
        .nights(1, { ...BOTH, ...HALVED })
        .restore(0, 'Succeeded', only('orders'))
        .nights(9, BOTH),
  ],
  [
    'a restore of the dropped database',
    'daily=1',
    '11:daily',
    (s) => s.nights(1, BOTH).nights(1).restore(0, 'Succeeded', only('wiki')).nights(9, BOTH),
  ],
  [
    'the exclusion of a large dropped database',
    'daily=1',
    '3:daily',
    (s) => excluding(s.nights(1, PREVIEW).nights(2)),
  ],
  [
    'a wipe in the night of an exclusion',
    'daily=1',
    '1:daily,loss 2:daily,loss',
    (s) => excluding(s.nights(1, PREVIEW).nights(1, EMPTY)),
  ],
  [
    'the exclusion of other databases than the dropped one',
    'daily=1',
    '1:daily,loss 2:daily,loss',
    (s) => excluding(s.nights(1, BOTH).nights(1)),
  ],
];

test.each(KEEPING)('after %s, %s keeps %s', (_title, retention, expected, story) => {
  const series = story(new Series({ retention }));
  const { verdicts, expired } = series.judge();
  const kept = verdicts.filter(({ backup }) => !expired.includes(backup)).reverse();
  const reasons = kept.map(({ backup, keptFor }) => `${series.label(backup.key.name)}:${keptFor}`);
  expect(reasons.join(' ')).toBe(expected);
  expect(series.expire().backups).toHaveLength(kept.length);
});

/** A good night, a wipe, the story, and then enough good nights for the week of a restore to pass. */
const afterWipe = (story) => (s) => story(s.nights(1).nights(1, EMPTY)).nights(9);

test.each([
  ['a move to an application of another name', '2 4', (s) => s.nights(2).retarget({ name: 'new' }).nights(2)],
  [
    'a move to an application of another kind',
    '2 4',
    (s) => s.nights(2).retarget({ kind: 'Deployment' }).nights(2),
  ],
  [
    'a move to an application of another group',
    '2 4',
    (s) => s.nights(2).retarget({ apiGroup: 'example.net' }).nights(2),
  ],
  ['a newest Backup that is terminating', '2 3', (s) => s.nights(3).patchNewest('metadata', TERMINATING)],
  ['a newest Backup that retention has marked', '2 3', (s) => s.nights(2).nights(1, { deleting: AT })],
  ['a newest Backup that delete has marked', '2 3', (s) => s.nights(2).nights(1, { 'manual-delete': AT })],
  ['a newest Backup that has failed', '2 3', (s) => s.nights(3).patchNewest('status', { phase: 'Failed' })],
  ['a newest Backup in the future', '2 3', (s) => s.nights(3).wait(-0.5)],
  ['a manual Backup that is named after a date', '1 1m', (s) => s.nights(1).manual({}, 'db-20270301')],
  ['a wipe and its restore', '11', afterWipe((s) => s.restore(0))],
  ['a wipe and a restore of the empty Backup', '1 2 11', afterWipe((s) => s.restore(1))],
  [
    'a wipe and a restore into a copy',
    '1 2 11',
    afterWipe((s) => s.restore(0, 'Succeeded', { options: { parameters: { into: 'copy' } } })),
  ],
  [
    'a wipe and a restore into another application',
    '1 2 11',
    afterWipe((s) => s.restore(0, 'Succeeded', { targetApplicationRef: { name: 'test' } })),
  ],
  ['a wipe and a restore of the database *', '11', afterWipe((s) => s.restore(0, 'Succeeded', only('*')))],
  ['a wipe, its restore and another wipe', '1 2 3 12', afterWipe((s) => s.restore(0).nights(1, EMPTY))],
  ['a restore and then a wipe', '1 2 11', (s) => s.nights(1).restore(0).nights(1, EMPTY).nights(9)],
  [
    'a wipe and its restore, but no Backup since',
    '1 2 4',
    (s) => s.nights(1).nights(3, EMPTY).restore(0).wait(9),
  ],
  ['a wipe after a failed test', '1 2 3 4', (s) => s.nights(1).nights(1, FAILED).nights(1, EMPTY).nights(1)],
  [
    'a wipe after an undo Backup and a lost one',
    '1 2 3 12',
    (s) => s.nights(1).undo().nights(1, LOST).nights(1, EMPTY).nights(9),
  ],
  [
    'a wipe after a restore that failed halfway',
    '1 2 3 12',
    (s) => s.nights(1).restore(0, 'Failed').nights(1).nights(1, EMPTY).restore(2).nights(9),
  ],
  ['a fall to exactly a tenth that healed 31 days ago', '3', (s) => sizes(s, 400, 40).nights(32)],
  ['a fall below a tenth that healed 31 days ago', '1 2 3', (s) => sizes(s, 400, 39).nights(32)],
  [
    'exactly a week since a manual backup',
    '2',
    (s) => s.manual().wait(1).nights(1).setTime('2027-03-07T13:00:00Z'),
  ],
  [
    'exactly a week since an undo Backup',
    '2',
    (s) => s.undo().wait(1).nights(1).setTime('2027-03-07T13:00:00Z'),
  ],
  [
    'exactly a week since a restore',
    '2',
    (s) => s.nights(1, { 'restored-at': AT }).nights(1).setTime('2027-03-08T04:00:00Z'),
  ],
  [
    'exactly 30 days since a halving healed',
    '1 2 3',
    (s) => sizes(s, 400, 150, 400).setTime('2027-04-02T03:00:00Z'),
  ],
  ['a rebuild and --own', '2 4', (s) => s.nights(2).rebuild().own().nights(2)],
  [
    'a recovery from an owned Backup, beside an imported one',
    '1 2 11',
    (s) => s.nights(1).nights(1, { writer: 'old' }).rebuild().own('old').restore(1).nights(9),
  ],
  [
    'a recovery from the only inherited Backup',
    '10',
    (s) => s.nights(1).rebuild().own().restore(0).nights(9),
  ],
  ["an import of a neighbour's Backup", '2 2x 4', (s) => s.wait(1).nights(1, {}, { imported: AT }).nights(2)],
])('after %s, daily=1 leaves the days %s', (_title, days, story) => {
  expect(story(new Series({ retention: 'daily=1' })).expire().days).toBe(days);
});

test('Backups expire oldest first', () => {
  const series = new Series({ retention: 'daily=1' }).nights(4);
  expect(series.judge().expired.map(({ key }) => series.label(key.name))).toEqual(['1', '2', '3']);
});

const JUDGING = [
  ['a missing file', 'lost', (s) => s.nights(1, LOST)],
  ['a failed test', 'failed-test', (s) => s.nights(1, FAILED)],
  ['a restore', 'undo', (s) => s.undo(EMPTY)],
  ['a restore that failed halfway', 'half-restored', (s) => s.restore(0, 'Failed').nights(1)],
  ['a halving', 'after-loss', (s) => s.nights(1, HALVED)],
  ['a rebuild', 'after-rebuild', (s) => s.rebuild().nights(1)],
  ['a much larger undo Backup', 'good', (s) => s.undo({ ...BOTH, size: 9e6 }).nights(1)],
];

const NEAR_MISSES = [
  ['a fall to exactly half', 'good', (s) => sizes(s, 200)],
  ['a fall to just under half', 'after-loss', (s) => sizes(s, 199)],
  ['a fall from 1,023 bytes', 'good', (s) => s.accept().nights(1, { size: 1023 }).nights(1, { size: 1 })],
  [
    'a fall from 1,024 bytes',
    'after-loss',
    (s) => s.accept().nights(1, { size: 1024 }).nights(1, { size: 1 }),
  ],
  [
    'a halving that is accepted at the exact time',
    'good',
    (s) => s.nights(1, HALVED).accept('2027-03-01T03:00:00Z'),
  ],
  [
    'a dropped database that is accepted at the exact time',
    'good',
    (s) => s.nights(1, BOTH).nights(1).accept('2027-03-02T03:00:00Z'),
  ],
  ['a dropped database after the accepted time', 'after-loss', (s) => s.accept().nights(1, BOTH).nights(1)],
  [
    'a dropped database that a later Backup excludes',
    'good',
    (s) =>
      s
        .nights(1, BOTH)
        .nights(1)
        .nights(1, { contents: { databases: ['orders'], excluded: ['database wiki'] } }),
  ],
  [
    'a rebuild that is accepted at the exact time',
    'good',
    (s) => s.rebuild().nights(1).accept('2027-03-01T03:00:00Z'),
  ],
  [
    'a rebuild and an accepted time in the future',
    'after-rebuild',
    (s) => s.rebuild().nights(1).accept('2099-01-01T00:00:00Z'),
  ],
  [
    'a rebuild and an unfinished restore',
    'after-rebuild',
    (s) => s.rebuild().restore(0, 'Running').nights(1),
  ],
  [
    'a rebuild and a restore of an own Backup',
    'after-rebuild',
    (s) => s.rebuild().nights(1).restore(1).nights(1),
  ],
  [
    'a halving and a dropped database that is not excluded',
    'after-loss',
    (s) =>
      s
        .nights(1, BOTH)
        .nights(1, HALVED)
        .nights(1, { ...BOTH, ...HALVED }),
  ],
  [
    "a halving of a neighbour's data",
    'after-loss',
    (s) =>
      s
        .nights(1, { writer: 'a' }, { writer: 'b', imported: AT })
        .nights(1, { writer: 'a' }, { writer: 'b', imported: AT, ...HALVED }),
  ],
  ['a rebuild and a halving', 'after-loss', (s) => s.rebuild().nights(1, HALVED)],
  [
    'two restores since a rebuild, one on each side',
    'good',
    (s) => s.rebuild().restore(0).nights(1).restore(0),
  ],
  ['an import that is newer than an own Backup', 'good', (s) => s.nights(1, { imported: AT }).nights(1)],
  ['a failed and then a successful restore', 'good', (s) => s.restore(0, 'Failed').restore(0).nights(1)],
  [
    'a successful and then a failed restore',
    'half-restored',
    (s) => s.restore(0).restore(0, 'Failed').nights(1),
  ],
  [
    'a restore that failed before its start',
    'good',
    (s) => s.restore(0, 'Failed').patch(s.restores[0], 'status', { startedAt: undefined }).nights(1),
  ],
  [
    'a failed restore of a deleted Backup',
    'half-restored',
    (s) => s.restore(0, 'Failed', { backupRef: { name: 'db-1' } }).nights(1),
  ],
  [
    "a failed restore of another Plan's deleted Backup",
    'good',
    (s) => s.restore(0, 'Failed', { backupRef: { name: 'wiki-1' } }).nights(1),
  ],
  [
    'a failed restore of a Backup with a free name',
    'half-restored',
    (s) => s.manual({}, 'release').restore(1, 'Failed').nights(1),
  ],
  [
    'a file that is present again',
    'good',
    (s) => s.nights(1, { 'artifact-state': JSON.stringify({ state: 'Present', at: AT }) }),
  ],
  ['a missing file and a failed test', 'lost', (s) => s.nights(1, { ...LOST, ...FAILED })],
];

test.each([...JUDGING, ...NEAR_MISSES])(
  'after %s, the newest Backup has the verdict %s',
  (_title, verdict, story) => {
    expect(story(new Series().nights(1)).judge().verdicts[0].verdict).toBe(verdict);
  },
);

test('the tables have a row for each reason and each verdict', () => {
  const reasons = KEEPING.flatMap(([, , expected]) => expected.match(/(?<=[:,])[a-z-]+/g));
  expect(new Set(reasons)).toEqual(new Set(Object.keys(KEEP_REASONS)));
  expect(JUDGING.map(([, verdict]) => verdict)).toEqual(VERDICTS);
});

test('with any sizes, no deletion adds a loss, makes one severe, opens one again or ends a reported one', async () => {
  const rules = fc.constantFrom('latest=1', 'weekly=4', 'daily=2,monthly=12');
  const factor = fc.constantFrom(0.05, 0.3, 0.55, 0.55, 0.8, 1, 1.3, 1.9, 4, 20);
  const nights = fc.array(fc.tuple(factor, fc.nat(6), fc.nat(3)), { minLength: 40, maxLength: 40 });
  const lossesOf = (series) =>
    series.judge().losses.map((one) => `${one.last.key.name} ${one.isSevere} ${one.isOpen}`);
  let deletions = 0;
  const property = fc.property(rules, nights, (retention, story) => {
    const series = new Series({ retention });
    let size = 1e7;
    for (const [change, pause, budget] of story) {
      size = Math.min(1e12, Math.max(2000, Math.round(size * change)));
      series.wait(pause).nights(1, { size });
      const [losses, findings] = [lossesOf(series), series.findings()];
      const deleted = series.judge().expired.slice(0, budget);
      series.backups = series.backups.filter((one) => !deleted.some(({ object }) => object === one));
      deletions += deleted.length;
      expect(losses).toEqual(expect.arrayContaining(lossesOf(series)));
      expect(series.findings()).toEqual(findings);
    }
  });
  await fc.assert(property, { numRuns: 25 });
  expect(deletions).toBeGreaterThan(100);
});

const keptFor = (series: Series) => series.judge().verdicts.map((one) => one.keptFor.join());

test('the first Backup after a rename is kept for a dip', () => {
  const series = new Series({ retention: 'latest=1' }).nights(1).retarget({ name: 'new' }).nights(2, HALVED);
  expect(keptFor(series)).toEqual(['latest', 'dip']);
});

test('after a rebuild, a restored undo Backup stays as long as an inherited one does', () => {
  const series = new Series({ retention: 'latest=1' }).nights(1).undo().rebuild().restore(-1).own().nights(9);
  expect(keptFor(series).at(-2)).toBe('comparison');
});

test('a failed test without a message is an objection', () => {
  const verification = JSON.stringify({ result: 'Failed', requestedAt: AT, completedAt: AT });
  expect(new Series().nights(1, { verification }).judge().verdicts[0].objection).toBe(
    'failed its restore test',
  );
});

test('without its Plan, a loss is found and nothing expires', () => {
  const { backups, input } = new Series({ retention: 'latest=1' }).nights(3).nights(1, EMPTY);
  expect(judgeApplications(backups, undefined, input)).toMatchObject([
    { losses: [{ isOpen: true }], expired: [] },
  ]);
});

test('a Plan without Backups has none that expire', () => {
  const { plan, input } = new Series({ retention: 'latest=1' });
  expect(expiredBackups(plan, input)).toEqual([]);
});
