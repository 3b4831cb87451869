import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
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
  phaseOf,
  type Release,
  writesOf,
} from './support/world.ts';

const START = parseInstant('2026-10-28T08:00:00Z') ?? (0 as Instant);

function minute(at: number): Instant {
  return (START + at * 60) as Instant;
}

function statusOf({ job }: JobModel): JsonObject {
  return isObject(job.status) ? job.status : {};
}

function numberOf(status: JsonObject, key: string): number {
  return Number(status[key] ?? 0);
}

function count(released: readonly Release[], listed: Release['listed']): number {
  return released.filter((one) => one.listed === listed).length;
}

function isDisrupted({ pod }: Release): boolean {
  return JSON.stringify(pod.status).includes('DisruptionTarget');
}

function isMet({ status }: Release): boolean {
  return JSON.stringify(status.conditions ?? []).includes('SuccessCriteriaMet');
}

/** Returns finished pods that lost their finalizer without being counted, although no rule exempts them. */
function forgotten(spec: JsonObject, { released }: JobModel): readonly string[] {
  return released
    .filter((one) => one.listed === 'nowhere')
    .filter(({ pod }) => ['Succeeded', 'Failed'].includes(phaseOf(pod)))
    .filter(({ pod }) => spec.completionMode !== 'Indexed' || phaseOf(pod) === 'Failed')
    .filter((one) => !(spec.podFailurePolicy !== undefined && isDisrupted(one)))
    .filter((one) => !(isMet(one) && one.pod.metadata.deletionTimestamp !== undefined))
    .map(({ pod }) => pod.metadata.name);
}

/** A scenario in which some ticks crash after a random number of writes. */
const killed = fc.record({
  scenario,
  kills: fc.array(fc.option(fc.nat({ max: 8 }), { nil: undefined }), { maxLength: 10 }),
});

test('every pod is counted exactly once, wherever a tick crashes', async () => {
  await fc.assert(
    fc.property(killed, ({ scenario: { spec, minutes }, kills }) => {
      let world = newJobModel(spec);
      for (const [at, { fates, deed }] of minutes.entries()) {
        const now = minute(at);
        // Skip resizing: a shrunk Job no longer counts the pods of its removed indexes.
        const isResize = deed === 'shrink' || deed === 'grow';
        world = applyUserAction(advancePods(world, fates, now), isResize ? 'nothing' : deed, now);
        const writes = writesOf(evaluate(world, now));
        world = applyAll(world, writes.slice(0, kills[at] ?? writes.length), now);
      }
      const rest = evaluateUntilIdle(world, minute(minutes.length));
      const status = statusOf(rest);
      expect(rest.problems).toEqual([]);
      expect(forgotten(spec, rest)).toEqual([]);
      expect(numberOf(status, 'failed')).toBe(count(rest.released, 'failed'));
      if (spec.completionMode !== 'Indexed')
        expect(numberOf(status, 'succeeded')).toBe(count(rest.released, 'succeeded'));
    }),
    { numRuns: 500 * RANDOM_FACTOR },
  );
});
