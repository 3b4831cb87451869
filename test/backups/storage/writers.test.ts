import { expect, test } from 'vitest';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { concurrentWriters } from '#backups/storage/writers.ts';
import { Series } from '#test/backups/support/series.ts';

test.each([
  ['a a b b', ''],
  ['a b a', 'a b'],
  ['a b a b c', 'a b'],
  ['a a+b b', 'a b'],
  ['a+a', ''],
])('nights that were written by "%s" show the concurrent writers "%s"', (nights, expected) => {
  const series = new Series();
  for (const night of nights.split(' ')) series.nights(1, ...night.split('+').map((writer) => ({ writer })));
  const points = series.backups.map(restorePointOf);
  for (const ordered of [points, points.toReversed()])
    expect([...concurrentWriters(ordered)].sort().join(' ')).toBe(expected);
});
