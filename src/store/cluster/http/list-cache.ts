import { type Listing, objectsIfRead, typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';

/** A cache of listed objects by key. Each type is indexed on its first write, because most ticks write nothing. */
export function createListCache() {
  const listings = new Map<string, readonly Listing[]>();
  const indexes = new Map<string, ReadonlyMap<string, KubeObject>>();
  function indexOf(id: string): ReadonlyMap<string, KubeObject> {
    const known = indexes.get(id);
    if (known !== undefined) return known;
    const objects = (listings.get(id) ?? []).flatMap(objectsIfRead);
    const index = new Map(objects.map(({ object }) => [keyId(keyOf(object)), object]));
    indexes.set(id, index);
    return index;
  }
  return {
    note: (type: ResourceType, listing: Listing): void => {
      const isPart = listing.state === 'read' && listing.scope !== undefined;
      const before = isPart ? (listings.get(typeId(type)) ?? []) : [];
      listings.set(typeId(type), [...before, listing]);
      indexes.delete(typeId(type));
    },
    find: (type: ResourceType, key: ObjectKey) => indexOf(typeId(type)).get(keyId(key)),
  };
}
