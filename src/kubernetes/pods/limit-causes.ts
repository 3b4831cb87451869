/** Recognizes the causes that name a limit of Kubernetes, and no error. Statuses and the run history store only text. */

/** Follows the deadline of a backup's Job. */
export const DEADLINE_ADVICE =
  "if it needs longer, raise the chart's value backups.pods.activeDeadlineSeconds";

const LIMITS = [
  /^(BackoffLimitExceeded|DeadlineExceeded)($|: Job (has reached|was active longer))/,
  /^(BackoffLimitExceeded: )?the pod was stopped: DeadlineExceeded/,
  /^a deleted pod reported BackOff: Back-off restarting/,
];

export function namesOnlyLimits(cause: string | undefined): boolean {
  const parts = cause?.split('; ') ?? [];
  return parts.every((part) => part === DEADLINE_ADVICE || LIMITS.some((limit) => limit.test(part)));
}

export function namesDeadline(cause = ''): boolean {
  return cause.includes('DeadlineExceeded');
}
