import * as z from 'zod/mini';
import { BackupArtifact, BackupSpec } from '#backups/api/backup.ts';
import { BackupClassSpec, BackupJobSpec } from '#backups/api/backup-class.ts';
import { LocalReference } from '#backups/api/reference.ts';
import { BACKUP, BACKUP_CLASS, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { RestoreJobSpec } from '#backups/api/restore-job.ts';
import {
  AGE,
  type CustomResource,
  celRule,
  customResource,
  type Notes,
} from '#tools/gen/crd/custom-resource.ts';
import {
  Conditions,
  conditionNotes,
  INT64,
  OBJECT_NAME,
  time,
  UNWRITTEN_STATUS,
} from '#tools/gen/crd/fields.ts';
import { immutableField, localReferenceNotes, MAX_KIND, textMap, typedReferenceNotes } from './fields.ts';

const NEW_ORDER = 'revert the change or create a new object';

const APPLICATION = {
  name: 'Application',
  type: 'string',
  jsonPath: '.spec.applicationRef.name',
} as const;
const PHASE = { name: 'Phase', type: 'string', jsonPath: '.status.phase' } as const;
const REASON = {
  name: 'Reason',
  type: 'string',
  jsonPath: '.status.conditions[?(@.type=="Ready")].reason',
} as const;
const APPLICATION_FIELDS = [
  '.spec.applicationRef.apiGroup',
  '.spec.applicationRef.kind',
  '.spec.applicationRef.name',
];

const classNotes: Notes<typeof BackupClassSpec> = {
  description:
    'Maps application kinds to backup strategies. Tenants can read the parameters, so do not put secrets in them.',
  fields: {
    strategies: {
      description: 'The first entry that matches the group and kind of the application is used.',
      more: { 'x-kubernetes-list-type': 'atomic', maxItems: 256 },
      items: {
        description: 'The strategy for one application kind.',
        fields: {
          strategyRef: typedReferenceNotes('The strategy object. Its API group selects the driver.'),
          application: {
            description: 'The kind of application that this entry is for.',
            fields: {
              apiGroup: {
                description: 'API group of the application. Defaults to apps.cozystack.io.',
                more: OBJECT_NAME,
              },
              kind: {
                description: 'Kind of the application. Must match exactly.',
                more: { maxLength: MAX_KIND },
              },
            },
          },
          parameters: { instead: textMap('Parameters for the strategy, such as a bucket name.') },
        },
      },
    },
  },
};

const backupJobNotes: Notes<typeof BackupJobSpec> = {
  description: 'Defines a single backup.',
  rules: [celRule('self == oldSelf', 'the spec is immutable', NEW_ORDER)],
  fields: {
    planRef: localReferenceNotes('The Plan that requested the backup, if any.'),
    applicationRef: typedReferenceNotes('The application, in the same namespace.'),
    backupClassName: { description: 'Name of the BackupClass to use.', more: OBJECT_NAME },
  },
};

const OrderStatus = z.object({
  phase: z.optional(z.string()),
  startedAt: z.optional(z.string()),
  completedAt: z.optional(z.string()),
  message: z.optional(z.string()),
  conditions: z.optional(Conditions),
});

const BackupJobStatus = z.extend(OrderStatus, { backupRef: z.optional(LocalReference) });

const orderStatusFields = {
  phase: { description: 'Pending, Running, Succeeded or Failed; the last two are final.' },
  startedAt: time('When a driver started the job.'),
  completedAt: time('When the job ended.'),
  message: { description: 'Human-readable description of the result.' },
  conditions: conditionNotes('The Ready condition reports completion or the reason for waiting.'),
};

const backupJobStatusNotes: Notes<typeof BackupJobStatus> = {
  description: 'Progress of the job, written by the driver.',
  fields: {
    ...orderStatusFields,
    backupRef: localReferenceNotes('The resulting Backup.'),
  },
};

const backupNotes: Notes<typeof BackupSpec> = {
  description: 'A restore point. It remains after its BackupJob is deleted.',
  rules: [
    ...['applicationRef', 'planRef', 'strategyRef', 'takenAt'].map((field) =>
      immutableField(field, 'keep the recorded value'),
    ),
    celRule(
      '!has(oldSelf.driverMetadata) || (has(self.driverMetadata) && oldSelf.driverMetadata.all(key, key in self.driverMetadata && self.driverMetadata[key] == oldSelf.driverMetadata[key]))',
      'existing driverMetadata keys are immutable',
      'keep the recorded value',
      '.driverMetadata',
    ),
  ],
  fields: {
    applicationRef: typedReferenceNotes('The application that was backed up, in the same namespace.'),
    planRef: localReferenceNotes('The Plan that requested the backup, if any.'),
    strategyRef: typedReferenceNotes('The strategy that created the backup and can restore it.'),
    takenAt: time('When the backup was taken.'),
    driverMetadata: { instead: textMap('Data that the driver needs for a restore.') },
  },
};

const BackupStatus = z.object({
  phase: z.optional(z.string()),
  artifact: z.optional(BackupArtifact),
  underlyingResources: z.optional(z.looseObject({})),
  conditions: z.optional(Conditions),
});

const backupStatusNotes: Notes<typeof BackupStatus> = {
  description: 'State of the backup, written by the driver.',
  fields: {
    phase: { description: 'Pending, Ready or Failed.' },
    artifact: {
      description: 'The stored artifact.',
      fields: {
        uri: { description: 'Location of the artifact.' },
        sizeBytes: { description: 'Size of the artifact in bytes.', more: INT64 },
        checksum: { description: 'Checksum of the artifact, such as sha256:<hex>.' },
      },
    },
    underlyingResources: { description: 'Additional driver-specific data.', fields: {} },
    conditions: conditionNotes('Conditions reported by the driver.'),
  },
};

const restoreJobNotes: Notes<typeof RestoreJobSpec> = {
  description: 'Defines a single restore.',
  rules: [immutableField('backupRef', NEW_ORDER), immutableField('targetApplicationRef', NEW_ORDER)],
  fields: {
    backupRef: localReferenceNotes('The Backup, in the same namespace.'),
    targetApplicationRef: typedReferenceNotes(
      'The application to overwrite. Defaults to the one that was backed up.',
    ),
    options: { description: 'Driver-specific options.', fields: {} },
  },
};

const restoreJobStatusNotes: Notes<typeof OrderStatus> = {
  description: 'Progress of the job, written by the driver.',
  fields: orderStatusFields,
};

/** The core backup CRDs, for clusters without Cozystack. */
export const CUSTOM_RESOURCES: readonly CustomResource[] = [
  customResource({
    resource: BACKUP_CLASS,
    description: 'Selects the backup strategy for each application kind.',
    columns: [AGE],
    specRequired: true,
    nullable: false,
    spec: { schema: BackupClassSpec, notes: classNotes },
    status: UNWRITTEN_STATUS,
  }),
  customResource({
    resource: BACKUP_JOB,
    description: 'A single backup of an application.',
    columns: [
      APPLICATION,
      { name: 'Class', type: 'string', jsonPath: '.spec.backupClassName' },
      PHASE,
      REASON,
      { name: 'Slot', type: 'string', jsonPath: '.metadata.annotations.minutehand\\.dev/slot', priority: 1 },
      AGE,
    ],
    selectable: [...APPLICATION_FIELDS, '.status.phase'],
    specRequired: true,
    nullable: false,
    spec: { schema: BackupJobSpec, notes: backupJobNotes },
    status: { schema: BackupJobStatus, notes: backupJobStatusNotes },
  }),
  customResource({
    resource: BACKUP,
    description: 'A point that an application can be restored from.',
    columns: [
      APPLICATION,
      { name: 'Plan', type: 'string', jsonPath: '.spec.planRef.name' },
      PHASE,
      { name: 'Taken', type: 'date', jsonPath: '.spec.takenAt' },
      { name: 'Artifact', type: 'string', jsonPath: '.status.artifact.uri', priority: 1 },
      AGE,
    ],
    selectable: APPLICATION_FIELDS,
    specRequired: true,
    nullable: false,
    spec: { schema: BackupSpec, notes: backupNotes },
    status: { schema: BackupStatus, notes: backupStatusNotes },
  }),
  customResource({
    resource: RESTORE_JOB,
    description: 'A single restore of a Backup.',
    columns: [
      { name: 'Backup', type: 'string', jsonPath: '.spec.backupRef.name' },
      { name: 'Target', type: 'string', jsonPath: '.spec.targetApplicationRef.name' },
      PHASE,
      REASON,
      AGE,
    ],
    specRequired: true,
    nullable: false,
    spec: { schema: RestoreJobSpec, notes: restoreJobNotes },
    status: { schema: OrderStatus, notes: restoreJobStatusNotes },
  }),
];
