/**
 * Decides which past slots of a CronJob or Plan are due after an edit, an interrupted tick or a hand-back. A
 * hand-back ends a handover, so that the schedule's usual controller starts its runs again. `draft.ts` applies this
 * before a tick decides on the schedule.
 *
 * Ticks store the first slot that the schedule has yet to handle in an annotation, the *next-slot record*. Normally the
 * slots from the `recorded` one on are due. This file compares it with `handled`, the latest slot that has started or
 * is done, and with `editedAt`, the time of the last edit, to find the exceptions.
 *
 * due-after-move.ts decides on a slot before the recorded one. The tables have every case of a past record. In the
 * examples, it is 10:00, the calendar has 03:00, 06:00 and 09:00, and the spec's expression has 04:00 and 08:00. Without
 * annotations, the calendar is the spec's expression. Of several due slots, the latest supersedes the others, as always.
 *
 * If `recorded <= handled`, the record is outdated. Either a tick was killed between starting a run and updating the
 * record, or the usual controller started the run during a hand-back:
 *
 * |    | Edit    | The handled slot is                | recorded | handled | editedAt | So it was   | Due          |
 * | -- | ------- | ---------------------------------- | -------- | ------- | -------- | ----------- | ------------ |
 * | 1  | unknown | the recorded one, in the calendar  | 03:00    | 03:00   |          | a tick      | 06:00, 09:00 |
 * | 2  | unknown | any other                          | 03:00    | 04:00   |          | a hand-back | 09:00        |
 * | 3  | known   | in the calendar                    | 03:00    | 03:00   | 07:00    | a tick      | 09:00        |
 * | 4  | known   | in neither calendar nor spec       | 05:00    | 05:00   | 07:00    | a tick      | 09:00        |
 * | 5  | known   | only in the spec                   | 03:00    | 04:00   | 09:30    | a hand-back | 09:00        |
 *
 * If `recorded > handled`, the recorded slot has not run. The first row that matches applies:
 *
 * |    | The recorded slot is               | recorded | handled | editedAt         | Due                 |
 * | -- | ---------------------------------- | -------- | ------- | ---------------- | ------------------- |
 * | 6  | still in the calendar              | 06:00    | 03:00   | any              | 06:00, 09:00        |
 * | 7  | excluded, as by a new freeze       | 05:00    | 03:00   | any              | 06:00, 09:00        |
 * | 8  | removed, possibly after it was due | 05:00    | 03:00   | 07:00 or unknown | 05:00, 06:00, 09:00 |
 * | 9  | removed by an edit without a time  | 05:00    | 02:00   | 01:00            | 05:00, 06:00, 09:00 |
 * | 10 | removed before it was due          | 05:00    | 03:00   | 04:00            | 06:00, 09:00        |
 */

import { writtenByOthersAt } from '#core/kind/edited-at.ts';
import type { Schedule } from '#core/kind/kind.ts';
import { boundBefore, nextSlotOfSpec, recordedNextSlot } from '#core/kind/next-slot-record.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { isSlotOf } from '#core/slot/due-window.ts';
import { compileTiming, type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { compileSchedule } from './decide.ts';
import { withSlotDueAfterMove } from './due-after-move.ts';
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
  /** The calendar under the clean rule for clock changes, which may have applied when the record was written. */
  readonly cleanCalendar: Timing;
  /** The slots of the spec's expression, which the usual controller follows after a hand-back. */
  readonly spec: Timing;
}

/** The second pass of a repeated time counts too. A change to the safe rule drops that slot, and does not move it. */
function isInCalendar({ calendar, cleanCalendar }: PastRecord, slot: Instant): boolean {
  return isSlotOf(calendar, slot) || isSlotOf(cleanCalendar, slot);
}

/** Whether a tick started the handled slot (cases 1, 3 and 4), and not the usual controller (cases 2 and 5). */
function wasTickInterrupted(record: PastRecord): boolean {
  const { recorded, handled, editedAt, spec } = record;
  const isCalendarSlot = isInCalendar(record, handled);
  // Without a known edit, the tick must have started exactly the recorded slot.
  if (editedAt === undefined) return isCalendarSlot && recorded === handled;
  // The usual controller starts only slots of the spec. So a slot that is in neither was started by a tick, and the
  // edit has since removed it from the calendar.
  return isCalendarSlot || !isSlotOf(spec, handled);
}

