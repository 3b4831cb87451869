import { JOB_BACKUP_STRATEGY } from '#backups/api/resources.ts';
import { DEFAULT_BACKOFF_LIMIT, JobBackupStrategySpec } from '#backups/driver/strategy.ts';
import type { JsonObject } from '#core/object/object.ts';
import { AGE, type CustomResource, customResource, type Notes } from '#tools/gen/crd/custom-resource.ts';
import { INT32, INT64, UNWRITTEN_STATUS } from '#tools/gen/crd/fields.ts';

/** The schema is permissive because the API's pod rules apply only after the templates are rendered. */
function podTemplate(description: string): JsonObject {
  return {
    description,
    type: 'object',
    required: ['spec'],
    properties: {
      metadata: {
        description: 'Labels and annotations of the pods.',
        type: 'object',
        'x-kubernetes-preserve-unknown-fields': true,
      },
      spec: {
        description: 'The spec of the pods.',
        type: 'object',
        required: ['containers'],
        'x-kubernetes-preserve-unknown-fields': true,
        properties: {
          containers: {
            description: 'Containers of the pod.',
            type: 'array',
            minItems: 1,
            items: {
              type: 'object',
              'x-kubernetes-preserve-unknown-fields': true,
            },
          },
        },
      },
    },
  };
}

const anyFields = (description: string): { instead: JsonObject } => ({
  instead: { description, type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
});

const notes: Notes<typeof JobBackupStrategySpec> = {
  description:
    'Defines the Jobs that back up and restore an application. Each string in a pod template is rendered separately.',
  fields: {
    template: {
      instead: podTemplate('Pod template for backups. {{ Mode }} is backup or restore.'),
    },
    restoreTemplate: { instead: podTemplate('Pod template for restores. Defaults to template.') },
    deleteTemplate: {
      instead: podTemplate('Pod template that deletes the data of an expired Backup. Retention requires it.'),
    },
    verifyTemplate: {
      instead: podTemplate(
        'Pod template that restores a Backup into a throwaway server. Restore tests require it.',
      ),
    },
    checkTemplate: {
      instead: podTemplate(
        'Pod template that reports daily whether the kept Backups are still in the storage.',
      ),
    },
    defaults: {
      description: 'Fields for every pod template, unless it sets them itself.',
      fields: {
        metadata: anyFields('Labels and annotations of the pods.'),
        pod: anyFields('Fields of the pod spec.'),
        container: anyFields('Fields of each container.'),
      },
    },
    scripts: {
      description:
        "Files that a pod gets in /scripts if it names them. They are not templates. A key DIRECTORY/* takes that directory from Minutehand's own scripts, and its value is the oldest suitable version.",
      more: { additionalProperties: { type: 'string' } },
    },
    planParameters: {
      description: 'Parameters that a Plan may set with an annotation minutehand.dev/parameter.NAME.',
      items: { description: 'The name of a parameter.' },
    },
    overridableParameters: {
      description:
        'Parameters that a restore or restore test may set to any value. Others need a value that a BackupClass has.',
      items: { description: 'The name of a parameter.' },
    },
    backoffLimit: {
      description: 'Number of retries before the Job fails.',
      default: DEFAULT_BACKOFF_LIMIT,
      more: INT32,
    },
    activeDeadlineSeconds: {
      description: 'Maximum duration of the Job in seconds. Unlimited by default.',
      more: INT64,
    },
    ttlSecondsAfterFinished: {
      description:
        'Seconds to keep the finished Job. By default it is deleted with its BackupJob or RestoreJob.',
      more: INT32,
    },
    artifact: {
      description: 'The stored artifact, as recorded in the Backup.',
      fields: { uri: { description: 'Template for the URI of the artifact.', more: { maxLength: 4096 } } },
    },
  },
};

export const CUSTOM_RESOURCES: readonly CustomResource[] = [
  customResource({
    resource: JOB_BACKUP_STRATEGY,
    description: 'Backs up and restores applications by running Jobs.',
    columns: [AGE],
    specRequired: true,
    nullable: false,
    spec: { schema: JobBackupStrategySpec, notes },
    status: UNWRITTEN_STATUS,
  }),
];
