import type { ScheduleKind } from '#core/kind/kind.ts';
import { listingOf, type Observed, objectsOf, type ReadListing } from '#core/model/observed.ts';
import { canJoinGroup, groupIdOf } from '#core/object/group.ts';
import type { KubeObject } from '#core/object/object.ts';

export interface Member {
  readonly kind: ScheduleKind;
  readonly object: KubeObject;
}

export interface MemberLists {
  readonly kinds: readonly ScheduleKind[];
  readonly observed: Observed;
  /** The lists of schedules before any selection. Default: `observed`. */
  readonly listed?: Observed;
}

type SchedulesByGroup = ReadonlyMap<string | undefined, readonly KubeObject[]>;

const groupedListings = new WeakMap<ReadListing, SchedulesByGroup>();

function groupSchedules({ objects, unreadable = [] }: ReadListing): SchedulesByGroup {
  const sources = [...objects, ...unreadable.map(({ source }) => source)];
  const schedules = sources.map(({ object }) => object);
  return Map.groupBy(schedules, groupIdOf);
}

export function memberKinds({ kinds }: MemberLists): readonly ScheduleKind[] {
  return kinds.filter(({ resource }) => canJoinGroup(resource));
}

/**
 * Returns the members of these schedules' concurrency groups. That includes members that are invalid, paused, not
 * selected or run by another controller.
 */
export function groupMembers(schedules: readonly KubeObject[], lists: MemberLists): readonly Member[] {
  const ids = [...new Set(schedules.flatMap((one) => groupIdOf(one) ?? []))];
  if (ids.length === 0) return [];
  return memberKinds(lists).flatMap((kind) => {
    const listing = listingOf(lists.listed ?? lists.observed, kind.resource);
    if (listing.state !== 'read') return [];
    const byGroup = groupedListings.getOrInsertComputed(listing, () => groupSchedules(listing));
    return ids.flatMap((id) => byGroup.get(id) ?? []).map((object) => ({ kind, object }));
  });
}

/** Returns the members of all concurrency groups. */
export function membersByUid(lists: MemberLists): ReadonlyMap<string | undefined, KubeObject> {
  const sources = memberKinds(lists).flatMap(({ resource }) =>
    objectsOf(lists.listed ?? lists.observed, resource),
  );
  const members = sources.filter(({ object }) => groupIdOf(object) !== undefined);
  return new Map(members.map(({ object }) => [object.metadata.uid, object]));
}
