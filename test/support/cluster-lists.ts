import { typesOf } from '#core/kind/types-of.ts';
import { typeId } from '#core/model/observed.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { firstStageTypes } from '#core/read-plan/reading.ts';
import { KINDS } from '#kinds.ts';
import { CLUSTER_DRIVERS } from './cluster-drivers.ts';

/** Every type that a tick may list, except events. */
export const ALL_TYPES: readonly ResourceType[] = [
  ...new Map(typesOf(KINDS, CLUSTER_DRIVERS).map((type) => [typeId(type), type])).values(),
];

/** The types that every tick lists: schedules and orders. */
export const FIRST_TYPES = firstStageTypes({ kinds: KINDS, drivers: CLUSTER_DRIVERS });

const FIRST = new Set(FIRST_TYPES.map(typeId));

/** The types that a tick lists only if another object refers to them. */
const REFERRED = new Set(
  [
    ...KINDS.flatMap(({ referents }) => referents.map(({ resource }) => resource)),
    ...CLUSTER_DRIVERS.flatMap(({ types, beside }) => types.filter((type) => !beside.includes(type))),
  ].map(typeId),
);

export function isReferred(type: ResourceType): boolean {
  return REFERRED.has(typeId(type)) && !FIRST.has(typeId(type));
}
