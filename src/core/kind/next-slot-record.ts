import type { Change, OrderChange } from '#core/model/change.ts';
import { NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { firstAfter } from '#core/slot/search.ts';
import { compileTiming, type Timing } from '#core/slot/timing.ts';
import { formatIfSet, type Instant, instant, parseInstant } from '#core/time/instant.ts';
import type { Schedule } from './kind.ts';

/*
 * An edit can put slots between the last run and now. Most must not run, but a slot that was missed or held must. To
 * tell them apart, ticks record the first slot that the schedule has yet to handle.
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

/** The first slot of the spec's expression after the anchor. Used if the `next-slot` annotation is missing. */
export function nextSlotOfSpec(spec: Timing, anchor: Instant): number {
  return firstAfter(spec, anchor) ?? Number.POSITIVE_INFINITY;
}

/** The time up to which no slot is due, given the first that may be. A slot within the grace period is always due. */
export function boundBefore(first: number, now: Instant, graceSeconds: number): Instant {
  return instant(Math.min(first, now - graceSeconds) - 1);
}

/**
 * The time up to which no slot is due. Without a record, the spec has applied until now.
 * @param schedule must still have the timing of its spec
 */
export function lowerBoundOf(schedule: Schedule, now: Instant, graceSeconds: number): Instant {
  const recorded = recordedNextSlot(schedule.object);
  if (recorded !== undefined) return boundBefore(recorded, now, graceSeconds);
  const spec = compileTiming(schedule.timing);
  const first = spec.ok ? nextSlotOfSpec(spec.timing, schedule.anchor) : Number.POSITIVE_INFINITY;
  return boundBefore(first, now, graceSeconds);
}

/** Whether a change writes the record, and nothing else. */
export function isNextSlotChange(change: Change | OrderChange): boolean {
  return change.verb === 'annotate' && sameValue(Object.keys(change.annotations), [NEXT_SLOT_ANNOTATION]);
}
