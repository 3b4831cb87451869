import { JOB_DRIVER_GROUP } from '#backups/resources.ts';

export {
  BACKUP_JOB_LABEL,
  JOB_BACKUP_STRATEGY,
  JOB_DRIVER_GROUP,
} from '#backups/resources.ts';

/** The driver's name in the configuration. */
export const DRIVER_ID = 'job-driver';

export const MODE_LABEL = `${JOB_DRIVER_GROUP}/mode`;
export const RESTORE_JOB_LABEL = `${JOB_DRIVER_GROUP}/restorejob`;

/** Set on pods by the Job controller. */
export const POD_JOB_LABEL = 'batch.kubernetes.io/job-name';

/** Holds a `PinnedStrategy` as JSON. */
export const PINNED_STRATEGY_ANNOTATION = 'minutehand.dev/pinned-strategy';

/** On the Job of a storage check: the names of its Backups, in the order of its report. */
export const CHECKED_BACKUPS_ANNOTATION = 'minutehand.dev/checked-backups';
