import { describe, expect, test } from 'vitest';
import { deadlineWarnings, shortTtlWarnings } from '#core/checks/spec-warnings.ts';

describe('warnings about values that are too short for one tick per minute', () => {
  test.each([
    ['does not warn without a deadline', undefined, 90, []],
    [
      'warns about a deadline below the grace period',
      89,
      90,
      ['spec.startingDeadlineSeconds is 89, below the grace period of 90 s'],
    ],
    ['does not warn about a deadline equal to the grace period', 90, 90, []],
    ['does not warn about a deadline of 0 if the grace period is 0', 0, 0, []],
  ])('%s', (_name, deadline, grace, wanted) => {
    expect(deadlineWarnings(deadline, grace).map(({ what }) => what)).toEqual(wanted);
  });

  test.each([
    ['does not warn without a TTL', undefined, []],
    ['warns about a TTL below five minutes', 299, ['spec.ttlSecondsAfterFinished is 299']],
    ['does not warn about a TTL of five minutes', 300, []],
    ['does not warn about a TTL that is not a number', '60', []],
  ])('%s', (_name, ttl, wanted) => {
    const found = shortTtlWarnings(ttl, ['spec', 'ttlSecondsAfterFinished']);
    expect(found.map(({ what }) => what)).toEqual(wanted);
  });
});
