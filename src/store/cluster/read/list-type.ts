/** Decides where to list a type, in the whole cluster or in some namespaces, and combines the results into one listing. */

import {
  type ListError,
  type Listing,
  type ListingScope,
  NOT_IN_THIS_TICK,
  TOO_LARGE,
} from '#core/model/observed.ts';
import type { FieldValue } from '#core/object/field-value.ts';
import { compareSources } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { ApiClient } from '#store/cluster/http/client.ts';
import type { NamespaceScope } from '#store/cluster/http/session.ts';
import type { ListOptions } from '#store/port.ts';
import { newAllowance } from './allowance.ts';
import { clusterListForbiddenError, deniedIn, noResponseError } from './list-errors.ts';
import { listNamespaces, type TypeListRequest } from './list-namespaces.ts';
import { listPages, type PagedListRequest, type PagedListResult } from './list-pages.ts';

type Read = Extract<PagedListResult, { state: 'read' }>;
type Unread = Extract<PagedListResult, { state: 'forbidden' | 'unreadable' }>;

interface ListRequest {
  readonly type: ResourceType;
  readonly reach: NamespaceScope;
  /** The address, for messages. */
  readonly server: string;
  /** A label selector. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Read if listing cluster-wide is forbidden and `reach` has no fallback. */
  readonly lastResort?: { readonly namespace: string; readonly onUse: () => void } | undefined;
  readonly narrowing?: ListOptions | undefined;
}

/** `without` is the filter that is sent to the server, which `narrowing.without` only permits. */
type PartRequest = ListRequest & Pick<PagedListRequest, 'allowance' | 'without'>;

const NOTHING_WITHIN_REACH: Listing = {
  state: 'read',
  objects: [],
  scope: { namespaces: new Set(), reason: 'none of these namespaces is selected' },
};

function readListing(
  objects: readonly KubeObject[],
  scope?: ListingScope,
): Extract<Listing, { state: 'read' }> {
  const sourced = objects.map((object) => ({ object })).sort(compareSources);
  return { state: 'read', objects: sourced, ...(scope === undefined ? {} : { scope }) };
}

function reasonOf(pages: Unread): string {
  return pages.state === 'forbidden' ? pages.message : pages.reason;
}

function unreadableListing(pages: Unread, fault: (message: string) => ListError, server: string): Listing {
  const reason = reasonOf(pages);
  if (pages.state === 'forbidden') return { state: 'unreadable', reason, fault: fault(reason) };
  const { cause } = pages;
  return { state: 'unreadable', reason, ...(cause && { fault: noResponseError(server, reason, cause) }) };
}

/** The scope of a filtered list, in which only `namespaces` are complete. */
function scopeWithout(without: FieldValue, namespaces: readonly string[]): ListingScope {
  return { namespaces: new Set(namespaces), reason: NOT_IN_THIS_TICK, without };
}

function pagesRequest(request: PartRequest): TypeListRequest {
  const { type, labels, narrowing, without, allowance } = request;
  return { ...narrowing, type, labels, without, allowance };
}

/** If the server has filtered the lists of some namespaces, only the others are complete. */
function scopeOf(namespaces: readonly string[], read: ReadonlyMap<string, Read>): ListingScope {
  const without = [...read.values()].find((pages) => pages.without !== undefined)?.without;
  if (without === undefined)
    return {
      namespaces: new Set(namespaces),
      reason: `only the namespaces ${namespaces.join(', ')} are read`,
    };
  const unfiltered = namespaces.filter((namespace) => read.get(namespace)?.without === undefined);
  return scopeWithout(without, unfiltered);
}

