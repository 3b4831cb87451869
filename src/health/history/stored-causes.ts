/**
 * Writes and recognizes the causes in the run history. A *cause* is the text that says why a slot had its outcome, such
 * as "the schedule was suspended". Its *reason* is a code, such as `suspended`, on which the health checks and the
 * weekly summary base their rules.
 *
 * A record stores only the cause, so `reasonOf` derives the reason from the text. Clusters still hold the histories
 * that earlier releases wrote, so the sentences in this file must not change.
 */

import type { SlotRecord } from './records.ts';

// Causes that are always the same sentence.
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

// The beginnings of causes that may continue with a problem, as in "its run was stuck: no node fits".
const WAS_STUCK = 'its run was stuck';
const BEHIND_STUCK_RUN = 'an earlier run was stuck';
/** The reason that Kubernetes gives to a Job that has reached its `activeDeadlineSeconds`. */
const DEADLINE_EXCEEDED = 'DeadlineExceeded';

// The fixed words of causes that name another schedule, as in "CronJob extract had not succeeded".
const HAD_NO_SUCCESS = 'had not succeeded';
const HAD_GROUP = 'had the concurrency group';
const FOR_TOO_LONG = 'for too long';

/** The name of a schedule or a group. It may be stored masked, as `(masked 1)`, or shortened, but never has a colon. */
const NAME = '[^:]+';
/** The kinds are those that can be a predecessor or a member of a concurrency group. */
const SCHEDULE = `(?:CronJob|Plan) ${NAME}`;

// Each pattern matches a whole cause, because another cause may quote the same words from a container's error.
const BEHIND_PREDECESSOR = new RegExp(`^${SCHEDULE} ${HAD_NO_SUCCESS}$`);
const BEHIND_MEMBER = new RegExp(`^${SCHEDULE} ${HAD_GROUP} ${NAME}$`);
const BEHIND_STUCK_MEMBER = new RegExp(`^${SCHEDULE} ${HAD_GROUP} ${NAME} ${FOR_TOO_LONG}$`);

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

/**
 * The cause of a follower's slot whose predecessor did not succeed in time.
 * @param predecessor its kind and name, such as `CronJob extract`
 */
export function behindPredecessorCause(predecessor: string): string {
  return `${predecessor} ${HAD_NO_SUCCESS}`;
}

/**
 * The cause of a slot that has waited while another member held its concurrency group.
 * @param member its kind and name, such as `CronJob dump`
 */
export function behindMemberCause(member: string, group: string): string {
  return `${member} ${HAD_GROUP} ${group}`;
}

/** Like `behindMemberCause`, for a member that held the group for longer than it may. The slot then counts as lost. */
export function behindStuckMemberCause(member: string, group: string): string {
  return `${behindMemberCause(member, group)} ${FOR_TOO_LONG}`;
}

/** A reason that begins with `behind` means that the slot had to wait for another run. */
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

/**
 * Returns the reason for a record's cause, or undefined if no rule depends on that cause, such as a container's error.
 */
export function reasonOf({ cause }: Pick<SlotRecord, 'cause'>): StoredReason | undefined {
  if (cause === undefined) return undefined;
  if (cause.startsWith(WAS_STUCK)) return 'stuck';
  if (cause.startsWith(BEHIND_STUCK_RUN)) return 'behindStuckRun';
  if (cause.startsWith(DEADLINE_EXCEEDED)) return 'deadlineExceeded';
  if (BEHIND_PREDECESSOR.test(cause)) return 'behindPredecessor';
  // The longer sentence goes first, because `BEHIND_MEMBER` would take its last words for a part of the group's name.
  if (BEHIND_STUCK_MEMBER.test(cause)) return 'behindStuckMember';
  if (BEHIND_MEMBER.test(cause)) return 'behindMember';
  return REASON_BY_SENTENCE.get(cause);
}

export function wasStuck(record: SlotRecord): boolean {
  return reasonOf(record) === 'stuck';
}
