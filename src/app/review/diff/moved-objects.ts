/**
 * Follows the objects that move into a new target inside their old one, as when plain manifests become a base with an
 * overlay. Compared by itself, the old target would lose its jobs and claims.
 */

import { EMPTY_TARGET } from '#app/session/load/targets.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { hasSameContent, indexManifests } from '#review/merge/inventory.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import type { TargetPair } from './merge-target.ts';

export interface ObjectMove {
  /** A target of the base. */
  readonly from: Target;
  /** A target that only the head has. */
  readonly to: Target;
  readonly ids: ReadonlySet<string>;
}

/** Flux or Argo CD may prune an object that leaves its target. */
function hasKnownDeployer({ manifests, entryPoints = [] }: Target): boolean {
  return (
    entryPoints.some(({ isCluster }) => isCluster) || manifests.some(({ parent }) => parent !== undefined)
  );
}

function isInside(inner: Target, outer: Target): boolean {
  return outer.name === '.' || inner.name.startsWith(`${outer.name}/`);
}

/** A target that becomes several overlays is paired with the first one. The others start with its objects too. */
function isRenamed(base: Target, head: Target): boolean {
  return base !== EMPTY_TARGET && base.name !== head.name;
}

function moveBetween([base, head]: TargetPair, to: Target): ObjectMove {
  const remaining = indexManifests(isRenamed(base, head) ? [] : head.manifests);
  const arrived = indexManifests(to.manifests);
  const moved = base.manifests.filter((one) => !remaining.get(one) && hasSameContent(arrived.get(one), one));
  return { from: base, to, ids: new Set(moved.map(({ key }) => keyId(key))) };
}

export function findObjectMoves(pairs: readonly TargetPair[]): readonly ObjectMove[] {
  const candidates = pairs.filter((pair) => !pair.some(hasKnownDeployer));
  const { added = [], existing = [] } = Object.groupBy(candidates, ([base]) =>
    base === EMPTY_TARGET ? 'added' : 'existing',
  );
  return added.flatMap(([, to]) => {
    const enclosing = existing.filter(([base]) => isInside(to, base));
    return enclosing.map((pair) => moveBetween(pair, to)).filter(({ ids }) => ids.size > 0);
  });
}

function selectObjects(target: Target, accepts: (key: ObjectKey | undefined) => boolean): Target {
  const collected = target.collected().filter(({ key }) => accepts(key));
  return {
    ...target,
    objects: target.objects.filter(({ rendered }) => accepts(rendered.key)),
    manifests: target.manifests.filter(({ key }) => accepts(key)),
    collected: () => collected,
    unevaluated: (target.unevaluated ?? []).filter(({ object }) => accepts(keyOf(object))),
    unresolved: target.unresolved.filter(({ object }) => accepts(object)),
    diagnostics: target.diagnostics.filter(({ object }) => accepts(object)),
  };
}

function isMovedBy({ ids }: ObjectMove, key: ObjectKey | undefined): boolean {
  return key !== undefined && ids.has(keyId(key));
}

export function withoutMovedObjects(base: Target, moves: readonly ObjectMove[]): Target {
  const leaving = moves.filter(({ from }) => from === base);
  if (leaving.length === 0) return base;
  return selectObjects(base, (key) => !leaving.some((move) => isMovedBy(move, key)));
}

/** Changes the base as if the moved objects had always been in their new target. */
export function withObjectMoves([base, head]: TargetPair, moves: readonly ObjectMove[]): TargetPair {
  if (isRenamed(base, head)) return [base, head];
  const arriving = moves.find(({ to }) => to === head);
  if (arriving === undefined) return [withoutMovedObjects(base, moves), head];
  return [selectObjects(arriving.from, (key) => isMovedBy(arriving, key)), head];
}
