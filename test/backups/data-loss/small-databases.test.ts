import { describe, expect, test } from 'vitest';
import { survivalOf } from '#backups/restore/survival.ts';
import { ROW_COUNTS, withRows } from '#test/backups/support/row-counts.ts';
import { Series } from '#test/backups/support/series.ts';

function changeOf(...nights: object[]): string {
  const series = new Series();
  for (const fields of nights) series.nights(1, fields);
  const open = series.judge().losses.filter(({ isOpen }) => isOpen);
  return open.length === 0 ? 'none' : open.some(({ isSevere }) => isSevere) ? 'loss' : 'dip';
}

function survivalAfter(...nights: object[]): string {
  const series = new Series();
  for (const fields of nights) series.nights(1, fields);
  const [current, earlier] = series.judge().verdicts.map(({ backup }) => backup);
  return survivalOf(earlier, current).verdict;
}

describe('a database of three tables', () => {
  const state = (rows: number[], identity?: string, size = 9000) =>
    withRows({ notes: rows }, size, { identity });
  const FULL = state([200, 30, 5], '1');

  test.each([
    ['loses its volume', state([5], '2'), 'loss', 'unknown'],
    ['loses its volume and most of its size', state([5], '2', 4000), 'loss', 'lost'],
    ['drains in its directory', state([5], '1'), 'none', 'unknown'],
    ['drains, and has no identity', state([5]), 'none', 'unknown'],
    ['gets a major upgrade', state([200, 30, 5], '2'), 'none', 'survived'],
  ])('that %s', (_, later, change, survival) => {
    expect([changeOf(FULL, later), survivalAfter(FULL, later)]).toEqual([change, survival]);
  });

  test('is lost until its rows are back', () => {
    expect(changeOf(FULL, state([5], '2'), state([6, 1], '2'))).toBe('loss');
    expect(changeOf(FULL, state([5], '2'), state([200, 30, 5], '2'))).toBe('none');
  });

  test("a real application's harmless change is rarely a loss even in a new directory, and never overwritten", () => {
    const pairs = Object.values(ROW_COUNTS).flatMap((states) =>
      Object.keys(states)
        .filter((name) => name.includes('+'))
        .map((name) =>
          [name.replace(/\+[^+]*$/, ''), name].map((one, index) =>
            state(Object.values(states[one]), `${index}`),
          ),
        ),
    );
    expect(pairs.filter((pair) => changeOf(...pair) !== 'none')).toHaveLength(2);
    expect(pairs.filter((pair) => survivalAfter(...pair) === 'lost')).toEqual([]);
  });
});

describe('a SQLite file', () => {
  const file = (size: number, liveBytes: number | undefined, rows = [200, 30, 5], more = {}) =>
    withRows({ 'app.db': rows }, size, { liveBytes, ...more });
  const FULL = file(900_000, 80_000);
  const WITH_INDEX = { unchecked: ['The integrity check skipped search.'] };

  test.each([
    ['is vacuumed', FULL, file(40_000, 81_000), 'none', 'survived'],
    ['loses nearly all rows of one table', FULL, file(900_000, 2000, [30, 5, 1]), 'loss', 'unknown'],
    ['starts empty', FULL, file(20_000, 40, [5]), 'loss', 'lost'],
    ['has under 1 KiB of values, and starts empty', file(20_000, 900), file(20_000, 40, [5]), 'none', 'lost'],
    ['is vacuumed during the upgrade', file(900_000, undefined), file(40_000, 30_000), 'none', 'survived'],
    [
      'has a search index that 0.11.0 has counted',
      file(900_000, undefined, [200, 200, 200, 200, 30, 5, 1], WITH_INDEX),
      file(900_000, 80_000, [200, 5], WITH_INDEX),
      'none',
      'unknown',
    ],
  ])('that %s', (_, earlier, later, change, survival) => {
    expect([changeOf(earlier, later), survivalAfter(earlier, later)]).toEqual([change, survival]);
  });

  test('stays lost after the upgrade, until its size is back', () => {
    const before = [file(900_000, undefined), file(20_000, undefined, [5])];
    expect(changeOf(...before, file(20_000, 40, [5]))).toBe('loss');
    expect(changeOf(...before, file(20_000, 40, [5]), FULL)).toBe('none');
  });

  test('whose queue drains every week is quiet for a year after its first week, until its other rows go', () => {
    const series = new Series({ retention: 'daily=2,monthly=12' });
    const lossesAfter = (liveBytes: number) =>
      series
        .nights(1, file(9e6, liveBytes))
        .expire()
        .judge()
        .losses.filter(({ isOpen }) => isOpen);
    const alarms = Array.from({ length: 365 }, (_, day) => lossesAfter(50_000 + (day % 7) * 1e6).length);
    expect(alarms.filter(Boolean)).toEqual([]);
    expect(lossesAfter(4000)).toMatchObject([{ kind: 'size', isSevere: true }]);
  });
});
