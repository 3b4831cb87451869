/** Recognizes the times that a tick with a wrong clock has left in a schedule. */

import { WRONG_CLOCK_SECONDS } from '#core/kind/anchor.ts';
import type { Run } from '#core/run/phase.ts';
import { firstAfter } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, later } from '#core/time/instant.ts';
import { timingOf } from './entry-timing.ts';
import type { Entry } from './settle.ts';

export function isInFuture(at: Instant | undefined, now: Instant): boolean {
  return at !== undefined && at > now + WRONG_CLOCK_SECONDS;
}

/** Ticks would copy the times of such a run back into the status, and its name would block a real slot. */
export function isFutureRun({ slot, finishedAt }: Run, now: Instant): boolean {
  return isInFuture(slot, now) || isInFuture(finishedAt, now);
}

/** Jitter cannot make this slot repeat one that has run, because its base is after now. */
export function nextRealSlot(timing: Timing, now: Instant): Instant | undefined {
  return firstAfter({ ...timing, basesAfter: now }, now);
}

/** The latest anchor that a correct clock can have produced. */
function latestPlausibleAnchor({ schedule, decision }: Entry, now: Instant): number {
  if (schedule.anchorFrom === 'status' || schedule.anchorFrom === 'now') return now;
  const timing = timingOf(decision);
  if (schedule.anchorFrom !== 'pin' || timing === undefined) return Infinity;
  // Another scheduler may pin the same base slot with a different jitter.
  return (nextRealSlot(timing, now) ?? Infinity) + (timing.spread?.window ?? 0);
}

/** The time up to which the schedule skips its slots, if the status or a run puts it in the future. */
export function futureAnchorOf(
  entry: Entry,
  now: Instant,
  tolerance = WRONG_CLOCK_SECONDS,
): Instant | undefined {
  const { schedule, proved } = entry;
  if (proved !== undefined && proved > now + tolerance) return later(proved, schedule.anchor);
  return schedule.anchor > latestPlausibleAnchor(entry, now) + tolerance ? schedule.anchor : undefined;
}
