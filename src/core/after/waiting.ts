/**
 * Finds the schedules that an unhealthy schedule blocks, so that its alert can name them. If `extract` has failed,
 * `load` waits for it, and `report` waits for `load`. They may be in other shards, and their slots may not be due yet.
 */

import type { ConcurrencyGroup } from '#core/group/group.ts';
import type { Member } from '#core/group/members.ts';
import { writerOf } from '#core/kind/writer.ts';
import { objectsOf } from '#core/model/observed.ts';
import { predecessorNamedBy } from '#core/object/after.ts';
import { keyOf } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Instant, later } from '#core/time/instant.ts';
import { linkId } from './links.ts';
import { openPredecessors } from './open-predecessors.ts';
import { type PredecessorInput, scheduleReader } from './read-schedule.ts';

/**
 * Returns the schedules that wait for a schedule, directly or through others. Nearer ones come first.
 * @param group the concurrency group, if a run of the schedule has it
 */
export type WaitingLookup = (blocker: ObjectKey, group?: ConcurrencyGroup) => readonly KubeObject[];

/** A schedule that is unhealthy or waiting, and so blocks its own followers. */
interface Blocker {
  readonly key: ObjectKey;
  /** Its slots up to this time have failed or are held. Later ones may still succeed as usual, and block nobody yet. */
  readonly troubledUntil: Instant;
}

/** A follower's slot that cannot start, and the predecessor's slot that it needs. */
interface HeldSlot {
  readonly slot: Instant;
  /** Not set if the predecessor is invalid or unreadable. */
  readonly needed: Instant | undefined;
}

/** All listed schedules, by the `linkId` of the predecessor that they name. Those that name none are under undefined. */
function followersByPredecessor(input: PredecessorInput): ReadonlyMap<string | undefined, Member[]> {
  const { kinds, observed, listed = observed } = input;
  const all = kinds.flatMap((kind) =>
    objectsOf(listed, kind.resource).map(({ object }) => ({ kind, object })),
  );
  return Map.groupBy(all, ({ object }) => {
    const named = predecessorNamedBy(object);
    return named && linkId({ ...named, namespace: object.metadata.namespace });
  });
}

export function waitingLookup(input: PredecessorInput): WaitingLookup {
  const { settings, now } = input;
  const followers = lazy(() => followersByPredecessor(input));
  const readSchedule = scheduleReader(input);
  const predecessorOf = openPredecessors(input);
  const heldSlots = new Map<KubeObject, HeldSlot | undefined>();

  /** The slot that a tick would start next: the latest due one, or else the coming one. */
  function slotToStart(member: Member): Instant | undefined {
    const read = readSchedule(member);
    if (read === undefined || read.schedule.suspended) return undefined;
    // Only a schedule that Minutehand starts can be held. Kubernetes starts the others, whatever they name.
    if (writerOf(member.kind, member.object, settings).state !== 'ours') return undefined;
    const { timing, schedule } = read;
    const latestAfterAnchor = latestAtOrBefore(timing, now, schedule.anchor);
    return latestAfterAnchor ?? firstAfter(timing, now);
  }

  function findHeldSlot(follower: Member): HeldSlot | undefined {
    const predecessor = predecessorOf(follower.object);
    // A member of a cycle has its own alert.
    if (predecessor === undefined || predecessor.problem !== undefined) return undefined;
    const slot = slotToStart(follower);
    if (slot === undefined) return undefined;
    // A held slot may later give way to the follower's next one. That is left out, because both wait for this predecessor.
    const hold = predecessor.holdOf(slot);
    return hold && { slot, needed: hold.needed?.slot };
  }

  /**
   * The direct followers that a blocker holds, each as a blocker of its own. Suppose that `extract` fails at 03:00:
   *
   * - `load`, at 04:00, needs that run. It is returned although it is not due yet, and is troubled until 04:00.
   * - A weekly follower needs next Sunday's run, which may still succeed. It is not returned.
   */
  function heldFollowers({ key, troubledUntil }: Blocker): readonly (Blocker & Member)[] {
    const direct = followers().get(linkId(key)) ?? [];
    return direct.flatMap((follower) => {
      const held = heldSlots.getOrInsertComputed(follower.object, () => findHeldSlot(follower));
      if (held === undefined) return [];
      const needsLaterRun = held.needed !== undefined && held.needed > troubledUntil;
      if (needsLaterRun) return [];
      // The follower's held slot may lie ahead, at 04:00. Its own followers wait if they need that slot or an earlier one.
      return { ...follower, key: keyOf(follower.object), troubledUntil: later(now, held.slot) };
    });
  }

  /** The members that wait for a concurrency group: those that have a due slot, but no run that holds the group. */
  function dueMembers(group: ConcurrencyGroup): readonly KubeObject[] {
    const holders = new Set(group.holders().map(({ member }) => member));
    const others = group.members().filter(({ object }) => !holders.has(object));
    const due = others.filter((member) => {
      const slot = slotToStart(member);
      return slot !== undefined && slot <= now;
    });
    return due.map(({ object }) => object);
  }

  // A breadth-first search, which starts from the unhealthy schedule and from those that wait for its group.
  return (unhealthy, group) => {
    const waiting = group === undefined ? [] : [...dueMembers(group)];
    const keys = [unhealthy, ...waiting.map(keyOf)];
    // Each follower has one predecessor, so only the schedules that the search starts from can be met twice.
    const starts = new Set(keys.map(linkId));
    let blockers: readonly Blocker[] = keys.map((key) => ({ key, troubledUntil: now }));
    while (blockers.length > 0) {
      const held = blockers.flatMap(heldFollowers).filter(({ key }) => !starts.has(linkId(key)));
      waiting.push(...held.map(({ object }) => object));
      blockers = held;
    }
    return waiting;
  };
}
