/**
 * Follows `minutehand.dev/after` from one schedule to the next. A predecessor may belong to another shard, or lie outside
 * the selector, so links are followed through all schedules, and not only through the selected ones.
 */

import type { Member, MemberLists } from '#core/group/members.ts';
import { filterListing, listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { type PredecessorName, predecessorNamedBy } from '#core/object/after.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';

export type FoundPredecessor =
  | ({ readonly state: 'found' } & Member)
  | { readonly state: 'missing' | 'turnedOff' }
  | { readonly state: 'unreadable'; readonly reason: string };

interface Linked {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
}

interface Walk {
  readonly path: readonly KubeObject[];
  /** Not set if the chain has ended. */
  readonly stoppedAt: KubeObject | undefined;
}

const MISSING: FoundPredecessor = { state: 'missing' };

/** The lists before the selection. `lists.observed` has only the selected schedules. */
function allLists(lists: MemberLists): Observed {
  return lists.listed ?? lists.observed;
}

/** Returns undefined unless the schedule names a predecessor. */
export function findPredecessor(follower: KubeObject, lists: MemberLists): FoundPredecessor | undefined {
  const named = predecessorNamedBy(follower);
  if (named === undefined) return undefined;
  const kind = lists.kinds.find(({ resource }) => resource.kind === named.kind);
  if (kind === undefined) return { state: 'turnedOff' };
  const all = allLists(lists);
  if (listingOf(all, kind.resource).state === 'absent') return MISSING;
  const found = referentsOf(all).find(kind.resource, follower.metadata.namespace ?? '', named.name);
  return found.state === 'found' ? { ...found, kind } : found;
}

/** The other schedule of the namespace that a missing predecessor resembles, as the annotation would name it. */
export function nearestPredecessorName(
  follower: KubeObject,
  named: PredecessorName,
  lists: MemberLists,
): string | undefined {
  const kind = lists.kinds.find(({ resource }) => resource.kind === named.kind);
  /* v8 ignore if -- a predecessor counts as missing only if its kind is turned on */
  if (kind === undefined) return undefined;
  const { namespace = '', name: own } = follower.metadata;
  const others = referentsOf(allLists(lists)).inNamespace(kind.resource, namespace);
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

/** Identifies a schedule as an annotation does, which has no API group. */
export function linkId({ kind, namespace = '', name }: Linked): string {
  return `${kind}/${namespace}/${name}`;
}

/** Follows the links from a schedule, and stops at one that is in `visited`. Adds each schedule that it passes. */
function walkUp(start: KubeObject, visited: Set<KubeObject>, lists: MemberLists): Walk {
  const path: KubeObject[] = [];
  let current: KubeObject | undefined = start;
  while (current !== undefined && !visited.has(current)) {
    visited.add(current);
    path.push(current);
    const found = findPredecessor(current, lists);
    current = found?.state === 'found' ? found.object : undefined;
  }
  return { path, stoppedAt: current };
}

function schedulesIn(observed: Observed, { kinds }: MemberLists): readonly KubeObject[] {
  return kinds.flatMap(({ resource }) => objectsOf(observed, resource)).map(({ object }) => object);
}

/** Visits each schedule once, because one tenant can link a thousand CronJobs. */
function findCycleMembers(all: Observed, lists: MemberLists): ReadonlySet<string> {
  const visited = new Set<KubeObject>();
  const members = schedulesIn(all, lists).flatMap((start) => {
    const { path, stoppedAt } = walkUp(start, visited, lists);
    // The walk a, b, c that stops at b has found the cycle b, c.
    const index = stoppedAt === undefined ? -1 : path.indexOf(stoppedAt);
    return index < 0 ? [] : path.slice(index);
  });
  return new Set(members.map((object) => linkId(keyOf(object))));
}

const cycleMembers = new WeakMap<Observed, ReadonlySet<string>>();

/** Every annotation counts, also that of a CronJob that is not handed over yet: its handover would stop them all. */
export function isInCycle(follower: KubeObject, lists: MemberLists): boolean {
  const all = allLists(lists);
  const members = cycleMembers.getOrInsertComputed(all, () => findCycleMembers(all, lists));
  return members.has(linkId(keyOf(follower)));
}

/** Adds to the selected schedules those that they wait for, directly or through others. */
export function selectPredecessors(lists: MemberLists): Observed {
  const { kinds, observed } = lists;
  const all = allLists(lists);
  const selected = schedulesIn(observed, lists);
  const wanted = new Set<KubeObject>();
  for (const schedule of selected) walkUp(schedule, wanted, lists);
  // No predecessor lies outside the selection.
  if (wanted.size === selected.length) return observed;
  const listings = kinds.map(({ resource }) => {
    const listing = filterListing(listingOf(all, resource), (one) => wanted.has(one));
    return [typeId(resource), listing] as const;
  });
  return new Map([...observed, ...listings]);
}