/** Returns the first time that may be due, if the record is outdated (cases 1 to 5). */
function firstDueTime(record: PastRecord): number {
  const { handled, editedAt, calendar, spec } = record;
  // A plain expression that still has the handled slot shows no sign of a move, so no edit takes a missed slot away.
  if (calendar.calendar === undefined && isInCalendar(record, handled)) return handled + 1;
  // The slots since the interrupted tick are due, except those before an edit, which may have added them.
  if (wasTickInterrupted(record)) return later(handled, editedAt) + 1;
  // The schedule was handed back and then over again. The spec applied in between, so nothing was missed before the
  // spec's next slot. In cases 2 and 5, that is 08:00.
  return nextSlotOfSpec(spec, handled);
}

/**
 * Whether an edit has moved the recorded slot after it became due (cases 8 and 9). For example, a job is paused over
 * its slot of 18:00, and the commit that resumes it moves the time to 06:00. The run of 18:00 is still due.
 */
function isMovedAfterPassing(record: PastRecord): boolean {
  const { recorded, handled, editedAt, calendar } = record;
  const isStillInCalendar = isInCalendar(record, recorded);
  const isExcludedNow = exclusionAt(calendar, recorded) !== undefined;
  if (isStillInCalendar || isExcludedNow) return false;
  if (editedAt === undefined || editedAt >= recorded) return true;
  // The last known edit came before the slot, but an edit that only removes an annotation may leave no time. In case 9,
  // the run of 02:00 came after the known edit, and the calendar has no such slot. So there was a later edit.
  const hasUntimedEdit = editedAt <= handled && !isInCalendar(record, handled);
  return hasUntimedEdit;
}

/** With a calendar, `expression` is the calendar's text, and `specExpression` keeps that of the spec. */
function specTimingOf({ timing }: Schedule): Timing | undefined {
  const spec = compileTiming({ ...timing, expression: timing.calendar?.specExpression ?? timing.expression });
  return spec.ok ? withoutLowerBound(spec.timing) : undefined;
}

/** Returns undefined if the schedule is invalid. */
function readPastRecord(
  schedule: Schedule,
  recorded: Instant,
  handled: Instant,
  now: Instant,
): PastRecord | undefined {
  const calendar = compileSchedule(schedule);
  const cleanCalendar = compileSchedule({ timing: { ...schedule.timing, dst: 'clean' } });
  const spec = specTimingOf(schedule);
  if (!calendar.ok || !cleanCalendar.ok || spec === undefined) return undefined;
  return {
    recorded,
    handled,
    editedAt: writtenByOthersAt(schedule.object, now),
    // The lower bound hides the slots before the recorded one, and the handled slot may be among them.
    calendar: withoutLowerBound(calendar.timing),
    cleanCalendar: withoutLowerBound(cleanCalendar.timing),
    spec,
  };
}

type Subject = Pick<Entry, 'kind' | 'schedule' | 'proved'>;

/** A Plan has no record before its first calendar, which may move it from the time in its spec. */
function withoutRecord(subject: Subject, now: Instant): Schedule {
  const { kind, schedule } = subject;
  const spec = kind.backups && specTimingOf(schedule);
  return spec ? withSlotDueAfterMove(subject, nextSlotOfSpec(spec, schedule.anchor), now) : schedule;
}

/**
 * Returns the schedule with a correction, or as it is:
 * - Cases 1 to 5 replace `timing.basesAfter`, the lower bound: only slots after that time can be due. It was set to
 *   just before the recorded slot when the schedule was read.
 * - Cases 8 and 9 set `pin`, which makes one slot due although the calendar does not have it.
 */
export function withSlotsDueAfterEdit(subject: Subject, now: Instant, graceSeconds: number): Schedule {
  const { schedule, proved } = subject;
  if (!keepsNextSlot(subject)) return schedule;
  const recorded = recordedNextSlot(schedule.object);
  if (recorded === undefined) return withoutRecord(subject, now);
  if (recorded > now) return withSlotDueAfterMove(subject, recorded, now);
  // `proved` is a slot that has a run, but that the status has not recorded yet.
  const record = readPastRecord(schedule, instant(recorded), later(schedule.anchor, proved), now);
  if (record === undefined) return schedule;
  if (record.recorded <= record.handled) {
    // One second before the first due time. A slot of the last `graceSeconds` is always due, so the bound is also
    // before those.
    const basesAfter = boundBefore(firstDueTime(record), now, graceSeconds);
    return { ...schedule, timing: { ...schedule.timing, basesAfter } };
  }
  if (!isMovedAfterPassing(record)) return withSlotDueAfterMove(subject, recorded, now);
  // With `alone: false`, later slots become due as usual, even if the pinned one has not run.
  return { ...schedule, pin: { at: record.recorded, alone: false } };
}
