import { assessSchedule, type HealthInput, worstFirst } from '#health/status/assess.ts';

export function assessHealth(input: HealthInput) {
  return worstFirst(input.changeSet.schedules.map((schedule) => assessSchedule(schedule, input)));
}
