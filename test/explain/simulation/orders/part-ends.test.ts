import { expect, test } from 'vitest';
import { type PartRule, resultOfPod } from '#explain/simulation/orders/pod-results.ts';

function rule(seconds: readonly [number, ...number[]], of: Omit<PartRule, 'ends'> = {}): PartRule {
  const [first, ...others] = seconds.map((one) => ({ seconds: one, end: { exitCode: 0 } }));
  return { ...of, ends: [first ?? { seconds: 0, end: { exitCode: 0 } }, ...others] };
}

const RULES: readonly PartRule[] = [
  rule([3], { order: 'a', places: [{ first: 2, last: 4 }] }),
  rule([1]),
  rule([2, 20], { order: 'a' }),
  rule([4], { order: 'b' }),
  rule([5], { order: 'b' }),
];

test.each([
  ['a rule without a Job name applies to any Job', 'c', 0, 0, 1],
  ['a rule for the Job overrides the general rule', 'a', 0, 0, 2],
  ['a rule for the index overrides the rule for the Job', 'a', 3, 0, 3],
  ['an index range includes its last index', 'a', 4, 0, 3],
  ['an index range excludes higher indexes', 'a', 5, 0, 2],
  ['an index rule does not apply to a pod without an index', 'a', undefined, 0, 2],
  ['the second attempt uses the second result', 'a', 0, 1, 20],
  ['later attempts repeat the last result', 'a', 0, 7, 20],
  ['the last of two equally specific rules wins', 'b', undefined, 0, 5],
] as const)('choosing the rule for a simulated pod: %s', (_, name, place, before, seconds) => {
  const ends = { rules: RULES, seconds: 300, outcome: 'succeeded' } as const;
  expect(resultOfPod(ends, { names: [name], place, before }, 300).seconds).toBe(seconds);
});

test('a pod rule can name the schedule that creates the Job', () => {
  const ends = { rules: [rule([7], { order: 'nightly' })], seconds: 300, outcome: 'succeeded' } as const;
  const turn = { names: ['nightly-29933280', 'nightly'], place: undefined, before: 0 };
  expect(resultOfPod(ends, turn, 60).seconds).toBe(7);
});

test('without a rule, a simulated pod uses the default duration and outcome', () => {
  const turn = { names: ['a'], place: 1, before: 0 };
  const of = (outcome: 'succeeded' | 'failed') => resultOfPod({ rules: [], seconds: 300, outcome }, turn, 90);
  expect(of('succeeded')).toEqual({ seconds: 90, end: { exitCode: 0 } });
  expect(of('failed')).toEqual({ seconds: 90, end: { exitCode: 1 } });
});
