import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { instant } from '#core/time/instant.ts';
import { type MemoryStore, memoryStore } from '#test/fakes/memory-store.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { advanceMinute, storedState, tickJobs, tickKilled, tickUntilIdle } from './support/on-store.ts';
import { type Scenario, scenario } from './support/scenario.ts';
import { newJobModel } from './support/world.ts';

const START = Date.parse('2026-10-28T08:00:00Z') / 1000;

function storeOf({ spec }: Scenario): MemoryStore {
  return memoryStore({ objects: [newJobModel(spec).job], now: instant(START), writesAtOnce: 16 });
}

/** Returns the store just before the tick of this minute, with no earlier crashes. */
async function arrived(given: Scenario, minute: number): Promise<MemoryStore> {
  const store = storeOf(given);
  for (const [at, { fates, deed }] of given.minutes.slice(0, minute + 1).entries()) {
    const now = instant(START + at * 60);
    advanceMinute(store, fates, deed, now);
    if (at < minute) await tickUntilIdle(store, now);
  }
  return store;
}

test('the store reaches the same final state after a crash at any write of a Job tick', async () => {
  await fc.assert(
    fc.property(scenario, async (given) => {
      for (const at of given.minutes.keys()) {
        const now = instant(START + at * 60);
        const whole = await arrived(given, at);
        const before = whole.writes().length;
        await tickJobs(whole, now);
        const writes = whole.writes().length - before;
        await tickUntilIdle(whole, now);
        for (let done = 1; done < writes; done++) {
          const store = await arrived(given, at);
          await tickKilled(store, now, done);
          await tickUntilIdle(store, now);
          expect(storedState(store), `minute ${at}, killed after ${done} of ${writes}`).toEqual(
            storedState(whole),
          );
        }
      }
    }),
    { numRuns: 40 * RANDOM_FACTOR },
  );
});
