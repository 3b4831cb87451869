import * as z from 'zod/mini';
import { ADVICE } from '#schedules/snapshot-schedule/advice.ts';
import { SCHEDULE } from '#schedules/snapshot-schedule/resources.ts';
import { DEFAULTS, ScheduleSpec } from '#schedules/snapshot-schedule/schema.ts';
import {
  AGE,
  type CelRule,
  type CustomResource,
  celRule,
  customResource,
  type Notes,
} from '#tools/gen/crd/custom-resource.ts';
import {
  Conditions,
  conditionNotes,
  INT64,
  labelSelector,
  OBJECT_NAME,
  time,
} from '#tools/gen/crd/fields.ts';
import { jitterRules, MAX_ZONE, zoneRules } from './rules.ts';

/** The cron parser's length limit. */
const CRON_LENGTH = 1000;

/** A rough check only. Each tick validates the full grammar. */
const cronRules: readonly CelRule[] = [
  celRule(
    "self.matches('^@(yearly|annually|monthly|weekly|daily|midnight|hourly)$') || self.matches('^[\\\\s\\\\pZ]*([-0-9A-Za-z*?,/#+]+[\\\\s\\\\pZ]+){4}[-0-9A-Za-z*?,/#+]+[\\\\s\\\\pZ]*$')",
    'must have five fields',
    'specify minute, hour, day of month, month and day of week, such as H 2 * * *',
  ),
];

const selectorRules: readonly CelRule[] = [
  celRule(
    "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)",
    'the values do not match the operator',
    ADVICE.selector,
    '.values',
  ),
];

const specNotes: Notes<typeof ScheduleSpec> = {
  description: 'Defines the policies to run and the schedule.',
  rules: [
    celRule(
      'has(self.policyRef) != has(self.policySelector)',
      'policyRef and policySelector are both set or both missing',
      ADVICE.aim,
    ),
  ],
  fields: {
    policyRef: {
      description: 'The SnapshotPolicy to run.',
      fields: {
        name: { description: 'Name of the SnapshotPolicy.', more: OBJECT_NAME },
        namespace: {
          description: 'Must be the namespace of the schedule, if set.',
          more: OBJECT_NAME,
        },
      },
    },
    policySelector: {
      instead: labelSelector(
        'Every SnapshotPolicy of the namespace with these labels gets its own Snapshot; {} selects all.',
        selectorRules,
      ),
    },
    schedule: {
      description: 'The times at which Snapshots start.',
      fields: {
        cron: {
          description:
            'Five-field cron expression or a macro such as @daily. H is a value derived from the uid.',
          more: { maxLength: CRON_LENGTH },
          rules: cronRules,
        },
        jitter: {
          description:
            'Maximum delay added to each slot, such as 30m. Defaults to the jitter of the repository, if any.',
          rules: jitterRules,
        },
        timezone: {
          description:
            'IANA time zone of the expression. Defaults to the time zone of the repository, then UTC.',
          more: { maxLength: MAX_ZONE },
          rules: zoneRules,
        },
        runOnCreate: { description: 'Starts a first run as soon as the schedule exists.', default: false },
        suspend: { description: 'Stops creating runs. Slots that pass while suspended do not run later.' },
        concurrencyPolicy: {
          description:
            'How to handle a slot while a run is active: Forbid waits, Allow starts it, Replace cancels the runs of earlier slots.',
          default: DEFAULTS.concurrencyPolicy,
        },
        startingDeadlineSeconds: {
          description: 'Maximum delay in seconds for starting a slot. Unlimited by default.',
          more: INT64,
        },
      },
    },
    failedJobsHistoryLimit: {
      description: 'Number of failed Snapshots to keep.',
      default: DEFAULTS.failedJobsHistoryLimit,
      more: INT64,
    },
    readiness: {
      description: 'What the Ready condition reports.',
      fields: {
        mode: { description: 'With RunOutcome, failed slots make Ready false.', default: 'Reconciled' },
        failureThreshold: {
          description: 'Number of slots that must fail in a row.',
          default: DEFAULTS.failureThreshold,
          more: INT64,
        },
      },
    },
    deletion: {
      description: 'Ignored. Deleting a schedule never deletes its Snapshots.',
      fields: {
        onScheduleDelete: { description: 'Ignored.', default: 'Retain' },
      },
    },
  },
};

const Slot = z.object({
  at: z.optional(z.string()),
  snapshotRef: z.optional(z.object({ name: z.string() })),
  cron: z.optional(z.string()),
  timezone: z.optional(z.string()),
  jitter: z.optional(z.string()),
});

const NextSlot = z.object({ ...Slot.shape, basesAfter: z.optional(z.string()) });

const Status = z.object({
  observedGeneration: z.optional(z.int()),
  lastSchedule: z.optional(Slot),
  nextSchedule: z.optional(NextSlot),
  lastSuccessfulSchedule: z.optional(Slot),
  lastFailedSchedule: z.optional(Slot),
  consecutiveFailures: z.optional(z.int().check(z.minimum(0))),
  conditions: z.optional(Conditions),
});

function slotNotes(description: string): Extract<Notes<typeof Slot>, { readonly fields: unknown }> {
  return {
    description,
    fields: {
      at: time('The slot, with jitter.'),
      snapshotRef: {
        description: 'The Snapshot of the slot, if there is exactly one.',
        fields: { name: { description: 'Name of the Snapshot.' } },
      },
      cron: { description: 'The cron expression used to compute the slot.' },
      timezone: { description: 'The time zone used to compute the slot.' },
      jitter: { description: 'The jitter window used to compute the slot.' },
    },
  };
}

const statusNotes: Notes<typeof Status> = {
  description: 'Observed state of the schedule.',
  fields: {
    observedGeneration: { description: 'The generation that this status describes.', more: INT64 },
    lastSchedule: slotNotes('The newest slot that was started.'),
    nextSchedule: {
      description: 'The next slot, and the values that it was computed from.',
      fields: {
        ...slotNotes('').fields,
        basesAfter: time('Slots up to this time, before jitter, do not run again.'),
      },
    },
    lastSuccessfulSchedule: slotNotes('The newest slot whose Snapshots all ended without a failure.'),
    lastFailedSchedule: slotNotes('The latest slot counted as a failure.'),
    consecutiveFailures: { description: 'How many slots failed since the last success.', more: INT64 },
    conditions: conditionNotes('Conditions that report whether runs can start.'),
  },
};

export const SNAPSHOT_SCHEDULE: CustomResource = customResource({
  resource: SCHEDULE,
  description: 'Creates Snapshots for each slot of a cron schedule.',
  categories: ['kopiur'],
  columns: [
    { name: 'Config', type: 'string', jsonPath: '.spec.policyRef.name' },
    { name: 'Schedule', type: 'string', jsonPath: '.spec.schedule.cron' },
    { name: 'Suspended', type: 'boolean', jsonPath: '.spec.schedule.suspend' },
    { name: 'State', type: 'string', jsonPath: '.status.conditions[?(@.type=="Ready")].reason' },
    { name: 'Last', type: 'date', jsonPath: '.status.lastSchedule.at' },
    // kubectl prints date columns as an age, which does not work for future times.
    { name: 'Next', type: 'string', jsonPath: '.status.nextSchedule.at' },
    { name: 'Failures', type: 'integer', jsonPath: '.status.consecutiveFailures', priority: 1 },
    AGE,
  ],
  specRequired: true,
  nullable: true,
  spec: { schema: ScheduleSpec, notes: specNotes },
  status: { schema: Status, notes: statusNotes },
});
