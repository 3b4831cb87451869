import { expect, test } from 'vitest';
import { instant } from '#core/time/instant.ts';
import { at } from '#test/support/given-tick.ts';
import { IS_LONG, matrix, TIMEOUT_FACTOR, withRepetitions } from '#test/support/test-length.ts';
import { SETTINGS, simulateAndReplay, uniformDurations } from './support/both-ways.ts';
import { everySchedule } from './support/schedules.ts';

/** Nights with a clock change, a leap day and the end of a month. */
const STRETCHES = withRepetitions(
  [
    ['Europe/Berlin', '2026-03-28T23:00:00Z'],
    ['Europe/Berlin', '2026-10-24T23:00:00Z'],
    ['Australia/Lord_Howe', '2026-04-04T13:00:00Z'],
    ['Australia/Lord_Howe', '2026-10-03T13:00:00Z'],
    ['Europe/Berlin', '2028-02-28T22:00:00Z'],
    ['America/New_York', '2026-01-31T04:00:00Z'],
  ],
  [
    ['America/New_York', '2026-03-08T04:00:00Z'],
    ['America/New_York', '2026-11-01T03:00:00Z'],
  ],
);

const RUNS = [
  ['shorter than their periods', 240, 'succeeded'],
  ['longer than their periods', 3000, 'failed'],
] as const;

// Real ticks are slow, so cover only a few hours around the change.
const HOURS = IS_LONG ? 24 : 5;
const PATIENCE = 600_000 * TIMEOUT_FACTOR;

test.each(matrix(STRETCHES, RUNS).map(([stretch, runs]) => [...stretch, ...runs]))(
  'in %s from %s, the simulation matches a real tick every minute, with runs %s',
  async (zone, start, _, seconds, end) => {
    const from = at(start);
    const until = instant(from + HOURS * 3600);
    const base = { objects: everySchedule(from, zone), settings: SETTINGS, from, until, offset: 0 };
    const { fast, slow } = await simulateAndReplay({ ...base, durations: uniformDurations(seconds), end });
    // Two empty reports would also be equal.
    expect(Object.keys(slow).length).toBeGreaterThan(25);
    expect(Object.values(slow).flatMap(({ starts }) => starts).length).toBeGreaterThan(50);
    expect(fast).toEqual(slow);
  },
  PATIENCE,
);
