import { SMALL } from '#app/load/list.ts';
import { listingOf, type Observed, typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { Store, WriteResult } from '#store/port.ts';
import type { Tick } from './tick.ts';

/**
 * Keeps a tick's long lists of schedules for the health check at its end. Short lists are read again, because that
 * is cheap and more recent.
 * @returns the store to apply the tick to, and the lists with the writes that it has accepted
 */
export function keepSchedules(
  store: Store,
  { kinds, listed }: Tick,
): { store: Store; lists: () => Observed } {
  const kept = new Map(
    kinds.flatMap(({ resource }) => {
      const listing = listingOf(listed, resource);
      return listing.state === 'read' && listing.objects.length > SMALL.atMost
        ? [[typeId(resource), listing]]
        : [];
    }),
  );
  const written = new Map<string, SourcedObject>();
  const note = (result: WriteResult): WriteResult => {
    if (result.ok && kept.has(typeId(keyOf(result.object))))
      written.set(keyId(keyOf(result.object)), { object: result.object });
    return result;
  };
  const latest = (one: SourcedObject): SourcedObject => written.get(keyId(keyOf(one.object))) ?? one;
  return {
    store: {
      ...store,
      applyStatus: (...write) => store.applyStatus(...write).then(note),
      annotate: (...write) => store.annotate(...write).then(note),
    },
    lists: () => new Map([...kept].map(([id, one]) => [id, { ...one, objects: one.objects.map(latest) }])),
  };
}
