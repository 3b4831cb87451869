/** Finds the objects of the head whose CRD may be missing when they are applied. */

import { isAppliedByFlux, type Manifest } from '#core/model/manifest.ts';
import { keyText } from '#core/object/key.ts';
import { waitsFor } from './controllers.ts';
import { hasSameContent, type Inventory, isSameObject, type Sides } from './inventory.ts';
import { buildProblem, type Problem } from './problem.ts';
import { inputsOf, type RequirementInput } from './requirements.ts';
import { isContents } from './unrendered.ts';

const INSTALLED_GROUP = /^[^.]*$|(?:\.k8s|\.fluxcd|^argoproj)\.io$/;

function isCustom({ key, parent }: Manifest): boolean {
  return parent !== undefined && !INSTALLED_GROUP.test(key.group);
}

/** The HelmRelease that installs the object's CRD, from a template or from a `crds` directory. */
function installerOf(object: Manifest, side: Inventory): Manifest | undefined {
  const definition = side.definitionOf(object);
  const owner = definition && side.ownerOf(definition);
  if (definition) return owner?.key.kind === 'HelmRelease' ? owner : undefined;
  const { group, kind } = object.key;
  const bringsKind = (release: Manifest): boolean =>
    side.childrenOf(release)[0]?.output.definedKinds?.includes(`${group}/${kind}`) === true;
  return side.all.find(
    (one) => one.key.kind === 'HelmRelease' && one.cluster === object.cluster && bringsKind(one),
  );
}

function isDefined(object: Manifest, side: Inventory): boolean {
  return (side.definitionOf(object) ?? installerOf(object, side)) !== undefined;
}

function unlessDefined(object: Manifest): Partial<Problem> {
  return {
    code: 'Unresolved',
    severity: 'warning',
    condition: `the cluster has a CRD for ${object.key.kind}`,
  };
}

/** Warns about each object of an API group that the base does not use and no CRD declares. */
export function missingDefinitions({
  base,
  head,
  mayHide,
}: Omit<RequirementInput, 'fateOf'>): readonly Problem[] {
  const known = new Set(base.all.map(({ key }) => key.group));
  return head.all
    .filter((one) => !known.has(one.key.group) && isCustom(one))
    .filter((one) => !mayHide('CustomResourceDefinition', one) && !isDefined(one, head))
    .map((one) => {
      const what = `no CRD in the repository declares the new API group ${one.key.group}`;
      return buildProblem(one, what, 'install its CRD first, or its build fails', {
        ...unlessDefined(one),
        isOwn: true,
      });
    });
}

/** Returns the objects that Flux must apply before it upgrades the release: changed inputs and their new owners. */
function pendingFor(release: Manifest, { base, head }: Sides): readonly Manifest[] {
  const inputs = [release, ...inputsOf(release).flatMap((ref) => head.get(ref) ?? [])];
  const pending = new Set(inputs.filter((one) => !hasSameContent(base.get(one), one)));
  for (const one of pending) {
    const owner = head.ownerOf(one);
    if (owner && !base.get(owner)) pending.add(owner);
  }
  return [...pending];
}

/**
 * Warns about each object whose build also holds back the HelmRelease that would install its CRD. Flux applies nothing
 * of a build that has an unknown kind, so the CRD never arrives.
 */
export function unreachableDefinitions(sides: Sides): readonly Problem[] {
  const { base, head } = sides;
  const typeOf = ({ cluster, key }: Manifest): string => `${cluster} ${key.group}/${key.kind}`;
  // A kind that the base uses or defines is in the cluster already.
  const used = new Set(base.all.map(typeOf));
  const fresh = head.all.filter((one) => !used.has(typeOf(one)) && isCustom(one) && isAppliedByFlux(one));
  return fresh.flatMap((object) => {
    const [owner, release] = [head.ownerOf(object), installerOf(object, head)];
    if (!owner || !release || isDefined(object, base)) return [];
    const wasUnrendered =
      base.childrenOf(release).length > 0 && base.childrenOf(release).every(({ key }) => isContents(key));
    const appliers = pendingFor(release, sides).map((one) => head.ownerOf(one));
    const isHeldBack = appliers.some((one) => isSameObject(one, owner) || waitsFor(one, owner, head));
    if (wasUnrendered || !isHeldBack) return [];
    const what = `${keyText(release.key)} has yet to install the CRD for ${object.key.kind}, and ${keyText(owner.key)} applies nothing without it, so the CRD never arrives`;
    const home = head.ownerOf(release)?.key.name ?? owner.key.name;
    const fix = `move ${keyText(object.key)} to a second Kustomization with dependsOn: [{ name: ${home} }]`;
    return buildProblem(object, what, fix, unlessDefined(object));
  });
}
