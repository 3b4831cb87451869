import type { ScheduleInput } from '#core/decide/draft.ts';
import type { Entry } from '#core/decide/settle.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { Driver, Lookup } from '#core/kind/driver.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import { uniqueTypes } from '#core/kind/types-of.ts';
import { workloadName } from '#core/kind/workload.ts';
import {
  deferredNamespaces,
  excludedFieldValue,
  type Listing,
  listingOf,
  NOT_IN_THIS_TICK,
  type Observed,
  objectsOf,
  typeId,
} from '#core/model/observed.ts';
import { mergedListing, setDifference } from '#core/model/partial-listing.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { isFire } from '#core/reconcile/budget.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { type NeededRuns, namespacesOfKind } from './needed-runs.ts';

/** The enabled kinds and drivers. */
export type KindsAndDrivers = Pick<ScheduleInput, 'kinds'> & { readonly drivers: readonly Driver[] };

export interface PlannedList {
  readonly type: ResourceType;
  readonly namespaces: ReadonlySet<string> | 'all';
  /** Orders need managedFields, because decisions depend on the owner of their status. */
  readonly isOfOrders: boolean;
}

export function isAmong(types: readonly ResourceType[], type: ResourceType): boolean {
  return types.some((one) => typeId(one) === typeId(type));
}

/** Types that every tick lists first: those that determine due work, and managed retention policies. */
export function firstStageTypes(
  { kinds, drivers }: KindsAndDrivers,
  manages: Settings['retention'] = {},
): readonly ResourceType[] {
  return uniqueTypes([
    ...kinds.flatMap(({ resource, retention }) =>
      retention !== undefined && manages[retention.id] === 'manage'
        ? [resource, retention.resource]
        : [resource],
    ),
    ...drivers.flatMap(({ orders }) => orders),
  ]);
}

/** Types that existing schedules and unfinished orders reference. */
export function referredTypes(
  observed: Observed,
  { kinds, drivers }: KindsAndDrivers,
): readonly ResourceType[] {
  const asked = [
    ...kinds
      .filter(({ resource }) => hasObjects(listingOf(observed, resource)))
      .flatMap(({ referents }) => referents.map(({ resource }) => resource)),
    ...drivers
      .filter((driver) => driver.openIn(observed).length > 0)
      .flatMap(({ types, beside }) => types.filter((type) => !isAmong(beside, type))),
  ];
  return uniqueTypes(asked).filter((type) => !observed.has(typeId(type)));
}

function hasObjects(listing: Listing): boolean {
  return listing.state === 'read' && listing.objects.length + (listing.unreadable?.length ?? 0) > 0;
}

export function runTypes({ run, workload }: ScheduleKind): readonly ResourceType[] {
  return workload === undefined ? [run] : [run, workload.resource];
}

/** Types that accumulate and are read only where needed, including those that the first step filtered. */
function secondStageTypes(readers: KindsAndDrivers, observed: Observed): readonly ResourceType[] {
  const first = firstStageTypes(readers);
  const { kinds, drivers } = readers;
  const all = uniqueTypes([...kinds.flatMap(runTypes), ...drivers.flatMap(({ beside }) => beside)]);
  return all.filter(
    (type) => !isAmong(first, type) || excludedFieldValue(listingOf(observed, type)) !== undefined,
  );
}

/** Returns the kinds and drivers that need a type. */
function consumersOf(type: ResourceType, { kinds, drivers }: KindsAndDrivers): KindsAndDrivers {
  return {
    kinds: kinds.filter((kind) => isAmong(runTypes(kind), type)),
    drivers: drivers.filter(({ beside }) => isAmong(beside, type)),
  };
}

/** Returns the namespaces in which a type may still be needed. */
function namespacesNeeding(
  type: ResourceType,
  readers: KindsAndDrivers,
  observed: Observed,
): ReadonlySet<string> {
  return new Set(consumersOf(type, readers).kinds.flatMap((kind) => [...namespacesOfKind(kind, observed)]));
}

/** Returns the placeholder listing for a type that has not been read. */
function unreadListing(type: ResourceType, readers: KindsAndDrivers, observed: Observed): Listing {
  const listings = firstStageTypes(consumersOf(type, readers)).map((one) => listingOf(observed, one));
  const broken = listings.find(({ state }) => state === 'unreadable');
  if (listings.every(({ state }) => state !== 'read')) return broken ?? { state: 'absent' };
  const deferred = namespacesNeeding(type, readers, observed);
  return { state: 'read', objects: [], scope: { namespaces: new Set(), reason: NOT_IN_THIS_TICK, deferred } };
}

/** Marks a filtered listing as deferred in these namespaces. */
function deferNamespaces(listing: Listing, homes: ReadonlySet<string>): Listing {
  if (listing.state !== 'read' || listing.scope === undefined) return listing;
  const { scope } = listing;
  return { ...listing, scope: { ...scope, deferred: setDifference(homes, scope.namespaces) } };
}

