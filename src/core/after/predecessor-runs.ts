/**
 * Finds out whether a slot of a predecessor has succeeded (`successFrom`), and if not, why not (`stateOf`).
 *
 * A run *counts* for a slot if it belongs to that slot or a later one. The evidence for a success is, in this order:
 *
 * 1. A run that counts and has succeeded.
 * 2. The follower's record (`seen`), in which an earlier tick noted such a run before it was deleted.
 * 3. The time of the last success in the predecessor's status (`recordedSuccess`). It comes last, because it does not
 *    say which run succeeded. Both the remaining runs and the record can rule it out.
 */

import { compileSchedule } from '#core/decide/decide.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { withDroppedSlots } from '#core/slot/calendar/holidays.ts';
import { latestAtOrBefore } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { NeededState, ScheduleRuns } from './predecessor.ts';

/** Adds the timing and the slots to a schedule. Returns undefined if the timing is invalid. */
export function withSlots(
  predecessor: Pick<ScheduleRuns, 'kind' | 'schedule' | 'runs'>,
): ScheduleRuns | undefined {
  const compiled = compileSchedule(predecessor.schedule);
  if (!compiled.ok) return undefined;
  const { timing } = compiled;
  return { ...predecessor, timing, slots: withoutLowerBound(withDroppedSlots(timing)) };
}

/**
 * The predecessor's latest slot at or before a follower's slot. If `extract` runs at 03:00, a slot at 04:00 needs
 * today's run, and a slot at 02:00 needs yesterday's. A predecessor without slots needs a manual run after the
 * follower's slot.
 */
export function neededSlot({ schedule, slots }: ScheduleRuns, followerSlot: Instant): Instant {
  const latest = latestAtOrBefore(slots, followerSlot);
  if (latest !== undefined) return latest;
  // `@every 2h` has only the slots after its anchor, which is its last slot. Before the next one, that last slot is needed.
  if (slots.kind === 'every') return instant(Math.min(schedule.anchor, followerSlot));
  return followerSlot;
}

/** A manual run has no slot, so its creation time takes that place. */
function slotOf(run: Run): number {
  return run.slot ?? createdAt(run.object) ?? 0;
}

/** The runs that count for the slot of 03:00: its own, that of 04:00, and a manual run that was created at 03:30. */
function runsFrom({ runs }: ScheduleRuns, slot: Instant): readonly Run[] {
  return runs().filter((run) => slotOf(run) >= slot);
}

/** The runs that do not count for the slot of 03:00, however late they end: that of 02:00, or a manual run of 02:50. */
export function runsBefore({ runs }: ScheduleRuns, slot: Instant): readonly Run[] {
  return runs().filter((run) => slotOf(run) < slot);
}

/** Whether the predecessor's scheduler has started or skipped the slot, and so has moved the status's anchor to it. */
function hasHandled({ schedule }: ScheduleRuns, slot: Instant): boolean {
  return schedule.anchorFrom === 'status' && schedule.anchor >= slot;
}

/**
 * The time of the success in the status, if it may be that of a deleted run that counts.
 *
 * Suppose that the slot of 03:00 is needed, and the status has a success at 11:59. The remaining runs decide:
 *
 * | A remaining run                               | The success counts                                     |
 * | --------------------------------------------- | ------------------------------------------------------ |
 * | A backfill of last week, which ended at 11:59 | No: it is that backfill's                              |
 * | The run of 03:00, unfinished                  | No: it is another run's                                |
 * | The run of 03:00, which failed at 03:08       | Yes: a later run has succeeded, and was deleted        |
 * | The run of 12:00, unfinished                  | Yes: a frequent predecessor always has one of those    |
 */
function successInStatus(predecessor: ScheduleRuns, slot: Instant): Instant | undefined {
  const at = predecessor.schedule.recordedSuccess;
  if (at === undefined || at < slot || !hasHandled(predecessor, slot)) return undefined;
  const ownAndEarlier = predecessor.runs().filter((run) => slotOf(run) <= slot);
  const haveEndedBefore = ownAndEarlier.every((run) => isFinished(run) && (run.finishedAt ?? 0) < at);
  return haveEndedBefore ? at : undefined;
}

