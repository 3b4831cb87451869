/** The decision that follows a tick's writes: it starts the orders that the tick has just created. */

import { type ChangeSet, countChanges } from '#core/change/change-set.ts';
import type { Driver, DriverInput, OrderPlan } from '#core/kind/driver.ts';
import type { Settings } from '#core/kind/kind.ts';
import { filterListing, listingOf, type Observed, typeId } from '#core/model/observed.ts';
import { compareSources, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { formatInstant } from '#core/time/instant.ts';
import { type ReconcileInput, type Reconciliation, reconcile } from './reconcile.ts';

/** The API server assigns a uid on create, so a plan cannot know it. */
const UNKNOWN_UID = '00000000-0000-0000-0000-000000000000';

/** The drivers that start an order in the tick that creates it. */
export function followingDrivers(drivers: readonly Driver[], { writers }: Settings): readonly Driver[] {
  return drivers.filter(({ id, followUp }) => followUp !== undefined && writers[id] !== 'observe');
}

export function isOrderOf(drivers: readonly Driver[], type: Pick<ResourceType, 'group' | 'kind'>): boolean {
  return drivers.some(({ orders }) => orders.some((one) => typeId(one) === typeId(type)));
}

/** The orders of these drivers that exist once every planned create has succeeded. */
export function plannedOrders(changeSet: ChangeSet, drivers: readonly Driver[]): readonly KubeObject[] {
  const assigned = {
    uid: UNKNOWN_UID,
    resourceVersion: '0',
    creationTimestamp: formatInstant(changeSet.now),
  };
  const orders: KubeObject[] = [];
  for (const { changes } of [...changeSet.schedules, ...changeSet.works]) {
    for (const change of changes) {
      if (change.verb !== 'create' || !isOrderOf(drivers, change.type)) continue;
      orders.push({ ...change.object, metadata: { ...change.object.metadata, ...assigned } });
    }
  }
  return orders;
}

/** Adds the objects to the lists of their types. Each replaces an earlier copy. */
export function withCreated(observed: Observed, created: readonly KubeObject[]): Observed {
  const result = new Map(observed);
  const ids = new Set(created.map((one) => keyId(keyOf(one))));
  for (const [type, objects] of Map.groupBy(created, (one) => typeId(keyOf(one)))) {
    const listing = observed.get(type);
    if (listing?.state !== 'read') continue;
    const others = listing.objects.filter(({ object }) => !ids.has(keyId(keyOf(object))));
    const all = [...others, ...objects.map((object) => ({ object }))];
    result.set(type, { ...listing, objects: all.sort(compareSources) });
  }
  return result;
}

/** An order that cannot start is left to the next tick, which reports the reason. A start may delete old workloads. */
function isPartOfStart({ state, steps, replacesStart }: OrderPlan): boolean {
  return steps.length > 0 && (state === 'started' || state === 'deleting' || replacesStart === true);
}

/**
 * Returns the same driver, limited to starting the created orders. It still finds all other objects as referents.
 * @param mayChange takes the `keyId` of the object that a plan belongs to
 */
export function limitedToStarting(
  driver: Driver,
  created: readonly KubeObject[],
  mayChange: (id: string) => boolean,
): Driver {
  const own = new Set(created);
  const schedules = new Set(created.flatMap((order) => controllerOf(order)?.uid ?? []));
  const isCreated = (order: KubeObject): boolean => own.has(order);
  // A start also depends on the workloads of its schedule's earlier orders.
  const isRelated = (order: KubeObject): boolean =>
    isCreated(order) || schedules.has(controllerOf(order)?.uid ?? '');
  function narrow(observed: Observed, isKept = isCreated): Observed {
    const narrowed = new Map(observed);
    for (const type of driver.orders) {
      const listing = filterListing(listingOf(observed, type), isKept);
      narrowed.set(typeId(type), listing);
    }
    return narrowed;
  }
  const narrowInput = <T extends DriverInput>(input: T): T => ({
    ...input,
    observed: narrow(input.observed),
  });
  const { lookups } = driver;
  return {
    ...driver,
    archives: [],
    ...(lookups && { lookups: (observed: Observed) => lookups(narrow(observed, isRelated)) }),
    openIn: (observed) => driver.openIn(narrow(observed)),
    wants: (input) => driver.wants(narrowInput(input)),
    works: (input) =>
      driver
        .works(narrowInput(input))
        .filter((work) => isPartOfStart(work) && mayChange(keyId(keyOf(work.source.object)))),
  };
}

/** The settings with the delete budget that this change set leaves, and with its decisions about orders. */
export function followUpSettings(settings: Settings, { counts, works }: ChangeSet): Settings {
  const earlierOrders = new Map(works.map((work) => [keyId(work.key), work]));
  if (settings.maxDeletes === undefined) return { ...settings, earlierOrders };
  const used = counts.deletes + (counts.works?.deletes ?? 0);
  return { ...settings, earlierOrders, maxDeletes: Math.max(0, settings.maxDeletes - used) };
}

/**
 * Decides the follow-up.
 * @param input has no kinds, and drivers from `limitedToStarting`
 */
export function reconcileFollowUp(input: ReconcileInput): Reconciliation {
  const decision = reconcile(input);
  const works = decision.changeSet.works.map((work) => ({ ...work, followUp: true }) as const);
  // A list that could not be read only leaves the start to the next tick.
  const diagnostics = decision.changeSet.diagnostics.filter(({ object }) => object !== undefined);
  const changeSet = { ...decision.changeSet, works, counts: countChanges([], [], works), diagnostics };
  return { ...decision, changeSet };
}
