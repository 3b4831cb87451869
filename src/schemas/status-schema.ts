import * as z from 'zod/mini';
import { HEALTH_STATES } from '#analysis/health/health.ts';
import { count, objectRef, time } from './schema-parts.ts';

export function statusJsonSchema(): object {
  const schedule = z.strictObject({
    ...objectRef(),
    health: z.enum(HEALTH_STATES),
    // Not an enum, because later releases add reasons.
    reason: z.string(),
    message: z.string(),
    since: z.nullable(time()),
    cause: z.optional(z.string()),
    logs: z.optional(z.string()),
    lastSuccess: z.nullable(time()),
    lastSuccessAgeSeconds: z.nullable(z.int()),
    consecutiveFailures: z.nullable(count()),
    activeRun: z.nullable(z.strictObject({ name: z.nullable(z.string()), since: z.nullable(time()) })),
    next: z.nullable(time()),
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
  });
  const document = z.strictObject({
    formatVersion: z.literal(1),
    now: time(),
    complete: z.boolean(),
    counts: z.record(z.enum(HEALTH_STATES), count()),
    schedules: z.array(schedule),
  });
  const { $schema, ...schema } = z.toJSONSchema(document, { target: 'draft-2020-12' });
  return {
    $schema,
    $id: 'https://minutehand.dev/schemas/status-v1.json',
    title: 'Minutehand status, format 1',
    ...schema,
  };
}
