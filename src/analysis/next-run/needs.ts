import type { Live } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, textAt, valueAt } from '#core/object/value-at.ts';
import type { Need, StartProblem } from '#core/run/start-problem.ts';

/** Where a volume, a variable or an `envFrom` item names an object: its kind, the path, and the field with the name. */
const REFERENCES = [
  ['Secret', ['secret'], 'secretName'],
  ['Secret', ['secretRef'], 'name'],
  ['Secret', ['valueFrom', 'secretKeyRef'], 'name'],
  ['ConfigMap', ['configMap'], 'name'],
  ['ConfigMap', ['configMapRef'], 'name'],
  ['ConfigMap', ['valueFrom', 'configMapKeyRef'], 'name'],
  ['PersistentVolumeClaim', ['persistentVolumeClaim'], 'claimName'],
] as const;

/** The objects without which a Job's pod does not start. */
export function podNeeds({ spec = {} }: KubeObject): readonly Need[] {
  const pod = valueAt(spec, ['template', 'spec']);
  const containers = [...itemsAt(pod, 'initContainers'), ...itemsAt(pod, 'containers')];
  const items = [
    ...itemsAt(pod, 'volumes'),
    ...containers.flatMap((one) => [...itemsAt(one, 'envFrom'), ...itemsAt(one, 'env')]),
  ];
  const fix = 'the pod cannot start without it';
  const needs = items.flatMap((item) =>
    REFERENCES.flatMap(([kind, path, field]) => {
      const name = textAt(item, ...path, field);
      return name && !valueAt(item, [...path, 'optional']) ? { kind, names: [name], fix } : [];
    }),
  );
  const classes = items.flatMap(
    (one) => textAt(one, 'ephemeral', 'volumeClaimTemplate', 'spec', 'storageClassName') || [],
  );
  const account = textAt(pod, 'serviceAccountName') || 'default';
  const priority = textAt(pod, 'priorityClassName');
  return [
    ...needs,
    ...classes.map((name) => ({ group: 'storage.k8s.io', kind: 'StorageClass', names: [name], fix })),
    ...(account === 'default' ? [] : [{ kind: 'ServiceAccount', names: [account], fix }]),
    ...(priority ? [{ group: 'scheduling.k8s.io', kind: 'PriorityClass', names: [priority], fix }] : []),
  ];
}

export function unmetNeeds(
  needs: readonly Need[],
  namespace: string,
  find: Live['object'],
): readonly StartProblem[] {
  const distinct = new Map(needs.map((one) => [`${one.kind} ${one.names}`, one]));
  return [...distinct.values()].flatMap(({ group = '', kind, names, effect = 'fails', fix }) => {
    const keys = names.map((name) => ({ group, kind, namespace, name }));
    if (!keys.map((key) => find({ ...key, isMetadataOnly: true })).every(({ state }) => state === 'missing'))
      return [];
    return {
      effect,
      what: `there is no ${kind} ${names.join(' or ')}`,
      fix,
      missing: keys[0],
    };
  });
}
