import { JOB_DRIVER_GROUP } from '#backups/api/resources.ts';

/** The driver's name in the configuration. */
export const DRIVER_ID = 'job-driver';

export const RESTORE_JOB_LABEL = `${JOB_DRIVER_GROUP}/restorejob`;

/** Holds a `PinnedStrategy` as JSON. */
export const PINNED_STRATEGY_ANNOTATION = 'minutehand.dev/pinned-strategy';

/** On the Job of a scheduled backup: the hash of its spec, before defaults and admission change that. */
export const SPEC_HASH_ANNOTATION = 'minutehand.dev/spec-hash';

/** On the Job of a storage check: the names of its Backups, in the order of its report. */
export const CHECKED_BACKUPS_ANNOTATION = 'minutehand.dev/checked-backups';

/** On a restore's pod: the application that it writes to, as `KIND/NAME`. */
export const TARGET_ANNOTATION = `${JOB_DRIVER_GROUP}/target`;
/**
 * On a pod template: a value of the strategy's `activeDeadlineSeconds` that its Job does not get. Any other value is a
 * user's choice, and applies. A field would be lost with the CRD of an earlier release.
 */
export const IGNORED_DEADLINE_ANNOTATION = `${JOB_DRIVER_GROUP}/ignored-deadline`;

/**
 * On a pod template, with the value `true`: an evicted test or restore is retried, a test's own failure is not, and a
 * restore has one pod at a time. Other strategies keep their Jobs, so that a saved plan of an earlier release still applies.
 */
export const RETRY_INTERRUPTIONS_ANNOTATION = `${JOB_DRIVER_GROUP}/retry-interruptions`;

/** The condition reason of an order that waits for a restore. */
export const RESTORE_IN_PROGRESS = 'RestoreInProgress';
