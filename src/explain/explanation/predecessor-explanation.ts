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

export function explainPredecessor(predecessor: Predecessor, decision: Decision): PredecessorExplanation {
  const { kind, name } = predecessor;
  const owed = dueSlotsOf(decision);
  const isTakenOver = owed && predecessor.holdOf(owed.slot, owed.next)?.takenOverAt !== undefined;
  const due = isTakenOver ? owed.next : owed?.slot;
  const slot = due ?? ('next' in decision ? decision.next : undefined);
  const hold = slot && predecessor.holdOf(slot);
  if (hold !== undefined && hold.needed === undefined)
    return { kind, name, slot, needed: undefined, problem: hold.what };
  const runs = predecessor.read();
  const from = slot && predecessor.needed(slot);
  const needed = runs && from && { slot: from, state: stateOf(runs, from) };
  return { kind, name, slot, needed, problem: predecessor.problem?.what };
}
