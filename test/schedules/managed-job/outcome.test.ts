import { expect, test } from 'vitest';
import { withoutUncreatedPods } from '#schedules/managed-job/status/job-status.ts';
import { evaluateCase, running } from './run-row.ts';

test('pods that could not be created are not counted in status.active', () => {
  const { status } = evaluateCase({ spec: { parallelism: 3 }, pods: [running('a')] });
  expect(status.active).toBe(3);
  expect(withoutUncreatedPods(status, 1)).toEqual({ ...status, active: 2 });
  expect(withoutUncreatedPods(evaluateCase({ spec: { parallelism: 2 } }).status, 2)).not.toHaveProperty(
    'active',
  );
});
