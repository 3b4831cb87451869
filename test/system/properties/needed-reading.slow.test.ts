import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { IS_LONG, RANDOM_FACTOR } from '#test/support/test-length.ts';
import { checkBothReadings } from './support/both-readings.ts';
import { propertyOptions, TIMEOUT_MS } from './support/effort.ts';
import { live } from './support/history.ts';
import { someOrderHistory } from './support/orders/arbitraries.ts';
import { live as liveOrders } from './support/orders/history.ts';
import { someInitialState } from './support/snapshot/arbitraries.ts';
import { someStart } from './support/snapshot/grown-world.ts';
import { runHistory as liveSnapshots } from './support/snapshot/history.ts';
import { someStep as someSnapshotStep } from './support/snapshot/step.ts';
import { someStep } from './support/step.ts';
import { SETTINGS } from './support/tick.ts';
import { someSchedules } from './support/timetable.ts';
import { someWorld } from './support/world.ts';

const HISTORIES = 40 * RANDOM_FACTOR;
const TICKS = 24;
/** Orders accumulate, so long histories are disproportionately slow. */
const ORDER_TICKS = IS_LONG ? TICKS : 16;
/** One in this many Plan histories ends with an idle period as long as a sweep. */
const RESTING = 4;
const { seed } = propertyOptions('histories');

/** Options for a share of all histories. Each share is split between those with and without faults. */
function share(part: number): {
  readonly seed: number;
  readonly numRuns: number;
  readonly endOnFailure: true;
} {
  return { seed, numRuns: Math.ceil((HISTORIES * part) / 2), endOnFailure: true };
}

const OF_RUNS = share(0.5);
const OF_SNAPSHOTS = share(0.25);
const OF_ORDERS = share(0.25);

const STARTS = ['2026-03-28T22:50:20Z', '2026-10-24T22:50:20Z', '2026-06-10T08:50:20Z'].map(
  (text) => parseInstant(text) as Instant,
);

describe('reading only the runs that a tick needs', () => {
  test.each([
    ['without faults', false],
    ['with faults', true],
  ])(
    'satisfies the invariants of CronJobs and EtcdDefragPolicies in histories %s',
    async (_what, troubled) => {
      let made = 0;
      const steps = fc.array(someStep(troubled), { minLength: TICKS, maxLength: TICKS });
      const history = fc.tuple(someSchedules(2, 5), fc.constantFrom(...STARTS), steps);
      await fc.assert(
        fc.property(history, async ([timetables, start, taken]) => {
          made += (await live(timetables, start, taken, (store) => store, 'needed')).runs;
        }),
        OF_RUNS,
      );
      expect(made).toBeGreaterThan(OF_RUNS.numRuns);
    },
    TIMEOUT_MS * 3,
  );

  test.each([
    ['without faults', false],
    ['with faults', true],
  ])(
    'satisfies the invariants of SnapshotSchedules in histories %s',
    async (_what, troubled) => {
      let made = 0;
      const steps = fc.array(someSnapshotStep(troubled), { minLength: TICKS, maxLength: TICKS });
      await fc.assert(
        fc.property(fc.tuple(someInitialState, someStart, steps), async ([beginning, start, taken]) => {
          made += (await liveSnapshots(beginning, start, taken, (store) => store, 'needed')).runs;
        }),
        OF_SNAPSHOTS,
      );
      expect(made).toBeGreaterThan(OF_SNAPSHOTS.numRuns);
    },
    TIMEOUT_MS * 3,
  );

  test.each([
    ['without faults', false],
    ['with faults', true],
  ])(
    'satisfies the invariants of Plans and their orders in histories %s',
    async (_what, troubled) => {
      let made = 0;
      let backups = 0;
      await fc.assert(
        fc.property(someOrderHistory(troubled, ORDER_TICKS, RESTING), async (history) => {
          const { runs, orders } = await liveOrders(history, 'needed');
          made += runs;
          backups += orders.backups;
        }),
        OF_ORDERS,
      );
      expect(made).toBeGreaterThan(OF_ORDERS.numRuns);
      expect(backups).toBeGreaterThan(OF_ORDERS.numRuns);
    },
    TIMEOUT_MS * 3,
  );

  test(
    'gives the same decisions as reading all runs, for random cluster states',
    async () => {
      await fc.assert(
        fc.property(someWorld({ min: 1, max: 6 }), async ({ schedules, runs, now }) => {
          const store = memoryStore({ objects: [...schedules, ...runs], now });
          await checkBothReadings(store, now, SETTINGS);
        }),
        propertyOptions('settled'),
      );
    },
    TIMEOUT_MS,
  );
});
