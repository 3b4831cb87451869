/** Finds the objects of the head that need another object which is missing. */
import type { Manifest } from '#core/model/manifest.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { keyText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { controllerOf, dependenciesOf, waitsFor } from './controllers.ts';
import type { Fate } from './deletions.ts';
import {
  fieldOf,
  type Inventory,
  isSameObject,
  itemsOf,
  type ManifestRef,
  manifestId,
  namespaceRef,
  type Sides,
} from './inventory.ts';
import { buildProblem, type Problem } from './problem.ts';

export interface RequirementInput extends Sides {
  readonly fateOf: (old: Manifest) => Fate;
  /** Whether the head has a part that was not rendered and may declare an object of this kind. */
  readonly mayHide: (kind: string, waiting: Manifest) => boolean;
}

export const BUILT_IN_NAMESPACE = /^(?:|default|flux-system|argocd|kube-.*)$/;
const SOURCE_PATHS = ['spec.sourceRef', 'spec.chartRef', 'spec.chart.spec.sourceRef'];

function refer({ cluster, key }: Manifest, group: string, value: Json | undefined): ManifestRef {
  const [kind = '', namespace, name = ''] = ['kind', 'namespace', 'name'].map((field) =>
    String(memberAt(value, field) ?? ''),
  );
  return { cluster, key: { group, kind, namespace: namespace || key.namespace, name } };
}

function sourcesOf(owner: Manifest): readonly ManifestRef[] {
  return SOURCE_PATHS.map((path) => refer(owner, 'source.toolkit.fluxcd.io', fieldOf(owner, path)));
}

/** The sources, ConfigMaps and Secrets that decide what a HelmRelease renders. */
export function inputsOf(release: Manifest): readonly ManifestRef[] {
  return [
    ...sourcesOf(release),
    ...itemsOf(release, 'spec.valuesFrom').map((one) => refer(release, '', one)),
  ];
}

/** The objects without which an owner is not built. Secrets are often not in Git. */
function referencesOf(owner: Manifest): readonly ManifestRef[] {
  const { cluster, key } = owner;
  if (!controllerOf(owner)) return [];
  if (key.group === 'argoproj.io') {
    const name = String(fieldOf(owner, 'spec.project') ?? 'default');
    return name === 'default' ? [] : [{ cluster, key: { ...key, kind: 'AppProject', name } }];
  }
  const data = [...itemsOf(owner, 'spec.postBuild.substituteFrom'), ...itemsOf(owner, 'spec.valuesFrom')]
    .filter((one) => memberAt(one, 'optional') !== true)
    .map((one) => refer(owner, '', one));
  return [
    ...dependenciesOf(owner),
    // The bootstrap creates flux-system, so it need not be in Git.
    ...sourcesOf(owner).filter(
      (one) => one.key.kind.endsWith('Repository') && one.key.name !== 'flux-system',
    ),
    ...data.filter((one) => one.key.kind === 'ConfigMap'),
  ];
}

type Unmet = readonly [state: string, fix: string, isCertain?: boolean];

/** The head declares the object, but it has to wait for the one that needs it. */
function deadlock(
  waiting: Manifest,
  needed: Manifest,
  isNew: boolean,
  { base, head }: Sides,
): Unmet | undefined {
  const owner = head.ownerOf(needed);
  if (isNew && (isSameObject(owner, waiting) || waitsFor(owner, waiting, head)))
    return [
      'cannot be created before it',
      'add that object in an earlier commit, or in another Kustomization',
    ];
  if (needed.key.kind !== waiting.key.kind || !waitsFor(needed, waiting, head)) return undefined;
  const isOld = waitsFor(needed, waiting, base) && waitsFor(waiting, needed, base);
  return isOld ? undefined : ['depends on it', 'break the cycle in dependsOn'];
}

function notFound(
  waiting: Manifest,
  { key: { kind, name } }: ManifestRef,
  { head, mayHide }: RequirementInput,
): Unmet {
  const nearest = nearestName(
    name,
    head.all.flatMap(({ key }) => (key.kind === kind ? key.name : [])),
    5,
  );
  const fix =
    nearest && nearest !== name
      ? `did you mean ${nearest}?`
      : 'correct its name or namespace, or add that object';
  return ['was not found in the repository', fix, nearest !== undefined || !mayHide(kind, waiting)];
}

