/** The stage of a tick's read that serves the drivers. */

import { objectsIn } from '#app/session/load/list.ts';
import {
  type LabelledReference,
  type Live,
  type LiveObject,
  type LiveReference,
  labelledId,
  liveId,
  type RenderTemplate,
} from '#core/kind/driver.ts';
import { incompleteReason, type Listing, objectsIfRead } from '#core/model/observed.ts';
import type { ReferentList } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { driverInput, NO_LIVE_READS, type OrdersInput } from '#core/reconcile/orders.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store } from '#store/port.ts';

/** The additional input that drivers request. */
export interface DriverReadResults {
  readonly live: Live;
  readonly render?: RenderTemplate;
  /** The objects that drivers requested by label. The self-check needs them. */
  readonly besides: readonly KubeObject[];
}

/** The limit on concurrent requests. */
const AT_ONCE = 32;

export function searchId({ type, namespace, labels }: LabelledReference): string {
  return labelledId({ ...type, namespace, labels });
}

export function referred(listing: Listing, { namespace, type }: LabelledReference): ReferentList {
  if (listing.state === 'unreadable') return { state: 'unreadable', reason: listing.reason };
  if (listing.state === 'absent')
    return { state: 'unreadable', reason: `${type.plural} are not served by the API server` };
  const reason = incompleteReason(listing, namespace) ?? listing.unreadable?.[0]?.reason;
  if (reason !== undefined) return { state: 'unreadable', reason };
  return { state: 'read', objects: objectsIn(listing) };
}

/** Reads each distinct reference once, concurrently. */
async function readAll<Reference, Value>(
  references: readonly Reference[],
  idOf: (reference: Reference) => string,
  read: (reference: Reference) => Promise<Value>,
): Promise<ReadonlyMap<string, Value>> {
  const wanted = new Map(references.map((reference) => [idOf(reference), reference]));
  return new Map(
    await mapLimited([...wanted], AT_ONCE, async ([id, reference]) => [id, await read(reference)] as const),
  );
}

/** Reads the objects that drivers request, and loads the template language if they need it. */
export async function readForDrivers(store: Store, input: OrdersInput): Promise<DriverReadResults> {
  const { drivers = [] } = input;
  const wants = drivers.map((driver) => driver.wants(driverInput(input, driver)));
  const objects = await readAll<LiveReference, LiveObject>(
    wants.flatMap((one) => one.objects),
    liveId,
    (reference) => store.find(reference),
  );
  const labelled = new Map<string, ReferentList>();
  const live: Live = {
    object: (reference) => objects.get(liveId(reference)) ?? NO_LIVE_READS.object(reference),
    labelled: (reference) => labelled.get(searchId(reference)) ?? NO_LIVE_READS.labelled(reference),
  };
  let lists = wants.flatMap((one) => one.labelled);
  do {
    const read = await readAll(lists, searchId, async (one) => referred(await store.listLabelled(one), one));
    for (const [id, result] of read) labelled.set(id, result);
    lists = wants.flatMap((one) => one.followUp?.(live) ?? []).filter((one) => !labelled.has(searchId(one)));
  } while (lists.length > 0);
  const besides = [...labelled.values()].flatMap(objectsIfRead);
  const needed = wants.findIndex((one) =>
    typeof one.templates === 'function' ? one.templates(live) : one.templates,
  );
  const templates = await drivers[needed]?.loadTemplates?.();
  return templates === undefined ? { live, besides } : { live, besides, render: templates.render };
}
