/**
 * Names what has become of the predecessor's slot that a follower needs. Only `succeeded` releases the follower. The other
 * states all hold it, and differ only in its messages, and in whether it sends an alert of its own.
 */

import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { isFinished } from '#core/run/phase.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { latestAtOrBefore } from '#core/slot/search.ts';
import type { Instant } from '#core/time/instant.ts';
import { runsFrom } from './counting-runs.ts';
import type { NeededState, ScheduleRuns } from './predecessor.ts';
import { hasHandled, successFrom, successInStatus } from './success.ts';

export function stateOf(predecessor: ScheduleRuns, slot: Instant): NeededState {
  if (successFrom(predecessor, slot) !== undefined) return 'succeeded';
  // A paused predecessor sends no alert, even about a run that hangs or has failed. So this state wins over those.
  if (predecessor.schedule.suspended) return 'suspended';

  const runs = runsFrom(predecessor, slot);
  if (!runs.every(isFinished)) return 'running';
  // Only the follower's record keeps this success from counting. The predecessor may look healthy with it.
  if (successInStatus(predecessor, slot) !== undefined) return 'unconfirmed';
  if (runs.some(({ phase }) => phase === 'failed')) return 'failed';
  return stateWithoutRun(predecessor, slot);
}

/** The slot has no run now: it has not had one yet, it never will, or the run was deleted. */
function stateWithoutRun(predecessor: ScheduleRuns, slot: Instant): NeededState {
  if (exclusionAt(predecessor.timing, slot) !== undefined) return 'excluded';
  if (isDue(predecessor, slot)) return 'due';
  // For example, the slot lies before the predecessor's creation.
  if (!hasHandled(predecessor, slot)) return 'skipped';

  // The slot was handled, and only the status is left. It has a success since the slot, which may be an older run's.
  const { recordedSuccess = 0 } = predecessor.schedule;
  if (recordedSuccess >= slot) return 'unconfirmed';
  // It has no success since the slot, so a run that was started has failed.
  return wasStarted(predecessor) ? 'failed' : 'skipped';
}

/** Whether a tick would still start the slot. */
function isDue({ schedule, timing }: ScheduleRuns, slot: Instant): boolean {
  const isAfterAnchor = slot > schedule.anchor;
  // `basesAfter` leaves out the slots that an edit has put into the past, and that do not start.
  const isAfterEdit = slot > timing.basesAfter;
  const isInCalendar = latestAtOrBefore(timing, slot) === slot;
  return isAfterAnchor && isAfterEdit && isInCalendar;
}

/** Whether the last handled slot got a run, as far as the status shows. */
function wasStarted(predecessor: ScheduleRuns): boolean {
  // A CronJob keeps a paused slot due, so its anchor moves only when a run starts.
  const keepsPausedSlotDue = slotRulesOf(predecessor).suspendedSlots === 'owed';
  if (keepsPausedSlotDue) return true;
  // A Plan's anchor also moves past skipped slots. Only its count of failures shows that a run has started.
  return Boolean(predecessor.schedule.recordedFailures);
}
