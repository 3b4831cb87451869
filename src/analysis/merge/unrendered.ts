import type { Manifest } from '#core/model/manifest.ts';
import type { ObjectKey } from '#core/object/object.ts';

const GROUP = 'unrendered';

/** The key of the stand-in for everything in an owner's build that could not be rendered. */
export function contentsKey({ kind, namespace, name }: ObjectKey): ObjectKey {
  return { group: GROUP, kind: `${kind} contents`, namespace, name };
}

export function isContents({ group }: ObjectKey): boolean {
  return group === GROUP;
}

/** An ordinary object of the owner. Its outcome is that of an unrendered chart's objects. */
export function contentsOf(owner: Manifest): Manifest {
  const isKept = /\bretain: true|resource-policy\W+keep/.test(owner.text);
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
