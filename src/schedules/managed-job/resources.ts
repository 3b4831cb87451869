export const DRIVER_ID = 'managed-jobs';

/** Set on every pod that the driver creates, so that it can list them, orphans included. */
export const MANAGED_LABEL = 'minutehand.dev/managed-job';
export const MANAGED_LABEL_VALUE = 'true';

/** The default of `spec.managedBy`. */
export const BUILT_IN_CONTROLLER = 'kubernetes.io/job-controller';

export const TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';

/** The key of both the annotation and the label that hold a pod's completion index. */
export const COMPLETION_INDEX_KEY = 'batch.kubernetes.io/job-completion-index';
export const INDEX_FAILURES_ANNOTATION = 'batch.kubernetes.io/job-index-failure-count';
export const INDEX_IGNORED_FAILURES_ANNOTATION = 'batch.kubernetes.io/job-index-ignored-failure-count';
export const COMPLETION_INDEX_VARIABLE = 'JOB_COMPLETION_INDEX';

/** Stores the Job's consecutive failures as JSON. */
export const BACKOFF_ANNOTATION = 'minutehand.dev/backoff';

export const LARGEST_INT32 = 2_147_483_647;

/** The per-pass limit on each of pod creations, deletions and counted pods. */
export const MAX_PODS_PER_PASS = 500;
