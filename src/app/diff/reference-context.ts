/** Tells the check of references what may exist although a target does not declare it. */

import {
  canDeployToNamespace,
  evidentlyCreates,
  inspectUnrendered,
  likelyCreates,
  mayCreate,
  type UnrenderedInput,
} from '#analysis/coverage/unrendered.ts';
import { declaredBy } from '#analysis/merge/references/declarations.ts';
import type { ReferenceContext } from '#analysis/merge/references/missing-references.ts';
import { CLAIM } from '#analysis/merge/references/workload-needs.ts';
import { REFERENCE_RULES } from '#app/next-run/reference-rules.ts';
import type { Manifest } from '#core/model/manifest.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { RenderedObject } from '#source/repository/rendered-object.ts';
import type { Target } from '#source/repository/targets.ts';

/** All targets of each side. */
export type AllTargets = readonly [base: readonly Target[], head: readonly Target[]];

/** A chart names its claims after the release. It has one if its values request storage, or supply no claim. */
function createsClaim(input: UnrenderedInput, key: ObjectKey): boolean {
  if (evidentlyCreates(input, key)) return true;
  const hasClaim = input.storage.length > 0 || input.claims.length === 0;
  return hasClaim && canDeployToNamespace(input, key) && input.mentions(key.name);
}

function takesOver(input: UnrenderedInput, key: ObjectKey): boolean {
  if (likelyCreates(input, key) && (key.kind !== CLAIM || input.chartNames === undefined)) return true;
  if (input.chartNames === undefined) return false;
  if (key.kind === CLAIM) return createsClaim(input, key);
  return canDeployToNamespace(input, key) && input.chartNames.includes(key.name);
}

/** An Application keeps to its destination. If that is Argo CD's namespace, it may add Applications for any other. */
function isForOtherNamespace({ input, destination }: UnrenderedInput, key: ObjectKey): boolean {
  if (input.reason !== 'unknown-values' && input.reason !== 'build-failed') return false;
  if (key.kind !== 'ServiceAccount' && key.kind !== 'ConfigMap') return false;
  return ![undefined, key.namespace, input.object?.namespace].includes(destination);
}

function creates(input: UnrenderedInput, key: ObjectKey): boolean {
  if (takesOver(input, key)) return true;
  if (isForOtherNamespace(input, key)) return false;
  return key.kind !== CLAIM && key.kind !== 'Secret' && mayCreate(input, key);
}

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
  const isMoved = (user: Manifest, key: ObjectKey): boolean =>
    countDeclarations(heads, user, key) >= Math.max(1, countDeclarations(bases, user, key));
  const isInOtherTarget = (user: Manifest, key: ObjectKey): boolean =>
    countDeclarations(heads, user, key) > 0;
  return {
    ...REFERENCE_RULES,
    mayLackValues: head.isGuess === true,
    findUnused: (user, key) => head.findUnused?.(user as RenderedObject, key),
    isUsedByChart: (key) => unresolved.some((one) => inspectUnrendered(one).uses(key)),
    mayTakeOver: (user, key) =>
      (user.parent === undefined && isMoved(user, key)) ||
      unresolved.some((one) => takesOver(inspectUnrendered(one), key)),
    mayCreate: (user, key) =>
      (user.parent === undefined && isInOtherTarget(user, key)) ||
      unresolved.some((one) => creates(inspectUnrendered(one), key)),
  };
}
