import type { OpenedStore } from '#app/ports.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { type Listing, typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Store, WriteResult } from '#store/port.ts';
import { SMALL } from './staged-read.ts';

/**
 * Lets the health check at the end of a tick reuse the tick's long lists of schedules, with the tick's own writes.
 * Short lists are read again, because that is cheap and more recent.
 */
export function reuseSchedules(
  store: OpenedStore,
  kinds: readonly ScheduleKind[],
): { readonly forTick: OpenedStore; readonly forHealth: OpenedStore } {
  const types = new Set(kinds.map(({ resource }) => typeId(resource)));
  const kept = new Map<string, Extract<Listing, { state: 'read' }>>();
  const written = new Map<string, KubeObject>();
  const note = async (write: Promise<WriteResult>): Promise<WriteResult> => {
    const result = await write;
    if (result.ok && kept.has(typeId(keyOf(result.object))))
      written.set(keyId(keyOf(result.object)), result.object);
    return result;
  };
  const keep: Store['list'] = async (type, narrowing) => {
    if (!types.delete(typeId(type))) return store.list(type, narrowing);
    const listing = await store.list(type, { ...narrowing, records: 'edits' });
    if (listing.state === 'read' && listing.objects.length > SMALL.atMost) kept.set(typeId(type), listing);
    return listing;
  };
  const reuse: Store['list'] = async (type, narrowing) => {
    const listing = kept.get(typeId(type));
    if (listing === undefined) return store.list(type, narrowing);
    const objects = listing.objects.map((one) => {
      const object = written.get(keyId(keyOf(one.object)));
      return object === undefined ? one : { object };
    });
    return { ...listing, objects };
  };
  return {
    forTick: {
      ...store,
      list: keep,
      applyStatus: (...write) => note(store.applyStatus(...write)),
      annotate: (...write) => note(store.annotate(...write)),
    },
    forHealth: { ...store, list: reuse },
  };
}
