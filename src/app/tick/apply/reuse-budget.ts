/** Lets a tick spend the budget of the writes that it did not apply. */

import type { AppliedChange } from '#core/change/applied.ts';
import type { CreateChange, DeleteChange } from '#core/model/change.ts';
import type { Waitlist } from '#core/reconcile/waitlist.ts';
import type { Store } from '#store/port.ts';
import type { Progress } from './writes.ts';

/** A failed write may have succeeded with a lost reply, so only a read proves that it had no effect. */
async function hadNoEffect(store: Store, { verb, type, key }: CreateChange | DeleteChange): Promise<boolean> {
  const read = await store.get(type, key);
  if (verb === 'create') return read.state === 'missing';
  return read.state === 'found' && read.object.metadata.deletionTimestamp === undefined;
}

/** Returns the budget of skipped and rejected writes to the waitlist. */
export async function refundUnusedBudget(
  { store, owner, applied, halt, cleanupStop }: Progress,
  waitlist: Waitlist | undefined,
): Promise<void> {
  if (waitlist === undefined) return;
  const states = new Map(applied.map(({ change, state }) => [change, state]));
  for (const change of owner.changes) {
    if ((change.verb !== 'create' && change.verb !== 'delete') || halt.reason !== undefined) continue;
    if (change.verb === 'delete' && cleanupStop() !== undefined) continue;
    const state = states.get(change);
    if (state === 'skipped' || (state === 'failed' && (await hadNoEffect(store, change))))
      waitlist.refund(owner.key, change);
  }
}

/** Adds a message to a write that was planned as deferred, but was applied with unused budget. */
export function markAdmitted(applied: AppliedChange): AppliedChange {
  const { verb } = applied.change;
  if (verb !== 'create' && verb !== 'delete') return applied;
  return { message: 'used the budget of a rejected write', ...applied };
}