/** Adds a placeholder listing for each type that the second read stage lists on demand, such as runs. */
export function withUnreadPlaceholders(observed: Observed, readers: KindsAndDrivers): Observed {
  const unread = secondStageTypes(readers, observed).map((type): readonly [string, Listing] => {
    const listing = listingOf(observed, type);
    return excludedFieldValue(listing) === undefined
      ? [typeId(type), unreadListing(type, readers, observed)]
      : [typeId(type), deferNamespaces(listing, namespacesNeeding(type, readers, observed))];
  });
  return new Map([...observed, ...unread]);
}

/** Above this many namespaces, one cluster-wide list is used if they are also the majority. */
const MANY = 32;

export function namespacesOrAll(namespaces: ReadonlySet<string>, known: number): PlannedList['namespaces'] {
  return namespaces.size > MANY && namespaces.size * 2 > known ? 'all' : namespaces;
}

/**
 * Plans the lists of the second read stage.
 * @param observed the first stage's results, with placeholders for the unread types
 */
export function secondStageLists(
  observed: Observed,
  readers: KindsAndDrivers,
  needed: Pick<NeededRuns, 'namespaces'>,
): readonly PlannedList[] {
  const first = firstStageTypes(readers);
  return secondStageTypes(readers, observed).flatMap((type): PlannedList[] => {
    const askers = consumersOf(type, readers);
    const asked = new Set([
      ...askers.drivers.flatMap((driver) => driver.openIn(observed)),
      ...askers.kinds.flatMap((kind) => [...(needed.namespaces.get(kind) ?? [])]),
    ]);
    const listing = listingOf(observed, type);
    const complete = listing.state === 'read' ? listing.scope?.namespaces : undefined;
    const namespaces = setDifference(asked, new Set(complete));
    const known = new Set([...namespaces, ...(deferredNamespaces(listing) ?? [])]);
    if (namespaces.size === 0) return [];
    return [{ type, namespaces: namespacesOrAll(namespaces, known.size), isOfOrders: isAmong(first, type) }];
  });
}

/** Whether every driver that needs the type can name the objects that it needs. */
export function canLookUp(type: ResourceType, readers: KindsAndDrivers): boolean {
  return consumersOf(type, readers).drivers.every(({ lookups }) => lookups !== undefined);
}

/** The workloads of the unfinished runs, which a replacement has to stop. */
export function workloadLookups(observed: Observed, { kinds }: KindsAndDrivers): readonly Lookup[] {
  return kinds.flatMap((kind) => {
    const { run, workload, phaseOf } = kind;
    if (workload === undefined) return [];
    return objectsOf(observed, run)
      .filter(({ object }) => ['pending', 'running'].includes(phaseOf(object)))
      .map(({ object }) => ({
        type: workload.resource,
        namespace: object.metadata.namespace ?? '',
        name: workloadName(kind, object),
      }));
  });
}

/** Merges a list result, leaving the other namespaces deferred. */
export function withListResult(
  observed: Observed,
  { type, namespaces }: Pick<PlannedList, 'type' | 'namespaces'>,
  listing: Listing,
): Observed {
  return new Map([...observed, [typeId(type), afterWanted(listingOf(observed, type), namespaces, listing)]]);
}

function afterWanted(before: Listing, namespaces: PlannedList['namespaces'], listing: Listing): Listing {
  const deferred = deferredNamespaces(before);
  if (listing.state === 'absent' || namespaces === 'all' || deferred === undefined) return listing;
  if (listing.state === 'unreadable') return { ...listing, deferred: setDifference(deferred, namespaces) };
  return before.state === 'read' ? mergedListing(before, listing, namespaces) : listing;
}

/** A slot that is at least this many seconds late may have been seen by an earlier tick. */
export const FRESH_SECONDS = 60;

export function namespaceOf({ schedule }: Entry): string {
  return schedule.object.metadata.namespace ?? '';
}

/**
 * Returns the namespaces whose events must be read to avoid duplicates. A slot that fires within its first
 * minute is skipped, because its events are new; at worst a create conflicts.
 */
export function eventNamespaces({ changeSet, entries, emitsEvents }: Reconciliation): ReadonlySet<string> {
  if (!emitsEvents) return new Set();
  const ours = decidedEntries({ entries }).filter(({ isLeftToOthers }) => isLeftToOthers === undefined);
  const firing = ours.filter(isFire);
  const uids = new Set(firing.map(({ schedule }) => schedule.object.metadata.uid));
  const again = firing.filter(({ decision }) => decision.owed.lateSeconds >= FRESH_SECONDS);
  const emitting = [...changeSet.schedules.filter(({ uid }) => !uids.has(uid)), ...changeSet.works];
  const places = emitting.flatMap(({ changes }) =>
    changes.flatMap((change) => (change.verb === 'event' ? [change.key.namespace] : [])),
  );
  return new Set([...again.map(namespaceOf), ...places]);
}
