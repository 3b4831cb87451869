import { expect, test } from 'vitest';
import { safeDeletions } from '#backups/retention/thinning.ts';
import { Series } from '#test/backups/support/series.ts';

function deletableDays(series, days) {
  const { verdicts, losses } = series.judge();
  const backups = verdicts.map(({ backup }) => backup);
  const dayOf = ({ key }) => Number(series.label(key.name));
  const candidates = backups.filter((one) => days.includes(dayOf(one)));
  return safeDeletions(candidates, backups, losses, { now: series.now, acceptedUntil: 0 }).map(dayOf);
}

test.each([
  [[100, 70, 50], [2], [2]],
  [[100, 70, 45], [2], []],
  [[100, 70, null, 45], [2], []],
  [[100, null, 70, 45], [2, 3], [2]],
  [
    [100, 70, 45, 60],
    [2, 3],
    [3, 2],
  ],
  [[100, 40, 30], [2], [2]],
  [[100, 40, 9], [2], []],
  [[100, 40, 100, 100], [3], []],
  [[100, 5, 100, 100], [3], [3]],
  [[100, 5, 60, 40], [3], []],
  [
    [100, 5, 60, 40],
    [1, 3],
    [1, 3],
  ],
  [
    [100, 40, 100, 100],
    [2, 3],
    [2, 3],
  ],
  [[100, 5, 60, 55, 40], [3, 4], [3]],
])('with the nightly sizes %j, of the expired days %j, %j can be deleted', (megabytes, expired, expected) => {
  const series = new Series();
  for (const size of megabytes) series.nights(1, { size: size && size * 1e6 });
  expect(deletableDays(series, expired)).toEqual(expected);
});

test('a Backup between the losses of two databases stays', () => {
  const series = new Series();
  for (const databases of [['a', 'b', 'c'], ['a', 'b'], ['a']]) series.nights(1, { contents: { databases } });
  expect(deletableDays(series, [2])).toEqual([]);
});
