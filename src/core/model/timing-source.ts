import type { FieldPath } from '#core/object/object.ts';
import type { TimingInput, TimingProblem } from '#core/slot/timing.ts';

export interface TimingSource extends TimingInput {
  readonly expressionPath: FieldPath;
  readonly zonePath: FieldPath;
  /** A problem that invalidates the timing regardless of the expression. */
  readonly refused?: TimingProblem;
  /** If set, firing more than hourly is a warning, with this reason. */
  readonly oftenBecause?: string;
  /** Tells the user how to select the safe DST rule, if the schedule can. */
  readonly safeDstFix?: string;
  /** Describes the source of an inherited time zone or jitter window. */
  readonly zoneFrom?: string;
  readonly jitterFrom?: string;
}
