import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { instant } from '#core/time/instant.ts';
import { newPodSpanStore } from '#explain/simulation/orders/kept-spans.ts';

/** Adds a span for each index in `places` and returns the indexes that are kept. */
function kept(
  places: readonly (number | undefined)[],
  room = { left: 5000 },
): readonly (number | undefined)[] {
  const spans = newPodSpanStore(room);
  for (const [turn, place] of places.entries())
    spans.add({
      name: `p-${turn}`,
      from: instant(turn),
      end: 'running',
      restarts: 0,
      ...(place === undefined ? {} : { place }),
    });
  return spans.all().map(({ place }) => place);
}

function upTo(count: number): readonly number[] {
  return Array.from({ length: count }, (_, place) => place);
}

function times(places: readonly (number | undefined)[], place: number): number {
  return places.filter((one) => one === place).length;
}

describe('the limit on pod spans in a simulation report', () => {
  test('keeps 500 spans of pods without an index', () => {
    expect(kept(Array.from({ length: 501 }, () => undefined)).length).toBe(500);
  });

  test('drops the highest indexes to keep the retries of low indexes', () => {
    const places = kept([...upTo(3000), ...upTo(3000)]);
    expect(places.length).toBe(500);
    expect(new Set(places)).toEqual(new Set(upTo(250)));
    expect(times(places, 5)).toBe(2);
  });

  test('keeps at most 500 spans of a single index', () => {
    expect(kept([...Array.from({ length: 700 }, () => 0), 1]).length).toBe(500);
  });

  test('Jobs share one budget, and dropping an index frees its share', () => {
    const room = { left: 4 };
    expect(kept([0, 1, 2, 0, 1], room)).toEqual([0, 1, 0, 1]);
    expect(room.left).toBe(0);
    expect(kept([0, 1], room)).toEqual([]);
  });

  test('keeps all spans of the lowest indexes, for any input order', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(30), { maxLength: 80 }), fc.integer({ min: 1, max: 40 }), (all, left) => {
        const room = { left };
        const some = kept(all, room).flatMap((place) => place ?? []);
        expect(room.left).toBe(left - some.length);
        const places = new Set(some);
        if (places.size > 1) for (const place of places) expect(times(some, place)).toBe(times(all, place));
        const lowest = [...new Set(all)].sort((a, b) => a - b).slice(0, places.size);
        if (places.size > 0) expect([...places].sort((a, b) => a - b)).toEqual(lowest);
      }),
    );
  });
});
