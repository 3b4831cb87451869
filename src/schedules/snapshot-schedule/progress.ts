/** Finds the point from which a SnapshotSchedule's slots are due. The pin is the next slot, in `status.nextSchedule`. */

import type { Schedule } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { hasNeverScheduled, instantOf, type SlotField, slotField } from './pin.ts';
import type { ScheduleSpec } from './schema.ts';

/** `anchorFrom` is `creation` for the run of `runOnCreate`, `pin` for a valid pin, and `now` if a new pin is needed. */
export type ScheduleProgress = Pick<Schedule, 'anchor' | 'anchorFrom' | 'pin'>;

/** @param validPin undefined if the status has no pin, or an edit has invalidated it */
export function progressOf(
  object: KubeObject,
  spec: ScheduleSpec,
  validPin: SlotField | undefined,
  now: Instant,
): ScheduleProgress {
  const { runOnCreate = false, suspend = false } = spec.schedule;
  const created = timeOf(readTimeValue(object.metadata.creationTimestamp));
  if (runOnCreate && !suspend && created !== undefined && hasNeverScheduled(object)) {
    // The first run does not wait for the schedule's own runs. It also stands for any slot that falls due before it starts.
    const pin = { at: created, alone: true, besideOwn: true } as const;
    return { anchor: instant(created - 1), anchorFrom: 'creation', pin };
  }

  const pinnedSlot = instantOf(validPin);
  const lastSlot = instantOf(slotField(object.status, 'lastSchedule'));
  // Without a pin, no past slot runs.
  if (pinnedSlot === undefined) return { anchor: later(now, lastSlot), anchorFrom: 'now' };

  // If the pin does not record its expression, an edit would go unnoticed. So only the pinned slot can be due.
  const pin = { at: pinnedSlot, alone: validPin?.cron === undefined };
  const anchor = later(instant(pinnedSlot - 1), lastSlot);
  return { anchor, anchorFrom: 'pin', pin };
}

/**
 * Returns the time up to which base slots, the times before jitter, do not run. Suppose that the slot of 03:00 ran at 03:05,
 * and an edit at 03:10 moves it to 03:40. The new pin must be the next day's slot, or that of 03:00 would run twice.
 */
export function baseSlotCutoff(
  { anchor, anchorFrom }: ScheduleProgress,
  pin: SlotField | undefined,
  now: Instant,
): Instant | undefined {
  if (anchorFrom === 'now') return later(anchor, pin?.basesAfter);
  if (anchorFrom === 'creation') return now;
  return pin?.basesAfter;
}
