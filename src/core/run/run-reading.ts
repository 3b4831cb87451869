import type { KubeObject } from '#core/object/object.ts';
import type { Run } from './phase.ts';

/** Finds and interprets the runs that affect one schedule. */
export interface RunReader {
  /** Index keys, as produced by the kind's `runKeys`. */
  readonly ownKeys: readonly string[];
  readonly otherKeys: () => readonly string[];
  /** The run if it belongs to this schedule, else undefined. */
  readonly readRun: (object: KubeObject) => Run | undefined;
  /** Returns the run if it has another owner and can hold this schedule's slots. */
  readonly readOther: (object: KubeObject) => Run | undefined;
  /** Returns a manual run of this schedule that the schedule does not own. Ticks do not call this. */
  readonly readManualRun: (object: KubeObject) => Run | undefined;
}
