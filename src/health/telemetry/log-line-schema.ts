import * as z from 'zod/mini';
import { CHANGE_STATES } from '#core/change/applied.ts';
import {
  count,
  type DocumentOf,
  described,
  diagnosticShape,
  objectRef,
  published,
  time,
} from '#core/change/schema-parts.ts';
import { ORDER_STATES } from '#core/kind/driver.ts';
import { CHANGE_REASONS } from '#core/model/change.ts';
import { SEVERITIES } from '#core/model/diagnostic.ts';
import { REQUEST_VERBS, RESPONSE_CLASSES } from '#core/model/requests.ts';
import { VERDICT_CODES } from '#core/model/verdict.ts';
import { HEALTH_STATES } from '#health/status/health.ts';
import { TICK_PHASES } from './tick-record.ts';
import { CHANGE_VERBS } from './tick-totals.ts';

function optional<T extends z.ZodMiniType>(schema: T, description: string) {
  return z.optional(described(schema, description));
}

function head() {
  const milliseconds = z.string().check(z.regex(/^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}\.\d{3}Z$/));
  return {
    time: described(milliseconds, 'When the line was written, in UTC'),
    level: z.enum(['info', 'warn', 'error']),
    msg: described(z.string(), 'Human-readable message; its wording may change'),
  };
}

function counts<const Word extends string>(words: readonly Word[], description: string) {
  return described(z.partialRecord(z.enum(words), count()), description);
}

function exactly<const Word extends string>(words: readonly Word[]) {
  return Object.fromEntries(words.map((word) => [word, count()])) as Record<Word, ReturnType<typeof count>>;
}

function tick() {
  const lag = z.strictObject({
    lastCompleted: z.optional(time()),
    seconds: optional(z.int(), 'Seconds since the last completed tick'),
    missedMinutes: count(),
    missed: z.optional(z.strictObject({ first: time(), last: time() })),
    secondsBack: described(count(), 'Seconds by which the clock is earlier than the last completed tick'),
  });
  return z.strictObject({
    ...head(),
    type: z.literal('tick'),
    version: z.string(),
    now: optional(time(), 'Time of the tick'),
    exitCode: count(),
    completed: described(z.boolean(), 'Whether the tick ran to completion, with exit code 0 or 3'),
    dryRun: optional(z.literal(true), 'The server checked every write and stored none'),
    shard: z.optional(z.strictObject({ index: count(), count: count() })),
    lag: z.optional(lag),
    durationMs: z.strictObject(exactly([...TICK_PHASES, 'total'])),
    schedules: z.optional(
      z.strictObject({
        total: count(),
        verdicts: counts(VERDICT_CODES, 'Counts after applying the changes'),
      }),
    ),
    orders: z.optional(
      z.strictObject({ total: count(), states: counts(ORDER_STATES, 'Counts after applying the changes') }),
    ),
    changes: z.optional(
      z.strictObject({
        total: count(),
        outcomes: counts(CHANGE_STATES, 'Counts by outcome'),
        verbs: counts(CHANGE_VERBS, 'Counts by operation'),
      }),
    ),
    requests: z.optional(
      z.strictObject({
        total: count(),
        verbs: counts(REQUEST_VERBS, 'Counts by HTTP method, including retries'),
        answers: counts(
          RESPONSE_CLASSES,
          'Counts by response class; 4xx excludes 429, and none means no response',
        ),
        retries: count(),
        throttled: described(count(), 'Number of 429 responses'),
      }),
    ),
    health: z.optional(
      z.strictObject({
        complete: z.boolean(),
        states: counts(HEALTH_STATES, 'Schedules by health; empty unless health metrics are enabled'),
      }),
    ),
    notifications: z.optional(
      z.array(z.strictObject({ name: z.string(), sent: count(), pending: count(), failing: z.boolean() })),
    ),
    diagnostics: z.strictObject(exactly(SEVERITIES)),
  });
}

function change() {
  const owner = (description: string) => optional(z.strictObject(objectRef()), description);
  return z.strictObject({
    ...head(),
    type: z.literal('change'),
    schedule: owner('Schedule that owns the change; each line has one of schedule, order and policy'),
    order: owner('BackupJob, RestoreJob or managed Job that owns the change'),
    policy: owner('Retention policy that caused the delete'),
    verdict: optional(
      z.enum(VERDICT_CODES),
      'Final verdict of the schedule; set on its status write, and on runs and events for the same slot',
    ),
    state: optional(z.enum(ORDER_STATES), 'Final state of the order'),
    reason: optional(z.string(), 'Reason, as in the conditions and events of the kind'),
    slot: optional(time(), 'Slot of the run or event, or of the verdict for a status write'),
    lateSeconds: optional(z.int(), 'Delay between the slot and the tick'),
    verb: z.enum(CHANGE_VERBS),
    because: z.enum(CHANGE_REASONS),
    object: described(z.strictObject(objectRef()), 'Object that was written'),
    outcome: z.enum(CHANGE_STATES),
    message: z.optional(z.string()),
  });
}

/** The source of `examples/log-line.schema.json`. */
function logLineSchema() {
  return z.discriminatedUnion('type', [
    tick(),
    change(),
    z.strictObject({ ...head(), type: z.literal('diagnostic'), ...diagnosticShape() }),
    z.strictObject({ ...head(), type: z.literal('message') }),
  ]);
}

export function logLineJsonSchema(): object {
  return published(logLineSchema(), 'log line');
}

export type LogLineDocument = DocumentOf<typeof logLineSchema>;
