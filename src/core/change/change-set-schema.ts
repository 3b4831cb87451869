import * as z from 'zod/mini';
import { ORDER_STATES } from '#core/kind/driver.ts';
import { CHANGE_REASONS } from '#core/model/change.ts';
import { VERDICT_CODES } from '#core/model/verdict.ts';
import type { Json } from '#core/object/object.ts';
import {
  count,
  type DocumentOf,
  diagnostic,
  fieldDiff,
  json,
  objectRef,
  published,
  time,
  verdict,
} from './schema-parts.ts';

function change() {
  const common = {
    object: z.strictObject(objectRef()),
    reason: z.enum(CHANGE_REASONS),
    slot: z.optional(time()),
  };
  const precondition = z.strictObject({ uid: z.string(), resourceVersion: z.string() });
  const body: z.ZodMiniType<Json> = z.record(z.string(), json());
  return z.discriminatedUnion('verb', [
    z.strictObject({ verb: z.literal('create'), ...common, body }),
    z.strictObject({
      verb: z.literal('delete'),
      ...common,
      precondition,
      /** Annotations written before the delete. */
      marks: z.optional(z.record(z.string(), z.string())),
    }),
    z.strictObject({
      verb: z.literal('annotate'),
      ...common,
      precondition,
      annotations: z.record(z.string(), z.nullable(z.string())),
      labels: z.optional(z.record(z.string(), z.nullable(z.string()))),
    }),
    z.strictObject({
      verb: z.literal('apply'),
      ...common,
      subresource: z.literal('status'),
      /** Omitted if the target is the object that the preceding create made or found. */
      precondition: z.optional(precondition),
      fields: json(),
      annotations: z.optional(z.record(z.string(), z.nullable(z.string()))),
      diff: z.array(fieldDiff()),
    }),
    z.strictObject({
      verb: z.literal('release'),
      ...common,
      precondition,
      finalizers: z.array(z.string()),
    }),
    z.strictObject({ verb: z.literal('event'), ...common, body }),
  ]);
}

/** The source of `examples/change-set.schema.json`. */
function changeSetSchema() {
  const owner = {
    ...objectRef(),
    uid: z.optional(z.string()),
    resourceVersion: z.optional(z.string()),
    changes: z.array(change()),
  };
  const schedule = z.strictObject({ ...owner, verdict: verdict() });
  const work = z.strictObject({
    ...owner,
    driver: z.string(),
    state: z.enum(ORDER_STATES),
    reason: z.optional(z.string()),
    detail: z.optional(z.string()),
    /** It follows a create of the same tick. A plan has a placeholder for the created object's uid. */
    followUp: z.optional(z.literal(true)),
  });
  // Optional counts are omitted if they are zero.
  const works = z.strictObject({
    orders: count(),
    states: z.partialRecord(z.enum(ORDER_STATES), count()),
    /** Orders that failed in earlier ticks, not included in `orders`. */
    failedEarlier: z.optional(count()),
    creates: count(),
    statuses: count(),
    releases: count(),
    annotations: z.optional(count()),
    deletes: z.optional(count()),
    events: count(),
  });
  const counts = z.strictObject({
    schedules: count(),
    verdicts: z.partialRecord(z.enum(VERDICT_CODES), count()),
    creates: count(),
    deletes: count(),
    annotations: z.optional(count()),
    statuses: count(),
    events: count(),
    works: z.optional(works),
    unchanged: count(),
  });
  return z.strictObject({
    formatVersion: z.literal(1),
    now: time(),
    graceSeconds: count(),
    schedules: z.array(schedule),
    retention: z.optional(z.array(z.strictObject(owner))),
    works: z.optional(z.array(work)),
    counts,
    diagnostics: z.array(diagnostic()),
  });
}

export function changeSetJsonSchema(): object {
  return published(changeSetSchema(), 'change set');
}

export type ChangeSetDocument = DocumentOf<typeof changeSetSchema>;
export type ScheduleDocument = ChangeSetDocument['schedules'][number];
export type OrderChangesDocument = NonNullable<ChangeSetDocument['works']>[number];
export type ChangeDocument = DocumentOf<typeof change>;
