import type { Manifest } from '#core/model/manifest.ts';
import { type Undeployed, undeployed } from '#core/model/undeployed.ts';
import { memberAt } from '#core/object/value-at.ts';
import { APPLICATION, APPLICATION_SET } from './argo-cd.ts';
import { KUSTOMIZATION, RESOURCE_SET } from './flux.ts';
import { HELM_RELEASE } from './helm.ts';
import {
  hasSameContent,
  type Inventory,
  indexManifests,
  isSameObject,
  itemsOf,
  type ManifestRef,
  perObject,
  type Sides,
} from './inventory.ts';
import type { Controller, Step } from './rule.ts';

const CONTROLLERS: ReadonlyMap<string, readonly [group: string, Controller]> = new Map([
  ['Kustomization', ['kustomize.toolkit.fluxcd.io', KUSTOMIZATION]],
  ['ResourceSet', ['fluxcd.controlplane.io', RESOURCE_SET]],
  ['HelmRelease', ['helm.toolkit.fluxcd.io', HELM_RELEASE]],
  ['Application', ['argoproj.io', APPLICATION]],
  ['ApplicationSet', ['argoproj.io', APPLICATION_SET]],
]);

export function controllerOf({ key }: ManifestRef): Controller | undefined {
  const [group, controller] = CONTROLLERS.get(key.kind) ?? [];
  return group === key.group ? controller : undefined;
}

/** Why the object's controller never applies it, whatever is in the cluster. */
export function whyIgnored(object: Manifest): string | undefined {
  return object.parent && controllerOf(object.parent)?.ignores?.(object.parent, object);
}

/** Why the owner's controller leaves out a step for an object, if it does. */
export function exceptionTo(
  step: Step,
  owner: Manifest,
  object: Manifest,
  sides: Sides,
): Undeployed | undefined {
  for (const [steps, reason, condition] of controllerOf(owner)?.exceptions ?? []) {
    const why = steps.includes(step) ? condition(owner, object, sides) : undefined;
    if (why) return undeployed(reason, why);
  }
  return undefined;
}

/** A reason why a step is not taken. It is uncertain if the controller may act before that reason arises. */
export interface Hold {
  readonly exception: Undeployed;
  readonly isCertain: boolean;
  /** Set if the step is taken when this happens in the cluster, which no manifest shows. */
  readonly condition?: string | undefined;
}

/**
 * An exception is certain only if both sides of the change have it, because the controller may see either side.
 * @param owner the owner in the head
 */
export function exceptionOnMerge(
  step: Step,
  owner: Manifest,
  object: Manifest,
  sides: Sides,
): Hold | undefined {
  const old = (controllerOf(owner)?.racesWithOwnSpec && sides.base.get(owner)) || owner;
  const after = exceptionTo(step, owner, object, sides);
  // The controller acts again when its spec changes, so a setting that is lifted protects nothing.
  if (after === undefined) return undefined;
  return {
    exception: after,
    isCertain: old === owner || exceptionTo(step, old, object, sides) !== undefined,
  };
}

export function dependenciesOf(owner: Manifest): readonly ManifestRef[] {
  const { cluster, key } = owner;
  // A ResourceSet can depend on objects of any kind, which are often not in Git.
  if (key.kind === 'ResourceSet') return [];
  return itemsOf(owner, 'spec.dependsOn').map((one) => ({
    cluster,
    key: {
      ...key,
      namespace: String(memberAt(one, 'namespace') || key.namespace),
      name: String(memberAt(one, 'name')),
    },
  }));
}

/** Whether a Kustomization or HelmRelease depends on another one, directly or not. */
export function waitsFor(
  waiter: ManifestRef | undefined,
  other: ManifestRef | undefined,
  side: Inventory,
): boolean {
  const direct = (one: Manifest | undefined): readonly Manifest[] =>
    (one ? dependenciesOf(one) : []).flatMap((ref) => side.get(ref) ?? []);
  const found = new Set(direct(waiter && side.get(waiter)));
  for (const one of found) for (const next of direct(one)) found.add(next);
  return [...found].some((one) => isSameObject(one, other));
}

export interface InterimInput extends Sides {
  /** What each changed or removed owner of the base renders from the files of the head. */
  readonly interim: ReadonlyMap<Manifest, readonly Manifest[]>;
}

/** Returns what an owner of the base applies if it sees the new revision before its parent has updated it. */
export type InterimFinder = (owner: Manifest) => Inventory | undefined;

export function interimFinder(input: InterimInput, isRejected: (object: Manifest) => boolean): InterimFinder {
  return perObject<Inventory | undefined>(undefined, (owner) => {
    const objects = input.interim.get(owner);
    if (objects === undefined || exceptionTo('sync', owner, owner, input)) return undefined;
    const isNew = (one: Manifest): boolean => !hasSameContent(input.base.get(one), one);
    // Argo CD does not sync an Application that would become empty.
    const isRefused =
      objects.length === 0 ? owner.key.kind === 'Application' : objects.filter(isNew).some(isRejected);
    return isRefused ? undefined : indexManifests(objects);
  });
}
