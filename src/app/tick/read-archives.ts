/** Reads the part of a large archive, such as the Backups, that a tick needs. */

import { listType, type Reader, SMALL } from '#app/session/load/list.ts';
import type { Archive } from '#core/kind/driver.ts';
import { filterListing, listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { isPartialListing, withPartialRead } from '#core/model/partial-listing.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Listing, ListOptions } from '#store/port.ts';
import { type IsSweepDue, UNREAD, withSwept } from './read-swept.ts';

/** From this length on, drivers label the active objects, so that the labels are there when the list gets too large. */
const NEAR_LIMIT = SMALL.atMost * 0.9;

/** Marks an archive's list that was read whole, if it is near the size limit. */
export function withLimitMarked(observed: Observed, { type }: Archive): Observed {
  const listing = listingOf(observed, type);
  if (listing.state !== 'read' || listing.objects.length < NEAR_LIMIT) return observed;
  return new Map(observed).set(typeId(type), { ...listing, isNearLimit: true });
}

/** A store may ignore the options that narrow a list, so the result is filtered again. */
async function listMatching(
  reader: Reader,
  { type }: Archive,
  matches: (object: KubeObject) => boolean,
  narrowing: ListOptions = {},
): Promise<Listing> {
  const reduce: ListOptions['reduce'] = (page) => page.filter(matches);
  return filterListing(await listType(reader, type, { ...narrowing, records: 'status', reduce }), matches);
}

/** @param isScanDue the hourly scan also finds the objects that need work but lack the label */
async function listActive(reader: Reader, archive: Archive, isScanDue: boolean): Promise<Listing> {
  const { label } = archive.active;
  const isActive = ({ metadata }: KubeObject): boolean => metadata.labels?.[label] === 'true';
  if (isScanDue) return listMatching(reader, archive, (one) => isActive(one) || archive.needsWork(one));
  return listMatching(reader, archive, isActive, { anyOf: { label, values: ['true'] } });
}

/** Reads the active objects of an archive that is too large to list, and the namespaces whose sweep is due. */
export async function readLargeArchive(
  reader: Reader,
  observed: Observed,
  archive: Archive,
  sweeps: IsSweepDue,
): Promise<Observed> {
  const { type, sweptWith } = archive;
  const active = await listActive(reader, archive, sweeps(''));
  const neighbours = sweptWith.flatMap((one) => objectsOf(observed, one));
  const deferred = new Set(neighbours.map(({ object }) => object.metadata.namespace ?? ''));
  const listing = active.state === 'read' ? { ...active, scope: { ...UNREAD, deferred } } : active;
  return withSwept(reader, new Map(observed).set(typeId(type), listing), { type, isOfOrders: true }, sweeps);
}

/** Adds all objects of the schedules that need them. After a failed read, those schedules wait for the next tick. */
export async function withSchedulesInFull(
  reader: Reader,
  before: Observed,
  archive: Archive,
): Promise<Observed> {
  const { type, active } = archive;
  if (!isPartialListing(listingOf(before, type))) return before;
  const label = active.scheduleLabel;
  const { find, inNamespace } = referentsOf(before);
  const needed = active.neededInFull(before);
  let observed = before;
  for (const [namespace, schedules] of Map.groupBy(needed, ({ metadata }) => metadata.namespace ?? '')) {
    if (inNamespace(type, namespace).state === 'read') continue;
    const values = [...new Set(schedules.map(({ metadata }) => metadata.name))];
    const isNew = ({ metadata }: KubeObject): boolean =>
      values.includes(metadata.labels?.[label] ?? '') &&
      find(type, namespace, metadata.name).state !== 'found';
    const listing = await listMatching(reader, archive, isNew, {
      namespaces: [namespace],
      anyOf: { label, values },
    });
    if (listing.state === 'read')
      observed = withPartialRead(observed, type, { objects: listing.objects, schedules });
  }
  return observed;
}
