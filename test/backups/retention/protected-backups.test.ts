import { expect, test } from 'vitest';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { backupsInUse, isPinnedBackup, replacementsOf } from '#backups/retention/protected-backups.ts';
import { backupJob, inputOf, restoreJob } from '#test/backups/driver/support/given.ts';
import { AT, FAILED, LOST, PASSED, Series, TERMINATING } from '#test/backups/support/series.ts';

const GOOD = {};
const IMPORTED = { imported: AT };
const ELSEWHERE = { strategy: 'postgres-volume' };

function replacements(series, index) {
  const points = series.backups.map(restorePointOf);
  const kept = points.toSpliced(index, 1).reverse();
  return replacementsOf(points[index], kept)
    .map(({ key }) => series.label(key.name))
    .join(' ');
}

test.each([
  ['three later ones', '5 3', [GOOD, GOOD, GOOD, GOOD, GOOD]],
  ['two later passed tests', '6 5 3', [GOOD, GOOD, GOOD, PASSED, PASSED, GOOD]],
  ['a next one that failed its test', '5 4', [GOOD, GOOD, FAILED, GOOD, GOOD]],
  ['a next one in another storage', '4', [GOOD, GOOD, ELSEWHERE, GOOD]],
  ['only an earlier one', '', [GOOD, GOOD]],
  ['a later lost one', '', [GOOD, GOOD, LOST]],
  ['a later failed test', '', [GOOD, GOOD, FAILED]],
  ['a later imported one', '', [GOOD, GOOD, IMPORTED]],
  ['missing files and an earlier good one', '1', [GOOD, LOST]],
  ['a failed test and an earlier good one', '1', [GOOD, FAILED, FAILED]],
  ['only failed tests', '3', [FAILED, FAILED, FAILED]],
  ['only lost ones', '', [LOST, LOST, LOST]],
])('with %s, the Backup of day 2 is replaced by the days "%s"', (_title, days, nights) => {
  const series = new Series();
  for (const fields of nights) series.nights(1, fields);
  expect(replacements(series, 1)).toBe(days);
});

test('an undo Backup replaces only another undo Backup', () => {
  const series = new Series().nights(1).undo().undo();
  expect([replacements(series, 0), replacements(series, 1)]).toEqual(['', '1m']);
});

test.each([
  ['a new RestoreJob', ['nightly-1'], restoreJob()],
  ['a RestoreJob in an unknown phase', ['nightly-1'], restoreJob({ phase: 'Paused' })],
  ['a terminating RestoreJob', ['nightly-1'], restoreJob({ phase: 'Running' }, { metadata: TERMINATING })],
  ['a terminating BackupJob', ['nightly-1'], backupJob({ phase: 'Running' }, { metadata: TERMINATING })],
  ['a BackupJob in an unknown phase', ['nightly-1'], backupJob({ phase: 'Paused' })],
  ['a RestoreJob in another namespace', [], restoreJob({}, { metadata: { namespace: 'books' } })],
  ['a failed RestoreJob', [], restoreJob({ phase: 'Failed' })],
  ['a running BackupJob', ['nightly-1'], backupJob({ phase: 'Running' })],
  ['a succeeded BackupJob', [], backupJob({ phase: 'Succeeded' })],
  [
    'the BackupJob of an undo Backup',
    ['nightly-1', 'old'],
    backupJob({}, { metadata: { annotations: { 'minutehand.dev/chosen-backup': 'old' } } }),
  ],
])('%s uses the Backups %j', (_title, names, order) => {
  expect([...backupsInUse(inputOf({ objects: [order] }).referents, 'shop')]).toEqual(names);
});

test.each([
  ['minutehand.dev/pinned', 'yes', true],
  ['minutehand.dev/pinned', 'false', false],
  ['minutehand.dev/keep', 'true', true],
  ['minutehand.dev/pin', 'true', true],
  ['minutehand.dev/pnned', 'true', true],
  ['minutehand.io/pinned', 'true', true],
  ['example.org/pinned', 'true', false],
])('the annotation or label %s: %s pins a Backup: %s', (key, value, expected) => {
  for (const part of ['annotations', 'labels'])
    expect(isPinnedBackup({ metadata: { [part]: { [key]: value } } })).toBe(expected);
});
