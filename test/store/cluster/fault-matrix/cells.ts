import { matrix } from '#test/support/test-length.ts';
import { WRITE_FAULTS } from './troubles.ts';

export const ALL_WRITE_FAULTS = Object.entries(WRITE_FAULTS);

/** One fault injected at one write of a tick. `write` counts from 1. */
export interface Cell<Run> {
  readonly run: Run;
  readonly write: number;
  readonly trouble: string;
}

/** Pairs the writes of the ticks with the faults: each at least once, and in a long run every pair. */
export function cellsOf<Run extends { readonly writes: number }>(runs: readonly Run[]): readonly Cell<Run>[] {
  const writes = runs.flatMap((run) =>
    Array.from({ length: run.writes }, (_, index) => ({ run, write: index + 1 })),
  );
  return matrix(writes, Object.keys(WRITE_FAULTS)).map(([write, trouble]) => ({ ...write, trouble }));
}
