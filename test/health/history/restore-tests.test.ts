import { expect, test } from 'vitest';
import { packHistory, unpackHistory } from '#health/history/encoding.ts';
import { mergeHistories } from '#health/history/merge.ts';
import { fitPage } from '#health/history/page.ts';
import { toTestRecord, withTests } from '#health/history/restore-tests.ts';

const [HOUR, DAY] = [3600, 86_400];
const FIRST = 1_780_876_800;
const EMPTY = { uid: 'c791d630-2a10', version: '812', series: [] };

/** Every `failEvery`th test fails, each with its own cause. */
function testsOf(days: number, step: number, failEvery = Infinity) {
  return Array.from({ length: (days * DAY) / step }, (_, index) => {
    const requestedAt = FIRST + index * step;
    const outcome =
      (index + 1) % failEvery === 0
        ? { result: 'Failed', message: `row ${index}: ${'no such table '.repeat(12)}` }
        : { result: 'Passed', restoreSeconds: 95 };
    const backup = `orders-of-the-shop-in-production-${requestedAt / 60}`;
    return toTestRecord({ backup, requestedAt, completedAt: requestedAt + 130, ...outcome });
  });
}

function stored(tests, plans = 1) {
  const packed = packHistory({ ...EMPTY, tests });
  const ids = Array.from({ length: plans }, (_, index) => `backups.cozystack.io/Plan/shop/db-${index}`);
  return unpackHistory(fitPage(new Map(ids.map((id) => [id, packed]))).get(ids[0])).tests;
}

const total = (tests, wanted: string) =>
  tests.filter(({ result }) => result === wanted).reduce((sum, { count }) => sum + count, 0);

test.each([
  ['daily tests of one Plan', DAY, 1],
  ['weekly tests of 100 Plans', 7 * DAY, 100],
])('two quarters of %s are stored one by one', (_name, step, plans) => {
  const tests = testsOf(182, step, 25);
  expect(stored(tests, plans)).toEqual(tests);
});

test.each([200, 2, 1])(
  'a quarter of hourly tests, of which one in %i fails, counts each once',
  (failEvery) => {
    const all = testsOf(92, HOUR, failEvery);
    let tests = [];
    // The Backups of the last three days are seen again.
    for (let end = 24; end <= all.length; end += 24)
      tests = stored(withTests(tests, all.slice(Math.max(0, end - 72), end)));
    for (const result of ['Passed', 'Failed']) expect(total(tests, result)).toBe(total(all, result));
    expect(withTests(tests, all)).toBe(tests);
  },
);

test('rare failures among hourly tests keep their own records', () => {
  const all = testsOf(92, HOUR, 200);
  const isFailure = ({ result }) => result === 'Failed';
  expect(stored(all).filter(isFailure)).toEqual(all.filter(isFailure));
});

test('with 300 Plans on a page, the newest tests stay', () => {
  const all = testsOf(30, DAY);
  expect(stored(all, 300).slice(-5)).toEqual(all.slice(-5));
});

test('a test from over 184 days before the newest is dropped, and not added again', () => {
  const all = testsOf(200, DAY);
  const kept = withTests(undefined, all);
  expect(kept).toEqual(all.slice(-185));
  expect(withTests(kept, all)).toBe(kept);
});

test('overlapping ticks keep the tests that either saw', () => {
  const [a, b, c] = testsOf(3, DAY);
  expect(mergeHistories({ ...EMPTY, tests: [a, c] }, { ...EMPTY, tests: [a, b] }).tests).toEqual([a, b, c]);
});

test.each([[undefined], [[]]])(
  'with the doubts %j, tests follow the seven fields that 0.6.0 reads',
  (doubts) => {
    const history = { ...EMPTY, doubts, tests: testsOf(2, DAY, 2) };
    expect(packHistory(history).slice(0, 7)).toEqual([EMPTY.uid, '812', [], [], null, null, []]);
    expect(unpackHistory(packHistory(history))).toEqual(history);
  },
);
