import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import type { RunTotals, SlotRecord } from './records.ts';

export type NoRun = Pick<SlotRecord, 'outcome' | 'cause'>;

/** What one tick knows about one series of slots. */
export interface SeriesView {
  readonly name: string;
  readonly now: Instant;
  /** How long a due slot may wait for its run, in seconds. */
  readonly tolerance: number;
  /** The runs that exist. Successful runs that are already recorded may be left out. */
  readonly runs: readonly Run[];
  /** The first slot after a time, and the last one at or before it. */
  readonly next: (after: Instant) => Instant | undefined;
  readonly previous: (at: Instant) => Instant | undefined;
  /** The scheduler has handled the slots up to this time. */
  readonly handled: Instant;
  /** The last success in the status, its duration, and the numbers of all runs. */
  readonly success: Instant | undefined;
  readonly successSeconds: number | undefined;
  readonly totals: RunTotals | undefined;
  /** The status records every success, so a deleted run without one did not succeed. */
  readonly recordsEverySuccess: boolean;
  /** Says why a slot has no run, if the objects or the tick's decision prove that it has none. */
  readonly whyNoRun: (slot: Instant, records: readonly SlotRecord[]) => NoRun | undefined;
  /** The cause of a failed run, or of the active runs' lack of progress. */
  readonly causeOf: (run: Run) => string | undefined;
  /** The cause of a failure whose run is gone. */
  readonly causeOfDeleted: (slot: Instant) => string | undefined;
}
