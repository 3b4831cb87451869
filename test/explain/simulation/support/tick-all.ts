import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { readForDrivers } from '#app/tick/read-for-drivers.ts';
import { checkChangeSet } from '#core/change/check.ts';
import type { Settings } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { type Reconciliation, reconcile } from '#core/reconcile/reconcile.ts';
import { isOfShard, isOrderOfShard } from '#core/reconcile/shard.ts';
import type { Instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import type { MemoryStore } from '#test/fakes/memory-store.ts';
import { SETTINGS } from './both-ways.ts';

export const MANAGING: Settings = {
  ...SETTINGS,
  writers: { 'cron-job': 'manage', 'managed-jobs': 'manage' },
};

const DRIVERS = [MANAGED_JOBS];
const TYPES = typesOf(KINDS, DRIVERS).filter(({ kind }) => kind !== EVENT.kind);

/** Returns the Jobs that get changes in the same tick in which their schedule deletes them. */
function changesForDeletedJobs({ changeSet }: Reconciliation): readonly string[] {
  const deletes = changeSet.schedules.flatMap(({ changes }) =>
    changes.filter(({ verb }) => verb === 'delete'),
  );
  const deleted = new Set(deletes.flatMap((change) => ('key' in change ? [keyId(change.key)] : [])));
  return changeSet.works.filter(({ key }) => deleted.has(keyId(key))).map(({ key }) => keyId(key));
}

/**
 * Runs one tick over schedules and Jobs, and throws on any problem. All `shards` decide from the same lists
 * before any of them writes.
 */
export async function tickAll(store: MemoryStore, now: Instant, shards = 1): Promise<void> {
  const observed = new Map(
    await Promise.all(TYPES.map(async (type) => [typeId(type), await store.list(type)] as const)),
  );
  const base = { observed, referents: referentsOf(observed), settings: MANAGING, now, drivers: DRIVERS };
  const faults: string[] = [];
  const decided: Reconciliation[] = [];
  for (let index = 0; index < shards; index++) {
    const shard = { index, count: shards };
    const isSelected = (object: KubeObject): boolean => isOrderOfShard(object, shard);
    const isOwn = (object: KubeObject): boolean => isOfShard(object, shard);
    const seen = { ...base, isSelected, isOwn };
    const { besides = [], ...live } = await readForDrivers(store, seen);
    const reconciliation = reconcile({ ...seen, ...live, kinds: KINDS });
    const input = { observed, besides, kinds: KINDS, settings: MANAGING, drivers: DRIVERS };
    faults.push(...checkChangeSet(reconciliation.changeSet, input).map(({ what }) => what));
    decided.push(reconciliation);
  }
  for (const reconciliation of decided) {
    const { diagnostics } = await applyChangeSet(store, reconciliation);
    faults.push(...changesForDeletedJobs(reconciliation), ...diagnostics.map(({ what }) => what));
  }
  if (faults.length > 0) throw new Error(faults.join('; '));
}
