/** Finds the schedules that another one blocks. Followers may be in other shards, and their slots may not be due yet. */

import type { ConcurrencyGroup } from '#core/group/group.ts';
import type { Member } from '#core/group/members.ts';
import { writerOf } from '#core/kind/writer.ts';
import { objectsOf } from '#core/model/observed.ts';
import { predecessorNamedBy } from '#core/object/after.ts';
import { keyOf } from '#core/object/key.ts';
import { lazy } from '#core/object/memoized.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Instant, later } from '#core/time/instant.ts';
import { openPredecessors, type PredecessorInput, scheduleReader } from './open-predecessors.ts';

/**
 * Returns the schedules that wait for a schedule, directly or through others. Nearer ones come first.
 * @param group the concurrency group, if a run of the schedule has it
 */
export type WaitingLookup = (predecessor: ObjectKey, group?: ConcurrencyGroup) => readonly KubeObject[];

function idOf({
  kind,
  namespace = '',
  name,
}: {
  kind: string;
  namespace?: string | undefined;
  name: string;
}): string {
  return `${kind}/${namespace}/${name}`;
}

function followersByPredecessor({
  kinds,
  listed,
  observed,
}: PredecessorInput): ReadonlyMap<string | undefined, Member[]> {
  const all = kinds.flatMap((kind) =>
    objectsOf(listed ?? observed, kind.resource).map(({ object }) => ({ kind, object })),
  );
  return Map.groupBy(all, ({ object }) => {
    const named = predecessorNamedBy(object);
    return named && idOf({ ...named, namespace: object.metadata.namespace });
  });
}

export function openWaiting(input: PredecessorInput): WaitingLookup {
  const { settings, now } = input;
  const followers = lazy(() => followersByPredecessor(input));
  const readSchedule = scheduleReader(input);
  const predecessorOf = openPredecessors(input);

  /** The slot that a tick would start next: the latest due one, or else the coming one. */
  function openSlot(follower: Member): Instant | undefined {
    const read = readSchedule(follower);
    if (read === undefined || read.schedule.suspended) return undefined;
    if (writerOf(follower.kind, follower.object, settings).state !== 'ours') return undefined;
    const { timing, schedule } = read;
    return latestAtOrBefore(timing, now, schedule.anchor) ?? firstAfter(timing, now);
  }

  /** @param upTo the predecessor's slots after this time may still succeed as usual */
  function heldSlot(follower: Member, upTo: Instant): Instant | undefined {
    const slot = openSlot(follower);
    const hold = slot && predecessorOf(follower.object)?.holdOf(slot);
    return hold && (hold.needed?.slot ?? upTo) <= upTo ? slot : undefined;
  }

  /** A member waits only once its slot is due. */
  function dueMembers(group: ConcurrencyGroup | undefined): readonly KubeObject[] {
    if (group === undefined) return [];
    const holders = new Set(group.holders().map(({ member }) => member));
    const others = group.members().filter(({ object }) => !holders.has(object));
    return others.filter((member) => (openSlot(member) ?? Infinity) <= now).map(({ object }) => object);
  }

  return (predecessor, group) => {
    const waiting = [...dueMembers(group)];
    // The loop also visits the entries that it adds.
    const held = new Map([predecessor, ...waiting.map(keyOf)].map((key) => [idOf(key), now]));
    for (const [id, upTo] of held)
      for (const follower of followers().get(id) ?? []) {
        const ownId = idOf(keyOf(follower.object));
        const slot = held.has(ownId) ? undefined : heldSlot(follower, upTo);
        if (slot === undefined) continue;
        held.set(ownId, later(now, slot));
        waiting.push(follower.object);
      }
    return waiting;
  };
}
