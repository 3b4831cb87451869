import * as z from 'zod/mini';
import { PLAN } from '#backups/api/resources.ts';
import { PlanSpec } from '#backups/plan/schema.ts';
import { AGE, type CustomResource, customResource, type Notes } from '#tools/gen/crd/custom-resource.ts';
import { Conditions, conditionNotes, INT64, OBJECT_NAME, time } from '#tools/gen/crd/fields.ts';
import { typedReferenceNotes } from './fields.ts';

/** The cron parser's length limit. */
const CRON_LENGTH = 1000;

const planNotes: Notes<typeof PlanSpec> = {
  description: 'Defines the application, BackupClass and schedule of the backups.',
  fields: {
    applicationRef: typedReferenceNotes('The application, in the same namespace.'),
    backupClassName: { description: 'Name of the BackupClass to use.', more: OBJECT_NAME },
    concurrencyPolicy: {
      description:
        'Forbid holds a slot while an earlier BackupJob is unfinished. The annotation minutehand.dev/concurrency-policy takes precedence.',
    },
    schedule: {
      description: 'The times at which backups start.',
      fields: {
        type: {
          description: 'Schedule type. Only cron is supported.',
          default: 'cron',
          more: { enum: ['', 'cron'] },
        },
        cron: {
          description:
            'Five-field cron expression, in UTC unless prefixed with CRON_TZ=<zone>. The Error condition reports an invalid expression.',
          more: { maxLength: CRON_LENGTH },
        },
      },
    },
  },
};

const PlanStatus = z.object({
  lastScheduleTime: z.optional(z.string()),
  lastSuccessfulTime: z.optional(z.string()),
  lastFailureTime: z.optional(z.string()),
  consecutiveFailures: z.optional(z.int().check(z.minimum(0))),
  conditions: z.optional(Conditions),
});

const planStatusNotes: Notes<typeof PlanStatus> = {
  description: 'Observed state of the schedule.',
  fields: {
    lastScheduleTime: time('The latest slot that was started or skipped. Earlier slots never run.'),
    lastSuccessfulTime: time('When the latest successful BackupJob ended.'),
    lastFailureTime: time('When the latest failed BackupJob ended.'),
    consecutiveFailures: { description: 'Failed BackupJobs since the last success.', more: INT64 },
    conditions: conditionNotes(
      'Error reports why backups cannot start. Healthy reports the health, if ticks read it.',
    ),
  },
};

/** CRDs for clusters without Cozystack. */
export const CUSTOM_RESOURCES: readonly CustomResource[] = [
  customResource({
    resource: PLAN,
    description: 'Creates a BackupJob for each slot of a cron schedule.',
    columns: [
      { name: 'Application', type: 'string', jsonPath: '.spec.applicationRef.name' },
      { name: 'Class', type: 'string', jsonPath: '.spec.backupClassName' },
      { name: 'Schedule', type: 'string', jsonPath: '.spec.schedule.cron' },
      { name: 'Last Schedule', type: 'date', jsonPath: '.status.lastScheduleTime' },
      {
        name: 'Error',
        type: 'string',
        jsonPath: '.status.conditions[?(@.type=="Error")].reason',
        priority: 1,
      },
      AGE,
    ],
    selectable: ['.spec.applicationRef.apiGroup', '.spec.applicationRef.kind', '.spec.applicationRef.name'],
    specRequired: true,
    nullable: false,
    spec: { schema: PlanSpec, notes: planNotes },
    status: { schema: PlanStatus, notes: planStatusNotes },
  }),
];
