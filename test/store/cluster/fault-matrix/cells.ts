import { SEED } from '#test/support/seed.ts';
import { matrix } from '#test/support/test-length.ts';
import { WRITE_FAULTS } from './troubles.ts';

export const ALL_WRITE_FAULTS = Object.entries(WRITE_FAULTS);

/** One fault injected at one write of a tick. `write` counts from 1. */
export interface Cell<Run> {
  readonly run: Run;
  readonly write: number;
  readonly trouble: string;
}

/** Gives each row one column. The seed turns the pairs, so the weekly runs meet the others. */
export function rotated<Row, Column>(rows: readonly Row[], columns: readonly Column[]): [Row, Column][] {
  return rows.map((row, index) => [row, columns[(index + Math.abs(SEED)) % columns.length]]);
}

/** Pairs the writes of the ticks with the faults. By default each occurs at least once, and a long run has every pair. */
export function cellsOf<Run extends { readonly writes: number }>(
  runs: readonly Run[],
  pair = matrix,
): readonly Cell<Run>[] {
  const writes = runs.flatMap((run) =>
    Array.from({ length: run.writes }, (_, index) => ({ run, write: index + 1 })),
  );
  return pair(writes, Object.keys(WRITE_FAULTS)).map(([write, trouble]) => ({ ...write, trouble }));
}
