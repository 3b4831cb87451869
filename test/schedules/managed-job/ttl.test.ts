import { expect, test } from 'vitest';
import { secondsToLive } from '#schedules/managed-job/ttl.ts';
import { at } from '#test/support/given-tick.ts';

test.each([
  ['Complete', 'True', 60, 20],
  ['Failed', 'True', 60, 20],
  ['Complete', 'True', 0, -40],
  ['Complete', 'True', undefined, undefined],
  ['Failed', 'False', 60, undefined],
  ['FailureTarget', 'True', 60, undefined],
])(
  '40 seconds after %s became %s, a time to live of %s leaves %s',
  (type, status, ttlSecondsAfterFinished, left) => {
    const conditions = [{ type, status, lastTransitionTime: '2026-06-10T03:00:00Z' }];
    expect(secondsToLive({ ttlSecondsAfterFinished }, { conditions }, at('2026-06-10T03:00:40Z'))).toBe(left);
  },
);
