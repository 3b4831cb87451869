import type { JsonObject } from '#core/object/object.ts';
import { formatInstant, type Instant, later } from '#core/time/instant.ts';
import type { PassDecisions } from '#schedules/managed-job/decide-pass.ts';
import type { JobPass } from '#schedules/managed-job/pass.ts';
import { NO_FAILURES } from '#schedules/managed-job/pods/backoff.ts';
import type { CountersAndBackoff } from '#schedules/managed-job/pods/count-pods.ts';
import { isResuming, type JobOutcome } from '#schedules/managed-job/verdict.ts';
import { type JobStatus, timestampOf } from './job-status.ts';

interface JobCondition {
  readonly type: string;
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

/**
 * Updates or appends a condition as the built-in controller does. A missing condition is not added as False.
 * Returns the same list if nothing changes.
 */
function withJobCondition(
  list: readonly JsonObject[],
  condition: JobCondition,
  now: Instant,
): readonly JsonObject[] {
  const { type, status, reason, message } = condition;
  const before = list.find((one) => one.type === type);
  if (before === undefined && status === 'False') return list;
  if (before?.status === status && before.reason === reason && (before.message ?? '') === message)
    return list;
  const time = formatInstant(now);
  const entry = { lastProbeTime: time, lastTransitionTime: time, message, reason, status, type };
  return before === undefined ? [...list, entry] : list.map((one) => (one === before ? entry : one));
}

/** The status and backoff before and after finalizers are removed. */
export interface NextStatus {
  readonly before: JobStatus;
  readonly after: JobStatus;
  readonly backoffBefore: CountersAndBackoff['backoff'];
  readonly backoffAfter: CountersAndBackoff['backoff'];
}

const INTERIM = { success: 'SuccessCriteriaMet', failure: 'FailureTarget' } as const;
const TERMINAL = { success: 'Complete', failure: 'Failed' } as const;

type JobState = Pick<JobStatus, 'conditions' | 'startTime'>;

function suspension(suspended: boolean): JobCondition {
  return {
    type: 'Suspended',
    status: suspended ? 'True' : 'False',
    reason: suspended ? 'JobSuspended' : 'JobResumed',
    message: suspended ? 'Job suspended' : 'Job resumed',
  };
}

/**
 * Computes the Suspended condition and startTime. The API server allows a new startTime only in the write
 * that resumes the Job.
 */
function suspensionState(pass: JobPass, verdict: JobOutcome | undefined): JobState {
  const { spec, status, now, deleting } = pass;
  const started = status.startTime ?? (spec.suspended ? undefined : timestampOf(now));
  // The API server requires a startTime on a finished Job, even if it never ran.
  if (verdict !== undefined) return { conditions: status.conditions, startTime: started ?? timestampOf(now) };
  if (deleting) return { conditions: status.conditions, startTime: started };
  const conditions = withJobCondition(status.conditions, suspension(spec.suspended), now);
  const isChanged = conditions !== status.conditions;
  if (spec.suspended) return { conditions, startTime: isChanged ? undefined : started };
  return { conditions, startTime: isResuming(pass) ? timestampOf(now) : started };
}

function verdictCondition({ reason, message }: JobOutcome, type: string): JobCondition {
  return { type, status: 'True', reason, message };
}

function statusBefore(pass: JobPass, decisions: PassDecisions): JobStatus {
  const { verdict, count, active, terminating, ready } = decisions;
  const { conditions, startTime } = suspensionState(pass, verdict);
  const status = { ...pass.status, ...count.before.counters, active, ready, terminating, startTime };
  if (verdict === undefined || verdict.recorded) return { ...status, conditions };
  const condition = verdictCondition(verdict, INTERIM[verdict.ending]);
  return { ...status, conditions: withJobCondition(conditions, condition, pass.now) };
}

/** Whether no pod is active, terminating or uncounted. */
function hasEnded({ count, active, terminating }: PassDecisions): boolean {
  const { succeeded, failed } = count.after.counters.uncounted;
  return !count.isFull && active + terminating + succeeded.length + failed.length === 0;
}

export function nextStatus(pass: JobPass, decisions: PassDecisions): NextStatus {
  const { verdict, count } = decisions;
  const before = statusBefore(pass, decisions);
  const after = { ...before, ...count.after.counters };
  const backoffBefore = count.before.backoff;
  if (verdict === undefined || !hasEnded(decisions))
    return { before, after, backoffBefore, backoffAfter: count.after.backoff };
  const condition = verdictCondition(verdict, TERMINAL[verdict.ending]);
  const conditions = withJobCondition(before.conditions, condition, pass.now);
  // The API server rejects a completionTime before startTime, which clock skew could cause.
  const completionTime = timestampOf(later(pass.now, before.startTime?.at));
  const ended = { ...after, conditions, ...(verdict.ending === 'success' ? { completionTime } : {}) };
  // A finished Job needs no backoff.
  return { before, after: ended, backoffBefore, backoffAfter: NO_FAILURES };
}
