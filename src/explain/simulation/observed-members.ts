/** The simulation runs every schedule itself, but a member of a group that another controller runs never waits. */

import { memberKinds } from '#core/group/members.ts';
import { writerOf } from '#core/kind/writer.ts';
import { objectsOf } from '#core/model/observed.ts';
import { groupIdOf } from '#core/object/group.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { SimulationInput } from './state.ts';

/** Returns their `keyId`s. */
export function findObservedMembers(input: SimulationInput): ReadonlySet<string> {
  const members = memberKinds(input).flatMap((kind) =>
    objectsOf(input.observed, kind.resource).filter(
      ({ object }) =>
        groupIdOf(object) !== undefined && writerOf(kind, object, input.settings).state === 'observed',
    ),
  );
  return new Set(members.map(({ object }) => keyId(keyOf(object))));
}
