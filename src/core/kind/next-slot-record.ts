import type { Change, OrderChange } from '#core/model/change.ts';
import { NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { firstAfter } from '#core/slot/search.ts';
import { compileTiming, type Timing } from '#core/slot/timing.ts';
import { formatIfSet, type Instant, instant, parseInstant } from '#core/time/instant.ts';
import type { Schedule } from './kind.ts';

/*
 * An edit of a calendar can add slots between the last run and now. They must not run, but a slot that was missed or
 * held must. To tell them apart, ticks record the first slot that the schedule has yet to handle.
 */

const NO_SLOT = 'none';

/** Returns Infinity if no slot was left, and undefined if the record is missing or unreadable. */
export function recordedNextSlot({ metadata }: KubeObject): number | undefined {
  const text = metadata.annotations?.[NEXT_SLOT_ANNOTATION];
  return text === NO_SLOT ? Number.POSITIVE_INFINITY : parseInstant(text ?? '');
}

/** The record of a schedule whose slots are handled up to the anchor. */
export function nextSlotRecord(timing: Timing, anchor: Instant): string {
  return formatIfSet(firstAfter(timing, anchor)) ?? NO_SLOT;
}

function nextSlotOfSpec({ timing, anchor }: Schedule): number {
  const compiled = compileTiming(timing);
  const slot = compiled.ok ? firstAfter(compiled.timing, anchor) : undefined;
  return slot ?? Number.POSITIVE_INFINITY;
}

/**
 * The time up to which no slot is due. Without a record, the calendar is new, and the spec has applied until now.
 * @param schedule must still have the timing of its spec
 */
export function lowerBoundOf(schedule: Schedule, now: Instant, graceSeconds: number): Instant {
  const next = recordedNextSlot(schedule.object) ?? nextSlotOfSpec(schedule);
  return instant(Math.min(next, now - graceSeconds) - 1);
}

/** Whether a change writes the record, and nothing else. */
export function isNextSlotChange(change: Change | OrderChange): boolean {
  return change.verb === 'annotate' && sameValue(Object.keys(change.annotations), [NEXT_SLOT_ANNOTATION]);
}
