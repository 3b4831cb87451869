/** Predicts which slots of a follower start, assuming that every run of its predecessors succeeds. */

import type { Predecessor } from '#core/after/predecessor.ts';
import { timingOf } from '#core/decide/entry-timing.ts';
import { type AnyEntry, asDecidedEntry } from '#core/forecast/entries.ts';
import type { Schedule } from '#core/kind/kind.ts';
import { AFTER_ANNOTATION } from '#core/object/annotations.ts';
import { memoized } from '#core/object/memoized.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { YEAR } from '#core/time/units.ts';

/** Ends the search for a follower that never starts, such as one on Sundays whose predecessor excludes Sundays. */
const MAX_REACH = 10 * YEAR;

/** One schedule in a chain of followers. */
export interface ChainLink {
  readonly timing: Timing;
  readonly isPaused: boolean;
  /** It never starts, because its chain has a cycle or a missing predecessor. */
  readonly isCutOff: boolean;
  /** Undefined at the top of the chain, and for a predecessor that is missing, invalid or unreadable. */
  readonly predecessor: ChainLink | undefined;
  /** Whether the predecessor releases this slot. */
  readonly isReleased: (slot: Instant) => boolean;
  /** The first slot after that time which starts. */
  readonly nextStart: (after: Instant) => Instant | undefined;
}

/** Returns undefined unless the schedule is a valid follower. */
export type FollowerFinder = (entry: AnyEntry | undefined) => ChainLink | undefined;

/** If Kubernetes runs a CronJob, its annotation `after` has no effect, and opening the schedule reports that. */
function ignoresAfter({ findings }: Schedule): boolean {
  return findings.some(({ code, path }) => code === 'InvalidField' && path[2] === AFTER_ANNOTATION);
}

function openLink(
  { suspended, deadlineSeconds }: Schedule,
  timing: Timing,
  wait: Predecessor | undefined,
  predecessor: ChainLink | undefined,
  now: Instant,
): ChainLink {
  const isCutOff = wait?.problem !== undefined || predecessor?.isCutOff === true;

  /** The earliest slot of the predecessor whose success counts for this slot. */
  function releaseOf(slot: Instant): Instant | undefined {
    if (isCutOff) return undefined;
    const needed = wait?.needed(slot);
    if (predecessor === undefined || needed === undefined || needed <= now) return slot;
    return predecessor.nextStart(instant(needed - 1));
  }

  /**
   * `extract` is daily, and frozen from Monday to Wednesday. Thursday's run still releases Monday's slot of a weekly
   * follower. A daily follower loses three slots, because Thursday's run belongs to its slot on Thursday.
   */
  function isInTime(slot: Instant, release: Instant): boolean {
    if (release <= slot) return true;
    if (release > slot + (deadlineSeconds ?? Infinity)) return false;
    const next = firstAfter(timing, slot);
    const neededByNext = next && wait?.needed(next);
    return neededByNext === undefined || release < neededByNext;
  }

  function isReleased(slot: Instant): boolean {
    const release = releaseOf(slot);
    return release !== undefined && isInTime(slot, release);
  }

  function searchStart(after: Instant): Instant | undefined {
    let slot = suspended ? undefined : firstAfter(timing, after);
    while (slot !== undefined) {
      const release = releaseOf(slot);
      if (release === undefined) return undefined;
      if (isInTime(slot, release)) return slot;
      if (release > now + MAX_REACH) return undefined;
      // Of the slots before the release, only the last one can still be waiting.
      slot = latestAtOrBefore(timing, release, slot) ?? firstAfter(timing, slot);
    }
    return undefined;
  }

  const starts = new Map<Instant, Instant | undefined>();
  const nextStart = (after: Instant): Instant | undefined =>
    memoized(starts, after, () => searchStart(after));
  return { timing, isPaused: suspended, isCutOff, predecessor, isReleased, nextStart };
}

/** Opens each predecessor once, so that its followers share its searches. */
export function followerFinder(now: Instant): FollowerFinder {
  const links = new WeakMap<Schedule, ChainLink>();

  function openPredecessor(wait: Predecessor | undefined): ChainLink | undefined {
    const runs = wait?.problem === undefined ? wait?.read() : undefined;
    if (runs === undefined) return undefined;
    const { schedule, timing } = runs;
    return memoized(links, schedule, () => {
      const above = ignoresAfter(schedule) ? undefined : wait?.above();
      return openLink(schedule, timing, above, openPredecessor(above), now);
    });
  }

  return (candidate) => {
    const entry = asDecidedEntry(candidate);
    const timing = timingOf(entry?.decision);
    if (entry?.predecessor === undefined || timing === undefined) return undefined;
    const { schedule, predecessor } = entry;
    return memoized(links, schedule, () =>
      openLink(schedule, timing, predecessor, openPredecessor(predecessor), now),
    );
  };
}
