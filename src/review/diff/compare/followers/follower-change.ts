/** Finds what a pause, a freeze or a last date of a predecessor does to its follower, apart from the window's firings. */

import { asDecidedEntry } from '#core/forecast/entries.ts';
import { nextSlotOfVerdict } from '#core/model/verdict.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { YEAR } from '#core/time/units.ts';
import type { Window } from '#review/diff/compare/firings/firings.ts';
import { firstOnlyIn } from '#review/diff/compare/firings/later-change.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';
import type { FollowerStarts, LaterChange } from '#review/diff/diff.ts';
import type { ChainLink, FollowerFinder } from './follower-starts.ts';

function earliestOf(times: readonly (Instant | undefined)[]): Instant | undefined {
  const known = times.filter((time) => time !== undefined);
  return known.length === 0 ? undefined : instant(Math.min(...known));
}

/** Nearest first. */
function predecessorsOf(follower: ChainLink): readonly ChainLink[] {
  const found: ChainLink[] = [];
  for (let link = follower.predecessor; link !== undefined; link = link.predecessor) found.push(link);
  return found;
}

function skipsSlots({ isPaused, timing }: ChainLink): boolean {
  return isPaused || Boolean(timing.calendar?.exclusions.length);
}

function firstDifference(
  old: ChainLink | undefined,
  fresh: ChainLink | undefined,
  now: Instant,
): Instant | undefined {
  if (old === undefined || fresh === undefined || old.isPaused !== fresh.isPaused) return now;
  if (old.timing.resolved === fresh.timing.resolved) return undefined;
  return earliestOf([firstOnlyIn(old.timing, fresh.timing, now), firstOnlyIn(fresh.timing, old.timing, now)]);
}

/** The time from which the predecessors may release other slots than before. */
function predecessorsDifferFrom(old: ChainLink, fresh: ChainLink, now: Instant): Instant | undefined {
  const before = predecessorsOf(old);
  const after = predecessorsOf(fresh);
  if (![...before, ...after].some(skipsSlots)) return undefined;
  const longer = before.length > after.length ? before : after;
  return earliestOf(longer.map((_, index) => firstDifference(before[index], after[index], now)));
}

function startsInYear(follower: ChainLink, after: Instant): ReadonlySet<Instant> {
  const found = new Set<Instant>();
  let slot = follower.nextStart(after);
  while (slot !== undefined && slot <= after + YEAR) {
    found.add(slot);
    slot = follower.nextStart(slot);
  }
  return found;
}

/** The first slot after the window that only one side's predecessors release. */
export function laterRelease(
  old: ChainLink | undefined,
  fresh: ChainLink | undefined,
  { now, until }: Window,
): LaterChange | undefined {
  if (old === undefined || fresh === undefined || old.timing.resolved !== fresh.timing.resolved)
    return undefined;
  // If a side never starts, the firings or the next slot already show the change.
  if (old.nextStart(now) === undefined || fresh.nextStart(now) === undefined) return undefined;
  const differsFrom = predecessorsDifferFrom(old, fresh, now);
  if (differsFrom === undefined) return undefined;
  const from = instant(Math.max(until, differsFrom - 1));
  const before = startsInYear(old, from);
  const after = startsInYear(fresh, from);
  const removed = [...before].find((start) => !after.has(start));
  const added = [...after].find((start) => !before.has(start));
  const slot = earliestOf([removed, added]);
  if (slot === undefined) return undefined;
  return {
    slot,
    change: slot === removed ? 'removed' : 'added',
    oppositeSlot: slot === removed ? added : removed,
    isEnd: fresh.nextStart(until) === undefined,
    zone: fresh.timing.zone,
    before: startsInYear(old, instant(slot - 1)).size,
    after: startsInYear(fresh, instant(slot - 1)).size,
  };
}

/** The verdict's next slot, unless that is held for good. */
function nextStartOf(side: DiffedSchedule | undefined, follower: ChainLink | undefined): Instant | undefined {
  const next = nextSlotOfVerdict(side?.changes.verdict);
  if (next === undefined || follower === undefined || follower.isReleased(next)) return next;
  return follower.nextStart(next);
}

/** Returns undefined unless the schedule is a follower on one side. */
export function followerStarts(
  base: DiffedSchedule | undefined,
  head: DiffedSchedule | undefined,
  followerOf: FollowerFinder,
): FollowerStarts | undefined {
  const old = followerOf(base?.entry);
  const fresh = followerOf(head?.entry);
  if (old === undefined && fresh === undefined) return undefined;
  return {
    predecessor: fresh && asDecidedEntry(head?.entry)?.predecessor?.label,
    isCutOff: fresh?.isCutOff === true,
    before: nextStartOf(base, old),
    after: nextStartOf(head, fresh),
  };
}
