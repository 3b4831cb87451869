import { resourceType } from '#core/object/resource.ts';

export const BACKUPS_GROUP = 'backups.cozystack.io';
const VERSION = 'v1alpha1';

export const BACKUP_CLASS = resourceType(BACKUPS_GROUP, VERSION, 'BackupClass', 'backupclasses', {
  namespaced: false,
});

export const BACKUP_JOB = resourceType(BACKUPS_GROUP, VERSION, 'BackupJob', 'backupjobs');

export const BACKUP = resourceType(BACKUPS_GROUP, VERSION, 'Backup', 'backups');

export const RESTORE_JOB = resourceType(BACKUPS_GROUP, VERSION, 'RestoreJob', 'restorejobs');

export const PLAN = resourceType(BACKUPS_GROUP, 'v1alpha1', 'Plan', 'plans', {
  optionalStatus: ['lastScheduleTime', 'lastSuccessfulTime', 'lastFailureTime', 'consecutiveFailures'],
});

/** The API group of the Job driver's strategies, and the prefix of its labels. */
export const JOB_DRIVER_GROUP = 'jobdriver.backups.cozystack.io';
export const BACKUP_JOB_LABEL = `${JOB_DRIVER_GROUP}/backupjob`;
/** Prefix of parameter keys in a Backup's `driverMetadata`. */
export const PARAMETER_PREFIX = `${JOB_DRIVER_GROUP}/parameter/`;

export const JOB_BACKUP_STRATEGY = resourceType(
  JOB_DRIVER_GROUP,
  'v1alpha1',
  'JobBackupStrategy',
  'jobbackupstrategies',
  { namespaced: false },
);

/** The pod template of a JobBackupStrategy for each mode. */
export const TEMPLATE_FIELDS = {
  backup: 'template',
  restore: 'restoreTemplate',
  delete: 'deleteTemplate',
  verify: 'verifyTemplate',
  check: 'checkTemplate',
} as const;
export type StrategyMode = keyof typeof TEMPLATE_FIELDS;
