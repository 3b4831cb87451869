import { describe, expect, test } from 'vitest';
import { type HistoryPool, runsOverHistoryLimit, runsPastTtl } from '#core/run/history.ts';
import type { Run } from '#core/run/phase.ts';
import { instant } from '#core/time/instant.ts';
import { runOf } from './run-of.ts';

function done(name: string, historyTime?: number, more: Partial<Run> = {}): Run {
  const age = historyTime === undefined ? {} : { historyTime: instant(historyTime) };
  return runOf(name, { phase: 'succeeded', ...age, ...more });
}

function names(runs: readonly Run[]): readonly string[] {
  return runs.map((run) => run.object.metadata.name);
}

const keepOne: readonly HistoryPool[] = [{ phases: ['succeeded', 'failed'], limit: 1 }];

/** Returns all permutations. */
function orders<T>(items: readonly T[]): readonly T[][] {
  if (items.length <= 1) return [[...items]];
  return items.flatMap((item, index) =>
    orders(items.toSpliced(index, 1)).map((rest): T[] => [item, ...rest]),
  );
}

describe('pruning finished runs beyond the history limit', () => {
  test.each<readonly [string, readonly Run[], readonly string[]]>([
    ['deletes the oldest first', [done('a', 30), done('b', 10), done('c', 20)], ['b', 'c']],
    ['breaks ties by name', [done('b', 10), done('c', 10), done('a', 10)], ['a', 'b']],
    ['treats runs without a timestamp as the newest', [done('a'), done('b', 10), done('c', 20)], ['b', 'c']],
    ['sorts runs without a timestamp by name', [done('c'), done('a'), done('b')], ['a', 'b']],
    [
      'counts succeeded and failed runs against a shared limit',
      [done('a', 10), done('b', 20, { phase: 'failed' })],
      ['a'],
    ],
    ['runs under deletion do not count', [done('a', 10, { terminating: true }), done('b', 20)], []],
    ['runs marked as stray do not count', [done('a', 10, { stray: true }), done('b', 20)], []],
    ['unfinished runs do not count', [runOf('a', { historyTime: instant(1) }), done('b', 20)], []],
    ['unknown phases do not count', [done('a', 10, { phase: 'unknown' }), done('b', 20)], []],
    ['manual runs count', [done('a', 10, { manual: true }), done('b', 20)], ['a']],
  ])('%s, in any input order', (_name, runs, wanted) => {
    for (const order of orders(runs)) expect(names(runsOverHistoryLimit(keepOne, order))).toEqual(wanted);
  });

  test('applies separate limits to succeeded and failed runs', () => {
    const pools: readonly HistoryPool[] = [
      { phases: ['succeeded'], limit: 0 },
      { phases: ['failed'], limit: 1 },
    ];
    const failed = [done('x', 1, { phase: 'failed' }), done('y', 2, { phase: 'failed' })];
    expect(names(runsOverHistoryLimit(pools, [...failed, done('a', 9)]))).toEqual(['a', 'x']);
  });

  test('deletes nothing without a history limit', () => {
    expect(runsOverHistoryLimit([], [done('a', 1), done('b', 2)])).toEqual([]);
  });
});

describe('deleting runs after their TTL', () => {
  test.each([
    ['keeps a run one second before it expires', 99, []],
    ['deletes a run at the second it expires', 100, ['a']],
    ['deletes a run after it expires', 101, ['a']],
  ])('%s', (_name, now, wanted) => {
    const runs = [done('a', 1, { removeAt: instant(100) }), done('b', 1)];
    expect(names(runsPastTtl(runs, instant(now)))).toEqual(wanted);
  });

  test('a run under deletion is not deleted again', () => {
    const run = done('a', 1, { removeAt: instant(100), terminating: true });
    expect(runsPastTtl([run], instant(200))).toEqual([]);
  });
});
