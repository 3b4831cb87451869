import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Instant } from '#core/time/instant.ts';
import { parseInstant } from '#core/time/instant.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { advancePods, applyUserAction, scenario } from './support/scenario.ts';
import {
  applyAll,
  evaluate,
  evaluateUntilIdle,
  type JobModel,
  newJobModel,
  writesOf,
} from './support/world.ts';

const START = parseInstant('2026-10-28T08:00:00Z') ?? (0 as Instant);

function minute(at: number): Instant {
  return (START + at * 60) as Instant;
}

/** Returns the final state: the Job status and annotations, and every pod. */
function remains({ job, pods, problems, jobDeleted }: JobModel): unknown {
  const sorted = [...pods].sort(([a], [b]) => (a < b ? -1 : 1));
  return {
    status: job.status,
    annotations: job.metadata.annotations ?? {},
    pods: sorted,
    problems,
    jobDeleted,
  };
}

test('a Job reaches the same final state after a crash at any write', async () => {
  await fc.assert(
    fc.property(scenario, ({ spec, minutes }) => {
      let world = newJobModel(spec);
      for (const [at, { fates, deed }] of minutes.entries()) {
        const now = minute(at);
        world = applyUserAction(advancePods(world, fates, now), deed, now);
        const writes = writesOf(evaluate(world, now));
        const rest = evaluateUntilIdle(world, now);
        expect(rest.problems).toEqual([]);
        for (let done = 1; done < writes.length; done++) {
          const killed = applyAll(world, writes.slice(0, done), now);
          expect(remains(evaluateUntilIdle(killed, now)), `killed after ${done} of ${writes.length}`).toEqual(
            remains(rest),
          );
        }
        world = rest;
      }
    }),
    { numRuns: 200 * RANDOM_FACTOR },
  );
});
