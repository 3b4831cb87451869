/** Maps a follower's slot to the slot of its predecessor that it needs. */

import { latestAtOrBefore } from '#core/slot/search.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { ScheduleRuns } from './predecessor.ts';

/**
 * The predecessor's latest slot at or before a follower's slot. If `extract` runs at 03:00, a slot at 04:00 needs
 * today's run, and a slot at 02:00 needs yesterday's.
 */
export function neededSlot({ schedule, slots }: ScheduleRuns, followerSlot: Instant): Instant {
  const latest = latestAtOrBefore(slots, followerSlot);
  if (latest !== undefined) return latest;
  // `@every 2h` has only the slots after its anchor, which is its last slot. Before the next one, that last slot is needed.
  if (slots.kind === 'every') return instant(Math.min(schedule.anchor, followerSlot));
  // A predecessor that has no slots, such as one for 30 February, needs a manual run after the follower's slot.
  return followerSlot;
}
