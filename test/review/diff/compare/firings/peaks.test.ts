import { describe, expect, test } from 'vitest';
import { instant } from '#core/time/instant.ts';
import { newStartCounts, peakChanges } from '#review/diff/compare/firings/peaks.ts';

const NOW = instant(1_780_000_020);
const WINDOW = { now: NOW, until: instant(NOW + 3600) };
const NAS = { group: 'g', kind: 'Repository', namespace: 'orchard', name: 'nas' };

function at(...seconds: readonly number[]): readonly { readonly slot: typeof NOW }[] {
  return seconds.map((second) => ({ slot: instant(NOW + second) }));
}

describe('the minute in which the most runs start', () => {
  test('adds up starts at different seconds of one minute', () => {
    const counts = newStartCounts(WINDOW);
    counts.add(at(60, 120), 1, []);
    counts.add(at(119), 1, []);
    expect(counts.peak()).toEqual({ at: instant(NOW + 60), starts: 2 });
  });

  test('is the earliest minute in a tie', () => {
    const counts = newStartCounts(WINDOW);
    counts.add(at(60, 600), 1, []);
    expect(counts.peak()).toEqual({ at: instant(NOW + 60), starts: 1 });
  });

  test('counts every run that a firing starts', () => {
    const counts = newStartCounts(WINDOW);
    counts.add(at(60), 1, []);
    counts.add(at(120), 7, []);
    expect(counts.peak()).toEqual({ at: instant(NOW + 120), starts: 7 });
  });

  test('is undefined if no run starts', () => {
    const counts = newStartCounts(WINDOW);
    counts.add(at(60), 0, []);
    expect(counts.peak()).toBeUndefined();
  });

  test('is always reported overall, and per lane only if its count changed', () => {
    const before = newStartCounts(WINDOW);
    const after = newStartCounts(WINDOW);
    before.add(at(60), 1, [NAS]);
    after.add(at(120), 1, [NAS]);
    expect(peakChanges(before, after)).toEqual([
      { before: { at: instant(NOW + 60), starts: 1 }, after: { at: instant(NOW + 120), starts: 1 } },
    ]);
    after.add(at(120), 1, [NAS]);
    expect(peakChanges(before, after)).toMatchObject([{}, { lane: NAS, after: { starts: 2 } }]);
  });
});
