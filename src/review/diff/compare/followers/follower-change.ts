/**
 * Compares a follower's forecasts before a change (`base`) and after it (`head`). The follower's own manifest may be
 * unchanged: if `extract` gets a last date next month, its follower `load` ends then too.
 *
 * A diff lists each firing in its window, which is a week by default. `laterFollowerChange` finds the first difference after
 * the window, and `followerStarts` gives the next slot that starts on each side.
 */

import { asDecidedEntry } from '#core/forecast/entries.ts';
import { nextSlotOfVerdict } from '#core/model/verdict.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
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
  for (let link = follower.linkAbove; link !== undefined; link = link.linkAbove) found.push(link);
  return found;
}

/** Whether the schedule is paused, or has an exclusion such as a freeze or a last date. */
function skipsSlots({ isPaused, timing }: ChainLink): boolean {
  return isPaused || Boolean(timing.calendar?.exclusions.length);
}

/** `resolved` is the whole calendar as text, with its exclusions. */
function hasSameSlots({ timing: base }: ChainLink, { timing: head }: ChainLink): boolean {
  return base.resolved === head.resolved && base.zone.name === head.zone.name;
}

/** The first time at which two versions of a predecessor differ. A new, removed or paused one differs at once. */
function firstDifference(
  base: ChainLink | undefined,
  head: ChainLink | undefined,
  now: Instant,
): Instant | undefined {
  if (base === undefined || head === undefined || base.isPaused !== head.isPaused) return now;
  if (hasSameSlots(base, head)) return undefined;
  return earliestOf([firstOnlyIn(base.timing, head.timing, now), firstOnlyIn(head.timing, base.timing, now)]);
}

/** The time from which the predecessors may release other slots than before. */
function predecessorsDifferFrom(base: ChainLink, head: ChainLink, now: Instant): Instant | undefined {
  const inBase = predecessorsOf(base);
  const inHead = predecessorsOf(head);
  // Predecessors that skip no slot release every slot of the follower, at whatever times they run.
  if (![...inBase, ...inHead].some(skipsSlots)) return undefined;
  // Compare the chains level by level. The shorter one has undefined at the levels that it lacks.
  const levels = Math.max(inBase.length, inHead.length);
  const differences = Array.from({ length: levels }, (_, level) =>
    firstDifference(inBase[level], inHead[level], now),
  );
  return earliestOf(differences);
}

/** The slots that start in the year from this time on, including one at that very time. */
function startsInYear(follower: ChainLink, from: Instant): ReadonlySet<Instant> {
  const slots = new Set<Instant>();
  let start = follower.nextStart(instant(from - 1));
  while (start !== undefined && start.slot < from + YEAR) {
    slots.add(start.slot);
    start = follower.nextStart(start.slot);
  }
  return slots;
}

/**
 * The first slot that starts on only one side, in the year after the window or after the predecessors begin to differ. If a change freezes `extract` from 20 December, that is
 * the slot of `load` on 20 December, as `removed`. `before` and `after` count each side's starts in the year from then.
 */
export function laterFollowerChange(
  base: ChainLink | undefined,
  head: ChainLink | undefined,
  { now, until }: Window,
): LaterChange | undefined {
  // An edit of the follower's own times is compared like that of any other schedule.
  if (base === undefined || head === undefined || !hasSameSlots(base, head)) return undefined;
  // If a side never starts, the firings or the next slot already show the change.
  if (base.nextStart(now) === undefined || head.nextStart(now) === undefined) return undefined;
  const differsFrom = predecessorsDifferFrom(base, head, now);
  if (differsFrom === undefined) return undefined;

  const afterWindow = instant(until + 1);
  const from = later(afterWindow, differsFrom);
  const baseStarts = startsInYear(base, from);
  const headStarts = startsInYear(head, from);
  const removed = [...baseStarts].find((slot) => !headStarts.has(slot));
  const added = [...headStarts].find((slot) => !baseStarts.has(slot));
  const slot = earliestOf([removed, added]);
  if (slot === undefined) return undefined;
  return {
    slot,
    change: slot === removed ? 'removed' : 'added',
    // If a freeze is moved, it removes some slots and adds others. This is the first of the other sort.
    oppositeSlot: slot === removed ? added : removed,
    // True only if nothing starts after the window. A last date next month shows as `after: 0` instead.
    isEnd: head.nextStart(until) === undefined,
    zone: head.timing.zone,
    before: startsInYear(base, slot).size,
    after: startsInYear(head, slot).size,
  };
}

/** The next slot in the schedule's verdict. If the predecessor never releases it, the first later one that starts. */
function nextStartOf(side: DiffedSchedule | undefined, follower: ChainLink | undefined): Instant | undefined {
  const next = nextSlotOfVerdict(side?.changes.verdict);
  if (next === undefined || follower === undefined || follower.isReleased(next)) return next;
  return follower.nextStart(next)?.slot;
}

/** Returns undefined unless the schedule is a follower on one side. */
export function followerStarts(
  base: DiffedSchedule | undefined,
  head: DiffedSchedule | undefined,
  followerOf: FollowerFinder,
): FollowerStarts | undefined {
  const inBase = followerOf(base?.entry);
  const inHead = followerOf(head?.entry);
  if (inBase === undefined && inHead === undefined) return undefined;
  return {
    predecessor: inHead && asDecidedEntry(head?.entry)?.predecessor?.label,
    isCutOff: inHead?.isCutOff === true,
    before: nextStartOf(base, inBase),
    after: nextStartOf(head, inHead),
  };
}
