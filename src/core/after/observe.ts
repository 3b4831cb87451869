/** Decides what a follower records about its predecessor's runs, before they are deleted. */

import { isFinished } from '#core/run/phase.ts';
import { type Instant, instant, latestOf } from '#core/time/instant.ts';
import type { PredecessorRuns } from './predecessor.ts';
import { runsBefore, successFrom } from './predecessor-runs.ts';
import type { SeenResult } from './result-record.ts';

/** A tick that starts at 03:05:00 may list the runs at 03:05:20. A run that is gone by then may have ended at 03:05:19. */
const READ_SECONDS = 30;
const CLOCK_SKEW_SECONDS = 2;

function deletesRuns({ schedule }: PredecessorRuns): boolean {
  return schedule.ttlSeconds !== undefined || schedule.history.some(({ limit }) => limit === 0);
}

/**
 * Whether ticks must read the predecessor's runs although the follower is not due. If `backup` runs at 03:00 with a
 * time to live of ten minutes, its Job is gone long before `migrate` is due at 04:00. Ticks therefore watch from 03:00
 * until they have recorded a success.
 */
export function isWatched(predecessor: PredecessorRuns, slot: Instant): boolean {
  const { seen } = predecessor;
  return seen?.slot === slot ? seen.state === 'ignored' : deletesRuns(predecessor);
}

/** The latest time at which a run that does not count may have succeeded. All such runs have finished. */
function lastIgnoredTime(predecessor: PredecessorRuns, slot: Instant, now: Instant): Instant | undefined {
  const { seen, schedule } = predecessor;
  const recorded = seen?.state === 'ignored' ? (seen.at ?? instant(now + READ_SECONDS)) : undefined;
  const successes = runsBefore(predecessor, slot).filter(({ phase }) => phase === 'succeeded');
  // A success during this tick may be that of the needed run, which was still unfinished when the runs were listed.
  const { recordedSuccess } = schedule;
  const isOlderThanTick = recordedSuccess !== undefined && recordedSuccess < now - CLOCK_SKEW_SECONDS;
  const inStatus = isOlderThanTick ? recordedSuccess : undefined;
  return latestOf([recorded, inStatus, ...successes.map(({ finishedAt }) => finishedAt)]);
}

/**
 * Returns what the runs say about a slot that the status cannot say, or undefined if there is nothing to record.
 *
 * Suppose that the run of 02:00 succeeds at 03:05, and the needed run of 03:00 fails at 03:08. Once both are deleted,
 * the status shows a success after 03:00. The record says to ignore that one. It describes the earlier run and not the
 * failure, because with history limits of 0, ticks only ever see unfinished runs.
 */
export function observeResult(
  predecessor: PredecessorRuns,
  slot: Instant,
  now: Instant,
): SeenResult | undefined {
  const succeededAt = successFrom(predecessor, slot);
  if (succeededAt !== undefined)
    return isWatched(predecessor, slot) ? { state: 'succeeded', slot, at: succeededAt } : undefined;
  if (!runsBefore(predecessor, slot).every(isFinished)) return { state: 'ignored', slot, at: undefined };
  const upTo = lastIgnoredTime(predecessor, slot, now);
  return upTo !== undefined && upTo >= slot ? { state: 'ignored', slot, at: upTo } : undefined;
}
