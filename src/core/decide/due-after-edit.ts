/**
 * Decides which past slots of a schedule with a calendar are due, if its next-slot record and its calendar disagree.
 * The record is the annotation in which ticks store the first slot that the schedule has yet to handle.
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
  if (editedAt === undefined) return isCalendarSlot && recorded === handled;
  // The edit may have removed the slot from the calendar. The usual controller starts only slots of the spec.
  return isCalendarSlot || !isSlotOf(spec, handled);
}

/** Returns the first time that may be due, if the record names a slot that is already handled. */
function firstDueTime(record: PastRecord): number {
  const { handled, editedAt, spec } = record;
  // The slots since the interrupted tick are due, except those before an edit, which may have added them.
  if (wasTickInterrupted(record)) return later(handled, editedAt) + 1;
  // After a hand-back, the record counts as missing.
  return nextSlotOfSpec(spec, handled);
}

/**
 * Whether an edit has moved the recorded slot after it became due. For example, a job is paused over its slot of 18:00,
 * and the commit that resumes it moves the time to 06:00. The run is still due, under the slot of 18:00.
 */
function isMovedAfterPassing({ recorded, handled, editedAt, calendar }: PastRecord): boolean {
  if (isSlotOf(calendar, recorded) || exclusionAt(calendar, recorded) !== undefined) return false;
  if (editedAt === undefined || editedAt >= recorded) return true;
  // Removing an annotation may leave the time of an earlier edit. A time from before the last run therefore counts
  // only if that run fits the calendar, as when its tick was killed before it updated the record.
  return editedAt <= handled && !isSlotOf(calendar, handled);
}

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
  const record = readPastRecord(schedule, later(schedule.anchor, proved), now);
  if (record === undefined) return schedule;
  if (record.recorded <= record.handled) {
    const basesAfter = boundBefore(firstDueTime(record), now, graceSeconds);
    return { ...schedule, timing: { ...schedule.timing, basesAfter } };
  }
  return isMovedAfterPassing(record) ? { ...schedule, pin: { at: record.recorded, alone: false } } : schedule;
}
