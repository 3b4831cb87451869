/** Tells `explain` which slot of its predecessor a follower waits for, and what has become of that slot. */

import type { NeededState, Predecessor } from '#core/after/predecessor.ts';
import { stateOf } from '#core/after/predecessor-runs.ts';
import { dueSlotsOf } from '#core/decide/entry-timing.ts';
import type { Decision } from '#core/kind/kind.ts';
import type { PredecessorName } from '#core/object/after.ts';
import type { Instant } from '#core/time/instant.ts';

export interface PredecessorExplanation extends PredecessorName {
  /** The follower's due slot if that can still start, or else its next one. */
  readonly slot: Instant | undefined;
  /** The predecessor's slot that it needs. */
  readonly needed: { readonly slot: Instant; readonly state: NeededState } | undefined;
  /** Set if the predecessor is missing, invalid, unreadable or in a cycle. */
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

export function explainPredecessor(predecessor: Predecessor, decision: Decision): PredecessorExplanation {
  const { kind, name } = predecessor;
  const slot = slotToExplain(predecessor, decision);
  const hold = slot && predecessor.holdOf(slot);
  const isPredecessorUnusable = hold !== undefined && hold.needed === undefined;
  if (isPredecessorUnusable) return { kind, name, slot, needed: undefined, problem: hold.what };
  const runs = predecessor.read();
  const neededSlot = slot && predecessor.needed(slot);
  const needed = runs && neededSlot && { slot: neededSlot, state: stateOf(runs, neededSlot) };
  return { kind, name, slot, needed, problem: predecessor.problem?.what };
}
