import { expect, test } from 'vitest';
import { isInSample } from './sample.ts';

/** The names of the tests that each seed selects, in a file whose tests are in two suites. */
function selected(path: string, names: string[], seeds: number[]) {
  const file = { type: 'suite', name: `test/${path}.test.ts`, tasks: [] };
  const tests = names.map((name) => ({ type: 'test', name, file }));
  file.tasks.push({ type: 'suite', tasks: tests.slice(0, 2) }, { type: 'suite', tasks: tests.slice(2) });
  return seeds.map((seed) => tests.filter((one) => isInSample(one, seed)).map(({ name }) => name));
}

test('in a sampled file, consecutive seeds select each test once, and the round trip always', () => {
  expect(selected('system/strategies/contract/redis.slow', ['a', 'b', '1, 3, 4: c', 'd'], [0, 1, 2])).toEqual(
    [['a', '1, 3, 4: c', 'd'], ['b', '1, 3, 4: c'], ['1, 3, 4: c']],
  );
});

test('in another file, a sample has every test', () => {
  expect(selected('compatibility/backups.slow', ['a', 'b', 'c'], [1])).toEqual([['a', 'b', 'c']]);
});
