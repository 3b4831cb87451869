/** Maps a follower's slot to the slot of its predecessor that it needs. */

import { lastHandledSlot } from '#core/decide/due-after-move.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { isSlotOrDropped } from '#core/slot/moved-slot.ts';
import { latestAtOrBefore } from '#core/slot/search.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { ScheduleRuns } from './predecessor.ts';

/**
 * The last run, if an edit has moved its time to this slot, which no tick starts, or which is excluded. If `extract` moves from 03:00 to 03:30
 * after its run, that run takes the place of today's 03:30. It does not if it is nearer to the slot before.
 */
function runAtOldTime({ schedule, timing, slots }: ScheduleRuns, slot: Instant): Instant | undefined {
  const last = lastHandledSlot(schedule);
  const isSkipped =
    slot <= timing.basesAfter ? schedule.pin === undefined : exclusionAt(timing, slot) !== undefined;
  if (last === undefined || last >= slot || !isSkipped || isSlotOrDropped(timing, last)) return undefined;
  const before = latestAtOrBefore(slots, instant(slot - 1), instant(2 * last - slot));
  return before === undefined ? last : undefined;
}

/**
 * The predecessor's latest slot at or before a follower's slot. If `extract` runs at 03:00, a slot at 04:00 needs
 * today's run, and a slot at 02:00 needs yesterday's.
 */
export function neededSlot(predecessor: ScheduleRuns, followerSlot: Instant): Instant {
  const { schedule, slots } = predecessor;
  const latest = latestAtOrBefore(slots, followerSlot);
  if (latest !== undefined) return runAtOldTime(predecessor, latest) ?? latest;
  // `@every 2h` has only the slots after its anchor, which is its last slot. Before the next one, that last slot is needed.
  if (slots.kind === 'every') return instant(Math.min(schedule.anchor, followerSlot));
  // A predecessor that has no slots, such as one for 30 February, needs a manual run after the follower's slot.
  return followerSlot;
}
