/** Finds the effect of a calendar's edit that the window does not reach, such as a holiday in December. */

import { timingOf } from '#core/decide/entry-timing.ts';
import { rangeEdges } from '#core/slot/calendar/range-edges.ts';
import { countBetween, firstAfter } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { LaterChange } from '#review/diff/diff.ts';
import type { DiffedSchedule } from './merge-effects.ts';

const HOUR = 3600;
const DAY = 24 * HOUR;
const YEAR = 365 * DAY;
/** Bounds the search if an exclusion names a date such as 9999-12-31. */
const MAX_REACH = 10 * YEAR;

function activeTiming(side: DiffedSchedule | undefined): Timing | undefined {
  return side?.entry?.schedule.suspended ? undefined : timingOf(side?.entry?.decision);
}

/** Passes a day at once if both sides have as many slots in it, and no excluded range begins or ends there. */
function firstDifference(
  old: Timing,
  fresh: Timing,
  after: Instant,
): Pick<LaterChange, 'slot' | 'change'> | undefined {
  const edges = [...rangeEdges(old), ...rangeEdges(fresh)];
  const end = Math.min(Math.max(after, ...edges) + YEAR, after + MAX_REACH);
  let at = after;
  while (at < end) {
    const was = firstAfter(old, at);
    const is = firstAfter(fresh, at);
    if (is !== undefined && (was === undefined || is < was)) return { slot: is, change: 'added' };
    if (was === undefined) return undefined;
    if (was !== is) return { slot: was, change: 'removed' };
    const beforeEdges = edges.filter((edge) => edge + HOUR > was).map((edge) => edge - HOUR);
    const reach = instant(Math.min(was + DAY, ...beforeEdges));
    const canPass = reach > was && countBetween(old, was, reach) === countBetween(fresh, was, reach);
    at = canPass ? reach : was;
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
  const first = firstDifference(old, fresh, until);
  if (first === undefined) return undefined;
  const from = instant(first.slot - 1);
  const to = instant(from + YEAR);
  return {
    ...first,
    zone: fresh.zone,
    before: countBetween(old, from, to),
    after: countBetween(fresh, from, to),
  };
}
