/** Finds the Flux objects that wait for their own Namespace on an empty cluster. An existing cluster never shows that. */

import type { Manifest } from '#core/model/manifest.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyText } from '#core/object/key.ts';
import { memberAt } from '#core/object/value-at.ts';
import { controllerOf, dependenciesOf, exceptionTo } from './controllers.ts';
import { fieldOf, type Inventory, indexManifests, itemsOf, namespaceRef, perObject } from './inventory.ts';
import { buildProblem, type Problem } from './problem.ts';
import { isNamespaced } from './rejections.ts';
import { BUILT_IN_NAMESPACE } from './requirements.ts';

function checksHealthOf(owner: Manifest, other: Manifest, side: Inventory): boolean {
  // With `wait`, Flux ignores `healthChecks`.
  if (fieldOf(owner, 'spec.wait') === true) return side.ownerOf(other) === owner;
  const fields = ['kind', 'namespace', 'name'] as const;
  return itemsOf(owner, 'spec.healthChecks').some((check) =>
    fields.every((field) => memberAt(check, field) === other.key[field]),
  );
}

/** Returns a function that lists the owners which must be ready before an owner applies anything. */
function prerequisiteFinder(
  owners: readonly Manifest[],
  side: Inventory,
): (owner: Manifest) => ReadonlySet<Manifest> {
  const beforeApply: (owner: Manifest) => readonly Manifest[] = perObject<readonly Manifest[]>(
    [],
    (owner) => {
      const parent = side.ownerOf(owner);
      const dependencies = dependenciesOf(owner).flatMap((ref) => side.get(ref) ?? []);
      // A `readyExpr` replaces the check for readiness.
      const isCustom = itemsOf(owner, 'spec.dependsOn').some((one) => memberAt(one, 'readyExpr'));
      return [...(isCustom ? [] : dependencies), ...(parent ? beforeApply(parent) : [])];
    },
  );
  const beforeReady = perObject<readonly Manifest[]>([], (owner) => [
    ...beforeApply(owner),
    ...owners.filter((other) => checksHealthOf(owner, other, side)),
  ]);
  return perObject<ReadonlySet<Manifest>>(new Set(), (owner) => {
    const found = new Set(beforeApply(owner));
    for (const one of found) for (const next of beforeReady(one)) found.add(next);
    return found;
  });
}

/** One object for each namespace that the owner's first apply needs. */
function namespacedChildren(owner: Manifest, side: Inventory): readonly Manifest[] {
  const sides = { base: indexManifests([]), head: side };
  const children = side
    .childrenOf(owner)
    .filter((one) => !one.lacksNamespace && !BUILT_IN_NAMESPACE.test(one.key.namespace))
    .filter((one) => isNamespaced(one, side) && !exceptionTo('create', owner, one, sides));
  return distinctBy(children, ({ key }) => key.namespace);
}

/** @param manifests all copies of the objects, because the inventory omits those of an entry point if others have an owner */
export function namespaceCycles(side: Inventory, manifests: readonly Manifest[]): readonly Problem[] {
  const unowned = new Set(
    manifests.flatMap(({ key, parent }) => (key.kind === 'Namespace' && !parent ? key.name : [])),
  );
  const owners = side.all.filter((one) => controllerOf(one) !== undefined);
  const prerequisitesOf = prerequisiteFinder(owners, side);
  const installers = Map.groupBy(owners, (one) => controllerOf(one)?.createsNamespace?.(one));
  const awaited = new Set(owners.flatMap((one) => [...prerequisitesOf(one)]));
  return [...awaited].flatMap((owner) =>
    namespacedChildren(owner, side).flatMap(({ cluster, key: { namespace } }) => {
      if (unowned.has(namespace)) return [];
      const declarers = side.copies(namespaceRef(cluster, namespace)).map(side.ownerOf);
      const creators = [...declarers, ...(installers.get(namespace) ?? [])];
      const [first] = creators;
      if (!first || !creators.every((one) => one && prerequisitesOf(one).has(owner))) return [];
      const what = `on an empty cluster, ${keyText(owner.key)} needs the Namespace ${namespace}, but ${keyText(first.key)} creates that only after the ${owner.key.kind} ${owner.key.name} is ready`;
      const fix =
        'annotate the Namespace with kustomize.toolkit.fluxcd.io/prune: disabled, and once that is applied, declare it in a Kustomization without dependsOn instead';
      return buildProblem(owner, what, fix, { code: 'NamespaceCycle', severity: 'warning' });
    }),
  );
}
