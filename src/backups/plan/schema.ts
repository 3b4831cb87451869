import * as z from 'zod/mini';
import { TypedReference } from '#backups/api/reference.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { DIALECTS, type DstRule } from '#core/slot/dialect.ts';
import type { TimingProblem } from '#core/slot/timing.ts';

/** Accepts any strings. `timingOf` validates them. */
export const PlanSchedule = z.object({ type: z.optional(z.string()), cron: z.optional(z.string()) });
export type PlanSchedule = z.infer<typeof PlanSchedule>;

export const PlanSpec = z.object({
  applicationRef: TypedReference,
  backupClassName: z.string().check(z.minLength(1)),
  schedule: PlanSchedule,
  concurrencyPolicy: z.optional(z.enum(['Allow', 'Forbid'])),
});
export type PlanSpec = z.infer<typeof PlanSpec>;

const CRON_PATH = ['spec', 'schedule', 'cron'];
const TYPE_PATH = ['spec', 'schedule', 'type'];

/** The type defaults to cron. */
export function isCronType({ type = '' }: PlanSchedule): boolean {
  return type === '' || type === 'cron';
}

const NO_CRON: TimingProblem = {
  code: 'InvalidSchedule',
  text: '',
  what: 'spec.schedule.cron is missing or empty',
  why: 'a Plan needs a cron expression',
  fix: 'use five fields, such as 0 3 * * *',
};

/** Five fields or a macro such as `@daily`, in UTC unless a `CRON_TZ=` prefix names a zone. */
export function timingOf(schedule: PlanSchedule): TimingSource {
  const { type = '', cron = '' } = schedule;
  const path = isCronType(schedule) ? CRON_PATH : TYPE_PATH;
  const timing = {
    expression: cron,
    dialect: DIALECTS.plan,
    zone: 'UTC',
    expressionPath: path,
    zonePath: path,
  };
  if (isCronType(schedule)) return cron === '' ? { ...timing, refused: NO_CRON } : timing;
  const refused: TimingProblem = {
    code: 'InvalidSchedule',
    text: type,
    what: `spec.schedule.type is ${JSON.stringify(type.slice(0, 60))}`,
    why: 'only the type cron is supported',
    fix: 'set the type to cron or remove it, and set spec.schedule.cron',
  };
  return { ...timing, refused };
}

/** The timing of a Plan that Minutehand schedules. */
export function managedTiming(schedule: PlanSchedule, dst: DstRule = 'safe'): TimingSource {
  return { ...timingOf(schedule), dst, readsDstAnnotation: true };
}
