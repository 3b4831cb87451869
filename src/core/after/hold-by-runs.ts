/**
 * The rule of order, for a predecessor that is valid and readable: a follower's slot starts once the needed slot has
 * succeeded, unless the follower's next slot has taken over by then.
 */

import type { Instant } from '#core/time/instant.ts';
import { heldBy, heldForNextSlot } from './hold.ts';
import { neededSlot } from './needed-slot.ts';
import { stateOf } from './needed-state.ts';
import type { PredecessorHold, ScheduleRuns } from './predecessor.ts';

/** A slot that a follower would start now. */
interface FollowerSlot {
  readonly slot: Instant;
  /** The slot after it. A backfill has none. */
  readonly next: Instant | undefined;
  readonly now: Instant;
  /** How long after its time a slot still counts as on time. */
  readonly graceSeconds: number;
}

/**
 * Returns the time at which the follower's next slot has taken over from the due one, or undefined if it has not.
 *
 * `extract` runs at 03:00 and failed on Monday, so Monday's slot of `load` at 04:00 is still held. Tuesday's success at
 * 03:11 would start `load` twice: at once for Monday, and at 04:00. So from 03:00 on, Monday's slot stays held.
 */
function takeoverTime(
  predecessor: ScheduleRuns,
  { slot, next, now, graceSeconds }: FollowerSlot,
): Instant | undefined {
  if (next === undefined) return undefined;
  // Nothing takes over from a slot that is on time. If `load` runs at 02:59, a tick at 03:00:05 must not drop it.
  if (now - slot <= graceSeconds) return undefined;
  const neededByNext = neededSlot(predecessor, next);
  const needsNewRun = neededByNext > neededSlot(predecessor, slot);
  return needsNewRun && neededByNext <= now ? neededByNext : undefined;
}

/**
 * Returns undefined if the slot may start.
 * @param label the predecessor's kind and name, for the message
 */
export function holdByRuns(
  label: string,
  predecessor: ScheduleRuns,
  follower: FollowerSlot,
): PredecessorHold | undefined {
  const takeover = takeoverTime(predecessor, follower);
  if (takeover !== undefined) return heldForNextSlot(label, takeover, stateOf(predecessor, takeover));
  const needed = neededSlot(predecessor, follower.slot);
  const state = stateOf(predecessor, needed);
  return state === 'succeeded' ? undefined : heldBy(label, needed, state);
}
