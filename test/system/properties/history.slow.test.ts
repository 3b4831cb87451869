import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { MIN_HISTORY_LENGTH, propertyOptions, TICKS, TIMEOUT_MS } from './support/effort.ts';
import { live, type Tamper } from './support/history.ts';
import { type Step, someStep } from './support/step.ts';
import { someSchedules, type Timetable } from './support/timetable.ts';

const STARTS = ['2026-03-28T20:00:20Z', '2026-10-24T20:00:20Z', '2026-06-10T08:00:20Z'].flatMap(
  (text): readonly Instant[] => {
    const at = parseInstant(text);
    return at === undefined ? [] : [at];
  },
);

function someHistory(
  troubled: boolean,
): fc.Arbitrary<readonly [readonly Timetable[], Instant, readonly Step[]]> {
  const steps = fc.array(someStep(troubled), {
    minLength: MIN_HISTORY_LENGTH,
    maxLength: TICKS,
    size: 'max',
  });
  return fc.tuple(someSchedules(2, 5), fc.constantFrom(...STARTS), steps);
}

/** The minimum average number of runs. A history with almost none would pass trivially. */
const RUNS_PER_HISTORY = 20;

describe('a random history of 500 ticks', () => {
  test.each([
    ['with random clock jumps, edits and run results', false, 'histories'],
    ['with crashes, rejected writes, lost responses and concurrent edits', true, 'crashing'],
  ] as const)(
    'satisfies all scheduling invariants %s',
    async (_what, troubled, property) => {
      let made = 0;
      // Shrinking replays thousands of histories, so it is opt-in.
      const amount = { ...propertyOptions(property), endOnFailure: MIN_HISTORY_LENGTH === TICKS };
      await fc.assert(
        fc.property(someHistory(troubled), async (history) => {
          made += (await live(...history)).runs;
        }),
        amount,
      );
      expect(made).toBeGreaterThan(amount.numRuns * RUNS_PER_HISTORY);
    },
    TIMEOUT_MS,
  );
});

const QUIET: Omit<Step, 'dice'> = { advance: 60, acts: [], trouble: { trouble: 'none' } };
const MINUTELY: Timetable = {
  kind: 'CronJob',
  namespace: 'harbor',
  name: 'minutely',
  expression: '* * * * *',
  zone: undefined,
  deadline: undefined,
  concurrency: 'Forbid',
  suspend: false,
  limit: 1,
  failedLimit: 1,
  ttl: undefined,
};

/** Broken stores, each with one defect. */
const LIARS: readonly (readonly [lie: string, tamper: Tamper, breach: RegExp])[] = [
  [
    'a store that drops status writes',
    (store) => ({
      ...store,
      applyStatus: async (type, key) => {
        const read = await store.get(type, key);
        return read.state === 'found'
          ? { ok: true, object: read.object }
          : { ok: false, failure: { kind: 'gone', message: 'gone' } };
      },
    }),
    /anchor/,
  ],
  [
    'a store that drops creates',
    (store) => ({ ...store, create: async (_type, object) => ({ ok: true, object }) }),
    /an idle tick would|anchor/,
  ],
  [
    'a store that omits runs from lists',
    (store) => ({
      ...store,
      list: (type) =>
        type.kind === 'Job' ? Promise.resolve({ state: 'read', objects: [] }) : store.list(type),
    }),
    /beside another run|held is right|history/,
  ],
  [
    'a store that drops deletes',
    (store) => ({
      ...store,
      delete: async (type, key) => {
        const read = await store.get(type, key);
        return read.state === 'found'
          ? { ok: true, object: read.object }
          : { ok: false, failure: { kind: 'gone', message: 'gone' } };
      },
    }),
    /more history than its limit/,
  ],
];

describe('the invariant checker for random histories', () => {
  test.each(LIARS)('detects %s', async (_lie, tamper, breach) => {
    const steps = Array.from({ length: 30 }, (_, index): Step => ({ ...QUIET, dice: index * 7919 }));
    const [start] = STARTS;
    if (start === undefined) throw new Error('no start');
    await expect(live([MINUTELY], start, steps)).resolves.toMatchObject({ runs: expect.any(Number) });
    await expect(live([MINUTELY], start, steps, tamper)).rejects.toThrow(breach);
  });
});
