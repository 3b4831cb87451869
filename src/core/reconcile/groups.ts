import type { Draft } from '#core/decide/draft.ts';
import type { GroupLookup } from '#core/group/group.ts';
import { currentHold, heldDecision } from '#core/group/hold.ts';

/** Links a member to its concurrency group, and holds its slot unless the group is free. */
export function withGroup(draft: Draft, groupOf: GroupLookup): Draft {
  const group = groupOf(draft.source.object);
  if (group === undefined || draft.entry === undefined) return draft;
  const entry = { ...draft.entry, group };
  // Another controller starts the runs of an observed member, and does not wait.
  if (draft.state === 'verdict' || entry.decision.state !== 'fire') return { ...draft, entry };
  const hold = currentHold(group);
  const decision = hold === undefined ? entry.decision : heldDecision(entry.decision, hold);
  return { ...draft, entry: { ...entry, decision } };
}
