/** The types of commonly set fields, from the CRDs and API types of each operator. */
import type { FieldTypes } from '#schedules/operators/forecast/record.ts';

function typed(type: FieldTypes[string], parent: string, names: string): FieldTypes {
  return Object.fromEntries(names.split(' ').map((name) => [`${parent}.${name}`, type]));
}

export const VELERO_FIELDS: FieldTypes = {
  ...typed('boolean', 'spec', 'paused skipImmediately useOwnerReferencesInBackup'),
  ...typed(
    'boolean',
    'spec.template',
    'defaultVolumesToFsBackup includeClusterResources snapshotMoveData snapshotVolumes',
  ),
  ...typed(
    'list',
    'spec.template',
    'includedNamespaces excludedNamespaces includedResources excludedResources orLabelSelectors volumeSnapshotLocations',
  ),
  ...typed('string', 'spec.template', 'storageLocation ttl'),
};

export const CLOUD_NATIVE_PG_FIELDS: FieldTypes = {
  ...typed('boolean', 'spec', 'immediate online suspend'),
  'spec.backupOwnerReference': ['none', 'self', 'cluster'],
  'spec.method': ['barmanObjectStore', 'volumeSnapshot', 'plugin'],
  'spec.target': ['primary', 'prefer-standby'],
};

const volumeOptions = (mover: string): FieldTypes => ({
  [`spec.${mover}.copyMethod`]: ['Direct', 'None', 'Clone', 'Snapshot'],
  [`spec.${mover}.accessModes`]: 'list',
});

const repositoryOptions = (mover: string): FieldTypes => ({
  ...volumeOptions(mover),
  [`spec.${mover}.cacheAccessModes`]: 'list',
  ...typed('integer', `spec.${mover}.retain`, 'hourly daily weekly monthly yearly'),
});

export const VOLSYNC_FIELDS: FieldTypes = {
  ...volumeOptions('rclone'),
  ...volumeOptions('rsync'),
  ...volumeOptions('rsyncTLS'),
  ...repositoryOptions('restic'),
  ...repositoryOptions('kopia'),
  'spec.paused': 'boolean',
  'spec.trigger.manual': 'string',
  'spec.restic.pruneIntervalDays': 'integer',
  'spec.kopia.parallelism': 'integer',
};

export const K8UP_FIELDS: FieldTypes = {
  ...typed('integer', 'spec', 'keepJobs failedJobsHistoryLimit successfulJobsHistoryLimit'),
  ...typed(
    'integer',
    'spec.prune.retention',
    'keepLast keepHourly keepDaily keepWeekly keepMonthly keepYearly',
  ),
  ...typed('list', 'spec.prune.retention', 'keepTags tags hostnames'),
};

export const LONGHORN_FIELDS: FieldTypes = {
  ...typed('integer', 'spec', 'concurrency retain'),
  ...typed('string', 'spec', 'labels[] parameters[]'),
  'spec.groups': 'list',
  'spec.task': [
    'snapshot',
    'snapshot-force-create',
    'snapshot-cleanup',
    'snapshot-delete',
    'backup',
    'backup-force-create',
    'filesystem-trim',
    'system-backup',
  ],
};
