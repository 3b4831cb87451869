import { expect, test } from 'vitest';
import { withProblemAndCause } from '#health/status/health.ts';
import { causeText, plainCause } from '#kubernetes/pods/cause.ts';

test.each([
  ['timeout after 31 s', 'timeout after 30 s'],
  ['access denied', 'timeout after 30 s; access denied'],
])('a run that failed with a timeout, and an outage with "%s", have the cause "%s"', (outage, expected) => {
  const merged = withProblemAndCause(
    { reason: 'RunFailed', message: 'the last run failed', cause: plainCause('timeout after 30 s') },
    { reason: 'StorageCheckFailed', message: 'the storage is down', cause: plainCause(outage) },
  );
  expect(causeText(merged.cause)).toBe(expected);
});
