import * as z from 'zod/mini';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';

const MAX_INT32 = 2_147_483_647;
/** Ten years, the limit of the operator's CRD. */
const MAX_DEADLINE = 315_360_000;

const Count = z.int().check(z.minimum(0), z.maximum(MAX_INT32));
/** A Kubernetes int-or-string, so fractions must be strings. */
const QuantityText = z.union([z.string(), z.int()]);

export const ClusterRef = z.object({ name: z.string().check(z.minLength(1)) });

/** Cross-field validation is in `rule.ts`. */
export const DefragRule = z.object({
  all: z.optional(z.boolean()),
  freeSpaceAbove: z.optional(QuantityText),
  quotaUsageAbove: z.optional(z.string()),
  minReclaim: z.optional(QuantityText),
});
export type DefragRule = z.infer<typeof DefragRule>;

const Expression = z.string().check(z.minLength(1));

/** The schedule of etcd-operator 0.5.5 and later. */
export const ReleasedSchedule = z.object({ cron: Expression, timezone: z.optional(z.string()) });

export const PolicySpec = z.object({
  clusterRef: ClusterRef,
  schedule: z.union([Expression, ReleasedSchedule]),
  suspend: z.optional(z.boolean()),
  concurrencyPolicy: z.optional(z.enum(['Allow', 'Forbid'])),
  startingDeadlineSeconds: z.optional(z.int().check(z.minimum(0), z.maximum(MAX_DEADLINE))),
  historyLimit: z.optional(Count),
  rule: z.optional(DefragRule),
  ttlSecondsAfterFinished: z.optional(Count),
});
export type PolicySpec = z.infer<typeof PolicySpec>;

const ReleasedSpec = z.extend(PolicySpec, { schedule: ReleasedSchedule });
const StringSpec = z.extend(PolicySpec, {
  schedule: z.string('an object such as {cron: "0 3 * * *"}, or a string').check(z.minLength(1)),
});

/** Selects the schema by the form of the schedule, because the error of a union names no field inside it. */
export function policySchemaOf({ spec }: KubeObject): z.ZodMiniType<PolicySpec> {
  return isObject(memberAt(spec, 'schedule')) ? ReleasedSpec : StringSpec;
}
