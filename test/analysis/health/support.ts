import { assessSchedule, type HealthInput, worstFirst } from '#analysis/health/assess.ts';

export function assessHealth(input: HealthInput) {
  return worstFirst(input.changeSet.schedules.map((schedule) => assessSchedule(schedule, input)));
}
