/**
 * The sentences that the run history stores as causes, and the reasons that they stand for. A record has no field for
 * its reason, and histories of earlier releases contain these words, so the words must not change.
 */

import type { SlotRecord } from './records.ts';

export const WAS_SUSPENDED = 'the schedule was suspended';
export const WAS_BUSY = 'an earlier run was still active';
export const TICKS_STOPPED = 'ticks had stopped';
/** The cause of a missed slot if no other is known. */
export const NOT_STARTED = 'no tick started it in time';
export const MISSED_DEADLINE = 'it did not start before its deadline';
export const MISSED_NEXT_SLOT = 'it did not start before the next slot';
export const RUN_DELETED = 'the run was deleted without a recorded success';
/** Only the weekly summary sets this cause, on its own copy of a record. */
export const IN_ROUTINE_STOP = 'the cluster had a routine stop';

const WAS_STUCK = 'its run was stuck';
const BEHIND_STUCK_RUN = 'an earlier run was stuck';
const HAD_NO_SUCCESS = 'had not succeeded';
const HAD_GROUP = 'had the concurrency group';
const FOR_TOO_LONG = 'for too long';
/** The reason that Kubernetes gives to a Job that has reached its `activeDeadlineSeconds`. */
const DEADLINE_EXCEEDED = 'DeadlineExceeded';

function withProblem(sentence: string, problem: string | undefined): string {
  return problem === undefined ? sentence : `${sentence}: ${problem}`;
}

/** The cause of a slot whose own run was stuck. */
export function stuckCause(problem?: string): string {
  return withProblem(WAS_STUCK, problem);
}

/** The cause of a slot that an earlier, stuck run has blocked. */
export function behindStuckRunCause(problem?: string): string {
  return withProblem(BEHIND_STUCK_RUN, problem);
}

/** The cause of a follower's slot whose predecessor did not succeed in time. */
export function behindPredecessorCause(predecessor: string): string {
  return `${predecessor} ${HAD_NO_SUCCESS}`;
}

/** The cause of a slot that has waited while another member held its concurrency group. */
export function behindMemberCause(member: string, group: string): string {
  return `${member} ${HAD_GROUP} ${group}`;
}

/** The same, if that member held the group for longer than it may. */
export function behindStuckMemberCause(member: string, group: string): string {
  return `${behindMemberCause(member, group)} ${FOR_TOO_LONG}`;
}

export type StoredReason =
  | 'suspended'
  | 'busy'
  | 'ticksStopped'
  | 'notStarted'
  | 'routineStop'
  | 'stuck'
  | 'behindStuckRun'
  | 'deadlineExceeded'
  | 'behindPredecessor'
  | 'behindMember'
  | 'behindStuckMember';

const REASON_BY_SENTENCE: ReadonlyMap<string, StoredReason> = new Map([
  [WAS_SUSPENDED, 'suspended'],
  [WAS_BUSY, 'busy'],
  [TICKS_STOPPED, 'ticksStopped'],
  [NOT_STARTED, 'notStarted'],
  [IN_ROUTINE_STOP, 'routineStop'],
]);

/** Returns undefined for a cause that no rule depends on, such as a container's error. */
export function reasonOf({ cause }: Pick<SlotRecord, 'cause'>): StoredReason | undefined {
  if (cause === undefined) return undefined;
  // Prefixes come first, because the problem that follows them may quote a log with any words.
  if (cause.startsWith(WAS_STUCK)) return 'stuck';
  if (cause.startsWith(BEHIND_STUCK_RUN)) return 'behindStuckRun';
  if (cause.startsWith(DEADLINE_EXCEEDED)) return 'deadlineExceeded';
  if (cause.includes(HAD_NO_SUCCESS)) return 'behindPredecessor';
  if (cause.endsWith(FOR_TOO_LONG)) return 'behindStuckMember';
  if (cause.includes(HAD_GROUP)) return 'behindMember';
  return REASON_BY_SENTENCE.get(cause);
}

export function wasStuck(record: SlotRecord): boolean {
  return reasonOf(record) === 'stuck';
}
