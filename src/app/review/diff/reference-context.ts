/** Tells the check of references what may exist although a target does not declare it. */

import { REFERENCE_RULES } from '#app/health/next-run/reference-rules.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { lazy } from '#core/object/lazy.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { inspectUnrendered } from '#review/coverage/unrendered.ts';
import type { ReferenceContext } from '#review/merge/missing-references.ts';
import { declaredBy } from '#review/references/declarations.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';

/** All targets of each side. */
export type AllTargets = readonly [base: readonly Target[], head: readonly Target[]];

function countDeclarations(targets: readonly Target[], user: Manifest, key: ObjectKey): number {
  const kinds = key.kind === 'Secret' ? REFERENCE_RULES.secretKinds : [key.kind];
  const declarations = targets
    .flatMap(({ manifests }) => manifests)
    .filter((one) => one.cluster === user.cluster && kinds.includes(one.key.kind))
    .flatMap((one) => declaredBy(one, REFERENCE_RULES));
  return declarations.filter(
    (one) => one.key.name === key.name && [key.namespace, ''].includes(one.key.namespace),
  ).length;
}

/**
 * Without Flux or Argo CD, several targets may be applied to one cluster.
 * @param unresolved the inputs of the head's cluster that were not rendered
 */
export function referenceContext(
  head: Target,
  unresolved: Target['unresolved'],
  [bases, heads]: AllTargets,
): ReferenceContext {
  return {
    ...REFERENCE_RULES,
    mayLackValues: head.isGuess === true,
    unrendered: lazy(() => unresolved.map(inspectUnrendered)),
    findUnused: (user, key) => head.findUnused?.(user as RenderedObject, key),
    isMoved: (user, key) =>
      user.parent === undefined &&
      countDeclarations(heads, user, key) >= Math.max(1, countDeclarations(bases, user, key)),
    isInOtherTarget: (user, key) => user.parent === undefined && countDeclarations(heads, user, key) > 0,
  };
}
