import { expect, test } from 'vitest';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { liveOtherWriter } from '#backups/storage/other-writer.ts';
import { concurrentWriters, writerIdOf } from '#backups/storage/writers.ts';
import { AT, Series } from '#test/backups/support/series.ts';
import { at } from '#test/support/given-tick.ts';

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

test.each([
  [0, 2],
  [1, 0],
])('manual Backups of two clusters that are %i s apart show %i concurrent writers', (seconds, count) => {
  const series = new Series().manual({ writer: 'a' });
  series.now += seconds;
  series.add('other', { writer: 'b' });
  expect(concurrentWriters(series.backups.map(restorePointOf)).size).toBe(count);
});

test("a newer strategy does not change the cluster's writer ID", () => {
  const older = { metadata: { name: 'b', uid: 'one', creationTimestamp: '2027-01-01T00:00:00Z' } };
  const newer = { metadata: { name: 'a', uid: 'two', creationTimestamp: '2027-01-02T00:00:00Z' } };
  expect(writerIdOf([older])).toMatch(/^[0-9a-f]{8}$/);
  expect(writerIdOf([newer, older])).toBe(writerIdOf([older]));
});

test.each([
  [2 * 86_400 - 1, 'b'],
  [2 * 86_400, undefined],
])('%i s after its last Backup, the other live writer is %s', (age, expected) => {
  const [object] = new Series().nights(1, {
    'other-writer': JSON.stringify({ id: 'b', name: '', at: AT }),
  }).backups;
  expect(liveOtherWriter(object, at(AT) + age)?.id).toBe(expected);
});

test('the imported Backups of two concurrent writers are not compared with each other', () => {
  const series = new Series().nights(
    2,
    { writer: 'a', imported: AT },
    { writer: 'b', imported: AT, size: 10_000 },
  );
  expect(series.judge().losses).toEqual([]);
});
