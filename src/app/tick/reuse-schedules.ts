/** Saves a tick from reading its schedules twice. */

import { hasGaps, SMALL } from '#app/session/load/list.ts';
import { listingOf, type Observed, typeId } from '#core/model/observed.ts';
import { isPartialListing } from '#core/model/partial-listing.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { Store, WriteResult } from '#store/port.ts';
import type { Tick } from './tick.ts';

/** The complete lists that health needs besides the runs, such as the Backups, if no order is about to change them. */
function unchangedLists({ kinds, drivers, observed, reconciliation }: Tick): Observed {
  const hasOrders = drivers.some((driver) => driver.openIn(observed).length > 0);
  const { schedules, works } = reconciliation.changeSet;
  const startsRuns = schedules.some(({ changes }) => changes.some(({ verb }) => verb === 'create'));
  const hasWork = works.some(({ changes }) => changes.length > 0);
  if (hasOrders || startsRuns || hasWork) return new Map();
  const wanted = new Set(kinds.flatMap(({ healthTypes = [] }) => healthTypes.map(typeId)));
  const complete = [...observed].filter(
    ([, one]) => one.state === 'read' && !isPartialListing(one) && !hasGaps(one),
  );
  return new Map(complete.filter(([id]) => wanted.has(id)));
}

/**
 * Keeps a tick's long lists of schedules for the health check at its end. Short lists are read again, because that
 * is cheap and more recent. An idle tick also keeps its `unchangedLists`.
 * @returns the store to apply the tick to, and the lists with the writes that it has accepted
 */
export function keepSchedules(store: Store, tick: Tick): { store: Store; lists: () => Observed } {
  const { kinds, listed } = tick;
  const kept = new Map(
    kinds.flatMap(({ resource }) => {
      const listing = listingOf(listed, resource);
      return listing.state === 'read' && listing.objects.length > SMALL.atMost
        ? [[typeId(resource), listing]]
        : [];
    }),
  );
  const unchanged = unchangedLists(tick);
  const written = new Map<string, SourcedObject>();
  const note = (result: WriteResult): WriteResult => {
    if (result.ok && kept.has(typeId(keyOf(result.object))))
      written.set(keyId(keyOf(result.object)), { object: result.object });
    return result;
  };
  const latest = (one: SourcedObject): SourcedObject => written.get(keyId(keyOf(one.object))) ?? one;
  const { mergePatch, annotateThroughStatus } = store;
  return {
    store: {
      ...store,
      applyStatus: (...write) => store.applyStatus(...write).then(note),
      annotate: (...write) => store.annotate(...write).then(note),
      ...(mergePatch && { mergePatch: (...write) => mergePatch(...write).then(note) }),
      ...(annotateThroughStatus && {
        annotateThroughStatus: (...write) => annotateThroughStatus(...write).then(note),
      }),
    },
    lists: () => {
      const schedules = [...kept].map(
        ([id, one]) => [id, { ...one, objects: one.objects.map(latest) }] as const,
      );
      return new Map([...unchanged, ...schedules]);
    },
  };
}
