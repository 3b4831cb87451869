/**
 * The rules of kustomize-controller 1.9. Sources: `apply`, `prune` and `finalizerShouldDeleteResources` in its
 * internal/controller/kustomization_controller.go, and the package ssa of fluxcd/pkg.
 */
import type { Manifest } from '#core/model/manifest.ts';
import { keyText } from '#core/object/key.ts';
import { memberAt } from '#core/object/value-at.ts';
import { fieldOf, itemsOf } from './inventory.ts';
import { type Condition, type Controller, ignoredFields, mark, setting } from './rule.ts';

const PREFIX = 'kustomize.toolkit.fluxcd.io';

const mirrorsNoPruning: Condition = (owner, ...rest) =>
  (fieldOf(owner, 'spec.deletionPolicy') ?? 'MirrorPrune') === 'MirrorPrune'
    ? setting('prune', false)(owner, ...rest)
    : undefined;

/** Selectors are patterns, of which only alternatives and `.*` are understood. */
function matches(pattern: string, text: string): boolean {
  return pattern
    .split('|')
    .some((one) => (one.endsWith('.*') ? text.startsWith(one.slice(0, -2)) : one === text));
}

function ignoredPaths(owner: Manifest, { key }: Manifest): readonly string[] {
  return itemsOf(owner, 'spec.ignore').flatMap((rule) => {
    const isTarget = (['group', 'kind', 'namespace', 'name'] as const).every((field) =>
      matches(String(memberAt(memberAt(rule, 'target'), field) || '.*'), key[field]),
    );
    return isTarget ? [memberAt(rule, 'paths') ?? []].flat().map(String) : [];
  });
}

const IGNORED = mark(`${PREFIX}/ssa`, /^Ignore$/i);

export const KUSTOMIZATION: Controller = {
  exceptions: [
    [['sync'], 'suspended', setting('suspend', true)],
    [['create', 'update'], 'skipped', mark(`${PREFIX}/reconcile`, /^disabled$/i)],
    [['create', 'update'], 'skipped', IGNORED],
    [['update'], 'skipped', mark(`${PREFIX}/ssa`, /^IfNotPresent$/i)],
    [['update'], 'skipped', ignoredFields(ignoredPaths)],
    [['prune'], 'not-pruned', setting('prune', false)],
    [['delete'], 'not-pruned', setting('suspend', true)],
    [['delete'], 'not-pruned', setting('deletionPolicy', 'Orphan')],
    [['delete'], 'not-pruned', mirrorsNoPruning],
    [['prune', 'delete'], 'not-pruned', mark(`${PREFIX}/prune`, /^disabled$/i)],
  ],
  racesWithOwnSpec: true,
  forces: [setting('force', true), mark(`${PREFIX}/force`, /^enabled$/i)],
  // These form the first stage of an apply.
  continuesAfterRejection: ({ key }, step) =>
    step !== 'prune' && ['CustomResourceDefinition', 'Namespace', 'ClusterRole'].includes(key.kind),
  ignores: IGNORED,
  restores: () => true,
  protection: (owner) =>
    `set prune: false${fieldOf(owner, 'spec.deletionPolicy') ? ' and deletionPolicy: Orphan' : ''} on ${keyText(owner.key)}`,
};

const OPERATOR = 'fluxcd.controlplane.io';

function ofOwner(condition: Condition): Condition {
  return (owner, _, sides) => condition(owner, owner, sides);
}

const PAUSED = ofOwner(mark(`${OPERATOR}/reconcile`, /^disabled$/));
const FORCED = mark(`${OPERATOR}/force`, /^enabled$/);

/** Source: `apply` and `uninstall` in internal/controller/resourceset_controller.go of the Flux Operator. */
export const RESOURCE_SET: Controller = {
  exceptions: [
    [['sync'], 'suspended', PAUSED],
    [['delete'], 'not-pruned', PAUSED],
    [['prune', 'delete'], 'not-pruned', mark(`${OPERATOR}/prune`, /^disabled$/)],
  ],
  racesWithOwnSpec: false,
  forces: [ofOwner(FORCED), FORCED],
  continuesAfterRejection: KUSTOMIZATION.continuesAfterRejection,
  restores: () => true,
  protection: (_, { key }) => `annotate ${keyText(key)} with ${OPERATOR}/prune: disabled`,
};
