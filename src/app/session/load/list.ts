/** Lists and looks up objects in a session's store. */

import type { Lookup } from '#core/kind/driver.ts';
import { incompleteReason, type Listing, type Observed, TOO_LARGE, typeId } from '#core/model/observed.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyIn } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ListOptions, ReadResult, Store } from '#store/port.ts';

/** Options that apply to all lists of one pass over the store. */
export interface PassOptions {
  /** Once this is true, a list is given up. */
  readonly isCancelled?: () => boolean;
  /** Lists that were read earlier, and are not read again. They are returned whole, whatever a caller narrows. */
  readonly known?: Observed | undefined;
  /** The types whose lists keep the times of spec edits, which only health needs. */
  readonly withEdits?: readonly ResourceType[];
  /** Lists of this type may omit the objects that have this label. */
  readonly unwanted?: { readonly type: ResourceType; readonly label: string };
  /** These types are listed only in these namespaces, unless a list names its own. */
  readonly local?: { readonly types: readonly ResourceType[]; readonly namespaces: readonly string[] };
  /** These types are listed in all namespaces, even with the option `namespace`. */
  readonly clusterWide?: readonly ResourceType[];
  /** A sweep lists `types` only in `namespaces`, and does not try a short list of what is known to be large. */
  readonly sweep?: {
    readonly types: readonly ResourceType[];
    readonly namespaces: readonly string[] | undefined;
  };
}

export interface Reader {
  readonly store: Store;
  readonly reads?: PassOptions | undefined;
}

/** Up to this many objects, listing a type costs less than selecting from it. */
export const SMALL = { atMost: 1000 };
export const LOOKUPS_AT_ONCE = 16;
const LISTS_AT_ONCE = { first: 2, later: 16 };

export async function listType(
  { store, reads = {} }: Reader,
  type: ResourceType,
  narrowing: ListOptions = {},
): Promise<Listing> {
  const { isCancelled, known, withEdits, unwanted, local, clusterWide, sweep } = reads;
  const isType = (one: ResourceType): boolean => typeId(one) === typeId(type);
  if (sweep && narrowing.atMost) return TOO_LARGE;
  return (
    known?.get(typeId(type)) ??
    store.list(type, {
      ...(local?.types.some(isType) && { namespaces: local.namespaces }),
      ...(clusterWide?.some(isType) && { isClusterWide: true }),
      ...(sweep?.namespaces && sweep.types.some(isType) && { namespaces: sweep.namespaces }),
      ...narrowing,
      ...(withEdits?.some(isType) && { records: 'edits' }),
      ...(unwanted && isType(unwanted.type) && { withoutLabel: unwanted.label }),
      ...(isCancelled && { isCancelled }),
    })
  );
}

export async function listTypes(
  reader: Reader,
  types: readonly ResourceType[],
  narrowing: (type: ResourceType) => ListOptions = () => ({}),
): Promise<Observed> {
  const read = async (type: ResourceType) =>
    [typeId(type), await listType(reader, type, narrowing(type))] as const;
  return new Map(await mapLimited(distinctBy(types, typeId), LISTS_AT_ONCE, read));
}

/** Falls back to a list, because read-only roles lack the `get` verb. */
export async function lookUp(reader: Reader, { type, namespace, name }: Lookup): Promise<ReadResult> {
  if (!/^[a-z0-9][a-z0-9.-]{0,252}$/.test(name)) return { state: 'missing' };
  const read = await reader.store.get(type, keyIn(type, namespace, name));
  if (read.state !== 'failed') return read;
  const listing = await listType(reader, type, { namespaces: [namespace], name });
  if (listing.state !== 'read' || incompleteReason(listing, namespace) !== undefined) return read;
  const object = objectsIn(listing).find(({ metadata }) => metadata.name === name);
  return object === undefined ? { state: 'missing' } : { state: 'found', object };
}

export function isTooLarge(listing: Listing): boolean {
  return listing.state === 'unreadable' && listing.tooLarge === true;
}

export function objectsIn(listing: Listing): readonly KubeObject[] {
  return listing.state === 'read' ? listing.objects.map(({ object }) => object) : [];
}

/** Whether a list was read, but lacks namespaces or objects that could not be. */
export function hasGaps(listing: Listing): boolean {
  return listing.state === 'read' && Boolean(listing.incomplete?.size || listing.unreadable?.length);
}

/** With more namespaces than this, one cluster-wide list is cheaper. */
export const MAX_NAMESPACES = 8;

/** The options for an optional list that these schedules need. */
export function inNamespacesOf(users: readonly { readonly namespace: string }[]): ListOptions {
  const namespaces = [...new Set(users.map(({ namespace }) => namespace))];
  return { optional: true, records: 'none', ...(namespaces.length <= MAX_NAMESPACES && { namespaces }) };
}
