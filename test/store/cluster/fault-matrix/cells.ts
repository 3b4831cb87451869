import { IS_LONG } from '#test/support/test-length.ts';
import { WRITE_FAULTS } from './troubles.ts';

export const ALL_WRITE_FAULTS = Object.entries(WRITE_FAULTS);

/** One fault injected at one write of a tick. `write` counts from 1. */
export interface Cell<Run> {
  readonly run: Run;
  readonly write: number;
  readonly trouble: string;
}

/** Every combination of fault, write and tick. */
export function cellsOf<Run extends { readonly writes: number }>(runs: readonly Run[]): readonly Cell<Run>[] {
  return runs.flatMap((run) =>
    Array.from({ length: run.writes }, (_, index) => index + 1).flatMap((write) =>
      ALL_WRITE_FAULTS.map(([trouble]) => ({ run, write, trouble })),
    ),
  );
}

/** A summary of how much of the matrix ran, for the test output. */
export function matrixSummary(
  name: string,
  played: number,
  cells: readonly Cell<unknown>[],
  more: { readonly ticks: number; readonly also?: string },
): string {
  const troubles = ALL_WRITE_FAULTS.length;
  const size = `${more.ticks} ticks, ${cells.length / troubles} writes, ${troubles} troubles`;
  const rest = IS_LONG ? '' : '; MINUTEHAND_TEST=long plays all of them';
  return `${name}: ${played} of ${cells.length} cells played (${size})${more.also ?? ''}${rest}`;
}
