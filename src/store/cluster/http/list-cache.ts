import { type Listing, typeId } from '#core/model/observed.ts';
import { objectNamed } from '#core/model/referents.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';

/** Remembers the lists that were read, so that a write can find the latest copy of its object. */
export function createListCache() {
  /** Newest first. */
  const listings = new Map<string, readonly Listing[]>();
  return {
    note: (type: ResourceType, listing: Listing): void => {
      const isPart = listing.state === 'read' && listing.scope !== undefined;
      const before = isPart ? (listings.get(typeId(type)) ?? []) : [];
      listings.set(typeId(type), [listing, ...before]);
    },
    find: (type: ResourceType, { namespace, name }: ObjectKey): KubeObject | undefined =>
      (listings.get(typeId(type)) ?? [])
        .filter((listing) => listing.state === 'read')
        .map((listing) => objectNamed(listing, namespace, name))
        .find((object) => object !== undefined),
  };
}
