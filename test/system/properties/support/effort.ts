import { SEED } from '#test/support/seed.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';

/** Runs of each property in a short test run. */
export const RUNS = {
  settled: 250,
  order: 150,
  poison: 250,
  histories: 2,
  crashing: 4,
  owed: 1000,
  snapshots: 2,
  crashingSnapshots: 3,
  grown: 25,
  poisonedSnapshots: 25,
  losses: 300,
  storms: 200,
  sharded: 60,
  shardedSnapshots: 60,
} as const;

/** Ticks of one random history. */
export const TICKS = 500;

/** `MINUTEHAND_SHORTEST=1` lets a failing history shrink to the ticks that matter. */
export const MIN_HISTORY_LENGTH = Number(process.env['MINUTEHAND_SHORTEST'] ?? TICKS);

/** The test timeout in milliseconds, scaled for longer searches. */
export const TIMEOUT_MS = 300_000 * RANDOM_FACTOR;

export function propertyOptions(property: keyof typeof RUNS): {
  readonly seed: number;
  readonly numRuns: number;
} {
  return {
    seed: SEED,
    numRuns: RUNS[property] * RANDOM_FACTOR,
  };
}
