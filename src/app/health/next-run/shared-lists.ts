/** Lists a type once for all namespaces, if many of them need it. */

import { objectsIn } from '#app/session/load/list.ts';
import { referred, searchId } from '#app/tick/read-for-drivers.ts';
import type { LabelledReference } from '#core/kind/driver.ts';
import { incompleteReason, typeId } from '#core/model/observed.ts';
import type { ReferentList } from '#core/model/referents.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Store } from '#store/port.ts';

/** Up to this many namespaces are listed one by one, which takes one round trip too. */
const FEW_NAMESPACES = 16;
/** A list is given up if it has more objects than this for each namespace that needs it. */
const OBJECTS_PER_NAMESPACE = 20;

/** Undefined if the list does not cover the namespace. */
type ByNamespace = (namespace: string) => ReferentList | undefined;

export interface SharedLists {
  /** Announces the lists that are about to be read. */
  readonly expect: (references: readonly LabelledReference[]) => void;
  /** Undefined unless a list of all namespaces has the answer. */
  readonly shared: (reference: LabelledReference) => Promise<ReferentList | undefined>;
  /** Reads each list once. A namespace gets its own request if the shared list is forbidden, fails or is too long. */
  readonly list: (reference: LabelledReference) => Promise<ReferentList>;
}

function isWholeNamespace({ namespace, labels }: LabelledReference): boolean {
  return namespace !== '' && Object.keys(labels).length === 0;
}

async function listAll(store: Store, type: ResourceType, atMost: number): Promise<ByNamespace> {
  const listing = await store.list(type, { optional: true, atMost, isSpeculative: true });
  // A Namespace counts as being in itself.
  const groups = Map.groupBy(objectsIn(listing), ({ metadata }) => metadata.namespace ?? metadata.name);
  return (namespace) => {
    if (listing.state !== 'read' || incompleteReason(listing, namespace) !== undefined) return undefined;
    return { state: 'read', objects: groups.get(namespace) ?? [] };
  };
}

export function sharedLists(store: Store): SharedLists {
  const demand = new Map<string, Set<string>>();
  const shared = new Map<string, Promise<ByNamespace>>();
  const lists = new Map<string, Promise<ReferentList>>();

  async function readShared(reference: LabelledReference): Promise<ReferentList | undefined> {
    const { type, namespace } = reference;
    const count = demand.get(typeId(type))?.size ?? 0;
    if (count <= FEW_NAMESPACES || !isWholeNamespace(reference)) return undefined;
    const atMost = count * OBJECTS_PER_NAMESPACE;
    const byNamespace = await shared.getOrInsertComputed(typeId(type), () => listAll(store, type, atMost));
    return byNamespace(namespace);
  }

  async function read(reference: LabelledReference): Promise<ReferentList> {
    return (await readShared(reference)) ?? referred(await store.listLabelled(reference), reference);
  }

  return {
    expect: (references) => {
      for (const { type, namespace } of references.filter(isWholeNamespace))
        demand.getOrInsertComputed(typeId(type), () => new Set<string>()).add(namespace);
    },
    shared: readShared,
    list: (reference) => lists.getOrInsertComputed(searchId(reference), () => read(reference)),
  };
}
