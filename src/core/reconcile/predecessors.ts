/** The step of a tick that applies `minutehand.dev/after` to each schedule's decision. `#core/after` has the rules. */

import type { Predecessor, PredecessorLookup } from '#core/after/predecessor.ts';
import type { Draft } from '#core/decide/draft.ts';
import { heldDecision } from '#core/group/hold.ts';
import type { Decision, Schedule } from '#core/kind/kind.ts';

/** A missing predecessor or a cycle becomes a finding, and makes the follower `Misconfigured`. */
function withLinkProblem(schedule: Schedule, { problem }: Predecessor): Schedule {
  if (problem === undefined) return schedule;
  return { ...schedule, findings: [...schedule.findings, problem], misconfiguration: () => problem.what };
}

/** Turns the decision to start a slot into a held one, unless the predecessor has released that slot. */
function withHold(decision: Decision, predecessor: Predecessor): Decision {
  if (decision.state !== 'fire') return decision;
  const hold = predecessor.holdOf(decision.owed.slot, decision.owed.next);
  return hold === undefined ? decision : heldDecision(decision, hold);
}

/**
 * Links a follower to its predecessor, and holds its slot until the predecessor has succeeded. This comes before the concurrency
 * group, so that a held slot takes no turn from the predecessor that it waits for.
 */
export function withPredecessor(draft: Draft, predecessorOf: PredecessorLookup): Draft {
  if (draft.state !== 'entry') return draft;
  const predecessor = predecessorOf(draft.source.object);
  if (predecessor === undefined) return draft;
  const schedule = withLinkProblem(draft.entry.schedule, predecessor);
  const decision = withHold(draft.entry.decision, predecessor);
  return { ...draft, entry: { ...draft.entry, schedule, decision, predecessor } };
}
