/** Recognizes the causes that name a limit of Kubernetes, and no error. Statuses and the run history store only text. */

/** Follows the deadline of a backup's Job. */
export const DEADLINE_ADVICE =
  "if it needs longer, raise the chart's value backups.pods.activeDeadlineSeconds";

/** The reasons with which the Job controller fails a Job. */
export const JOB_FAILURE_REASONS: readonly string[] = [
  'BackoffLimitExceeded',
  'DeadlineExceeded',
  'PodFailurePolicy',
  'MaxFailedIndexesExceeded',
  'FailedIndexes',
];

/** Prefixes of the note at the end of a cause, which says why the pod is gone. */
export const GONE_NOTE = 'its pod is gone: ';
export const DEADLINE_NOTE = 'activeDeadlineSeconds is ';
const NOTE = new RegExp(`(^|; )(${GONE_NOTE}|${DEADLINE_NOTE}).*`, 's');

export function withoutNote(cause: string): string {
  return cause.replace(NOTE, '');
}

/** The reason of the failed Job, which opens a part of the cause. */
export function jobReasonIn(cause = ''): string | undefined {
  const openings = cause.split('; ').map((part) => part.replace(/:.*/s, ''));
  return openings.find((opening) => JOB_FAILURE_REASONS.includes(opening));
}

const LIMITS = [
  /^(BackoffLimitExceeded|DeadlineExceeded)($|: Job (has reached|was active longer))/,
  /^(BackoffLimitExceeded: )?the pod was stopped: DeadlineExceeded/,
  /^a deleted pod reported BackOff: Back-off restarting/,
];

export function namesOnlyLimits(cause = ''): boolean {
  const parts = withoutNote(cause).split('; ').filter(Boolean);
  return parts.every((part) => part === DEADLINE_ADVICE || LIMITS.some((limit) => limit.test(part)));
}

export function namesDeadline(cause = ''): boolean {
  return cause.includes('DeadlineExceeded');
}
