import type { Manifest } from '#core/model/manifest.ts';
import type { UnresolvedReason } from '#core/model/unresolved.ts';
import { type JsonLeaf, leavesOf } from '#core/model/unresolved.ts';
import type { Json, ObjectKey } from '#core/object/object.ts';
import { storageBlocks } from '#review/coverage/unrendered.ts';

const GROUP = 'unrendered';

/** The key of the stand-in for everything in an owner's build that could not be rendered. */
export function contentsKey({ kind, namespace, name }: ObjectKey): ObjectKey {
  return { group: GROUP, kind: `${kind} contents`, namespace, name };
}

export function isContents({ group }: ObjectKey): boolean {
  return group === GROUP;
}

function isKeepSetting({ path, value }: JsonLeaf): boolean {
  const field = path.at(-1);
  if (field === 'retain') return value === true;
  return field === 'helm.sh/resource-policy' && value === 'keep';
}

function keepsEveryVolume(values: Json): boolean {
  const leaves = leavesOf(values);
  const settings = leaves.filter(isKeepSetting);
  if (settings.some(({ path }) => path.includes('commonAnnotations') || path.includes('global'))) return true;
  const volumes = storageBlocks(leaves);
  const isKept = (volume: string): boolean => settings.some(({ label }) => label.startsWith(`${volume}.`));
  return volumes.length > 0 && volumes.every(isKept);
}

/**
 * An ordinary object of the owner. Its outcome is that of an unrendered chart's objects.
 * @param values the inputs of the chart, if they were collected
 */
export function contentsOf(owner: Manifest, values: Json | undefined): Manifest {
  const isKept = /retain|keep/.test(owner.text) && keepsEveryVolume(values ?? owner.value);
  const value = { metadata: { annotations: isKept ? { 'helm.sh/resource-policy': 'keep' } : {} } };
  return {
    key: contentsKey(owner.key),
    apiVersion: GROUP,
    cluster: owner.cluster,
    parent: owner,
    value,
    text: JSON.stringify(value),
    lacksNamespace: true,
    unset: [],
    output: {},
  };
}

/** An input that is unresolved for one of these reasons can hold any object. */
const HIDING_REASONS: readonly UnresolvedReason[] = [
  'resource-set',
  'other-repository',
  'plugin',
  'build-failed',
  'unknown-variable',
];

/** Whether an input that is unresolved for this reason may declare an object of this kind. */
export function mayDeclare(reason: UnresolvedReason, kind: string): boolean {
  return HIDING_REASONS.includes(reason) || (kind === 'Namespace' && reason === 'remote-base');
}
