/** The state of concurrency groups. The members' unfinished runs are the lock, so nothing has to release it. */

import type { ScheduleKind } from '#core/kind/kind.ts';
import { incompleteReason, type Listing, listingOf, objectsOf, typeId } from '#core/model/observed.ts';
import { coversSchedule } from '#core/model/partial-listing.ts';
import { annotatedGroupName, groupIdOf } from '#core/object/group.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject } from '#core/object/object.ts';
import { changedRunKey } from '#core/run/changed-run.ts';
import { inferredRun, isFinished, type Run } from '#core/run/phase.ts';
import { indexRuns, type RunIndex } from '#core/run/run-index.ts';
import { groupMembers, type Member, type MemberLists, memberKinds } from './members.ts';

/** Only the object and the phase of the run are read, because its schedule may be invalid. */
export interface MemberRun {
  readonly member: KubeObject;
  readonly run: Run;
}

/** Each part is computed on first use, so an idle tick computes none. */
export interface ConcurrencyGroup {
  readonly name: string;
  readonly members: () => readonly Member[];
  readonly runs: () => readonly MemberRun[];
  /** The unfinished runs. */
  readonly holders: () => readonly MemberRun[];
  /** Why the group may have members or runs that were not read. It must not count as free then. */
  readonly whyUnread: () => string | undefined;
}

/** Returns the group of a schedule, if it has one. */
export type GroupLookup = (schedule: KubeObject) => ConcurrencyGroup | undefined;

interface GroupInput extends MemberLists {
  /** Prebuilt indexes of the runs, by type. */
  readonly indexes?: ReadonlyMap<string, RunIndex>;
}

/** A type that the cluster does not serve has no objects, so its list lacks none. */
export function whyIncomplete(listing: Listing, { metadata }: KubeObject): string | undefined {
  if (listing.state === 'absent') return undefined;
  if (listing.state === 'unreadable') return listing.reason;
  const { namespace = '' } = metadata;
  return coversSchedule(listing, metadata)
    ? listing.incomplete?.get(namespace)
    : incompleteReason(listing, namespace);
}

function whyUnread(schedule: KubeObject, members: readonly Member[], input: GroupInput): string | undefined {
  for (const { resource } of memberKinds(input)) {
    const reason = whyIncomplete(listingOf(input.listed ?? input.observed, resource), schedule);
    if (reason !== undefined) return `${resource.plural} could not be read: ${reason}`;
  }
  for (const { kind, object } of members) {
    const reason = whyIncomplete(listingOf(input.observed, kind.run), object);
    if (reason !== undefined) return `the runs of ${kindAndName(object)} could not be read: ${reason}`;
  }
  return undefined;
}

/** Everything in a group has the same namespace, so messages leave it out. */
export function kindAndName({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}

export function openGroups(input: GroupInput): GroupLookup {
  const groups = new Map<string, ConcurrencyGroup>();
  const indexes = new Map(input.indexes);

  function indexOf({ run, runKeys }: ScheduleKind): RunIndex {
    return indexes.getOrInsertComputed(typeId(run), () => indexRuns(objectsOf(input.observed, run), runKeys));
  }

  function runsOf({ kind, object: member }: Member): readonly MemberRun[] {
    const { uid = '' } = member.metadata;
    const objects = [uid, changedRunKey(uid)].flatMap(indexOf(kind).underKey);
    // An owner reference has no effect across namespaces, and must not let one tenant hold the group of another.
    const own = objects.filter(({ metadata }) => metadata.namespace === member.metadata.namespace);
    return own.map((object) => ({ member, run: inferredRun(object, kind.phaseOf(object)) }));
  }

  function open(schedule: KubeObject): ConcurrencyGroup {
    const members = lazy(() => groupMembers([schedule], input));
    const runs = lazy(() => members().flatMap(runsOf));
    return {
      name: annotatedGroupName(schedule) ?? '',
      members,
      runs,
      holders: lazy(() => runs().filter(({ run }) => !isFinished(run))),
      whyUnread: lazy(() => whyUnread(schedule, members(), input)),
    };
  }

  return (schedule) => {
    const id = groupIdOf(schedule);
    return id === undefined ? undefined : groups.getOrInsertComputed(id, () => open(schedule));
  };
}
