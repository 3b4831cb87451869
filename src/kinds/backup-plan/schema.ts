import * as z from 'zod/mini';
import { TypedReference } from '#backups/reference.ts';

/** Accepts any strings. `timingOf` validates them. */
export const PlanSchedule = z.object({ type: z.optional(z.string()), cron: z.optional(z.string()) });
export type PlanSchedule = z.infer<typeof PlanSchedule>;

export const PlanSpec = z.object({
  applicationRef: TypedReference,
  backupClassName: z.string().check(z.minLength(1)),
  schedule: PlanSchedule,
});
export type PlanSpec = z.infer<typeof PlanSpec>;
