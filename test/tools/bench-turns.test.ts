import { expect, test } from 'vitest';
import { median } from '#tools/bench/section.ts';
import { takeTurns } from '#tools/bench/turns.ts';

test('three subjects in two rounds get their own samples, in the order of the rounds', async () => {
  expect(await takeTurns(['a', 'b', 'c'], 2, (subject, round) => `${subject}${round}`)).toEqual([
    ['a', ['a0', 'a1']],
    ['b', ['b0', 'b1']],
    ['c', ['c0', 'c1']],
  ]);
});

test('in 20 rounds, each of two builds runs first ten times', async () => {
  let turn = 0;
  const results = await takeTurns(['new', 'old'], 20, () => turn++ % 2 === 0);
  expect(results.map(([, wasFirst]) => wasFirst.filter(Boolean).length)).toEqual([10, 10]);
});

test.each([3, 4, 5, 6])(
  'a server that slows one run in %i changes the median of neither build',
  async (period) => {
    let turn = 0;
    const results = await takeTurns(['new', 'old'], 20, () => (turn++ % period === 0 ? 2000 : 1000));
    expect(results.map(([, times]) => median(times))).toEqual([1000, 1000]);
  },
);
