import * as z from 'zod/mini';
import { count, type DocumentOf, time } from '#core/change/schema-parts.ts';
import { SLOT_OUTCOMES } from './records.ts';

export function historySchema() {
  const slot = z.strictObject({
    slot: time(),
    outcome: z.enum(SLOT_OUTCOMES),
    count: z.optional(count()),
    lastSlot: z.optional(time()),
    series: z.optional(z.string()),
    manual: z.optional(z.boolean()),
    startedAt: z.nullable(time()),
    durationSeconds: z.nullable(count()),
    cause: z.optional(z.string()),
    logTail: z.optional(z.array(z.string())),
  });
  const restoreTest = z.strictObject({
    backup: z.string(),
    result: z.enum(['Passed', 'Failed']),
    completedAt: time(),
    durationSeconds: count(),
    restoreSeconds: z.nullable(count()),
    message: z.nullable(z.string()),
    count: z.optional(count()),
    firstCompletedAt: z.optional(time()),
  });
  return z.strictObject({
    since: time(),
    counts: z.record(z.enum(SLOT_OUTCOMES), count()),
    successRate: z.nullable(z.number()),
    usualDurationSeconds: z.nullable(count()),
    slots: z.array(slot),
    restoreTests: z.optional(z.array(restoreTest)),
  });
}

export type HistoryDocument = DocumentOf<typeof historySchema>;
