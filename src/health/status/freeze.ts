/** Finds out whether a schedule's calendar lets it run at present. Its health does not change. */

import { firstOpenTime, hasEnded, withoutLimits } from '#core/slot/calendar/excluded-time.ts';
import { withDroppedSlots } from '#core/slot/calendar/holidays.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Freeze, RunFacts } from './health.ts';

export function findFreeze(
  timing: Timing | undefined,
  now: Instant,
): Pick<RunFacts, 'freeze' | 'isExcluded'> {
  if (!timing?.calendar?.exclusions.length) return {};
  const own = withoutLowerBound(timing);
  if (hasEnded(own, now) && firstAfter(own, now) === undefined) return { freeze: { state: 'ended' } };
  // The time before a first date is no freeze.
  const unlimited = withoutLimits(own);
  const until = firstOpenTime(unlimited, now);
  if (until === undefined || until === now) return {};
  const allSlots = withDroppedSlots(unlimited);
  const nearest = [latestAtOrBefore(allSlots, now), firstAfter(allSlots, now)];
  const dropsSlot = nearest.some((slot) => slot && slot < until && firstOpenTime(unlimited, slot) === until);
  return { isExcluded: true, ...(dropsSlot && { freeze: { state: 'frozen', until } }) };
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
