import { expect, test } from 'vitest';
import { chooseBackup } from '#backups/restore/restore-choice.ts';
import { AT, FAILED, LOST, OTHER_DRIVER, PASSED, Series, TERMINATING } from '#test/backups/support/series.ts';

const EMPTY = { size: 10_000 };
const MIGRATED = { size: 260_000, writer: 'new' };
const PRODUCTION = { writer: 'production' };
const STAGING = { writer: 'staging', size: 300_000 };
const BOTH = { parameters: { databases: 'orders\nloans' }, contents: { databases: ['orders', 'loans'] } };
const ONE = { ...BOTH, ...EMPTY, contents: { databases: ['orders'], missing: ['no database loans'] } };
const shared = (s) =>
  s
    .nights(2, PRODUCTION, STAGING)
    .rebuild()
    .nights(1, MIGRATED, { ...STAGING, imported: AT, recovered: AT });
const thenOtherDriver = (s) => s.nights(2).patchNewest('spec', OTHER_DRIVER);
const noon = (day) => ({ before: Date.parse(`2027-03-0${day}T12:00:00Z`) / 1000 });

test.each([
  ['three good nights', 'takes 3', (s) => s.nights(3)],
  ['a time before the last night', 'takes 2', (s) => s.nights(3), noon(2)],
  ['a manual backup', 'takes 2m', (s) => s.nights(2).manual()],
  [
    'a failed test and a lost artifact',
    'offers 1 2, not 3',
    (s) => s.nights(1).nights(1, FAILED).nights(1, LOST),
  ],
  ['two lost artifacts', 'takes 1, not 3 2', (s) => s.nights(1).nights(2, LOST)],
  ['a failed test after a passed one', 'takes 1, not 2', (s) => s.nights(1, PASSED).nights(1, FAILED)],
  ['a failed test after an untested Backup', 'offers 1 2', (s) => s.nights(1).nights(1, FAILED)],
  ['two failed tests after a passed one', 'offers 1 3, not 2', (s) => s.nights(1, PASSED).nights(2, FAILED)],
  [
    'a failed test three weeks after a passed one',
    'offers 1 22',
    (s) => s.nights(1, PASSED).wait(20).nights(1, FAILED),
  ],
  ['a collapse after a passed test', 'offers 1 2', (s) => s.nights(1, PASSED).nights(1, EMPTY)],
  [
    'passed tests since a restore failed halfway',
    'offers 1 3, not 2',
    (s) => s.nights(1, PASSED).restore(0, 'Failed').nights(2, PASSED),
  ],
  ['an undo Backup', 'takes 2, not 2m', (s) => s.nights(2).undo()],
  ['an imported undo Backup', 'takes 2, not 2m', (s) => s.nights(2).undo(EMPTY).rebuild()],
  [
    'the exact time of the last night',
    'takes 2',
    (s) => s.nights(3),
    { before: Date.parse('2027-03-03T03:00:00Z') / 1000 },
  ],
  [
    'two restores, the later of an older Backup',
    'offers 5 3',
    (s) => s.nights(2).restore(1).nights(3).restore(2),
  ],
  ['only failed tests', 'takes none, not 2 1', (s) => s.nights(2, FAILED)],
  ['a Backup that is being deleted', 'takes 1, not 2', (s) => s.nights(1).nights(1, { deleting: AT })],
  ['a terminating Backup', 'takes 1, not 2', (s) => s.nights(2).patchNewest('metadata', TERMINATING)],
  [
    'a time before a Backup that is being deleted',
    'takes 1',
    (s) => s.nights(1).nights(1, { deleting: AT }),
    noon(1),
  ],
  ['a Backup in the future', 'takes 1, not 2', (s) => s.nights(2).wait(-0.5)],
  ["only an earlier application's Backup", 'takes none, not 1', (s) => s.nights(1).retarget({ name: 'new' })],
  ["another driver's Backup", 'takes 2', thenOtherDriver],
  [
    "another driver's failed Backup",
    'takes 1, not 2',
    (s) => thenOtherDriver(s).patchNewest('status', { phase: 'Failed' }),
  ],
  [
    "another driver's terminating Backup",
    'takes 1, not 2',
    (s) => thenOtherDriver(s).patchNewest('metadata', TERMINATING),
  ],
  [
    "another driver's pending Backup",
    'takes 1, not 2',
    (s) => thenOtherDriver(s).patchNewest('status', { phase: 'Pending' }),
  ],
  ["another driver's Backup in the future", 'takes 1, not 2', (s) => thenOtherDriver(s).wait(-0.5)],
  [
    'an incomplete Backup',
    'offers 2 1',
    (s) => s.nights(1).nights(1, { contents: { missing: ['table loans'] } }),
  ],
  ['only incomplete Backups', 'takes 2', (s) => s.nights(2, { contents: { missing: ['table loans'] } })],
  ['a time, and a restore of an older Backup', 'takes 2', (s) => s.nights(3).restore(0), noon(2)],
  [
    'a repaired collapse after a passed test',
    'takes 1, not 2',
    (s) => s.nights(1, PASSED).nights(1, EMPTY).restore(0),
  ],
  [
    'a collapse that failed its test after a passed one',
    'takes 1, not 2',
    (s) => s.nights(1, PASSED).nights(1, { ...EMPTY, ...FAILED }),
  ],
  [
    'two lost databases after a passed test, of which one was restored',
    'offers 1 2',
    (s) =>
      s
        .nights(1, { ...PASSED, contents: { databases: ['orders', 'loans', 'wiki'] } })
        .nights(1)
        .restore(0, 'Succeeded', { options: { parameters: { database: 'wiki' } } }),
  ],
  [
    "a successor's failed test",
    'offers 1 2',
    (s) => s.nights(1, PRODUCTION).nights(1, { ...MIGRATED, ...FAILED }),
  ],
  ['a restore that failed halfway', 'offers 2 3', (s) => s.nights(2).restore(1, 'Failed').nights(1)],
  ['a safety backup and a restore', 'offers 2m 2', (s) => s.nights(2).manual().restore(1)],
  ['a night after such a restore', 'takes 3', (s) => s.nights(2).manual().restore(1).nights(1)],
  [
    'a lost database selected',
    'takes 1',
    (s) => s.nights(1, { contents: { databases: ['orders', 'loans'] } }).nights(1),
    { database: 'loans' },
  ],
  ['a collapse', 'offers 2 4, not 3', (s) => s.nights(2).nights(2, EMPTY)],
  ['a time before a collapse', 'takes 2', (s) => s.nights(2).nights(2, EMPTY), noon(2)],
  ['an accepted collapse', 'takes 4', (s) => s.nights(2).nights(2, EMPTY).accept()],
  ['a collapse that was repaired', 'offers 2 3', (s) => s.nights(2).nights(1, EMPTY).restore(1)],
  [
    'a lost database',
    'offers 1 2',
    (s) => s.nights(1, { contents: { databases: ['orders', 'loans'] } }).nights(1),
  ],
  [
    'a stale replica',
    'offers 2 1',
    (s) => s.nights(1).nights(1, { contents: { stale: ['It is a week behind.'] } }),
  ],
  ['a lost database that the Plan names', 'takes 1, not 3 2', (s) => s.nights(1, BOTH).nights(2, ONE)],
  ['the same for nine days', 'offers 1 10', (s) => s.nights(1, BOTH).wait(8).nights(1, ONE)],
  ['a named database that never existed', 'takes 2', (s) => s.nights(2, ONE)],
  ['a rebuild', 'takes 2, not 4 3', (s) => s.nights(2).rebuild().nights(2, MIGRATED)],
  [
    'a rebuild with a Backup eight days later',
    'takes 2, not 10',
    (s) => s.nights(2).rebuild().wait(7).nights(1),
  ],
  ['a rebuild with a Backup nine days later', 'offers 2 11', (s) => s.nights(2).rebuild().wait(8).nights(1)],
  [
    'the loss of a cluster whose move was rehearsed',
    'takes 3',
    (s) =>
      s
        .nights(1, { writer: 'old' })
        .undo({ writer: 'new' })
        .nights(1, { writer: 'old' })
        .nights(1, { writer: 'new' })
        .rebuild(),
  ],
  [
    'a rebuild and a larger Backup that is lost',
    'takes 1, not 2',
    (s) =>
      s
        .nights(1)
        .rebuild()
        .nights(1, { size: 410_000, ...LOST }),
  ],
  [
    'a rebuild and a larger second Backup',
    'offers 1 3, not 2',
    (s) => s.nights(1).rebuild().nights(1).nights(1, { size: 410_000 }),
  ],
  [
    'a rebuild, a larger Backup and a restore',
    'takes 1, not 2',
    (s) => s.nights(1).rebuild().nights(1, { size: 410_000 }).restore(0),
  ],
  [
    'a rebuild and as much data, now stored with zstd',
    'takes 1, not 2',
    (s) =>
      s
        .nights(1, { 'data-bytes': '9000000' })
        .rebuild()
        .nights(1, { 'data-bytes': '9000000', contents: { compression: 'zstd' } }),
  ],
  [
    'an import with a writer and no rebuild',
    'takes 2',
    (s) => s.nights(1, { imported: AT, ...PRODUCTION }).nights(1, MIGRATED),
  ],
  ['a rebuild and --own', 'takes 2, not 3', (s) => s.nights(2).rebuild().own().nights(1, EMPTY)],
  [
    'a rebuild whose data has survived',
    'offers 2 3',
    (s) => s.nights(2).rebuild().nights(1, { size: 410_000 }),
  ],
  [
    'a rebuild whose data has survived and is now stored with zstd',
    'offers 2 3',
    (s) =>
      s
        .nights(2, { 'data-bytes': '9000000' })
        .rebuild()
        .nights(1, {
          size: 270_000,
          'data-bytes': '9100000',
          contents: { databases: ['orders'], compression: 'zstd' },
        }),
  ],
  [
    'a collapse before a rebuild',
    'offers 1 2, not 3',
    (s) => s.nights(1).nights(1, EMPTY).rebuild().nights(1, EMPTY),
  ],
  ['a night after a recovery', 'takes 4', (s) => s.nights(2).rebuild().nights(1, EMPTY).restore(1).nights(1)],
  [
    'a recovery with 0.5.0',
    'takes 2',
    (s) => s.nights(1, { imported: AT, 'restore.first': 'uid' }).nights(1),
  ],
  [
    'an import of 0.5.0 and no restore',
    'takes 1, not 2',
    (s) => s.nights(1, { imported: AT }).nights(1, MIGRATED),
  ],
  ['a renamed Plan', 'takes 2', (s) => s.nights(1, { imported: AT, 'owner-uid': 'uid' }).nights(1)],
  ['two writers', 'offers 3x 2 3', shared],
  [
    'a predecessor that is still writing',
    'offers 2x 2',
    (s) => s.nights(2, MIGRATED, { ...STAGING, imported: AT, recovered: AT }),
  ],
  ['an imported neighbour', 'takes 2, not 2x', (s) => s.nights(2, PRODUCTION, { ...STAGING, imported: AT })],
  ['one of two writers selected', 'takes 2', shared, PRODUCTION],
  ['one of two writers owned', 'takes 2, not 3x 3 2x', (s) => shared(s).own('production')],
  ['two writers without IDs', 'offers 2x 2', (s) => s.nights(2, {}, {}).rebuild()],
  [
    'two writers without IDs, of which one has continued',
    'offers 3 2x 2',
    (s) => s.nights(2, {}, {}).nights(1).rebuild(),
  ],
])('with %s, the choice %s', (_title, expected, story, filter = {}) => {
  const series = story(new Series());
  const { backup, candidates, passedOver } = chooseBackup(series.plan, series.input, filter);
  const days = (list) => list.map((one) => series.label(one.backup.key.name)).join(' ');
  const choice =
    candidates.length > 0 ? `offers ${days(candidates)}` : `takes ${backup ? days([{ backup }]) : 'none'}`;
  expect(passedOver.length > 0 ? `${choice}, not ${days(passedOver)}` : choice).toBe(expected);
});
