import * as z from 'zod/mini';
import { ADVICE } from '#schedules/etcd-defrag-policy/findings.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { type ClusterRef, type DefragRule, PolicySpec } from '#schedules/etcd-defrag-policy/schema.ts';
import {
  AGE,
  type CelRule,
  type CustomResource,
  celRule,
  customResource,
  type Notes,
} from './custom-resource.ts';
import { Conditions, conditionNotes, INT32, INT64, OBJECT_NAME, time } from './fields.ts';

/** The cron parser's length limit. */
const SCHEDULE_LENGTH = 1000;
const QUANTITY_LENGTH = 256;

const clusterNotes: Notes<typeof ClusterRef> = {
  description: 'The EtcdCluster, in the same namespace.',
  more: { 'x-kubernetes-map-type': 'atomic' },
  fields: {
    name: {
      description: 'Name of the EtcdCluster.',
      more: OBJECT_NAME,
      rules: [
        celRule(
          "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')",
          'not a valid object name',
          ADVICE.cluster,
        ),
      ],
    },
  },
};

const IS_QUANTITY = 'isQuantity(string(self))';

const quantityRules: readonly CelRule[] = [
  celRule(IS_QUANTITY, 'not a quantity', ADVICE.quantity),
  celRule(
    `!${IS_QUANTITY} || quantity(string(self)).isGreaterThan(quantity('0'))`,
    'must be greater than 0',
    ADVICE.positive,
  ),
];

function comparable(field: string): string {
  return `has(self.${field}) && isQuantity(string(self.${field}))`;
}

const ruleNotes: Notes<typeof DefragRule> = {
  description: 'Selects the members to defragment. Defaults to those with more than 200Mi to reclaim.',
  rules: [
    celRule(
      '!(has(self.all) && self.all) || !(has(self.freeSpaceAbove) || has(self.quotaUsageAbove) || has(self.minReclaim))',
      'all excludes freeSpaceAbove, quotaUsageAbove and minReclaim',
      ADVICE.exclusive,
      '.all',
    ),
    celRule(
      '!has(self.minReclaim) || has(self.quotaUsageAbove)',
      'minReclaim needs quotaUsageAbove',
      ADVICE.quotaNeeded,
      '.minReclaim',
    ),
    celRule(
      `!(${comparable('minReclaim')} && ${comparable('freeSpaceAbove')}) || quantity(string(self.minReclaim)).compareTo(quantity(string(self.freeSpaceAbove))) <= 0`,
      'minReclaim exceeds freeSpaceAbove',
      ADVICE.floor,
      '.minReclaim',
    ),
  ],
  fields: {
    all: { description: 'Defragments every member. Cannot be combined with the other fields.' },
    freeSpaceAbove: {
      description: 'Selects members with more reclaimable space than this. Defaults to 200Mi.',
      more: { maxLength: QUANTITY_LENGTH },
      rules: quantityRules,
    },
    quotaUsageAbove: {
      description: 'Selects members whose database uses more than this share of its quota, from 1% to 99%.',
      more: { maxLength: 64 },
      rules: [celRule("self.matches('^[1-9][0-9]?%$')", 'not a percentage below 100%', ADVICE.percent)],
    },
    minReclaim: {
      description: 'Minimum reclaimable space for quotaUsageAbove to apply. Defaults to 32Mi.',
      more: { maxLength: QUANTITY_LENGTH },
      rules: quantityRules,
    },
  },
};

const ttlNote = {
  description: 'Seconds to keep a finished run. Unlimited by default.',
  more: INT32,
};

const policyNotes: Notes<typeof PolicySpec> = {
  description: 'Defines the cluster to defragment and the schedule.',
  fields: {
    clusterRef: clusterNotes,
    schedule: {
      description:
        'An object with cron and timezone, as in etcd-operator 0.5.5, or a cron expression with an optional CRON_TZ=<zone> prefix. The Active condition reports an invalid expression or zone.',
      more: { minLength: 1, maxLength: SCHEDULE_LENGTH },
      fields: {
        cron: {
          description: 'Five-field cron expression, without a macro such as @daily or a TZ= prefix.',
          // The API server does not evaluate CEL rules below a field without a type.
          more: { maxLength: SCHEDULE_LENGTH, pattern: '^[^=]*$' },
        },
        timezone: { description: 'IANA time zone of the expression. Defaults to UTC.' },
      },
    },
    suspend: {
      description:
        'Stops creating runs. On resume, the latest missed slot runs if the schedule is an object, and none if it is a string.',
    },
    concurrencyPolicy: {
      description: 'How to handle a slot while a run is active: Forbid skips it, Allow starts it.',
      default: 'Forbid',
    },
    startingDeadlineSeconds: {
      description: 'Maximum delay in seconds for starting a slot. Unlimited by default.',
      more: INT64,
    },
    historyLimit: { description: 'Number of finished runs to keep. Unlimited by default.', more: INT32 },
    rule: ruleNotes,
    ttlSecondsAfterFinished: ttlNote,
  },
};

