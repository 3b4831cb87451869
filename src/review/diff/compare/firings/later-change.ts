/**
 * Finds the effect of a calendar's edit after the window that `diff` forecasts, such as a new holiday in December. It
 * reports the first slot that only the base or only the head has. Checking every slot would be too slow for a job that
 * runs each minute, so the search compares the counts of whole days where it can.
 */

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
/** Up to this many slots in a day, as for an hourly job, are cheap enough to check one by one. */
const FEW_SLOTS = 24;

function activeTiming(side: DiffedSchedule | undefined): Timing | undefined {
  return side?.entry?.schedule.suspended ? undefined : timingOf(side?.entry?.decision);
}

/**
 * Guesses from the counts alone that `other` has all slots of `own` in a span. Equal counts are trusted. A higher
 * count of `other` is trusted only if `own` has too many slots there to check each.
 *
 * The guess can only overlook a difference, such as one slot that moves within a day. It never invents one.
 */
function seemsCovered(own: Timing, other: Timing, from: Instant, to: Instant): boolean {
  const ownCount = countBetween(own, from, to);
  const otherCount = countBetween(other, from, to);
  return ownCount === otherCount || (ownCount > FEW_SLOTS && ownCount < otherCount);
}

/**
 * How far the search may skip from a slot: a day, but not into the hour around an edge, which is a time at which an
 * excluded range begins or ends. The hour allows for a clock change. With an edge at 12:00, a skip from 08:00 ends at
 * 11:00. For a slot between 11:00 and 13:00, the limit is not after the slot, so nothing is skipped.
 */
function skipLimit(slot: Instant, edges: readonly number[]): Instant {
  const edgesNotPassed = edges.filter((edge) => slot < edge + HOUR);
  const stops = edgesNotPassed.map((edge) => edge - HOUR);
  return instant(Math.min(slot + DAY, ...stops));
}

/**
 * The first slot of `own` after `after` that `other` lacks. The first day is checked slot by slot. Later, the search
 * skips ahead where the counts agree.
 */
export function firstOnlyIn(own: Timing, other: Timing, after: Instant): Instant | undefined {
  const edges = [...rangeEdges(own), ...rangeEdges(other)];
  // A year after the last edge, every yearly pattern has been seen.
  const end = Math.min(Math.max(after, ...edges) + YEAR, after + MAX_REACH);
  let at = after;
  while (at < end) {
    const slot = firstAfter(own, at);
    if (slot === undefined) return undefined;
    const isInOther = firstAfter(other, instant(slot - 1)) === slot;
    if (!isInOther) return slot;
    const skipTo = skipLimit(slot, edges);
    const isAfterFirstDay = slot > after + DAY;
    const canSkip = isAfterFirstDay && skipTo > slot && seemsCovered(own, other, slot, skipTo);
    at = canSkip ? skipTo : slot;
  }
  return undefined;
}

/**
 * Returns undefined unless a side has a calendar, and the slots after `until` differ.
 * @param until the end of the forecast window
 */
export function laterChange(
  base: DiffedSchedule | undefined,
  head: DiffedSchedule | undefined,
  until: Instant,
): LaterChange | undefined {
  const old = activeTiming(base);
  const fresh = activeTiming(head);
  if (old === undefined || fresh === undefined) return undefined;
  // `resolved` is the text of all expressions and exclusions.
  if (old.resolved === fresh.resolved) return undefined;
  if (old.calendar === undefined && fresh.calendar === undefined) return undefined;
  const removed = firstOnlyIn(old, fresh, until);
  const added = firstOnlyIn(fresh, old, until);
  const isRemovedFirst = removed !== undefined && (added === undefined || removed < added);
  const [slot, oppositeSlot] = isRemovedFirst ? [removed, added] : [added, removed];
  if (slot === undefined) return undefined;
  // `before` and `after` count the base's and the head's slots in the year that begins with this slot.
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