/** Whether the follower's record says that the success in the status may belong to an earlier run. */
function isStatusIgnored(predecessor: ScheduleRuns, slot: Instant): boolean {
  const { seen, schedule } = predecessor;
  if (seen?.state !== 'ignored') return false;
  // The record ignores successes up to `seen.at`, or all of them while that is not set.
  const hasSucceededSince = seen.at !== undefined && (schedule.recordedSuccess ?? 0) > seen.at;
  if (hasSucceededSince) return false;
  // This is `seen.slot`, unless the schedule was edited: after a move from 03:00 to 02:30, the record describes 02:30.
  const recordedSlot = neededSlot(predecessor, seen.slot);
  // The record also holds for later slots: the run of 02:00 is too old for 03:00, and so for 04:00. It does not hold for
  // earlier ones: a backfill that needs 02:00 may use that run.
  return slot >= recordedSlot;
}

/** The time of the earliest success that counts for the slot. */
export function successFrom(predecessor: ScheduleRuns, slot: Instant): Instant | undefined {
  const successes = runsFrom(predecessor, slot).filter(({ phase }) => phase === 'succeeded');
  const endTimes = successes.map(({ finishedAt }) => finishedAt ?? slot);
  if (endTimes.length > 0) return endTimes.reduce((earliest, time) => instant(Math.min(earliest, time)));

  const { seen } = predecessor;
  if (seen?.state === 'succeeded' && seen.slot >= slot) return seen.at;

  if (isStatusIgnored(predecessor, slot)) return undefined;
  return successInStatus(predecessor, slot);
}

/** Whether a tick would still start the slot. A slot before an edit of the calendar, or before the anchor, is not due. */
function isDue({ schedule, timing }: ScheduleRuns, slot: Instant): boolean {
  // An edit of a calendar starts no run for the past, so no slot up to `basesAfter` is due.
  const isAfterAnchorAndEdit = slot > Math.max(schedule.anchor, timing.basesAfter);
  const isInCalendar = latestAtOrBefore(timing, slot) === slot;
  return isAfterAnchorAndEdit && isInCalendar;
}

/**
 * A CronJob keeps a paused slot due, so its anchor moves only when a run starts. A Plan's anchor also moves past skipped
 * slots, and only its count of failures shows that a run has started.
 */
function anchorProvesRun(predecessor: ScheduleRuns): boolean {
  const keepsPausedSlotDue = slotRulesOf(predecessor).suspendedSlots === 'owed';
  return keepsPausedSlotDue;
}

/** What the status says about a slot that has neither a run nor a success that counts. */
function stateInStatus(predecessor: ScheduleRuns, slot: Instant): NeededState {
  const { recordedFailures, recordedSuccess = 0 } = predecessor.schedule;
  if (!hasHandled(predecessor, slot)) return 'skipped';
  // The status has a success since the slot, but a remaining run shows that it may not count.
  if (recordedSuccess >= slot) return 'unconfirmed';
  const hasRun = anchorProvesRun(predecessor) || Boolean(recordedFailures);
  return hasRun ? 'failed' : 'skipped';
}

/**
 * The first matching state wins. `suspended` comes early, because a paused predecessor sends no alert, even about a run
 * that hangs or has failed. Its follower must then report the wait.
 */
export function stateOf(predecessor: ScheduleRuns, slot: Instant): NeededState {
  if (successFrom(predecessor, slot) !== undefined) return 'succeeded';
  if (predecessor.schedule.suspended) return 'suspended';
  const runs = runsFrom(predecessor, slot);
  if (!runs.every(isFinished)) return 'running';
  // `successFrom` found nothing, so the follower's record has ruled out this success. The predecessor may look healthy.
  if (successInStatus(predecessor, slot) !== undefined) return 'unconfirmed';
  if (runs.some(({ phase }) => phase === 'failed')) return 'failed';
  if (exclusionAt(predecessor.timing, slot) !== undefined) return 'excluded';
  return isDue(predecessor, slot) ? 'due' : stateInStatus(predecessor, slot);
}