/** Lists some namespaces. One that is unreadable is recorded as incomplete, and does not fail the others. */
async function listIn(
  client: ApiClient,
  request: PartRequest,
  namespaces: readonly string[],
): Promise<Listing> {
  const results = await listNamespaces(client, pagesRequest(request), namespaces);
  const read = new Map<string, Read>();
  const unread = new Map<string, Unread>();
  for (const [index, namespace] of namespaces.entries()) {
    const pages = results[index];
    if (pages === undefined || pages.state === 'absent') continue;
    if (pages.state === 'read') read.set(namespace, pages);
    else unread.set(namespace, pages);
  }
  if (read.size === 0 && results.some(({ state }) => state === 'absent')) return { state: 'absent' };

  const [failure] = unread.values();
  if (failure !== undefined && unread.size === namespaces.length) {
    const alike = namespaces.filter((namespace) => unread.get(namespace)?.state === failure.state);
    return unreadableListing(failure, (message) => deniedIn(message, request.type, alike), request.server);
  }

  const objects = [...read.values()].flatMap((pages) => pages.objects);
  const listing = readListing(objects, scopeOf(namespaces, read));
  const incomplete = new Map([...unread].map(([namespace, pages]) => [namespace, reasonOf(pages)]));
  return incomplete.size === 0 ? listing : { ...listing, incomplete };
}

/** Limits the requested namespaces to those that the store reads. */
function narrowedTo(wanted: readonly string[], { namespaces, fallback }: NamespaceScope): readonly string[] {
  const bounds = namespaces.length > 0 ? namespaces : fallback;
  return bounds.length === 0 ? wanted : wanted.filter((one) => bounds.includes(one));
}

/** Lists the namespaces that the caller has named, as far as the store reads them. */
async function listWanted(
  client: ApiClient,
  request: PartRequest,
  wanted: readonly string[],
): Promise<Listing> {
  const { reach, narrowing = {} } = request;
  // An optional list follows a schedule that was read, which may be outside the selected namespace.
  const within = narrowedTo(wanted, narrowing.optional ? { ...reach, fallback: [] } : reach);
  if (within.length === 0) return NOTHING_WITHIN_REACH;
  const without = narrowing.reduce && narrowing.without;
  return listIn(client, { ...request, without }, within);
}

/** Replaces a forbidden cluster-wide list. Returns undefined if there is no namespace to try. */
async function listFallback(client: ApiClient, request: PartRequest): Promise<Listing | undefined> {
  const { reach, lastResort } = request;
  if (reach.fallback.length > 0) return listIn(client, request, reach.fallback);
  if (lastResort === undefined) return undefined;
  const listing = await listIn(client, request, [lastResort.namespace]);
  if (listing.state === 'read') lastResort.onUse();
  return listing;
}

async function listClusterWide(client: ApiClient, request: PartRequest): Promise<Listing> {
  const { type, narrowing, server } = request;
  const pages = await listPages(client, { ...pagesRequest(request), namespace: '' });
  if (pages.state === 'absent') return pages;
  if (pages.state === 'read')
    return readListing(pages.objects, pages.without && scopeWithout(pages.without, []));
  const mayFallBack = pages.state === 'forbidden' && type.namespaced && !narrowing?.isSpeculative;
  const fallback = mayFallBack ? await listFallback(client, request) : undefined;
  return fallback ?? unreadableListing(pages, (message) => clusterListForbiddenError(message, type), server);
}

async function listWithinReach(client: ApiClient, request: PartRequest): Promise<Listing> {
  const { type, reach, narrowing = {} } = request;
  if (!type.namespaced) return listClusterWide(client, request);
  if (narrowing.namespaces !== undefined) return listWanted(client, request, narrowing.namespaces);
  const filtered = { ...request, without: narrowing.without };
  if (reach.namespaces.length === 0) return listClusterWide(client, filtered);
  // A speculative list is worth its cost only if one request covers all namespaces.
  return narrowing.isSpeculative ? NOTHING_WITHIN_REACH : listIn(client, filtered, reach.namespaces);
}

/** Lists a type in the store's namespaces. A type that is not served is `absent`. */
export async function listType(client: ApiClient, request: ListRequest): Promise<Listing> {
  const atMost = request.narrowing?.atMost;
  const allowance = atMost === undefined ? undefined : newAllowance(atMost);
  const listing = await listWithinReach(client, { ...request, allowance });
  return allowance?.isExceeded() ? TOO_LARGE : listing;
}
