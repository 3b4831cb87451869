import * as z from 'zod/mini';
import { count, type DocumentOf, objectRef, openEnum, published, time } from '#core/change/schema-parts.ts';
import { historySchema } from '#health/history/history-schema.ts';
import type { HistoryState } from '#health/history/records.ts';
import { type Diagnosis, HEALTH_STATES } from './health.ts';

function statusSchema() {
  const schedule = z.strictObject({
    ...objectRef(),
    health: z.enum(HEALTH_STATES),
    reason: openEnum<Diagnosis['reason']>(),
    message: z.string(),
    since: z.nullable(time()),
    cause: z.optional(z.string()),
    logs: z.optional(z.string()),
    logTail: z.optional(z.array(z.string())),
    lastSuccess: z.nullable(time()),
    lastSuccessAgeSeconds: z.nullable(z.int()),
    consecutiveFailures: z.nullable(count()),
    isFailureCountLowerBound: z.optional(z.boolean()),
    slotsWithoutSuccess: z.optional(count()),
    activeRun: z.nullable(z.strictObject({ name: z.nullable(z.string()), since: z.nullable(time()) })),
    next: z.nullable(time()),
    frozenUntil: z.optional(time()),
    hasEnded: z.optional(z.boolean()),
    mute: z.optional(z.strictObject({ until: z.nullable(time()) })),
    verification: z.optional(
      z.strictObject({
        backup: z.string(),
        result: z.enum(['Passed', 'Failed']),
        completedAt: time(),
        restoreSeconds: z.nullable(count()),
        message: z.nullable(z.string()),
      }),
    ),
    warnings: z.optional(z.array(z.string())),
    history: z.optional(historySchema()),
  });
  return z.strictObject({
    formatVersion: z.literal(1),
    now: time(),
    complete: z.boolean(),
    history: z.optional(
      z.strictObject({ state: openEnum<HistoryState['state']>(), message: z.optional(z.string()) }),
    ),
    counts: z.record(z.enum(HEALTH_STATES), count()),
    schedules: z.array(schedule),
  });
}

export function statusJsonSchema(): object {
  return published(statusSchema(), 'status');
}

/** Null means that a value is not recorded. */
export type StatusDocument = DocumentOf<typeof statusSchema>;
export type HealthDocument = Pick<
  StatusDocument['schedules'][number],
  'health' | 'reason' | 'message' | 'since' | 'cause' | 'logs' | 'logTail'
>;
