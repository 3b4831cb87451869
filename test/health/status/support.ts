import { assessSchedule, type HealthInput, worstFirst } from '#health/status/assess.ts';
import { causeText } from '#kubernetes/pods/cause.ts';

/** Tests compare a cause as the user reads it. */
export function withCauseText(row) {
  return row.cause ? { ...row, cause: causeText(row.cause) } : row;
}

export function assessHealth(input: HealthInput) {
  return worstFirst(input.changeSet.schedules.map((schedule) => assessSchedule(schedule, input))).map(
    withCauseText,
  );
}
