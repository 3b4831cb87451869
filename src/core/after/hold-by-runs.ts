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
 * The time at which a follower's next slot takes over from a held one: when the run that it needs is due. Undefined if
 * both slots need the same run.
 *
 * `extract` runs at 03:00 and failed on Monday, so Monday's slot of `load` at 04:00 is still held. Tuesday's success at
 * 03:11 would start `load` twice: at once for Monday, and at 04:00. So from 03:00 on, Monday's slot stays held.
 */
export function takeoverTime(
  slot: Instant,
  next: Instant,
  needed: (slot: Instant) => Instant | undefined,
): Instant | undefined {
  const neededByNext = needed(next);
  return neededByNext === needed(slot) ? undefined : neededByNext;
}

/**
 * Returns undefined if the slot may start.
 * @param label the predecessor's kind and name, for the message
 */
export function holdByRuns(
  label: string,
  predecessor: ScheduleRuns,
  { slot, next, now, graceSeconds }: FollowerSlot,
): PredecessorHold | undefined {
  // Nothing takes over from a slot that is on time. If `load` runs at 02:59, a tick at 03:00:05 must not drop it.
  if (next !== undefined && now - slot > graceSeconds) {
    const takeover = takeoverTime(slot, next, (one) => neededSlot(predecessor, one));
    if (takeover !== undefined && takeover <= now)
      return heldForNextSlot(label, takeover, stateOf(predecessor, takeover));
  }
  const needed = neededSlot(predecessor, slot);
  const state = stateOf(predecessor, needed);
  return state === 'succeeded' ? undefined : heldBy(label, needed, state);
}
