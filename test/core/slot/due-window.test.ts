import { expect, test } from 'vitest';
import { dueWindowOf } from '#core/slot/due-window.ts';
import { firstAfter } from '#core/slot/search.ts';
import { compiled } from '#test/core/slot/support/compiled.ts';
import { at } from '#test/support/given-tick.ts';

/** Each slot is a whole hour with up to three hours of jitter. */
const JITTERED = compiled('0 * * * *', { jitterSeconds: 3 * 3600, seed: 'a' });
const START = at('2027-03-02T00:00:01Z');
const SLOT = firstAfter(JITTERED, START);
const NEXT = firstAfter(JITTERED, SLOT);

test.each([
  ['a slot, and the anchor is a slot', JITTERED.basesAfter, { at: SLOT, alone: false }, NEXT],
  ['a slot of an unknown expression', SLOT, { at: SLOT, alone: true }, SLOT],
  ['a slot, and the anchor is of an earlier timing', NEXT + 1, { at: SLOT, alone: false }, NEXT + 1],
])('if a handled pin is %s, the base slots up to %s do not run again', (_title, expected, pin, anchor) => {
  expect(dueWindowOf(JITTERED, { anchor, pin }).basesAfter).toBe(expected);
});

const LATER = firstAfter(JITTERED, START + 24 * 3600);

test.each([
  ['the pin and the anchor are slots', JITTERED.basesAfter, { at: SLOT, alone: false }, NEXT],
  ['the pin is of an earlier timing', START, { at: START, alone: false }, START - 1],
  ['the anchor is of an earlier timing', NEXT + 1, { at: SLOT, alone: false }, NEXT + 1],
])(
  'if a later slot has a run and %s, the base slots up to %s do not run again',
  (_title, expected, pin, anchor) => {
    const { basesAfter, first } = dueWindowOf(JITTERED, { anchor, pin, proved: LATER });
    expect([basesAfter, first]).toEqual([expected, LATER]);
  },
);

test.each([
  [1799, undefined, 0, 1800],
  [1800, 1800, 1, 3600],
  [3600, 3600, 2, 7200],
])(
  'at %i, an hourly schedule with a pin at 1800 has the latest slot %s, %i due slots and the next slot %i',
  (now, ...expected) => {
    const { latest, count, next } = dueWindowOf(compiled('0 * * * *'), {
      anchor: 1799,
      pin: { at: 1800, alone: false },
    });
    expect([latest(now), count(now, 10), next(now)]).toEqual(expected);
  },
);

test.each([
  [3599, [3600, 3600, 1]],
  [3600, [7200, undefined, 0]],
])(
  'without the base slots up to %i, the first slot, the latest and the count at 3600 are %j',
  (basesAfter, expected) => {
    for (const expression of ['0 * * * *', '@every 1h']) {
      const { first, latest, count } = dueWindowOf(compiled(expression, { basesAfter, every: 0 }), {
        anchor: 0,
      });
      expect([first, latest(3600), count(3600, 10)]).toEqual(expected);
    }
  },
);
