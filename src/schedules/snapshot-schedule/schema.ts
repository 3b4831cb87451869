import * as z from 'zod/mini';
import type { GfsRule } from '#core/run/gfs.ts';

const MAX_UINT32 = 4_294_967_295;

const Count = z.int().check(z.minimum(0), z.maximum(MAX_UINT32));
/** Accepts any int64, unlike `z.int()`. Precision loss above 2^53 seconds does not matter. */
const Whole = z.number().check(z.multipleOf(1));
const Text = z.string();
const Name = z.string().check(z.minLength(1));
/** The API server needs a length limit to estimate the cost of CEL rules. */
const Jitter = z.string('a string such as "30m"').check(z.maxLength(64));

export const PolicyRef = z.object({ name: Name, namespace: z.optional(Text) });

/** Label selectors are validated separately, because a recursive schema would overflow the stack on deep values. */
const Selector = z.record(z.string(), z.any());

/** The schema of `spec.schedule`. It accepts a negative deadline, which only admission rejects. */
export const ScheduleTimingSpec = z.object({
  cron: Name,
  jitter: z.optional(Jitter),
  timezone: z.optional(Text),
  runOnCreate: z.optional(z.boolean()),
  suspend: z.optional(z.boolean()),
  concurrencyPolicy: z.optional(z.enum(['Forbid', 'Allow', 'Replace'])),
  startingDeadlineSeconds: z.optional(Whole),
});

export const Deletion = z.object({ onScheduleDelete: z.optional(z.enum(['Retain', 'Delete'])) });

export const Readiness = z.object({
  mode: z.optional(z.enum(['Reconciled', 'RunOutcome'])),
  failureThreshold: z.optional(z.int().check(z.minimum(1), z.maximum(MAX_UINT32))),
});

export const ScheduleSpec = z.object({
  policyRef: z.optional(PolicyRef),
  policySelector: z.optional(Selector),
  schedule: ScheduleTimingSpec,
  failedJobsHistoryLimit: z.optional(Count),
  deletion: z.optional(Deletion),
  readiness: z.optional(Readiness),
});
export type ScheduleSpec = z.infer<typeof ScheduleSpec>;

export const DEFAULTS = {
  failedJobsHistoryLimit: 10,
  concurrencyPolicy: 'Forbid',
  failureThreshold: 1,
} as const;

export const RepositoryRef = z.object({
  kind: z.optional(z.enum(['Repository', 'ClusterRepository'])),
  name: Name,
  namespace: z.optional(Text),
});
export type RepositoryRef = z.infer<typeof RepositoryRef>;

const ClaimSelector = z.object({
  labelSelector: z.optional(Selector),
  namespaceSelector: z.optional(z.object({ matchNames: z.optional(z.array(Name)) })),
});

/** The fields of a policy's source that determine how many Snapshots a slot has. */
export const Source = z.looseObject({
  pvc: z.optional(z.looseObject({ name: Name })),
  pvcSelector: z.optional(ClaimSelector),
  nfs: z.optional(z.looseObject({})),
  stream: z.optional(z.looseObject({})),
});
export type Source = z.infer<typeof Source>;

export const RetentionBlock = z.object({
  keepLatest: z.optional(Count),
  keepHourly: z.optional(Count),
  keepDaily: z.optional(Count),
  keepWeekly: z.optional(Count),
  keepMonthly: z.optional(Count),
  keepAnnual: z.optional(Count),
});

/** Converts `spec.retention` to a retention rule. A missing bucket keeps nothing. */
export function gfsRule(block: z.infer<typeof RetentionBlock>): GfsRule {
  return Object.fromEntries(Object.entries(block).filter(([, count]) => count !== undefined));
}

/** Only the fields that schedules depend on. */
export const PolicySpec = z.looseObject({
  suspend: z.optional(z.boolean()),
  repository: z.optional(RepositoryRef),
  repositories: z.optional(z.array(RepositoryRef).check(z.minLength(1), z.maxLength(8))),
  sources: z.optional(z.array(Source).check(z.maxLength(100))),
  groupBy: z.optional(z.enum(['VolumeGroupSnapshot', 'None'])),
  defaultDeletionPolicy: z.optional(z.enum(['Delete', 'Retain', 'Orphan'])),
  retention: z.optional(RetentionBlock),
});
export type PolicySpec = z.infer<typeof PolicySpec>;

const ScheduleDefaults = z.object({ timezone: z.optional(Text), jitter: z.optional(Jitter) });

/** Only the fields that schedules depend on. */
export const RepositorySpec = z.looseObject({ scheduleDefaults: z.optional(ScheduleDefaults) });
