import type { Finding } from '#core/kind/kind.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { isAppliedByFlux, manifestFaults } from '#core/model/manifest.ts';
import { builtInResource } from '#core/object/built-in-resources.ts';
import type { FieldPath } from '#core/object/object.ts';
import { versionOf } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';
import { controllerOf, exceptionTo } from './controllers.ts';
import { fieldOf, type Inventory, itemsOf, type Sides } from './inventory.ts';
import { buildProblem, type Problem } from './problem.ts';

/** The API server's rules. */
export interface ServerChecks {
  /** @param definition its CustomResourceDefinition, if the repository has it */
  readonly check: (object: Manifest, definition: Manifest | undefined) => readonly Finding[];
  readonly immutableFields: (old: Manifest, fresh: Manifest) => readonly FieldPath[];
}

/** API versions that current releases of Kubernetes and Flux no longer serve. */
const REMOVED_VERSION =
  /^(?:extensions|apps|batch|policy|autoscaling|(?:networking|rbac\.authorization|apiextensions|scheduling)\.k8s\.io|(?:kustomize|helm|source)\.toolkit\.fluxcd\.io)\/v\dbeta\d$/;
const STRICT_GATE = /StrictPostBuildSubstitutions=(true|false)/;
const LENIENT_RELEASE = /kustomize-controller:v(?:0\.|1\.[0-8]\.)|\bversion: ["']?v?2\.[0-8]\./;

/** Flux fails on an unset variable from 2.9. A base that has such variables shows that its Flux accepts them. */
function acceptsUnsetVariables({ base, head }: Sides): boolean {
  const flux = head.all
    .filter(
      ({ key }) => key.kind === 'FluxInstance' || /^(?:kustomize-controller|flux-instance)$/.test(key.name),
    )
    .map(({ text }) => text)
    .join('\n');
  const [, gate] = STRICT_GATE.exec(flux) ?? [];
  return gate
    ? gate === 'false'
    : LENIENT_RELEASE.test(flux) || base.all.some(({ unset }) => unset.length > 0);
}

export function isNamespaced(object: Manifest, side: Inventory): boolean {
  const { group, kind } = object.key;
  const definition = side.definitionOf(object);
  if (definition) return fieldOf(definition, 'spec.scope') === 'Namespaced';
  return builtInResource(group, kind)?.namespaced ?? (group.endsWith('.fluxcd.io') || !!controllerOf(object));
}

function isServed(object: Manifest, { base, head }: Sides): boolean {
  const { apiVersion } = object;
  const definition = head.definitionOf(object);
  if (definition === undefined)
    return !REMOVED_VERSION.test(apiVersion) || base.all.some((one) => one.apiVersion === apiVersion);
  return itemsOf(definition, 'spec.versions').some(
    (one) => memberAt(one, 'name') === versionOf(apiVersion) && memberAt(one, 'served') !== false,
  );
}

/** The problems of one manifest, whatever is in the cluster. An unset variable is only a warning here. */
export function manifestProblems(
  object: Manifest,
  side: Inventory,
  { check }: ServerChecks,
): readonly Problem[] {
  const { key } = object;
  const isFlux = isAppliedByFlux(object);
  const problems = check(object, side.definitionOf(object)).flatMap((finding): Problem | [] => {
    const problem = { ...finding, object };
    if (finding.code !== 'UnknownField') return problem;
    // Unknown fields are dropped, except those of a custom resource that Flux applies on the server.
    if (builtInResource(key.group, key.kind)) return [];
    const why = isFlux ? 'the API server rejects it' : 'it may be dropped without an error';
    return { ...problem, why, severity: isFlux ? finding.severity : 'warning' };
  });
  for (const { code, what, fix } of manifestFaults(object, () => isNamespaced(object, side)))
    problems.push(
      buildProblem(object, what, fix, { code, severity: code === 'UnsetVariable' ? 'warning' : 'error' }),
    );
  return problems.map((one) => ({ ...one, isOwn: true }));
}

function predecessorOf({ key, parent }: Manifest, base: Inventory): Manifest | undefined {
  const stem = (name: string): string => name.replace(/-[a-z\d]{10}$/, '');
  return (
    parent &&
    base.childrenOf(parent).find((one) => one.key.kind === key.kind && stem(one.key.name) === stem(key.name))
  );
}

/** Helm deletes a hook before it creates it again. The rules of Flux and Argo CD cover the hooks that they deploy. */
function isBareHook(object: Manifest): boolean {
  const annotations = fieldOf(object, 'metadata.annotations');
  return object.parent === undefined && memberAt(annotations, 'helm.sh/hook') !== undefined;
}

function immutableProblems(object: Manifest, paths: readonly FieldPath[]): readonly Problem[] {
  const [path] = paths;
  if (path === undefined) return [];
  const what = `the API server rejects the change of ${listed(paths.map((one) => one.join('.')))}`;
  const fix = /^(?:PersistentVolumeClaim|StatefulSet)$/.test(object.key.kind)
    ? 'revert it, or add a second claim and copy the data before you remove this one'
    : 'revert it, or give the object a new name';
  return [buildProblem(object, what, fix, { path, isOwn: true })];
}

/**
 * Finds the new reasons for which an added or changed object cannot be applied.
 * @param old undefined if the object is created, also after its deletion
 */
export function rejectionFinder(
  sides: Sides,
  checks: ServerChecks,
): (fresh: Manifest, old: Manifest | undefined) => readonly Problem[] {
  const { base, head } = sides;
  let isLenient: boolean | undefined;

  function strictly(problem: Problem): Problem {
    if (problem.code !== 'UnsetVariable') return problem;
    isLenient ??= acceptsUnsetVariables(sides);
    return isLenient ? problem : { ...problem, severity: 'error' };
  }

  return (fresh, old) => {
    const owner = head.ownerOf(fresh);
    const isSkipped =
      owner && exceptionTo(old ? 'update' : 'create', owner, fresh, sides)?.reason === 'skipped';
    const before = base.get(fresh);
    const found = manifestProblems(fresh, head, checks);
    // A generated ConfigMap gets a new name with each edit, so compare it with its predecessor.
    const former = before ?? (found.length > 0 ? predecessorOf(fresh, base) : undefined);
    const known = former && found.length > 0 ? manifestProblems(former, base, checks) : [];
    const problems = found
      .filter(
        ({ code, what }) =>
          (!isSkipped || code === 'UnsetVariable') && !known.some((one) => one.what === what),
      )
      .map(strictly);
    if (fresh.apiVersion !== before?.apiVersion && !isServed(fresh, sides)) {
      const what = `the API version ${fresh.apiVersion} is not served`;
      problems.push(
        buildProblem(fresh, what, 'use the current version', { path: ['apiVersion'], isOwn: true }),
      );
    }
    if (old && !isSkipped && !isBareHook(fresh))
      problems.push(...immutableProblems(fresh, checks.immutableFields(old, fresh)));
    return problems.map((one) => ({ ...one, blocks: 'parent' }));
  };
}
