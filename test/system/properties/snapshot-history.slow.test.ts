import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { Store } from '#store/port.ts';
import { MIN_HISTORY_LENGTH, propertyOptions, TICKS, TIMEOUT_MS } from './support/effort.ts';
import { type InitialState, someInitialState } from './support/snapshot/arbitraries.ts';
import { someStart } from './support/snapshot/grown-world.ts';
import { runHistory, type Tamper } from './support/snapshot/history.ts';
import { type Step, someStep } from './support/snapshot/step.ts';

function someHistory(troubled: boolean): fc.Arbitrary<readonly [InitialState, Instant, readonly Step[]]> {
  const steps = fc.array(someStep(troubled), {
    minLength: MIN_HISTORY_LENGTH,
    maxLength: TICKS,
    size: 'max',
  });
  return fc.tuple(someInitialState, someStart, steps);
}

/** The minimum average number of runs. A history with almost none would pass trivially. */
const RUNS_PER_HISTORY = 20;

describe('a random history of 500 ticks with SnapshotSchedules', () => {
  test.each([
    ['with random clock jumps, edits and run results', false, 'snapshots'],
    [
      'with crashes, rejected writes, lost responses, failed lists and concurrent edits',
      true,
      'crashingSnapshots',
    ],
  ] as const)(
    'satisfies all scheduling invariants %s',
    async (_what, troubled, property) => {
      let made = 0;
      // Shrinking replays thousands of histories, so it is opt-in.
      const amount = { ...propertyOptions(property), endOnFailure: MIN_HISTORY_LENGTH === TICKS };
      await fc.assert(
        fc.property(someHistory(troubled), async (history) => {
          made += (await runHistory(...history)).runs;
        }),
        amount,
      );
      expect(made).toBeGreaterThan(amount.numRuns * RUNS_PER_HISTORY);
    },
    TIMEOUT_MS,
  );
});

const PLAIN = { zone: undefined, jitter: undefined };
const MINUTELY: InitialState = {
  timetables: [
    {
      ...PLAIN,
      name: 'night',
      aim: { policy: 'data' },
      cron: '* * * * *',
      runOnCreate: false,
      suspend: false,
      concurrency: 'Replace',
      deadline: undefined,
      failedLimit: 0,
    },
  ],
  recipes: {
    data: { tier: undefined, suspend: false, repositories: ['nas'], source: { claim: 'pg1' }, keep: 1 },
  },
  defaults: { nas: PLAIN },
  claims: { pg1: 'fast' },
};

type Answer = Awaited<ReturnType<Store['delete']>>;

/** Returns a successful response without performing the write. */
async function unchanged(store: Store, type: ResourceType, key: ObjectKey): Promise<Answer> {
  const read = await store.get(type, key);
  return read.state === 'found'
    ? { ok: true, object: read.object }
    : { ok: false, failure: { kind: 'gone', message: 'gone' } };
}

/** Broken stores, each with one defect. */
const LIARS: readonly (readonly [lie: string, tamper: Tamper, breach: RegExp])[] = [
  [
    'a store that drops status writes',
    (store) => ({ ...store, applyStatus: (type, key) => unchanged(store, type, key) }),
    /pin: undefined where \d+ is right/,
  ],
  [
    'a store that drops creates',
    (store) => ({
      ...store,
      create: async (type, object) =>
        type.kind === 'Snapshot' ? { ok: true, object } : store.create(type, object),
    }),
    /that was created is not there/,
  ],
  [
    'a store that omits runs from lists',
    (store) => ({
      ...store,
      list: (type) =>
        type.kind === 'Snapshot' ? Promise.resolve({ state: 'read', objects: [] }) : store.list(type),
    }),
    /did not replace|victims|is right/,
  ],
  [
    'a store that drops deletes',
    (store) => ({ ...store, delete: (type, key) => unchanged(store, type, key) }),
    /an idle tick would|more failed runs|beyond its retention|is right/,
  ],
  [
    'a store that drops annotation writes',
    (store) => ({ ...store, annotate: (type, key) => unchanged(store, type, key) }),
    /was deleted with the mark undefined/,
  ],
];

describe('the invariant checker for SnapshotSchedule histories', () => {
  test.each(LIARS)('detects %s', async (_lie, tamper, breach) => {
    const steps = Array.from({ length: 40 }, (_, index): Step => {
      return { advance: 60, acts: [], dice: index * 7919, trouble: { trouble: 'none' } };
    });
    const start = instant(1_781_078_420);
    await expect(runHistory(MINUTELY, start, steps)).resolves.toMatchObject({ runs: expect.any(Number) });
    await expect(runHistory(MINUTELY, start, steps, tamper)).rejects.toThrow(breach);
  });
});
