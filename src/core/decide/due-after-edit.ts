/**
 * Decides which past slots of a schedule with a calendar are due after an edit, an interrupted tick or a hand-back. A
 * hand-back ends a handover, so that the schedule's usual controller starts its runs again. `draft.ts` applies this
 * before a tick decides on the schedule.
 *
 * Ticks store the first slot that the schedule has yet to handle in an annotation, the *next-slot record*. Normally the
 * slots from that one on are due. This file handles two exceptions:
 * - The record is outdated: it names 03:00, but the run of 03:00 or of a later slot has already started.
 * - The record names a due slot that an edit has since removed from the calendar.
 */

import { writtenByOthersAt } from '#core/kind/edited-at.ts';
import type { Schedule } from '#core/kind/kind.ts';
import { boundBefore, nextSlotOfSpec, recordedNextSlot } from '#core/kind/next-slot-record.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { isSlotOf } from '#core/slot/due-window.ts';
import { compileTiming, type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { compileSchedule } from './decide.ts';
import { keepsNextSlot } from './next-slot-change.ts';
import type { Entry } from './settle.ts';

/** A next-slot record whose time has passed, with the facts that explain it. */
interface PastRecord {
  /** The slot that the record names. */
  readonly recorded: Instant;
  /** The latest slot that the status or a run shows as handled. */
  readonly handled: Instant;
  /** When someone other than Minutehand last wrote the object, if that is known. */
  readonly editedAt: Instant | undefined;
  /** The slots that the calendar's annotations give. */
  readonly calendar: Timing;
  /** The slots of the spec's expression, which the usual controller follows after a hand-back. */
  readonly spec: Timing;
}

/**
 * Tells apart the two ways in which a record comes to name a handled slot. True: a tick started the run, and was killed
 * before it updated the record. False: the schedule was handed back, and its usual controller started the run.
 */
function wasTickInterrupted({ recorded, handled, editedAt, calendar, spec }: PastRecord): boolean {
  const isCalendarSlot = isSlotOf(calendar, handled);
  // Without a known edit, the tick must have started exactly the recorded slot.
  if (editedAt === undefined) return isCalendarSlot && recorded === handled;
  // The edit may have removed the slot from the calendar. The usual controller starts only slots of the spec.
  return isCalendarSlot || !isSlotOf(spec, handled);
}

/** Returns the first time that may be due, if the record names a slot that is already handled. */
function firstDueTime(record: PastRecord): number {
  const { handled, editedAt, spec } = record;
  // The slots since the interrupted tick are due, except those before an edit, which may have added them.
  if (wasTickInterrupted(record)) return later(handled, editedAt) + 1;
  // The schedule was handed back and then over again. The spec applied in between, so its next slot is the first due.
  return nextSlotOfSpec(spec, handled);
}

/**
 * Whether an edit has moved the recorded slot after it became due. For example, a job is paused over its slot of 18:00,
 * and the commit that resumes it moves the time to 06:00. The run is still due, under the slot of 18:00.
 */
function isMovedAfterPassing({ recorded, handled, editedAt, calendar }: PastRecord): boolean {
  const isStillInCalendar = isSlotOf(calendar, recorded);
  const isExcludedNow = exclusionAt(calendar, recorded) !== undefined;
  if (isStillInCalendar || isExcludedNow) return false;
  if (editedAt === undefined || editedAt >= recorded) return true;
  // The last known edit came before the slot. But an edit that only removes an annotation may leave no time. If the
  // last run came after the known edit and is no slot of the calendar, there must have been such a later edit.
  const hasUntimedEdit = editedAt <= handled && !isSlotOf(calendar, handled);
  return hasUntimedEdit;
}

/** Returns undefined if the record is missing or names a future slot, or if the schedule is invalid. */
function readPastRecord(schedule: Schedule, handled: Instant, now: Instant): PastRecord | undefined {
  const { object, timing } = schedule;
  const recorded = recordedNextSlot(object);
  if (recorded === undefined || recorded > now) return undefined;
  const calendar = compileSchedule(schedule);
  const spec = compileTiming({ ...timing, expression: timing.calendar?.specExpression ?? timing.expression });
  if (!calendar.ok || !spec.ok) return undefined;
  return {
    recorded: instant(recorded),
    handled,
    editedAt: writtenByOthersAt(object, now),
    calendar: withoutLowerBound(calendar.timing),
    spec: withoutLowerBound(spec.timing),
  };
}

/**
 * If the record is outdated, this corrects the time up to which no slot is due (`basesAfter`). If it names a due slot
 * that the calendar no longer has, this keeps that slot as the next one to run (`pin`).
 */
export function withSlotsDueAfterEdit(
  subject: Pick<Entry, 'kind' | 'schedule' | 'proved'>,
  now: Instant,
  graceSeconds: number,
): Schedule {
  const { schedule, proved } = subject;
  if (!keepsNextSlot(subject)) return schedule;
  // `proved` is a slot that has a run, but that the status has not recorded yet.
  const handled = later(schedule.anchor, proved);
  const record = readPastRecord(schedule, handled, now);
  if (record === undefined) return schedule;
  if (record.recorded <= record.handled) {
    const basesAfter = boundBefore(firstDueTime(record), now, graceSeconds);
    return { ...schedule, timing: { ...schedule.timing, basesAfter } };
  }
  if (!isMovedAfterPassing(record)) return schedule;
  // With `alone: false`, later slots become due as usual, even if the pinned one has not run.
  return { ...schedule, pin: { at: record.recorded, alone: false } };
}
