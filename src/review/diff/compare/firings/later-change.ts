/** Finds the effect of a calendar's edit that the window does not reach, such as a holiday in December. */

import { timingOf } from '#core/decide/entry-timing.ts';
import { rangeEdges } from '#core/slot/calendar/range-edges.ts';
import { countBetween, firstAfter } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { DAY, HOUR, YEAR } from '#core/time/units.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';
import type { LaterChange } from '#review/diff/diff.ts';

/** Bounds the search if an exclusion names a date such as 9999-12-31. */
const MAX_REACH = 10 * YEAR;
const FEW_SLOTS = 24;

function activeTiming(side: DiffedSchedule | undefined): Timing | undefined {
  return side?.entry?.schedule.suspended ? undefined : timingOf(side?.entry?.decision);
}

/** Whether the slots in a span need no single checks. If `other` has more slots there, only a dense span is trusted. */
function seemsCovered(own: Timing, other: Timing, from: Instant, to: Instant): boolean {
  const ownCount = countBetween(own, from, to);
  const otherCount = countBetween(other, from, to);
  return ownCount === otherCount || (ownCount > FEW_SLOTS && ownCount < otherCount);
}

/** The first slot that `other` lacks. After the first day, it passes a day at once if no excluded range begins or ends there. */
export function firstOnlyIn(own: Timing, other: Timing, after: Instant): Instant | undefined {
  const edges = [...rangeEdges(own), ...rangeEdges(other)];
  const end = Math.min(Math.max(after, ...edges) + YEAR, after + MAX_REACH);
  let at = after;
  while (at < end) {
    const slot = firstAfter(own, at);
    if (slot === undefined || firstAfter(other, instant(slot - 1)) !== slot) return slot;
    const beforeEdges = edges.filter((edge) => edge + HOUR > slot).map((edge) => edge - HOUR);
    const reach = instant(Math.min(slot + DAY, ...beforeEdges));
    const canPass = slot > after + DAY && reach > slot && seemsCovered(own, other, slot, reach);
    at = canPass ? reach : slot;
  }
  return undefined;
}

/** Returns undefined unless a side has a calendar, and the slots after `until` differ. */
export function laterChange(
  base: DiffedSchedule | undefined,
  head: DiffedSchedule | undefined,
  until: Instant,
): LaterChange | undefined {
  const old = activeTiming(base);
  const fresh = activeTiming(head);
  if (old === undefined || fresh === undefined || old.resolved === fresh.resolved) return undefined;
  if (old.calendar === undefined && fresh.calendar === undefined) return undefined;
  const removed = firstOnlyIn(old, fresh, until);
  const added = firstOnlyIn(fresh, old, until);
  const isRemovedFirst = (removed ?? Infinity) < (added ?? Infinity);
  const [slot, oppositeSlot] = isRemovedFirst ? [removed, added] : [added, removed];
  if (slot === undefined) return undefined;
  const from = instant(slot - 1);
  const to = instant(from + YEAR);
  return {
    slot,
    change: isRemovedFirst ? 'removed' : 'added',
    oppositeSlot,
    isEnd: firstAfter(fresh, until) === undefined,
    zone: fresh.zone,
    before: countBetween(old, from, to),
    after: countBetween(fresh, from, to),
  };
}
