import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { FAULTS, inDirectory, inMemory, type ReopenableStore, tickWith } from './support/crash-at-write.ts';
import { propertyOptions, TIMEOUT_MS } from './support/effort.ts';
import { endState } from './support/end-state.ts';
import { CRASH_WORLDS, NOW } from './support/snapshot/crash-worlds.ts';
import { ageCluster, someShortHistory } from './support/snapshot/grown-world.ts';
import { MANAGING } from './support/snapshot/history.ts';
import { SCHEDULE_LABEL } from './support/snapshot/objects.ts';
import { planTick } from './support/tick.ts';

/**
 * The maximum number of ticks to recover from a crash. A deletion in one tick can unblock another schedule in the
 * next.
 */
const PATIENT = 6;

async function settle(place: ReopenableStore, from: Instant): Promise<void> {
  for (let tick = 1; tick <= PATIENT; tick++) {
    const store = await place.open(from);
    const { changeSet } = await planTick(store, from, MANAGING);
    if (![...changeSet.schedules, ...changeSet.retention].some(({ changes }) => changes.length > 0)) return;
    await tickWith(store, from, undefined, { settings: MANAGING });
  }
  throw new Error(`not settled after ${PATIENT} ticks`);
}

interface Undisturbed {
  readonly writes: number;
  readonly end: unknown;
}

async function undisturbed(place: ReopenableStore, now: Instant, next: Instant): Promise<Undisturbed> {
  const { writes } = await tickWith(await place.open(now), now, undefined, { settings: MANAGING });
  await settle(place, next);
  return { writes: writes.length, end: await endState(await place.open(next)) };
}

const NEXT = instant(NOW + 60);

describe.each([
  ['the memory', (objects: readonly KubeObject[]) => inMemory(objects, NOW), Object.keys(FAULTS)],
  // Lost responses look the same on every store.
  ['a state directory', inDirectory, ['dies before', 'dies after']],
] as const)('on %s, a tick of SnapshotSchedules that', (_name, open, faults) => {
  describe.each(faults)('%s a write', (fault) => {
    test.each(Object.entries(CRASH_WORLDS))('converges after later ticks for %s', async (_what, objects) => {
      const { writes, end } = await undisturbed(open(objects), NOW, NEXT);
      expect(writes).toBeGreaterThan(0);
      for (let write = 0; write < writes; write++) {
        const place = open(objects);
        await tickWith(await place.open(NOW), NOW, { write, fault }, { settings: MANAGING });
        await settle(place, NEXT);
        expect(await endState(await place.open(NEXT)), `${fault} write ${write + 1}`).toEqual(end);
      }
    });
  });
});

function hasTerminatingPolicy({ spec: { policyRef, policySelector } }, objects): boolean {
  return objects.some(
    ({ kind, metadata: { name, labels, deletionTimestamp } }) =>
      kind === 'SnapshotPolicy' &&
      deletionTimestamp !== undefined &&
      (policyRef ? policyRef.name === name : policySelector.matchLabels.tier === labels?.tier),
  );
}

/**
 * A terminating policy keeps the pin, which then only skips expired slots. A tick that finds a run of a later slot no
 * longer sees those. Any pin up to that run's slot has the same effect, so this removes its time.
 */
function withoutPassedPins(state, initial) {
  const objects = state.map(({ object }) => object);
  return objects.map((object) => {
    const pin = object.status?.nextSchedule;
    if (pin === undefined || object.spec.schedule.startingDeadlineSeconds === undefined) return object;
    if (!hasTerminatingPolicy(object, initial)) return object;
    const isPassed = objects.some(
      (run) =>
        run.metadata.labels?.[SCHEDULE_LABEL] === object.metadata.name &&
        run.metadata.annotations?.[SLOT_ANNOTATION] >= pin.at,
    );
    const nextSchedule = isPassed ? { ...pin, at: 'passed' } : pin;
    return { ...object, status: { ...object.status, nextSchedule } };
  });
}

describe('a tick that fails at a random write in a cluster with a random history', () => {
  test(
    'converges after later ticks',
    async () => {
      const some = fc.record({
        growth: someShortHistory,
        fault: fc.constantFrom(...Object.keys(FAULTS)),
        write: fc.nat(),
      });
      let tried = 0;
      await fc.assert(
        fc.property(some, async ({ growth, fault, write }) => {
          const { objects, now } = await ageCluster(growth);
          const { writes, end } = await undisturbed(inMemory(objects, now), now, now);
          if (writes === 0) return;
          tried += 1;
          const place = inMemory(objects, now);
          await tickWith(
            await place.open(now),
            now,
            { write: write % writes, fault },
            { settings: MANAGING },
          );
          await settle(place, now);
          const found = await endState(await place.open(now));
          expect(withoutPassedPins(found, objects)).toEqual(withoutPassedPins(end, objects));
        }),
        propertyOptions('grown'),
      );
      expect(tried).toBeGreaterThan(propertyOptions('grown').numRuns / 2);
    },
    TIMEOUT_MS,
  );
});
