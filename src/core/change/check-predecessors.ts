/**
 * Part of the self-check, which inspects a finished change set before anything is applied. It asks the predecessors
 * again, so that a bug in planning cannot start a follower early.
 */

import { openPredecessors } from '#core/after/open-predecessors.ts';
import type { ChangeSet, ScheduleChanges } from './change-set.ts';
import type { SelfCheckContext, SelfCheckInput } from './check-facts.ts';

/** Returns a check that a tick starts no slot of a follower before its predecessor has succeeded. Backfills are exempt. */
export function predecessorChecker(
  { now }: ChangeSet,
  input: SelfCheckInput,
  { find }: SelfCheckContext,
): (schedule: ScheduleChanges) => readonly string[] {
  const predecessorOf = openPredecessors({ ...input, now });
  return ({ key, uid, changes, backfill }) =>
    changes.flatMap((change) => {
      if (change.verb !== 'create' || backfill) return [];
      const follower = find(key, uid);
      const hold = follower && predecessorOf(follower)?.holdOf(change.slot);
      return hold === undefined ? [] : [`a create although ${hold.what}`];
    });
}
