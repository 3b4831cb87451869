/**
 * Decides what a follower records about one slot of its predecessor, before the Jobs are deleted.
 *
 * A CronJob's status has the time of its last success, but does not say which run that was. Suppose that the follower
 * needs the run of 03:00. The slow run of 02:00 succeeds at 03:05, and the run of 03:00 fails at 03:08. Once both Jobs
 * are deleted, the status shows a success after 03:00, which would release the follower. The record prevents that:
 *
 * | Tick  | It sees                              | It records           | A success in the status then counts |
 * | ----- | ------------------------------------ | -------------------- | ----------------------------------- |
 * | 03:00 | The run of 02:00 is unfinished       | `ignored`            | Never                               |
 * | 03:06 | That run has ended, or is gone       | `ignored 03:06:30`   | Only if it is after 03:06:30        |
 * | 04:03 | The run of 04:00 succeeded at 04:02  | `succeeded 04:02:00` | It is no longer needed              |
 *
 * Without an earlier run to mistake for the needed one, no `ignored` is recorded, and the status counts.
 *
 * The record describes the earlier run, and not the failure. With history limits of 0, a Job is deleted when it ends,
 * so no tick would ever see that failure.
 */

import { isFinished } from '#core/run/phase.ts';
import { type Instant, instant, latestOf } from '#core/time/instant.ts';
import { runsBefore } from './counting-runs.ts';
import type { ScheduleRuns } from './predecessor.ts';
import { awaitsEndOfEarlierRun, type SeenResult } from './result-record.ts';
import { successFrom } from './success.ts';

/** How long after its start a tick may list the runs. */
const READ_SECONDS = 30;
/** How far our clock and that of the controller which writes the status may differ. */
const CLOCK_SKEW_SECONDS = 2;

/** Whether finished Jobs may vanish soon, by a time to live or a history limit of 0. */
function deletesRuns({ schedule }: ScheduleRuns): boolean {
  return schedule.ttlSeconds !== undefined || schedule.history.some(({ limit }) => limit === 0);
}

/**
 * Whether ticks must read the predecessor's runs although the follower is not due. If `backup` runs at 03:00 with a
 * time to live of ten minutes, its Job is gone long before `migrate` is due at 04:00.
 */
export function isWatched(predecessor: ScheduleRuns, slot: Instant): boolean {
  const { seen } = predecessor;
  // Nothing is recorded for this slot yet. Jobs that stay can still be read when the follower is due.
  if (seen?.slot !== slot) return deletesRuns(predecessor);
  // An `ignored` record holds the follower, so it must be brought to an end, whatever deletes the Jobs.
  return seen.state === 'ignored';
}

/**
 * The time up to which the record already ignores successes. If it was waiting for an earlier run to end, that run ended
 * before this tick listed the runs: for a tick at 03:06:00, by 03:06:30 at the latest.
 *
 * The record may be about an earlier slot. It still applies, because a run that was too old for that slot is also too old
 * for this one.
 */
function ignoredByRecord({ seen }: ScheduleRuns, now: Instant): Instant | undefined {
  if (awaitsEndOfEarlierRun(seen)) return instant(now + READ_SECONDS);
  return seen?.state === 'ignored' ? seen.at : undefined;
}

/**
 * The time of the status's success, once `successFrom` has found that it does not count. The status may show 03:05 while the failed Job of
 * 03:00 still exists to contradict it. The record must keep that success from counting once the Job is deleted.
 *
 * A success since the tick began is left out: it may be that of the needed run, which ended just after it was listed.
 */
function rejectedStatus({ schedule: { recordedSuccess } }: ScheduleRuns, now: Instant): Instant | undefined {
  if (recordedSuccess === undefined) return undefined;
  return recordedSuccess < now - CLOCK_SKEW_SECONDS ? recordedSuccess : undefined;
}

/** Returns the record for a slot of the predecessor, or undefined if there is nothing to record. */
export function observeResult(
  predecessor: ScheduleRuns,
  slot: Instant,
  now: Instant,
): SeenResult | undefined {
  const succeededAt = successFrom(predecessor, slot);
  if (succeededAt !== undefined) {
    // No write is needed if the Job stays, and so is its own proof, or if the success is already recorded.
    if (!isWatched(predecessor, slot)) return undefined;
    return { state: 'succeeded', slot, at: succeededAt };
  }

  const earlierRuns = runsBefore(predecessor, slot);
  if (!earlierRuns.every(isFinished)) return { state: 'ignored', slot, at: undefined };

  // All earlier runs have ended. One of them may have left its success in the status, so ignore successes up to the
  // latest of three times: the end of those that still exist, the time by which the deleted ones had ended, and the
  // success that the status has now.
  const earlierSuccesses = earlierRuns.filter(({ phase }) => phase === 'succeeded');
  const ignoredUpTo = latestOf([
    ...earlierSuccesses.map(({ finishedAt }) => finishedAt),
    ignoredByRecord(predecessor, now),
    rejectedStatus(predecessor, now),
  ]);
  // A success before the slot never counts, so it needs no record.
  if (ignoredUpTo === undefined || ignoredUpTo < slot) return undefined;
  return { state: 'ignored', slot, at: ignoredUpTo };
}
