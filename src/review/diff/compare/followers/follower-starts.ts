/**
 * Predicts which slots of a follower start, so that `diff` can name the followers that a change stops.
 *
 * It assumes that every run succeeds at once. A slot is lost only because a predecessor has no run: it is paused, frozen
 * or has ended. Each schedule of a chain gets a forecast, a `ChainLink`, which asks its predecessor's forecast in turn.
 */

import { takeoverTime } from '#core/after/hold-by-runs.ts';
import type { Predecessor } from '#core/after/predecessor.ts';
import { timingOf } from '#core/decide/entry-timing.ts';
import { type AnyEntry, asDecidedEntry } from '#core/forecast/entries.ts';
import type { Schedule } from '#core/kind/kind.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { YEAR } from '#core/time/units.ts';

/** Ends the search for a follower that never starts: one on Sundays with a deadline, whose predecessor excludes Sundays. */
const MAX_REACH = 10 * YEAR;

/** A slot that starts, and the time at which it does. That is later than the slot if it has to wait. */
interface Start {
  readonly slot: Instant;
  readonly at: Instant;
}

/** The forecast of one schedule in a chain of followers. */
export interface ChainLink {
  readonly timing: Timing;
  readonly isPaused: boolean;
  /** It never starts, because its chain has a cycle or a missing predecessor. */
  readonly isCutOff: boolean;
  /** The predecessor's forecast. Undefined at the top of the chain, and if it is missing, invalid or unreadable. */
  readonly linkAbove: ChainLink | undefined;
  /** Whether the predecessor releases this slot in time. */
  readonly isReleased: (slot: Instant) => boolean;
  /** The first slot after that time which starts. */
  readonly nextStart: (after: Instant) => Start | undefined;
}

/** Returns undefined unless the schedule is a valid follower. */
export type FollowerFinder = (entry: AnyEntry | undefined) => ChainLink | undefined;

/**
 * Builds the forecast of one schedule. Both parameters about its predecessor are undefined at the top of a chain.
 * @param predecessor the predecessor as ticks see it now. It says which of its slots is needed.
 * @param linkAbove the predecessor's forecast. It says when that slot starts.
 */
function openLink(
  { suspended, deadlineSeconds = Infinity }: Schedule,
  timing: Timing,
  predecessor: Predecessor | undefined,
  linkAbove: ChainLink | undefined,
  now: Instant,
): ChainLink {
  const isCutOff = predecessor?.problem !== undefined || linkAbove?.isCutOff === true;

  /**
   * Whether the predecessor's needed slot has already run. A past slot is assumed to have, unless it is excluded. Even
   * then a real success counts: a freeze that is merged at noon does not undo this morning's run.
   */
  function hasAlreadyRun(slot: Instant, needed: Instant, predecessorTiming: Timing): boolean {
    if (needed > now) return false;
    const isExcluded = exclusionAt(predecessorTiming, needed) !== undefined;
    return !isExcluded || predecessor?.releasedAt(slot) !== undefined;
  }

  /** The time at which a slot could start if it waited for ever. Undefined if no success ever comes. */
  function releaseTime(slot: Instant): Instant | undefined {
    if (isCutOff) return undefined;
    const needed = predecessor?.needed(slot);
    // The top of a chain never waits. An invalid predecessor is reported by itself, so its followers do not repeat that.
    if (linkAbove === undefined || needed === undefined) return slot;
    if (hasAlreadyRun(slot, needed, linkAbove.timing)) return slot;
    // The predecessor's first start at or after the needed slot, because any later slot counts too.
    const start = linkAbove.nextStart(instant(needed - 1));
    return start && later(slot, start.at);
  }

  /**
   * Whether a slot is released by its deadline, and before the next slot takes over.
   *
   * `extract` is daily, and frozen from Monday to Wednesday. Thursday's run still releases Monday's slot of a weekly
   * follower. A daily follower loses three slots, because Thursday's run belongs to its slot on Thursday.
   */
  function isInTime(slot: Instant, releasedAt: Instant): boolean {
    if (releasedAt === slot) return true;
    if (releasedAt > slot + deadlineSeconds) return false;
    const next = firstAfter(timing, slot);
    if (next === undefined) return true;
    return releasedAt < (takeoverTime(slot, next, (one) => predecessor?.needed(one)) ?? next);
  }

  function isReleased(slot: Instant): boolean {
    const releasedAt = releaseTime(slot);
    return releasedAt !== undefined && isInTime(slot, releasedAt);
  }

  /** Goes through the slots after a time, until one is released in time. */
  function searchStart(after: Instant): Start | undefined {
    let slot = suspended ? undefined : firstAfter(timing, after);
    while (slot !== undefined) {
      const releasedAt = releaseTime(slot);
      if (releasedAt === undefined) return undefined;
      if (isInTime(slot, releasedAt)) return { slot, at: releasedAt };
      if (releasedAt > now + MAX_REACH) return undefined;
      // This slot is lost. Of the later slots up to the release, only the last one can still be waiting, so skip to it.
      const lastBeforeRelease: Instant | undefined = latestAtOrBefore(timing, releasedAt, slot);
      slot = lastBeforeRelease ?? firstAfter(timing, slot);
    }
    return undefined;
  }

  const starts = new Map<Instant, Start | undefined>();
  const nextStart = (after: Instant): Start | undefined =>
    starts.getOrInsertComputed(after, () => searchStart(after));
  return { timing, isPaused: suspended, isCutOff, linkAbove, isReleased, nextStart };
}

/** Opens each predecessor once, so that its followers share its searches. */
export function followerFinder(now: Instant): FollowerFinder {
  const links = new WeakMap<Schedule, ChainLink>();

  function forecastOf(predecessor: Predecessor | undefined): ChainLink | undefined {
    if (predecessor === undefined || predecessor.problem !== undefined) return undefined;
    const opened = predecessor.read();
    if (opened === undefined) return undefined;
    const { schedule, timing } = opened;
    return links.getOrInsertComputed(schedule, () => {
      const above = predecessor.above();
      return openLink(schedule, timing, above, forecastOf(above), now);
    });
  }

  return (candidate) => {
    const entry = asDecidedEntry(candidate);
    const timing = timingOf(entry?.decision);
    if (entry?.predecessor === undefined || timing === undefined) return undefined;
    const { schedule, predecessor } = entry;
    return links.getOrInsertComputed(schedule, () =>
      openLink(schedule, timing, predecessor, forecastOf(predecessor), now),
    );
  };
}
