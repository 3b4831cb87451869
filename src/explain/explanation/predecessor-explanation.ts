/** Tells `explain` which slot of its predecessor a follower waits for, and what has become of that slot. */

import { neededSlot } from '#core/after/needed-slot.ts';
import { stateOf } from '#core/after/needed-state.ts';
import type { NeededState, Predecessor } from '#core/after/predecessor.ts';
import { dueSlotsOf } from '#core/decide/entry-timing.ts';
import type { Decision } from '#core/kind/kind.ts';
import type { PredecessorName } from '#core/object/after.ts';
import type { Instant } from '#core/time/instant.ts';

export interface PredecessorExplanation extends PredecessorName {
  /** The follower's due or expired slot. If it has none, or if the next one has taken over, that next slot. */
  readonly slot: Instant | undefined;
  /** The predecessor's slot that it needs. */
  readonly needed: { readonly slot: Instant; readonly state: NeededState } | undefined;
  /** Set if the predecessor is missing or in a cycle, or if it holds `slot` because it is invalid or unreadable. */
  readonly problem: string | undefined;
}

function slotToExplain(predecessor: Predecessor, decision: Decision): Instant | undefined {
  const nextSlot = 'next' in decision ? decision.next : undefined;
  const due = dueSlotsOf(decision);
  if (due === undefined) return nextSlot;
  // Once the follower's next slot has taken over, no success releases the due one.
  const isTakenOver = predecessor.holdOf(due.slot, due.next)?.takenOverAt !== undefined;
  return isTakenOver ? (due.next ?? nextSlot) : due.slot;
}

function neededWithState(predecessor: Predecessor, followerSlot: Instant): PredecessorExplanation['needed'] {
  const runs = predecessor.read();
  if (runs === undefined) return undefined;
  const slot = neededSlot(runs, followerSlot);
  return { slot, state: stateOf(runs, slot) };
}

export function explainPredecessor(predecessor: Predecessor, decision: Decision): PredecessorExplanation {
  const { kind, name } = predecessor;
  const slot = slotToExplain(predecessor, decision);
  if (slot === undefined) return { kind, name, slot, needed: undefined, problem: predecessor.problem?.what };

  // `slotToExplain` has dealt with a takeover, so ask only about this slot. A hold without a needed slot means that the
  // predecessor cannot be used at all.
  const hold = predecessor.holdOf(slot);
  if (hold !== undefined && hold.needed === undefined)
    return { kind, name, slot, needed: undefined, problem: hold.what };

  return { kind, name, slot, needed: neededWithState(predecessor, slot), problem: undefined };
}
