import type { FieldPath } from '#core/object/object.ts';
import type { CalendarInput } from '#core/slot/calendar/compile-calendar.ts';
import type { TimingInput, TimingProblem } from '#core/slot/timing.ts';

interface CalendarSource extends CalendarInput {
  readonly specExpression: string;
  readonly specPath: FieldPath;
}

export interface TimingSource extends TimingInput {
  readonly expressionPath: FieldPath;
  readonly zonePath: FieldPath;
  /** If set, `expression` describes the whole calendar, and only `compileSchedule` can compile it. */
  readonly calendar?: CalendarSource;
  /** A problem that invalidates the timing regardless of the expression. */
  readonly refused?: TimingProblem;
  /** If set, firing more than hourly is a warning, with this reason. */
  readonly oftenBecause?: string;
  /** The annotation `dst` selects the rule for clock changes. */
  readonly readsDstAnnotation?: boolean;
  /** Describes the source of an inherited time zone or jitter window. */
  readonly zoneFrom?: string;
  readonly jitterFrom?: string;
}
