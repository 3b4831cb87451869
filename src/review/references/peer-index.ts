/** Counts how many of the objects that pods need are declared. That shows whether a team keeps their kind in Git. */

import type { Manifest } from '#core/model/manifest.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { isSameObject } from '#review/merge/inventory.ts';
import type { Peers } from './absence.ts';

/** One need of one user. */
export interface Use {
  readonly user: Manifest;
  readonly name: string;
  readonly isDeclared: boolean;
}

export type PeerLookup = (user: Manifest, wanted: ObjectKey) => Peers;

/** Counts the distinct names. The wanted name counts only if another namespace uses it. */
function nameCounter(uses: readonly Use[]): (wanted: ObjectKey) => number {
  const namespacesByName = new Map<string, Set<string>>();
  for (const { name, user } of uses)
    namespacesByName.getOrInsertComputed(name, () => new Set()).add(user.key.namespace);
  return ({ name, namespace }) => {
    const namespaces = namespacesByName.get(name);
    const isOnlyWanted = namespaces?.size === 1 && namespaces.has(namespace);
    return namespacesByName.size - Number(isOnlyWanted);
  };
}

export function indexPeers(uses: readonly Use[]): PeerLookup {
  const countDeclared = nameCounter(uses.filter(({ isDeclared }) => isDeclared));
  const countUndeclared = nameCounter(uses.filter(({ isDeclared }) => !isDeclared));
  const byObject = Map.groupBy(uses, ({ user, name }) => `${user.key.namespace}/${name}`);
  return (user, wanted) => {
    const ofWanted = byObject.get(`${wanted.namespace}/${wanted.name}`) ?? [];
    return {
      declared: countDeclared(wanted),
      undeclared: countUndeclared(wanted),
      isShared: ofWanted.some((use) => !isSameObject(use.user, user)),
    };
  };
}
