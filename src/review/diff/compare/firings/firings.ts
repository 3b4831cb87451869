import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { type AnyEntry, triggersOf } from '#core/forecast/entries.ts';
import { mergedSlots } from '#core/forecast/triggers.ts';
import type { SlotRange } from '#core/slot/range.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { linesOf, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { MINUTE } from '#core/time/units.ts';
import type { FollowerFinder } from '#review/diff/compare/followers/follower-starts.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';

/**
 * A future start of a schedule. With `until` it is a range, because the time depends on a uid that is not assigned
 * yet.
 */
export interface Firing {
  readonly slot: Instant;
  readonly until?: Instant;
  /** The possible base slots of a range, including past ones. Each is followed by the same jitter window. */
  readonly bases?: { readonly first: Instant; readonly step: number; readonly count: number };
}

export interface Window {
  readonly now: Instant;
  readonly until: Instant;
}

const NONE: readonly Firing[] = [];

/** Returns the firings in (now, until]. */
export type FiringsFinder = (side: DiffedSchedule | undefined) => readonly Firing[];

/** Returns a cache key for the entry's slots, or undefined if they cannot be shared. */
function shapeOf({ schedule, proved, decision }: Entry, { now }: Window): string | undefined {
  const timing = timingOf(decision);
  if (timing === undefined || timing.spread !== undefined || timing.kind === 'every') return undefined;
  if (schedule.pin !== undefined || proved !== undefined || schedule.anchor > now) return undefined;
  if (timing.basesAfter > now) return undefined;
  const dstRules = linesOf(timing).map(({ safe }) => safe);
  return `${timing.resolved}\n${timing.zone.name}\n${dstRules}`;
}

/** Caches results, so that schedules with the same timing need only one search. */
export function firingsFinder(window: Window, followerOf: FollowerFinder): FiringsFinder {
  const byShape = new Map<string, readonly Firing[]>();
  const byEntry = new WeakMap<AnyEntry, readonly Firing[]>();
  const find = (entry: AnyEntry): readonly Firing[] => {
    const shape = entry.decision && entry.range === undefined ? shapeOf(entry, window) : undefined;
    const known = shape === undefined ? undefined : byShape.get(shape);
    if (known !== undefined) return known;
    const found = search(entry, window);
    if (shape !== undefined) byShape.set(shape, found);
    return found;
  };
  return (side) => {
    const entry = side?.entry;
    if (entry === undefined || entry.schedule.suspended) return NONE;
    return byEntry.getOrInsertComputed(entry, () => {
      const follower = followerOf(entry);
      const found = find(entry);
      return follower === undefined ? found : found.filter(({ slot }) => follower.isReleased(slot));
    });
  };
}

/**
 * Returns each slot's range over all possible uids. Equal expressions give equal ranges. A range that has
 * begun is clipped to the future.
 */
function ranges({ first, last, all, reach }: SlotRange, { now, until }: Window): readonly Firing[] {
  const whole = withoutLowerBound(first);
  const found: Firing[] = [];
  for (let high = firstAfter(last, now); high !== undefined; high = firstAfter(last, high)) {
    const low = latestAtOrBefore(whole, high) ?? high;
    if (low > until) break;
    const step = (firstAfter(withoutLowerBound(all), low) ?? high) - low;
    // `0 H * * *` can start only on the hour. Adjacent minutes count as one window.
    const count = step > MINUTE ? Math.floor((high - low) / step) + 1 : 1;
    const bases = { first: low, step, count };
    found.push({ slot: instant(Math.max(low, now + 1)), until: instant(high + reach), bases });
  }
  return found;
}

function search(entry: AnyEntry, window: Window): readonly Firing[] {
  if (entry.decision?.state === 'never') return NONE;
  const triggers = triggersOf(entry);
  const exact = mergedSlots(
    triggers.filter(({ range }) => range === undefined),
    window.now,
    window.until,
  ).map(({ slot }) => ({ slot }));
  const ranged = triggers.flatMap(({ range }) => (range === undefined ? [] : ranges(range, window)));
  return [...exact, ...ranged].sort((a, b) => a.slot - b.slot);
}
