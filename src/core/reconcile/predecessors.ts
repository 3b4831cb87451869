import type { Predecessor, PredecessorLookup } from '#core/after/predecessor.ts';
import type { Draft } from '#core/decide/draft.ts';
import { heldDecision } from '#core/group/hold.ts';
import type { Decision, Schedule } from '#core/kind/kind.ts';

function withLinkProblem(schedule: Schedule, { problem }: Predecessor): Schedule {
  if (problem === undefined) return schedule;
  return { ...schedule, findings: [...schedule.findings, problem], misconfiguration: () => problem.what };
}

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
