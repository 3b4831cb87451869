import type { FieldValue } from '#core/object/field-value.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';

export interface UnreadableObject {
  readonly source: SourcedObject;
  readonly reason: string;
}

/** The namespaces that were read in full, and why the others were not. */
export interface ListingScope {
  readonly namespaces: ReadonlySet<string>;
  readonly reason: string;
  /** Namespaces that this tick did not need to read. Their contents are unknown, which is not an error. */
  readonly deferred?: ReadonlySet<string>;
  /** In the other namespaces, objects with this field value were omitted. */
  readonly without?: FieldValue;
  /** Set if the type was too large to list: the `namespace/name` of each object that was looked up. */
  readonly names?: ReadonlySet<string>;
  /** The `namespace/name` of schedules in deferred namespaces whose relevant runs were read. */
  readonly schedules?: ReadonlySet<string>;
}

/** A list error that does not name the type, so that one message can cover several lists. */
export interface ListError {
  /** The end of a message such as `jobs, snapshots could not be read: REASON`. */
  readonly reason: string;
  /** The message to use instead if every list failed. */
  readonly server?: string;
  readonly fix?: string;
  /** An RBAC permission is missing. */
  readonly denied?: boolean;
}

/** A type can be absent (not served), unreadable or empty. These three states are never conflated. */
export type Listing =
  | {
      readonly state: 'read';
      readonly objects: readonly SourcedObject[];
      /** Namespaces with unreadable objects, each with the reason. An object that seems missing there may exist. */
      readonly incomplete?: ReadonlyMap<string, string>;
      /** Set if only some namespaces were read. */
      readonly scope?: ListingScope;
      /** Objects that exist but are too damaged to decide. */
      readonly unreadable?: readonly UnreadableObject[];
      /** The list may soon be too large for a tick to read it whole. */
      readonly isNearLimit?: true;
    }
  | { readonly state: 'absent' }
  | {
      readonly state: 'unreadable';
      readonly reason: string;
      readonly fault?: ListError;
      /** The list was abandoned at the caller's size limit. */
      readonly tooLarge?: true;
      /** See `ListingScope.deferred`. */
      readonly deferred?: ReadonlySet<string>;
    };

export type ReadListing = Extract<Listing, { readonly state: 'read' }>;

/** Everything that one tick read, by `typeId`. */
export type Observed = ReadonlyMap<string, Listing>;

const ABSENT: Listing = { state: 'absent' };

/** Returns the reason why a namespace's list is incomplete, if it is. */
export function incompleteReason({ incomplete, scope }: ReadListing, namespace: string): string | undefined {
  const reason = incomplete?.get(namespace);
  if (reason !== undefined || scope === undefined || namespace === '') return reason;
  return scope.namespaces.has(namespace) ? undefined : scope.reason;
}

/** Whether the tick skipped this namespace. Its objects are then neither absent nor unreadable. */
export function isDeferred(listing: Listing, namespace: string): boolean {
  return deferredNamespaces(listing)?.has(namespace) === true;
}

/** Returns the skipped namespaces, if any. */
export function deferredNamespaces(listing: Listing): ReadonlySet<string> | undefined {
  if (listing.state === 'absent') return undefined;
  return listing.state === 'read' ? listing.scope?.deferred : listing.deferred;
}

/** Returns the field value by which the list excluded objects, such as a completed phase. */
export function excludedFieldValue(listing: Listing): FieldValue | undefined {
  return listing.state === 'read' ? listing.scope?.without : undefined;
}

/** The reason given for a skipped namespace. */
export const NOT_IN_THIS_TICK = 'not read in this tick';

export function typeId(type: Pick<ResourceType, 'group' | 'kind'>): string {
  return `${type.group}/${type.kind}`;
}

export function listingOf(observed: Observed, type: ResourceType): Listing {
  return observed.get(typeId(type)) ?? ABSENT;
}

/** Treats a list that was not read as empty. */
export function objectsIfRead<T>(
  list: { readonly state: string; readonly objects?: readonly T[] } | undefined,
): readonly T[] {
  return (list?.state === 'read' && list.objects) || [];
}

/** The objects that were read. An empty result does not mean that none exist. */
export function objectsOf(observed: Observed, type: ResourceType): readonly SourcedObject[] {
  return objectsIfRead(listingOf(observed, type));
}

/** The objects of all types that were read. */
export function allObjects(observed: Observed): readonly SourcedObject[] {
  return [...observed.values()].flatMap(objectsIfRead);
}

/** Restricts a listing to these namespaces. */
export function restrictToNamespaces(listing: Listing, namespaces: readonly string[] | undefined): Listing {
  if (listing.state !== 'read' || namespaces === undefined) return listing;
  const known = listing.scope?.namespaces;
  const read = new Set(namespaces.filter((one) => known?.has(one) !== false));
  const left = withObjects(listing, ({ metadata }) => read.has(metadata.namespace ?? ''));
  return { ...left, scope: { namespaces: read, reason: listing.scope?.reason ?? NOT_IN_THIS_TICK } };
}

function withObjects(listing: ReadListing, isWanted: (object: KubeObject) => boolean): ReadListing {
  const unreadable = listing.unreadable?.filter(({ source }) => isWanted(source.object));
  return {
    ...listing,
    objects: listing.objects.filter(({ object }) => isWanted(object)),
    ...(unreadable === undefined ? {} : { unreadable }),
  };
}

/** Filters a listing's objects and keeps its record of incomplete namespaces. */
export function filterListing(listing: Listing, isWanted: (object: KubeObject) => boolean): Listing {
  return listing.state === 'read' ? withObjects(listing, isWanted) : listing;
}

export const TOO_LARGE = { state: 'unreadable', reason: 'the list is too large', tooLarge: true } as const;
