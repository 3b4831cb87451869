/**
 * Finds out whether a schedule is frozen by an exclusion, or has ended because its calendar's last date has passed.
 * `entry-health.ts` adds this to the schedule's health as a fact. It makes the schedule neither healthy nor unhealthy.
 */

import { firstOpenTime, hasEnded, withoutLimits } from '#core/slot/calendar/excluded-time.ts';
import { withDroppedSlots } from '#core/slot/calendar/holidays.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Freeze, RunFacts } from './health.ts';

/**
 * A schedule is frozen if an exclusion covers the present and drops a slot. An exclusion of each night from 22:00 to
 * 06:00 does not freeze a job that runs at noon.
 */
export function findFreeze(timing: Timing | undefined, now: Instant): Pick<RunFacts, 'freeze'> {
  if (!timing?.calendar?.exclusions.length) return {};
  // Slots from before the schedule's creation or last edit count too.
  const withPastSlots = withoutLowerBound(timing);
  const isOver = hasEnded(withPastSlots, now) && firstAfter(withPastSlots, now) === undefined;
  if (isOver) return { freeze: { state: 'ended' } };
  // The limits are the calendar's first and last date. The time before a first date is no freeze.
  const withoutFirstAndLastDate = withoutLimits(withPastSlots);
  // The end of the present exclusion. It is `now` if there is none, and undefined if no end is found.
  const until = firstOpenTime(withoutFirstAndLastDate, now);
  if (until === undefined || until === now) return {};
  // If this exclusion drops any slot, it drops the one just before or just after now.
  const allSlots = withDroppedSlots(withoutFirstAndLastDate);
  const nearestSlots = [latestAtOrBefore(allSlots, now), firstAfter(allSlots, now)];
  // A slot is in this exclusion, and not in an earlier one, if the exclusion that covers it also ends at `until`.
  const isInThisExclusion = (slot: Instant | undefined): boolean =>
    slot !== undefined && slot < until && firstOpenTime(withoutFirstAndLastDate, slot) === until;
  if (!nearestSlots.some(isInThisExclusion)) return {};
  return { freeze: { state: 'frozen', until } };
}

/** Whether the last run of an ended schedule has failed, so that no later run can resolve the failure. */
export function isFinalFailure(reason: string, freeze: Freeze | undefined): boolean {
  return reason === 'RunFailed' && freeze?.state === 'ended';
}

export function freezeText(freeze: Freeze): string {
  return freeze.state === 'ended'
    ? 'the schedule has ended'
    : `the schedule is frozen until ${formatInstant(freeze.until)}`;
}
