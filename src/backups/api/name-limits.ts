/* A Job's name is used as a pod label value, which is limited to 63 characters. */

/** The Job's name is `<name>-backup`. */
export const MAX_BACKUP_JOB_NAME = 56;
/** The Job's name is `<name>-restore`. */
export const MAX_RESTORE_JOB_NAME = 55;
/** Its BackupJobs are named `<name>-<Unix minutes>`. The suffix has eight digits until 2160. */
export const MAX_PLAN_NAME = 47;
