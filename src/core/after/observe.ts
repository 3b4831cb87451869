/**
 * Decides what a follower records about one slot of its predecessor, before the Jobs are deleted.
 *
 * Suppose that the run of 02:00 succeeds at 03:05, and the needed run of 03:00 fails at 03:08. Once both Jobs are gone,
 * the status shows a success after 03:00. The record says to ignore it. It describes the earlier run and not the failure,
 * because with history limits of 0, ticks only ever see unfinished Jobs.
 *
 * | A tick sees                          | It records          | A success in the status counts | Ticks keep watching |
 * | ------------------------------------ | ------------------- | ------------------------------ | ------------------- |
 * | No earlier run, and no success       | Nothing             | Yes                            | Yes                 |
 * | An unfinished earlier run (03:00)    | `ignored`           | No                             | Yes                 |
 * | That the earlier run has ended       | `ignored 03:05`     | Only after 03:05               | Yes                 |
 * | A success that counts (04:02)        | `succeeded 04:02`   | It is not needed               | No                  |
 */

import { isFinished } from '#core/run/phase.ts';
import { type Instant, instant, latestOf } from '#core/time/instant.ts';
import type { ScheduleRuns } from './predecessor.ts';
import { runsBefore, successFrom } from './predecessor-runs.ts';
import { awaitsEndOfEarlierRun, type SeenResult } from './result-record.ts';

/** How long after its start a tick may list the runs. */
const READ_SECONDS = 30;
const CLOCK_SKEW_SECONDS = 2;

function deletesRuns({ schedule }: ScheduleRuns): boolean {
  return schedule.ttlSeconds !== undefined || schedule.history.some(({ limit }) => limit === 0);
}

/**
 * Whether ticks must read the predecessor's runs although the follower is not due. If `backup` runs at 03:00 with a
 * time to live of ten minutes, its Job is gone long before `migrate` is due at 04:00.
 */
export function isWatched(predecessor: ScheduleRuns, slot: Instant): boolean {
  const { seen } = predecessor;
  if (seen?.slot !== slot) return deletesRuns(predecessor);
  // An `ignored` record holds the follower, so it must be brought to an end, whatever deletes the Jobs.
  return seen.state === 'ignored';
}

/**
 * The time up to which the record already ignores successes. If it was waiting for an earlier run to end, that run ended
 * before this tick listed the runs: for a tick at 03:05:00, by 03:05:30 at the latest.
 */
function ignoredByRecord({ seen }: ScheduleRuns, now: Instant): Instant | undefined {
  if (awaitsEndOfEarlierRun(seen)) return instant(now + READ_SECONDS);
  return seen?.state === 'ignored' ? seen.at : undefined;
}

/**
 * The success in the status, which `successFrom` has just rejected. It must stay rejected after the Job that contradicts
 * it is deleted. A success since the tick began is left out: the needed run may have ended just after it was listed.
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
  // If the Job stays, it is its own proof, and the write is saved.
  if (succeededAt !== undefined)
    return isWatched(predecessor, slot) ? { state: 'succeeded', slot, at: succeededAt } : undefined;

  const earlierRuns = runsBefore(predecessor, slot);
  if (!earlierRuns.every(isFinished)) return { state: 'ignored', slot, at: undefined };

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
