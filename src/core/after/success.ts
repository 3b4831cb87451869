/**
 * Finds the success that releases a follower. A wrong answer would start a job on a failed backup, so a doubtful success
 * does not count.
 *
 * Kubernetes deletes finished Jobs, so `successFrom` tries three sources, from the most certain to the least:
 *
 * 1. The predecessor's remaining runs.
 * 2. The follower's record (`seen`), in which an earlier tick noted a success before its run was deleted.
 * 3. The predecessor's status. It has the time of the last success, but does not say which run that was. So it is used
 *    only if neither the remaining runs nor the record suggest that it was a run that does not count.
 *
 * In the examples, the follower needs the predecessor's slot of 03:00.
 */

import { isFinished } from '#core/run/phase.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { runsFrom, slotOf } from './counting-runs.ts';
import { neededSlot } from './needed-slot.ts';
import type { ScheduleRuns } from './predecessor.ts';

/** The time of the earliest success that counts for the slot. */
export function successFrom(predecessor: ScheduleRuns, slot: Instant): Instant | undefined {
  const known = successInRuns(predecessor, slot) ?? successInRecord(predecessor, slot);
  if (known !== undefined) return known;
  if (recordRulesOutStatus(predecessor, slot)) return undefined;
  return successInStatus(predecessor, slot);
}

function successInRuns(predecessor: ScheduleRuns, slot: Instant): Instant | undefined {
  const successes = runsFrom(predecessor, slot).filter(({ phase }) => phase === 'succeeded');
  if (successes.length === 0) return undefined;
  const endTimes = successes.map(({ finishedAt }) => finishedAt ?? slot);
  return endTimes.reduce((earliest, time) => instant(Math.min(earliest, time)));
}

/** A success that was recorded for 04:00 also counts for 03:00. */
function successInRecord({ seen }: ScheduleRuns, slot: Instant): Instant | undefined {
  return seen?.state === 'succeeded' && seen.slot >= slot ? seen.at : undefined;
}

/**
 * Whether the record says that the status's success may be that of a run that is too old. If the run of 02:00 ended at
 * 03:05, the record is `ignored` up to 03:05. It rules out a success at 03:05, but not one at 03:20.
 */
function recordRulesOutStatus(predecessor: ScheduleRuns, slot: Instant): boolean {
  const { seen, schedule } = predecessor;
  if (seen?.state !== 'ignored') return false;

  // The record is about 03:00. If the schedule has since been moved to 02:30, it is now about 02:30.
  const recordedSlot = neededSlot(predecessor, seen.slot);
  // The run of 02:00 is too old for 03:00 and any later slot. It is new enough for a backfill that needs 02:00.
  if (slot < recordedSlot) return false;

  // The record has no time yet while the old run is unfinished, so any success may be that run's.
  if (seen.at === undefined) return true;
  const { recordedSuccess = 0 } = schedule;
  return recordedSuccess <= seen.at;
}

/**
 * Whether the predecessor's scheduler has started or skipped the slot. It then stores the slot in the status, as the
 * anchor. A schedule that has never run has no such anchor, and takes one from another source, such as its creation time.
 */
export function hasHandled({ schedule }: ScheduleRuns, slot: Instant): boolean {
  return schedule.anchorFrom === 'status' && schedule.anchor >= slot;
}

/**
 * The time of the success in the status, unless a remaining run rules it out. For a success at 11:59:
 *
 * | A remaining run                               | The success counts                                  |
 * | --------------------------------------------- | --------------------------------------------------- |
 * | A backfill of last week, which ended at 11:59 | No: it is that backfill's                           |
 * | The run of 03:00, unfinished                  | No: it is another run's                             |
 * | The run of 03:00, which failed at 03:08       | Yes: a later run has succeeded, and was deleted     |
 * | The run of 12:00, unfinished                  | Yes: a frequent predecessor always has one of those |
 */
export function successInStatus(predecessor: ScheduleRuns, slot: Instant): Instant | undefined {
  const at = predecessor.schedule.recordedSuccess;
  if (at === undefined || at < slot) return undefined;
  // If the run of 03:00 has not even been started, the success is that of an earlier run.
  if (!hasHandled(predecessor, slot)) return undefined;
  const ownAndEarlier = predecessor.runs().filter((run) => slotOf(run) <= slot);
  const haveEndedBefore = ownAndEarlier.every((run) => isFinished(run) && (run.finishedAt ?? 0) < at);
  return haveEndedBefore ? at : undefined;
}
