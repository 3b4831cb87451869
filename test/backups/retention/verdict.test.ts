import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KEEP_REASONS, VERDICTS } from '#backups/retention/verdict-codes.ts';
import { AT, FAILED, LOST, PASSED, Series } from '#test/backups/support/series.ts';

const EMPTY = { size: 10_000 };
const HALVED = { size: 150_000 };
const BOTH = { contents: { databases: ['orders', 'wiki'] } };
const PREVIEW = { size: 900_000, contents: { databases: ['orders', 'pr_7'] } };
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
  ['a pin', 'daily=1', '2:daily 3:pinned', (s) => s.nights(2).nights(1, { pinned: 'true' })],
  [
    'a renamed Plan',
    'daily=1',
    '1:imported 3:daily',
    (s) => s.nights(1, { imported: AT, 'owner-uid': 'a' }).nights(2),
  ],
  ['a running restore', 'daily=2', '1:in-use 4:daily 5:daily', (s) => s.nights(5).restore(0, 'Running')],
  ['a running test', 'daily=1', '1:in-use 3:daily', (s) => s.nights(1, { 'verify-request': AT }).nights(2)],
  ['a passed test', 'daily=2', '1:tested 4:daily 5:daily', (s) => s.nights(1, PASSED).nights(4)],
  [
    'a failed weekly test',
    'daily=1',
    '1:tested 3:daily',
    (s) => s.annotate({ verify: '@weekly' }).nights(1, FAILED).nights(2),
  ],
  ['two failed tests', 'daily=1', '1:daily 3:daily', (s) => s.nights(1).nights(2, FAILED)],
  ['two warnings', 'daily=1', '1:no-warning 3:daily', (s) => s.nights(1).nights(2, { warnings: 'Stale.' })],
  [
    'three manual backups',
    'daily=7,monthly=1',
    '1:daily,monthly 1m:manual 1m:manual 1m:daily,monthly,manual',
    (s) => s.nights(1).manual().manual().manual(),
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

const JUDGING = [
  ['a missing file', 'lost', (s) => s.nights(1, LOST)],
  ['a failed test', 'failed-test', (s) => s.nights(1, FAILED)],
  ['--backup-first', 'undo', (s) => s.undo(EMPTY)],
  ['a restore that failed halfway', 'half-restored', (s) => s.restore(0, 'Failed').nights(1)],
  ['a halving', 'after-loss', (s) => s.nights(1, HALVED)],
  ['a rebuild', 'after-rebuild', (s) => s.rebuild().nights(1)],
  ['a much larger undo Backup', 'good', (s) => s.undo({ ...BOTH, size: 9e6 }).nights(1)],
];

test.each(JUDGING)('after %s, the newest Backup has the verdict %s', (_title, verdict, story) => {
  expect(story(new Series().nights(1)).judge().verdicts[0].verdict).toBe(verdict);
});

test('the tables have a row for each reason and each verdict', () => {
  const reasons = KEEPING.flatMap(([, , expected]) => expected.match(/(?<=[:,])[a-z-]+/g));
  expect(new Set(reasons)).toEqual(new Set(Object.keys(KEEP_REASONS)));
  expect(JUDGING.map(([, verdict]) => verdict)).toEqual(VERDICTS);
});

test('with any sizes, no deletion adds a loss, makes one severe, opens one again or ends a reported one', () => {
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
  fc.assert(property, { numRuns: 25 });
  expect(deletions).toBeGreaterThan(100);
});
