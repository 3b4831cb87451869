/** The rule for an edit that moves a schedule's time, as from 15:00 to 09:00. */

import type { Instant } from '#core/time/instant.ts';
import { exclusionAt } from './calendar/excluded-time.ts';
import { hasBusinessDay, withDroppedSlots } from './calendar/holidays.ts';
import { isSlotOf } from './due-window.ts';
import { firstAfter } from './search.ts';
import { linesOf, type Timing, withoutLowerBound } from './timing.ts';

/** Whether the time is a slot, or would be one without an exclusion. */
export function isSlotOrDropped(timing: Timing, at: Instant): boolean {
  return isSlotOf(withoutLowerBound(withDroppedSlots(timing)), at);
}

/** Whether the timing has moved away from a slot of another timing. An exclusion drops a slot, and does not move it. */
export function isMovedAway(timing: Timing, slot: Instant): boolean {
  if (isSlotOrDropped(timing, slot)) return false;
  const exclusion = exclusionAt(timing, slot);
  // Only a business day moves around a holiday.
  return exclusion === undefined || (exclusion.kind === 'holiday' && linesOf(timing).some(hasBusinessDay));
}

interface Move {
  /** The slot of the last run, if there was one. */
  readonly last: Instant | undefined;
  /** The latest slot of the new timing, which has passed. */
  readonly past: Instant;
  /** The coming slot of the old timing. */
  readonly removed: Instant;
}

/**
 * Whether the past slot stands for the removed one: it is nearer to that slot than to the last run, and nearer to it
 * than the timing's next slot is.
 */
export function standsForRemoved(timing: Timing, { last, past, removed }: Move): boolean {
  const distance = removed - past;
  const next = firstAfter(withoutLowerBound(timing), past) ?? Number.POSITIVE_INFINITY;
  return distance < past - (last ?? Number.NEGATIVE_INFINITY) && distance < Math.abs(next - removed);
}