const PolicyStatus = z.object({
  lastScheduleTime: z.optional(z.string()),
  lastSuccessfulTime: z.optional(z.string()),
  active: z.optional(z.array(z.object({ name: z.string() }))),
  conditions: z.optional(Conditions),
});

const policyStatusNotes: Notes<typeof PolicyStatus> = {
  description: 'Observed state of the schedule.',
  fields: {
    lastScheduleTime: time(
      'The latest slot that was started or recorded as skipped. Earlier slots never run.',
    ),
    lastSuccessfulTime: time('Time of the last successful run.'),
    active: {
      description: 'Unfinished runs.',
      more: { 'x-kubernetes-list-type': 'atomic' },
      items: {
        description: 'An EtcdDefrag in the same namespace.',
        more: { 'x-kubernetes-map-type': 'atomic' },
        fields: { name: { description: 'Name of the EtcdDefrag.' } },
      },
    },
    conditions: conditionNotes('The Active condition reports whether runs are being scheduled.'),
  },
};

const RunSpec = z.pick(PolicySpec, { clusterRef: true, rule: true, ttlSecondsAfterFinished: true });

const runNotes: Notes<typeof RunSpec> = {
  description: 'Defines a single defragmentation.',
  fields: { clusterRef: clusterNotes, rule: ruleNotes, ttlSecondsAfterFinished: ttlNote },
};

const Member = z.object({
  name: z.string(),
  role: z.optional(z.string()),
  outcome: z.optional(z.string()),
  reason: z.optional(z.string()),
  dbSizeBefore: z.optional(z.int()),
  dbSizeAfter: z.optional(z.int()),
  reclaimedBytes: z.optional(z.int()),
  finishedAt: z.optional(z.string()),
});

const RunStatus = z.object({
  phase: z.optional(z.string()),
  startedAt: z.optional(z.string()),
  completedAt: z.optional(z.string()),
  defragmented: z.optional(z.int()),
  members: z.optional(z.array(Member)),
  conditions: z.optional(Conditions),
});

const runStatusNotes: Notes<typeof RunStatus> = {
  description: 'Progress of the run, written by the etcd-operator.',
  fields: {
    phase: { description: 'Pending, Running, Complete or Failed; the last two are final.' },
    startedAt: time('When the run started.'),
    completedAt: time('When the run ended.'),
    defragmented: { description: 'How many members were defragmented.', more: INT32 },
    members: {
      description: 'Results per member.',
      more: { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] },
      items: {
        description: 'One member.',
        fields: {
          name: { description: 'Name of the member.' },
          role: { description: 'Role at the time of the run: leader or follower.' },
          outcome: { description: 'Pending, Skipped, Defragmented or Failed.' },
          reason: { description: 'Machine-readable reason for the outcome.' },
          dbSizeBefore: { description: 'Database size in bytes before defragmentation.', more: INT64 },
          dbSizeAfter: { description: 'Database size in bytes after defragmentation.', more: INT64 },
          reclaimedBytes: { description: 'Number of bytes reclaimed.', more: INT64 },
          finishedAt: time('When the member was finished.'),
        },
      },
    },
    conditions: conditionNotes('Conditions of the run.'),
  },
};

const CLUSTER = { name: 'Cluster', type: 'string', jsonPath: '.spec.clusterRef.name' } as const;

/** CRDs for clusters without the etcd-operator. */
export const CUSTOM_RESOURCES: readonly CustomResource[] = [
  customResource({
    resource: POLICY,
    description: 'Creates an EtcdDefrag for each slot of a cron schedule.',
    columns: [
      CLUSTER,
      { name: 'Schedule', type: 'string', jsonPath: '.spec.schedule' },
      { name: 'Suspend', type: 'boolean', jsonPath: '.spec.suspend' },
      { name: 'State', type: 'string', jsonPath: '.status.conditions[?(@.type=="Active")].reason' },
      { name: 'Last Schedule', type: 'date', jsonPath: '.status.lastScheduleTime' },
      { name: 'Last Success', type: 'date', jsonPath: '.status.lastSuccessfulTime', priority: 1 },
      AGE,
    ],
    specRequired: true,
    nullable: false,
    spec: { schema: PolicySpec, notes: policyNotes },
    status: { schema: PolicyStatus, notes: policyStatusNotes },
  }),
  customResource({
    resource: DEFRAG,
    description: 'Defragments the members of an EtcdCluster, once.',
    columns: [
      CLUSTER,
      { name: 'Phase', type: 'string', jsonPath: '.status.phase' },
      { name: 'Defragmented', type: 'integer', jsonPath: '.status.defragmented' },
      { name: 'Slot', type: 'string', jsonPath: '.metadata.annotations.minutehand\\.dev/slot', priority: 1 },
      AGE,
    ],
    selectable: ['.spec.clusterRef.name', '.status.phase'],
    specRequired: true,
    nullable: false,
    spec: { schema: RunSpec, notes: runNotes },
    status: { schema: RunStatus, notes: runStatusNotes },
  }),
];
