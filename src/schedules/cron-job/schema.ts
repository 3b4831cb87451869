import * as z from 'zod/mini';

const MAX_INT32 = 2_147_483_647;

const Count = z.int().check(z.minimum(0), z.maximum(MAX_INT32));

/** Omits the Job template, which is validated separately with the API server's messages. */
export const CronJobSpec = z.object({
  schedule: z.string().check(z.minLength(1)),
  timeZone: z.optional(z.string()),
  startingDeadlineSeconds: z.optional(z.int().check(z.minimum(0))),
  concurrencyPolicy: z.optional(z.enum(['Allow', 'Forbid', 'Replace'])),
  suspend: z.optional(z.boolean()),
  successfulJobsHistoryLimit: z.optional(Count),
  failedJobsHistoryLimit: z.optional(Count),
});
export type CronJobSpec = z.infer<typeof CronJobSpec>;

export const CronJobBody = z.object({ spec: CronJobSpec });

/** Lets the schedule be checked even if other fields are invalid. */
export const TimingFields = z.pick(CronJobSpec, { schedule: true, timeZone: true });
export type TimingFields = z.infer<typeof TimingFields>;

/** The API server's defaults. */
export const DEFAULTS = { successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 } as const;
