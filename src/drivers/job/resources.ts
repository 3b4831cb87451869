import { JOB_DRIVER_GROUP } from '#backups/resources.ts';

/** The driver's name in the configuration. */
export const DRIVER_ID = 'job-driver';

export const MODE_LABEL = `${JOB_DRIVER_GROUP}/mode`;
export const RESTORE_JOB_LABEL = `${JOB_DRIVER_GROUP}/restorejob`;

/** Holds a `PinnedStrategy` as JSON. */
export const PINNED_STRATEGY_ANNOTATION = 'minutehand.dev/pinned-strategy';

/** On the Job of a storage check: the names of its Backups, in the order of its report. */
export const CHECKED_BACKUPS_ANNOTATION = 'minutehand.dev/checked-backups';
