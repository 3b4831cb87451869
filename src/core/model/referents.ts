import { keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { incompleteReason, type Observed, type ReadListing, typeId } from './observed.ts';
import { nameId } from './partial-listing.ts';

/** An unreadable referent is never treated as missing. */
export type Referent =
  | { readonly state: 'found'; readonly object: KubeObject }
  | { readonly state: 'missing' }
  | { readonly state: 'unreadable'; readonly reason: string };

export type ReferentList =
  | { readonly state: 'read'; readonly objects: readonly KubeObject[] }
  | { readonly state: 'unreadable'; readonly reason: string };

/** Looks up the objects that schedules refer to. Pass an empty namespace for cluster-scoped types. */
export interface Referents {
  readonly find: (type: ResourceType, namespace: string, name: string) => Referent;
  /** Returns all objects of a type in one namespace, in the order in which they were read. */
  readonly inNamespace: (type: ResourceType, namespace: string) => ReferentList;
  /** At least the unfinished orders of a namespace. A tick may have left out the finished ones. */
  readonly unfinished: (type: ResourceType, namespace: string) => ReferentList;
  /** The objects of a namespace that were read. Others may exist. */
  readonly known: (type: ResourceType, namespace: string) => readonly KubeObject[];
}

interface NamespaceIndex {
  readonly objects: KubeObject[];
  byName?: ReadonlyMap<string, KubeObject>;
}

/** The stages of a tick share most lists, so each list is indexed once. */
const indexes = new WeakMap<readonly SourcedObject[], ReadonlyMap<string, NamespaceIndex>>();

function indexOf({ objects }: ReadListing, namespace: string): NamespaceIndex {
  if (!indexes.has(objects)) {
    const groups = Map.groupBy(
      objects.map(({ object }) => object),
      ({ metadata }) => metadata.namespace ?? '',
    );
    indexes.set(objects, new Map([...groups].map(([name, group]) => [name, { objects: group }])));
  }
  return indexes.get(objects)?.get(namespace) ?? { objects: [] };
}

export function objectNamed(listing: ReadListing, namespace: string, name: string): KubeObject | undefined {
  const index = indexOf(listing, namespace);
  index.byName ??= new Map(index.objects.map((one) => [one.metadata.name, one]));
  return index.byName.get(name);
}

function findIn(listing: ReadListing, namespace: string, name: string): Referent {
  const id = nameId({ namespace, name });
  const damaged = listing.unreadable?.find(({ source }) => nameId(source.object.metadata) === id);
  if (damaged !== undefined) return { state: 'unreadable', reason: damaged.reason };
  const object = objectNamed(listing, namespace, name);
  if (object !== undefined) return { state: 'found', object };
  const reason = listing.scope?.names?.has(id) ? undefined : incompleteReason(listing, namespace);
  return reason === undefined ? { state: 'missing' } : { state: 'unreadable', reason };
}

function listIn(listing: ReadListing, namespace: string, reason: string | undefined): ReferentList {
  return reason === undefined
    ? { state: 'read', objects: indexOf(listing, namespace).objects }
    : { state: 'unreadable', reason };
}

export function referentsOf(observed: Observed): Referents {
  /** A type that was never listed counts as empty. One that is not served may have objects in another version. */
  function withList<T>(
    type: ResourceType,
    use: (listing: ReadListing) => T,
  ): T | Extract<ReferentList, { state: 'unreadable' }> {
    const listing = observed.get(typeId(type)) ?? { state: 'read', objects: [] };
    if (listing.state === 'read') return use(listing);
    return {
      state: 'unreadable',
      reason: listing.state === 'absent' ? `${type.plural} are not served by the cluster` : listing.reason,
    };
  }
  return {
    find: (type, namespace, name) => withList(type, (listing) => findIn(listing, namespace, name)),
    inNamespace: (type, namespace) =>
      withList(type, (listing) => listIn(listing, namespace, incompleteReason(listing, namespace))),
    known: (type, namespace) => {
      const listing = observed.get(typeId(type));
      return listing?.state === 'read' ? indexOf(listing, namespace).objects : [];
    },
    unfinished: (type, namespace) => {
      if (observed.get(typeId(type))?.state === 'absent') return { state: 'read', objects: [] };
      return withList(type, (listing) => {
        const { scope, incomplete } = listing;
        const reason = scope?.without ? incomplete?.get(namespace) : incompleteReason(listing, namespace);
        return listIn(listing, namespace, reason);
      });
    },
  };
}

/** Builds listings from manifests alone. */
export function observedOf(sources: readonly SourcedObject[]): Observed {
  const byType = Map.groupBy(sources, ({ object }) => typeId(keyOf(object)));
  return new Map([...byType].map(([id, objects]) => [id, { state: 'read', objects }]));
}
