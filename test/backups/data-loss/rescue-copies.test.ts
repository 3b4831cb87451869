import { expect, test } from 'vitest';
import { COPIED_AT_ANNOTATION } from '#backups/api/annotations.ts';
import { recordedRestores } from '#backups/restore/past-restores.ts';
import { keyOf } from '#core/object/key.ts';
import { restoreJob } from '#test/backups/driver/support/given.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { withRows } from '#test/backups/support/row-counts.ts';
import { Series } from '#test/backups/support/series.ts';

const ROWS = [300, 40, 30, 8, 5, 3];
const ALONE = withRows({ shop: ROWS, reports: ROWS });
const beside = (name: string, rows = ROWS) => withRows({ shop: ROWS, reports: ROWS, [name]: rows }, 900_000);

/** Restores the first Backup, and returns the Plan after these nights. */
function after(key: string, into: string, ...periods: [nights: number, fields: object][]): Series {
  const series = new Series({ retention: 'daily=2,weekly=4' }).nights(1, ALONE);
  series.backups[0].metadata.annotations[`minutehand.dev/${key}`] = series.wait(0.5).time + into;
  for (const [nights, fields] of periods)
    for (let night = 0; night < nights; night++) series.nights(1, fields).expire();
  return series;
}

test.each([
  ['a copy after one night', 'copied-at', '/shop_copy', 'shop_copy', 1, []],
  ['a copy after eight nights', 'copied-at', '/shop_copy', 'shop_copy', 8, []],
  ['a copy after nine nights', 'copied-at', '/shop_copy', 'shop_copy', 9, ['size', 'database']],
  ['another new database', 'copied-at', '/shop_copy', 'wiki', 1, ['size', 'database']],
  ['what an undo has rejected', 'restored-at', '', 'shop_rejected', 3, []],
  ['such a name without a restore', 'notes', '', 'shop_rejected', 3, ['size', 'database']],
])('dropping %s', (_, key, into, name, nights, kinds) => {
  const series = after(key, into, [nights, beside(name)], [40, ALONE]);
  expect(series.judge().losses.map(({ kind }) => kind)).toEqual(kinds);
});

test('a tick records a restore under another name on its Backup, and not as a restore of the application', async () => {
  const site = await new BackupCluster().days(1);
  const spec = {
    backupRef: { name: nameOf(site.first('Backup')) },
    options: { parameters: { into: 'a,b' } },
  };
  site.store.edit(keyOf(site.first('JobBackupStrategy')), (one) => ({
    ...one,
    spec: { ...one.spec, overridableParameters: ['into'] },
  }));
  site.put(restoreJob({}, { spec }));
  await site.settle();
  expect(recordedRestores(site.first('Backup'), COPIED_AT_ANNOTATION)).toMatchObject([{ database: 'a,b' }]);
  expect(recordedRestores(site.first('Backup'))).toEqual([]);
});

test('emptying a copy is no loss', () => {
  const series = after('copied-at', '/copy', [2, beside('copy')], [1, beside('copy', [])]);
  expect(series.judge().losses).toEqual([]);
});

test('a database that the restored Backup has itself is no copy', () => {
  const series = after('copied-at', '/reports', [1, ALONE], [1, withRows({ shop: ROWS })]);
  expect(series.judge().losses).toMatchObject([{ database: 'reports' }]);
});
