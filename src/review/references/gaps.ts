/** Finds the objects and keys that a pod needs and that the manifests do not declare. */

import type { Manifest } from '#core/model/manifest.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import type { FieldPath, ObjectKey } from '#core/object/object.ts';
import type { Need } from '#core/run/start-problem.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { listed } from '#core/text/plural.ts';
import { unmetNeeds } from '#health/next-run/needs.ts';
import type { Mistake } from './absence.ts';
import { type Declarations, keysOf, lookupFor } from './declarations.ts';

export interface Gap {
  readonly user: Manifest;
  readonly need: Need;
  readonly key: ObjectKey;
  /** Set if the object is declared, but lacks this key. */
  readonly missingKey: string | undefined;
}

export interface GapReport {
  readonly path: FieldPath;
  readonly what: string;
  readonly fix: string;
}

const MAX_KEYS_SHOWN = 5;

export function gapsOf(user: Manifest, side: Declarations): readonly Gap[] {
  const lookUp = lookupFor(user, side);
  return side.needsOf(user).flatMap((need) => {
    const { group = '', kind, namespace = '', names } = need;
    const key = { group, kind, namespace, name: names[0] ?? '' };
    return unmetNeeds([need], namespace, lookUp).map(({ missingKey }) => ({ user, need, key, missingKey }));
  });
}

/** An init container may create the object. */
export function mayBeCreatedByPod({ need }: Gap): boolean {
  return need.effect === 'doubt' && !need.isLikely;
}

function pathOf({ user, key, missingKey }: Gap): FieldPath {
  const leaves = leavesOf(user.value['spec'] ?? null, ['spec']);
  return leaves.findLast(({ value }) => value === (missingKey ?? key.name))?.path ?? [];
}

export function reportMissingObject(gap: Gap, { clause, fix }: Mistake): GapReport {
  const { kind, name } = gap.key;
  return { path: pathOf(gap), what: `it needs the ${kind} ${name}, which ${clause}`, fix };
}

export function reportMissingKey(gap: Gap, side: Declarations): GapReport {
  const { user, need, key, missingKey = '' } = gap;
  const keys = keysOf(side.find(user, key)) ?? [];
  const nearest = nearestName(missingKey, keys);
  const consequence = need.isLikely ? `, so ${need.fix}` : '';
  const what = `it needs the key ${missingKey}, which the ${key.kind} ${key.name} does not have${consequence}`;
  const fix = nearest
    ? `did you mean ${nearest}?`
    : `add the key, or use one of ${listed(keys, MAX_KEYS_SHOWN)}`;
  return { path: pathOf(gap), what, fix };
}
