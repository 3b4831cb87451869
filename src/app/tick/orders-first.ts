/**
 * Lists orders before their workloads, which are the objects that carry them out, such as the Job of a BackupJob.
 * Another tick may start an order between two lists. If the Jobs were listed first, the order's new Job would look
 * deleted, and the order would fail while its Job runs.
 */

import type { Driver } from '#core/kind/driver.ts';
import {
  filterListing,
  type Listing,
  listingOf,
  type Observed,
  objectsOf,
  typeId,
} from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { firstStageTypes, isAmong, type KindsAndDrivers } from '#core/read-plan/reading.ts';

/** Lists the types, and the drivers' workloads last. The result keeps the order of `types`. */
export async function listOrdersFirst(
  types: readonly ResourceType[],
  drivers: readonly Driver[],
  list: (types: readonly ResourceType[]) => Promise<Observed>,
): Promise<Observed> {
  // `beside` has the types of a driver's workloads.
  const workloads = drivers.flatMap(({ beside }) => beside);
  const workloadTypes = types.filter((type) => isAmong(workloads, type));
  const otherTypes = types.filter((type) => !isAmong(workloads, type));
  const otherLists = await list(otherTypes);
  const workloadLists = await list(workloadTypes);
  const listed = new Map([...otherLists, ...workloadLists]);
  return new Map(types.map((type) => [typeId(type), listingOf(listed, type)]));
}

function versionOf({ metadata }: KubeObject): string {
  return `${metadata.uid}/${metadata.resourceVersion}`;
}

/** Whether an unfinished order is new or has changed since the earlier read. */
function hasChangedOrder(driver: Driver, earlier: Observed, later: Observed): boolean {
  const changed = new Map<string, Listing>();
  for (const type of driver.orders) {
    const known = new Set(objectsOf(earlier, type).map(({ object }) => versionOf(object)));
    const listing = filterListing(listingOf(later, type), (order) => !known.has(versionOf(order)));
    changed.set(typeId(type), listing);
  }
  // `openIn` returns the namespaces that have an unfinished order.
  return driver.openIn(changed).length > 0;
}

/**
 * The types of workloads that must be listed again, because they were listed before a new order. A tick reads in
 * stages. With managed Jobs, the first stage lists all Jobs, and the second can then read a BackupJob that another
 * tick has started in between.
 * @param firstStage the lists of the first stage
 * @param withOrders the same lists, with the orders that the second stage has read
 */
export function outdatedWorkloads(
  readers: KindsAndDrivers,
  firstStage: Observed,
  withOrders: Observed,
): readonly ResourceType[] {
  const typesListedFirst = firstStageTypes(readers);
  return readers.drivers.flatMap((driver) => {
    const workloads = driver.beside.filter((type) => isAmong(typesListedFirst, type));
    if (workloads.length === 0) return [];
    return hasChangedOrder(driver, firstStage, withOrders) ? workloads : [];
  });
}
