/** Follows `minutehand.dev/after` through the listed schedules, including those of other shards and selectors. */

import type { Member, MemberLists } from '#core/group/members.ts';
import { filterListing, listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { type PredecessorName, predecessorNamedBy } from '#core/object/after.ts';
import type { KubeObject } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';

export type FoundPredecessor =
  | ({ readonly state: 'found' } & Member)
  | { readonly state: 'missing' | 'turnedOff' }
  | { readonly state: 'unreadable'; readonly reason: string };

const MISSING: FoundPredecessor = { state: 'missing' };

/** Returns undefined unless the schedule names a predecessor. */
export function findPredecessor(follower: KubeObject, lists: MemberLists): FoundPredecessor | undefined {
  const named = predecessorNamedBy(follower);
  if (named === undefined) return undefined;
  const kind = lists.kinds.find(({ resource }) => resource.kind === named.kind);
  if (kind === undefined) return { state: 'turnedOff' };
  const listed = lists.listed ?? lists.observed;
  if (listingOf(listed, kind.resource).state === 'absent') return MISSING;
  const found = referentsOf(listed).find(kind.resource, follower.metadata.namespace ?? '', named.name);
  return found.state === 'found' ? { ...found, kind } : found;
}

/** The other schedule of the namespace that a missing predecessor resembles, as the annotation would name it. */
export function nearestPredecessorName(
  follower: KubeObject,
  named: PredecessorName,
  lists: MemberLists,
): string | undefined {
  const kind = lists.kinds.find(({ resource }) => resource.kind === named.kind);
  if (kind === undefined) return undefined;
  const { namespace = '', name: own } = follower.metadata;
  const others = referentsOf(lists.listed ?? lists.observed).inNamespace(kind.resource, namespace);
  const names = others.state === 'read' ? others.objects.map(({ metadata }) => metadata.name) : [];
  const nearest = nearestName(
    named.name,
    names.filter((name) => named.kind !== follower.kind || name !== own),
  );
  return nearest && named.kind !== follower.kind ? `${kind.resource.singular}/${nearest}` : nearest;
}

/** The existing predecessors of these schedules. */
export function predecessorsOf(followers: readonly KubeObject[], lists: MemberLists): readonly Member[] {
  return followers.map((one) => findPredecessor(one, lists)).filter((found) => found?.state === 'found');
}

/** The follower's predecessor, that one's predecessor, and so on. It ends before a schedule would repeat. */
function chainAbove(follower: KubeObject, lists: MemberLists): readonly KubeObject[] {
  const chain = new Set<KubeObject>();
  let found = findPredecessor(follower, lists);
  while (found?.state === 'found' && !chain.has(found.object)) {
    chain.add(found.object);
    found = findPredecessor(found.object, lists);
  }
  return [...chain];
}

export function isInCycle(follower: KubeObject, lists: MemberLists): boolean {
  const { name } = follower.metadata;
  return chainAbove(follower, lists).some((one) => one.kind === follower.kind && one.metadata.name === name);
}

/** Adds to the selected schedules those that they wait for, directly or through others. */
export function selectPredecessors(lists: MemberLists): Observed {
  const { kinds, observed, listed = observed } = lists;
  const selected = kinds.flatMap(({ resource }) => objectsOf(observed, resource)).map(({ object }) => object);
  const wanted = new Set([...selected, ...selected.flatMap((one) => chainAbove(one, lists))]);
  if (wanted.size === selected.length) return observed;
  const listings = kinds.map(({ resource }) => {
    const listing = filterListing(listingOf(listed, resource), (one) => wanted.has(one));
    return [typeId(resource), listing] as const;
  });
  return new Map([...observed, ...listings]);
}
