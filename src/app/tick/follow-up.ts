/** Reads and decides the follow-up of a tick, from the orders that it has created or plans to create. */

import { listTypes } from '#app/session/load/list.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import {
  followingDrivers,
  followUpSettings,
  limitedToStarting,
  plannedOrders,
  reconcileFollowUp,
  withCreated,
} from '#core/reconcile/follow-up.ts';
import { readForDrivers } from './read-for-drivers.ts';
import type { ReadMode } from './read-mode.ts';
import { readRelevantRuns } from './staged-read.ts';
import type { Evaluation, Tick } from './tick.ts';

/** Whether the follow-up may change the object of this `keyId`. */
type MayChange = (id: string) => boolean;

function changedOrders({ works }: ChangeSet): ReadonlySet<string> {
  return new Set(works.filter(({ changes }) => changes.length > 0).map(({ key }) => keyId(key)));
}

/** A saved plan allows only the follow-ups that it lists. */
function changeFilter({ tick, saved }: Evaluation): MayChange {
  const changed = changedOrders(tick.reconciliation.changeSet);
  return (id) => !changed.has(id) && (saved === undefined || saved.followUps.has(id));
}

/**
 * Decides the start of the created orders. Returns undefined if none can start.
 * @param first the tick's own decision
 * @param created the orders as they are stored now
 */
export async function decideFollowUp(
  first: Evaluation,
  created: readonly KubeObject[],
  reading: ReadMode | undefined,
): Promise<Evaluation | undefined> {
  if (created.length === 0) return undefined;
  const { store, now, tick: before } = first;
  const reader = { store };
  const mayChange = changeFilter(first);
  const following = followingDrivers(before.drivers, before.settings);
  const drivers = following.map((driver) => limitedToStarting(driver, created, mayChange));
  const settings = followUpSettings(before.settings, before.reconciliation.changeSet);

  const rereads = drivers.flatMap(({ followUp }) => followUp?.rereads ?? []);
  const reread = await listTypes(reader, rereads, () => ({ records: 'status' }));
  const known = withCreated(new Map([...before.observed, ...reread]), created);
  // The tick that creates an order starts it, even if another shard continues it.
  const isSelected = (order: KubeObject): boolean => created.includes(order) || before.isSelected(order);
  const common = { kinds: [], drivers, settings, now, isSelected };
  const { observed } =
    reading === 'needed'
      ? await readRelevantRuns(reader, { ...common, observed: known }, () => false)
      : { observed: known };
  const input = { ...common, observed, referents: referentsOf(observed) };
  const forDrivers = await readForDrivers(store, input);

  const reconciliation = reconcileFollowUp({ ...input, ...forDrivers });
  const { changeSet } = reconciliation;
  if (changeSet.works.length === 0) return undefined;
  const { besides } = forDrivers;
  const tick: Tick = { ...before, observed, besides, settings, drivers, reconciliation, diagnostics: [] };
  return { ...first, tick, changeSet, diagnostics: changeSet.diagnostics, failedReads: false };
}

/** The follow-up that a tick makes if all of its writes succeed. */
export function predictFollowUp(
  first: Evaluation,
  reading: ReadMode | undefined,
): Promise<Evaluation | undefined> {
  const { drivers, settings, reconciliation } = first.tick;
  const planned = plannedOrders(reconciliation.changeSet, followingDrivers(drivers, settings));
  return decideFollowUp(first, planned, reading);
}
