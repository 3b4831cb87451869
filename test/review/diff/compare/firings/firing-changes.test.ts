import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { type FiringChanges, firingChanges } from '#review/diff/compare/firings/firing-changes.ts';
import type { Firing } from '#review/diff/compare/firings/firings.ts';

const START = 1_780_000_020;

function at(...minutes: readonly number[]): readonly Firing[] {
  return minutes.map((minute) => ({ slot: instant(START + minute * 60) }));
}

function minutes(firings: readonly Firing[]): readonly number[] {
  return firings.map(({ slot }) => (slot - START) / 60);
}

function shown({ added, removed, moved }: FiringChanges): object {
  return {
    added: minutes(added),
    removed: minutes(removed),
    moved: moved.map(({ from, to }) => minutes([from, to])),
  };
}

const DAY = 1440;
/** The start of the UTC day of START, in minutes from START. */
const MIDNIGHT = -1227;

/** Seven daily firings at the given minute of the day. */
function daily(first: number, minute: number): readonly Firing[] {
  return at(...Array.from({ length: 7 }, (_, day) => MIDNIGHT + (first + day) * DAY + minute));
}

function moves(from: readonly Firing[], to: readonly Firing[]): readonly (readonly number[])[] {
  return minutes(from).map((minute, index) => [minute, minutes(to)[index] ?? Number.NaN]);
}

describe('classifying firings as added, removed or moved', () => {
  test.each([
    ['equal firings are unchanged', at(0, 60), at(0, 60), { added: [], removed: [], moved: [] }],
    ['an extra firing is added', at(0, 60), at(0, 30, 60), { added: [30], removed: [], moved: [] }],
    ['a missing firing is removed', at(0, 30, 60), at(0, 60), { added: [], removed: [30], moved: [] }],
    ['a firing ten minutes later is moved', at(0), at(10), { added: [], removed: [], moved: [[0, 10]] }],
    ['a firing ten minutes earlier is moved', at(10), at(0), { added: [], removed: [], moved: [[10, 0]] }],
    [
      'hourly firings move later, with one added and one removed at the window edges',
      at(58, 118, 178),
      at(3, 63, 123),
      { added: [3], removed: [178], moved: moves(at(58, 118), at(63, 123)) },
    ],
    [
      'hourly firings move earlier, with one added and one removed at the window edges',
      at(3, 63, 123),
      at(58, 118, 178),
      { added: [178], removed: [3], moved: moves(at(63, 123), at(58, 118)) },
    ],
    ['a firing a day later is removed and added', at(0), at(DAY), { added: [DAY], removed: [0], moved: [] }],
    ['a firing twelve hours later is moved', at(0), at(720), { added: [], removed: [], moved: [[0, 720]] }],
    [
      'a firing over twelve hours later, on another day, is removed and added',
      at(0),
      at(760),
      { added: [760], removed: [0], moved: [] },
    ],
    [
      'a firing seventeen hours later on the same day is moved',
      at(-1200),
      at(-180),
      { added: [], removed: [], moved: [[-1200, -180]] },
    ],
    [
      'changing 03:00 daily to 20:00 moves every firing',
      daily(0, 180),
      daily(0, 1200),
      { added: [], removed: [], moved: moves(daily(0, 180), daily(0, 1200)) },
    ],
    [
      'changing 03:00 daily to 10:00 mid-morning adds the first firing and removes the last',
      daily(1, 180),
      daily(0, 600),
      {
        added: minutes(daily(0, 600)).slice(0, 1),
        removed: minutes(daily(1, 180)).slice(-1),
        moved: moves(daily(1, 180).slice(0, -1), daily(0, 600).slice(1)),
      },
    ],
    [
      'pairs both firings instead of only the closest pair',
      at(0, 100),
      at(90, 160),
      {
        added: [],
        removed: [],
        moved: [
          [0, 90],
          [100, 160],
        ],
      },
    ],
    [
      'changing daily to hourly moves the firing to the nearest hour',
      at(210),
      at(0, 60, 120, 180, 240),
      { added: [0, 60, 120, 240], removed: [], moved: [[210, 180]] },
    ],
    [
      'if two firings become one, the closer one is moved',
      at(0, 100),
      at(90),
      { added: [], removed: [0], moved: [[100, 90]] },
    ],
    ['all firings are removed if none remain', at(0, 1), at(), { added: [], removed: [0, 1], moved: [] }],
    ['all firings are added if there were none', at(), at(0, 1), { added: [0, 1], removed: [], moved: [] }],
    [
      'daily firings an hour later are all moved',
      at(0, DAY, 2 * DAY),
      at(60, DAY + 60, 2 * DAY + 60),
      {
        added: [],
        removed: [],
        moved: [
          [0, 60],
          [DAY, DAY + 60],
          [2 * DAY, 2 * DAY + 60],
        ],
      },
    ],
  ])('%s', (_name, before, after, want) => {
    expect(shown(firingChanges(before, after))).toEqual(want);
  });

  test('a firing whose time range grows is moved', () => {
    const [firing] = at(0);
    const before = [{ slot: instant(START), until: instant(START + 600) }];
    const after = [{ slot: instant(START), until: instant(START + 1200) }];
    expect(firing?.slot).toBe(START);
    expect(firingChanges(before, after).moved).toEqual([{ from: before[0], to: after[0] }]);
  });

  const firings = fc
    .uniqueArray(fc.integer({ min: 0, max: 4 * DAY }), { maxLength: 60 })
    .map((numbers) => at(...numbers.sort((a, b) => a - b)));

  test('every firing is exactly one of unchanged, added, removed or moved', async () => {
    await fc.assert(
      fc.property(firings, firings, (before, after) => {
        const { added, removed, moved } = firingChanges(before, after);
        const gone = [...minutes(removed), ...minutes(moved.map(({ from }) => from))];
        const fresh = [...minutes(added), ...minutes(moved.map(({ to }) => to))];
        const kept = minutes(before).filter((minute) => minutes(after).includes(minute));
        expect([...gone, ...kept].sort((a, b) => a - b)).toEqual(minutes(before));
        expect([...fresh, ...kept].sort((a, b) => a - b)).toEqual(minutes(after));
        expect(new Set([...gone, ...fresh, ...kept]).size).toBe(gone.length + fresh.length + kept.length);
      }),
    );
  });

  test('moves keep their order and never exceed eighteen hours', async () => {
    await fc.assert(
      fc.property(firings, firings, (before, after) => {
        const { moved } = firingChanges(before, after);
        const targets = moved.map(({ to }) => to.slot);
        expect(targets).toEqual([...targets].sort((a, b) => a - b));
        expect(moved.every(({ from, to }) => Math.abs(to.slot - from.slot) <= 18 * 3600)).toBe(true);
      }),
    );
  });

  test('the daily counts are sorted and add up to the total change', async () => {
    await fc.assert(
      fc.property(firings, firings, (before, after) => {
        const { days } = firingChanges(before, after);
        const change = days.reduce((sum, day) => sum + day.after - day.before, 0);
        expect(change).toBe(after.length - before.length);
        expect(days.map(({ day }) => day)).toEqual(days.map(({ day }) => day).sort());
      }),
    );
  });

  test('the daily counts use UTC days', () => {
    const [firing] = at(0);
    expect(firingChanges([], at(0)).days).toEqual([
      { day: formatInstant(firing?.slot ?? instant(0)).slice(0, 10), before: 0, after: 1 },
    ]);
  });
});
