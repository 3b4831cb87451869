import type { ResourceType } from '#core/object/resource.ts';

export const BACKUPS_GROUP = 'backups.cozystack.io';
const VERSION = 'v1alpha1';

export const BACKUP_CLASS: ResourceType = {
  group: BACKUPS_GROUP,
  version: VERSION,
  kind: 'BackupClass',
  plural: 'backupclasses',
  singular: 'backupclass',
  shortNames: [],
  namespaced: false,
};

export const BACKUP_JOB: ResourceType = {
  group: BACKUPS_GROUP,
  version: VERSION,
  kind: 'BackupJob',
  plural: 'backupjobs',
  singular: 'backupjob',
  shortNames: [],
  namespaced: true,
};

export const BACKUP: ResourceType = {
  group: BACKUPS_GROUP,
  version: VERSION,
  kind: 'Backup',
  plural: 'backups',
  singular: 'backup',
  shortNames: [],
  namespaced: true,
};

export const RESTORE_JOB: ResourceType = {
  group: BACKUPS_GROUP,
  version: VERSION,
  kind: 'RestoreJob',
  plural: 'restorejobs',
  singular: 'restorejob',
  shortNames: [],
  namespaced: true,
};

export const PLAN: ResourceType = {
  group: BACKUPS_GROUP,
  version: 'v1alpha1',
  kind: 'Plan',
  plural: 'plans',
  singular: 'plan',
  shortNames: [],
  namespaced: true,
};

/** The API group of the Job driver's strategies, and the prefix of its labels. */
export const JOB_DRIVER_GROUP = 'jobdriver.backups.cozystack.io';
export const BACKUP_JOB_LABEL = `${JOB_DRIVER_GROUP}/backupjob`;
/** Prefix of parameter keys in a Backup's `driverMetadata`. */
export const PARAMETER_PREFIX = `${JOB_DRIVER_GROUP}/parameter/`;

export const JOB_BACKUP_STRATEGY: ResourceType = {
  group: JOB_DRIVER_GROUP,
  version: 'v1alpha1',
  kind: 'JobBackupStrategy',
  plural: 'jobbackupstrategies',
  singular: 'jobbackupstrategy',
  shortNames: [],
  namespaced: false,
};

/** The pod template of a JobBackupStrategy for each mode. */
export const TEMPLATE_FIELDS = {
  backup: 'template',
  restore: 'restoreTemplate',
  delete: 'deleteTemplate',
  verify: 'verifyTemplate',
} as const;
export type Mode = keyof typeof TEMPLATE_FIELDS;
