/** Reads the namespaces of a large list whose hourly sweep is due. */

import { listType, type Reader } from '#app/session/load/list.ts';
import { deferredNamespaces, listingOf, NOT_IN_THIS_TICK, type Observed } from '#core/model/observed.ts';
import { withPartialRead } from '#core/model/partial-listing.ts';
import { type PlannedList, withListResult } from '#core/read-plan/reading.ts';
import type { Listing, ListOptions } from '#store/port.ts';

/** Whether this tick reads a namespace's large lists in full. An empty name means the whole cluster. */
export type IsSweepDue = (namespace: string) => boolean;

/** The scope of a list of which no namespace was read in full. */
export const UNREAD = { namespaces: new Set<string>(), reason: NOT_IN_THIS_TICK };

export function listInNamespaces(
  reader: Reader,
  { type, namespaces, isOfOrders }: PlannedList,
  more: ListOptions = {},
): Promise<Listing> {
  const bounds = namespaces === 'all' ? {} : { namespaces: [...namespaces].sort() };
  return listType(reader, type, { ...bounds, records: isOfOrders ? 'owners' : 'none', ...more });
}

/** Reads the deferred namespaces whose sweep is due, and marks the rest of the type as partial. */
export async function withSwept(
  reader: Reader,
  observed: Observed,
  list: Omit<PlannedList, 'namespaces'>,
  sweeps: IsSweepDue,
): Promise<Observed> {
  const { type } = list;
  const namespaces = new Set([...(deferredNamespaces(listingOf(observed, type)) ?? [])].filter(sweeps));
  if (namespaces.size === 0) return withPartialRead(observed, type, {});
  const swept = { ...list, namespaces };
  const listing = await listInNamespaces(reader, swept);
  if (listing.state !== 'unreadable')
    return withPartialRead(withListResult(observed, swept, listing), type, {});
  // A failed sweep must not stop the other namespaces.
  const incomplete = new Map([...namespaces].map((one) => [one, listing.reason]));
  const failed = withListResult(observed, swept, { state: 'read', objects: [], incomplete });
  return withPartialRead(failed, type, {});
}
