/**
 * Finds the dates on which a follower starts on the previous round's success. If `backup` runs at 02:00 in Berlin and
 * `migrate` at 03:00, the night that has no 02:00 has no backup, and `migrate` starts on the one from the night before.
 */

import { neededSlot } from '#core/after/needed-slot.ts';
import type { ScheduleRuns } from '#core/after/predecessor.ts';
import { countBetween, firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { HOUR, LEAP_YEAR, WEEK } from '#core/time/units.ts';

/** A leap year has 366 days. Clock changes can repeat a slot's hour, up to twice in that span. */
const MAX_DAILY_SLOTS = 366 + 2;
/**
 * A success of this age belongs to the day before. A follower at 02:30 runs twice on the night on which 02:30 repeats,
 * but its second run on that night's success of 01:00 is no reuse of an earlier round.
 */
export const PREVIOUS_DAY_SECONDS = 18 * HOUR;
/** A predecessor with fewer slots than this share of the follower's is meant to release several of them. */
const MIN_SLOT_SHARE = 0.9;

/** A slot of the follower that needs the same slot of the predecessor as the one before it. */
export interface Reuse {
  readonly slot: Instant;
  readonly needed: Instant;
}

/** The follower's slots in the coming year. Returns undefined if it runs more often than daily. */
function slotsOfYear(timing: Timing, now: Instant): readonly Instant[] | undefined {
  const slots: Instant[] = [];
  let slot = firstAfter(timing, now);
  while (slot !== undefined && slot <= now + LEAP_YEAR) {
    if (slots.length === MAX_DAILY_SLOTS) return undefined;
    slots.push(slot);
    slot = firstAfter(timing, slot);
  }
  return slots;
}

/** A clock change makes one week an hour shorter or longer. */
function areWeekApart(earlier: Reuse, later: Reuse): boolean {
  return Math.abs(later.slot - earlier.slot - WEEK) <= HOUR;
}

/**
 * Returns the reuses of the coming year, unless they are the pair's routine. They are routine if the predecessor runs
 * less often, as a monthly one with a weekly follower does. They are also routine if two are a week apart, as with a
 * predecessor at 02:00 from Sunday to Thursday, and a follower at 03:00 from Monday to Friday, which reuses Thursday's run.
 */
export function findReuses(predecessor: ScheduleRuns, follower: Timing, now: Instant): readonly Reuse[] {
  // The slots of `@every` depend on when the schedule last ran.
  if (predecessor.slots.kind === 'every' || follower.kind === 'every') return [];
  const slots = slotsOfYear(follower, now);
  if (slots === undefined) return [];
  // The very next slot may be a reuse, which only the slot before it shows.
  const previous = latestAtOrBefore(follower, now);
  const compared = previous === undefined ? slots : [previous, ...slots];
  const pairs = compared.map((slot) => ({ slot, needed: neededSlot(predecessor, slot) }));
  const reuses = pairs.filter(
    ({ slot, needed }, index) => needed === pairs[index - 1]?.needed && slot - needed >= PREVIOUS_DAY_SECONDS,
  );
  if (reuses.length === 0) return [];
  const predecessorSlots = countBetween(predecessor.slots, now, instant(now + LEAP_YEAR), slots.length);
  if (predecessorSlots < MIN_SLOT_SHARE * slots.length) return [];
  const isWeekly = reuses.some((earlier) => reuses.some((later) => areWeekApart(earlier, later)));
  return isWeekly ? [] : reuses;
}
