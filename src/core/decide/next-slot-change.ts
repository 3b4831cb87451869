import { writtenByOthersAt } from '#core/kind/edited-at.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { nextSlotRecord, recordedNextSlot } from '#core/kind/next-slot-record.ts';
import { type AnnotateChange, type ApplyChange, preconditionOf } from '#core/model/change.ts';
import { NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import type { Timing } from '#core/slot/timing.ts';
import { formatInstant, type Instant, instant, later } from '#core/time/instant.ts';
import { dueSlotsOf, timingOf } from './entry-timing.ts';
import type { Entry } from './settle.ts';

/** Whether ticks run the schedule as a handed-over CronJob or by a calendar, or had a calendar until its latest edit. */
export function keepsNextSlot({ kind, schedule }: Pick<Entry, 'kind' | 'schedule'>): boolean {
  return kind.rules.hasCalendars === true && schedule.timing.basesAfter !== undefined;
}

/** A slot that an edit has just put into the past may start within the grace period, but is not due after that. */
function addedUpTo({ schedule: { object, anchor }, decision }: Entry): Instant | undefined {
  const due = dueSlotsOf(decision);
  const recorded = recordedNextSlot(object);
  const editedAt = due && writtenByOthersAt(object, instant(due.slot + due.lateSeconds));
  if (recorded === undefined || editedAt === undefined) return undefined;
  return instant(Math.min(editedAt, recorded > anchor ? recorded : editedAt) - 1);
}

/** Removing a calendar is an edit too, so the record stays until a slot of the spec is handled. Null removes it. */
function wantedRecord(entry: Entry, timing: Timing, status: ApplyChange | undefined): string | null {
  const { kind, schedule } = entry;
  const anchor = later(schedule.anchor, timeOf(readTime(status?.fields, 'lastScheduleTime')));
  if (schedule.pin !== undefined && schedule.pin.at > anchor) return formatInstant(schedule.pin.at);
  if (timing.calendar !== undefined || isHandedOver(kind, schedule.object))
    return nextSlotRecord(timing, later(anchor, addedUpTo(entry)));
  const isSpent = anchor > schedule.anchor || anchor >= (recordedNextSlot(schedule.object) ?? anchor);
  return isSpent ? null : nextSlotRecord(timing, anchor);
}

/**
 * Returns the write that keeps the next-slot record current, if one is needed. An invalid schedule keeps its record, so
 * that the slot which it misses runs after the fix.
 * @param status the status write that precedes it
 */
export function nextSlotChange(entry: Entry, status: ApplyChange | undefined): AnnotateChange | undefined {
  const { kind, schedule, decision } = entry;
  const timing = timingOf(decision);
  if (!keepsNextSlot(entry) || timing === undefined || decision.state === 'never') return undefined;
  const { object } = schedule;
  // An idle tick needs no second search.
  const next = decision.state === 'waiting' && status === undefined ? decision.next : undefined;
  if (next !== undefined && next === recordedNextSlot(object)) return undefined;
  const record = wantedRecord(entry, timing, status);
  if (record === object.metadata.annotations?.[NEXT_SLOT_ANNOTATION]) return undefined;
  return {
    verb: 'annotate',
    type: kind.resource,
    key: keyOf(object),
    reason: 'Recorded',
    precondition: preconditionOf(object),
    annotations: { [NEXT_SLOT_ANNOTATION]: record },
  };
}
