/** Recognizes the causes that name a limit of Kubernetes, and no error. */

import type { Cause, CausePart } from './cause.ts';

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

/** Whether the Job controller has added nothing but its standard sentence to the reason. */
export function hasStandardMessage({ kind, detail = '' }: CausePart): boolean {
  return kind === 'job' && /^Job (has reached|was active longer)/.test(detail);
}

function isDeadline(part: CausePart): boolean {
  if (part.kind === 'job') return part.reason === 'DeadlineExceeded';
  return part.kind === 'stop' && part.detail.startsWith('DeadlineExceeded');
}

function isLimit(part: CausePart): boolean {
  if (part.lead) return false;
  switch (part.kind) {
    case 'job':
      return (
        (isDeadline(part) || part.reason === 'BackoffLimitExceeded') &&
        (!part.detail || hasStandardMessage(part))
      );
    case 'stop':
      return isDeadline(part);
    case 'lastEvent':
      return part.detail.startsWith('BackOff: Back-off restarting');
    case 'text':
      return part.detail === DEADLINE_ADVICE;
    case 'gone':
    case 'deadline':
      return true;
    case 'exit':
    case 'logs':
      return false;
  }
}

export function namesOnlyLimits(cause: Cause = []): boolean {
  return cause.every(isLimit);
}

export function namesDeadline(cause: Cause = []): boolean {
  return cause.some(isDeadline);
}