function missingReferences(input: RequirementInput): readonly Problem[] {
  const { base, head, fateOf } = input;
  // A name that the base uses without declaring it is created outside of the repository.
  const wasNamed = new Set(base.all.flatMap(referencesOf).map(manifestId));
  const unmet = (waiting: Manifest, ref: ManifestRef): Unmet | undefined => {
    const [old, fresh] = [base.get(ref), head.get(ref)];
    const isNew = old === undefined && !wasNamed.has(manifestId(ref));
    if (fresh !== undefined) return deadlock(waiting, fresh, isNew, input);
    if (old && fateOf(old).deletion) return ['is removed', 'keep it, or remove the reference'];
    return isNew && !ref.key.name.includes(PLACEHOLDER_PREFIX) ? notFound(waiting, ref, input) : undefined;
  };
  return head.all.flatMap((waiting) =>
    referencesOf(waiting).flatMap((ref) => {
      const [state, fix = '', isCertain = true] = unmet(waiting, ref) ?? [];
      if (state === undefined) return [];
      const what = `${waiting.key.group === 'argoproj.io' ? 'Argo CD' : 'Flux'} does not apply ${keyText(waiting.key)} without ${keyText(ref.key)}, which ${state}`;
      const effect = isCertain
        ? ({ blocks: base.get(waiting) ? 'later' : 'itself' } as const)
        : ({ code: 'Unresolved', severity: 'warning' } as const);
      return buildProblem(waiting, what, fix, effect);
    }),
  );
}

/** The objects whose Namespace nothing declares or creates. */
function homeless(side: Inventory): readonly Manifest[] {
  const created = new Set(side.all.map((one) => controllerOf(one)?.createsNamespace?.(one)));
  return side.all.filter(
    ({ cluster, key: { namespace }, parent, lacksNamespace }) =>
      parent !== undefined &&
      !lacksNamespace &&
      !BUILT_IN_NAMESPACE.test(namespace) &&
      !namespace.includes(PLACEHOLDER_PREFIX) &&
      !created.has(namespace) &&
      !side.get(namespaceRef(cluster, namespace)),
  );
}

/** An object in the namespace of its own operator, such as a Schedule in `velero`. The operator's installer creates that. */
function isInOperatorNamespace({ key: { group, namespace } }: Manifest): boolean {
  return group.startsWith(`${namespace}.`);
}

/** A new namespace is missing only in a repository that declares all the others that it uses. */
function missingNamespaces({ base, head, mayHide }: RequirementInput): readonly Problem[] {
  const used = new Set(base.all.map(({ key }) => (key.kind === 'Namespace' ? key.name : key.namespace)));
  const declaresSome = base.all.some(
    ({ key }) => key.kind === 'Namespace' && !BUILT_IN_NAMESPACE.test(key.name),
  );
  if (!declaresSome || head.all.every(({ key }) => used.has(key.namespace)) || homeless(base).length > 0)
    return [];
  const undeclared = homeless(head);
  if (undeclared.some(isInOperatorNamespace)) return [];
  return undeclared
    .filter((one) => !used.has(one.key.namespace) && !mayHide('Namespace', one))
    .map((one) => {
      const what = `it cannot be created, because nothing declares the Namespace ${one.key.namespace}`;
      return buildProblem(one, what, 'add the Namespace, or correct its name', { blocks: 'parent' });
    });
}

/** The owners that newly reject their whole build. If they would reject the base too, the rule is wrong or the problem is old. */
function forbiddenObjects(sides: Sides): readonly Problem[] {
  const { base, head } = sides;
  return head.all.flatMap((object) => {
    const owner = head.ownerOf(object);
    const forbids = owner && controllerOf(owner)?.forbids;
    const why = forbids?.(owner as Manifest, object, sides);
    if (!owner || !why) return [];
    const oldOwner = base.get(owner);
    const wasRejected = (old: Manifest): boolean => !!forbids?.(oldOwner ?? owner, old, { base, head: base });
    if (oldOwner && base.childrenOf(oldOwner).some(wasRejected)) return [];
    return buildProblem(owner, why, 'permit it in the project, or deploy it with another Application', {
      blocks: 'itself',
    });
  });
}

export function unmetRequirements(input: RequirementInput): readonly Problem[] {
  return [missingReferences, missingNamespaces, forbiddenObjects].flatMap((find) => find(input));
}
