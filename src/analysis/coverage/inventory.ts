import { CLAIM, type Inventory, STATEFUL_SET } from '#core/kind/backup-rules.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { isObject, textMember } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type ResourceType, resourceType } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';
import { claimTemplatesOf, type DataStore, fromTemplate, itemsAt, podNamesOf } from './data.ts';

const POD = resourceType('', 'v1', 'Pod', 'pods');

/** Manifests have no pods, so the pod templates of these workloads are read instead. */
export const WORKLOAD_TYPES: readonly ResourceType[] = [
  resourceType('apps', 'v1', 'Deployment', 'deployments'),
  resourceType('apps', 'v1', 'DaemonSet', 'daemonsets'),
  STATEFUL_SET,
];

function podsOf(workload: KubeObject): readonly KubeObject[] {
  if (memberAt(workload.spec, 'replicas') === 0) return [];
  const pod = fromTemplate({ ...keyOf(workload), kind: POD.kind }, memberAt(workload.spec, 'template'));
  const templates = claimTemplatesOf(workload);
  if (templates.length === 0) return [pod];
  return podNamesOf(workload).map((name) => {
    const own = templates.map(({ volume }) => ({
      name: volume,
      persistentVolumeClaim: { claimName: `${volume}-${name}` },
    }));
    const volumes = [...itemsAt(pod.spec, 'volumes'), ...own];
    return { ...pod, spec: { ...(isObject(pod.spec) && pod.spec), volumes } };
  });
}

export function inventoryOf(observed: Observed, data: readonly DataStore[], isLive: boolean): Inventory {
  const objects = data.flatMap(({ claims }) => claims.map((object) => ({ object })));
  const all: Observed = new Map([...observed, [typeId(CLAIM), { state: 'read', objects }]]);
  const referents = referentsOf(all);
  const list: Inventory['list'] = (type, namespace) => {
    if (namespace === undefined) return objectsOf(all, type).map(({ object }) => object);
    const found = referents.inNamespace(type, namespace);
    return found.state === 'read' ? found.objects : [];
  };
  const pods = [
    ...list(POD).filter(({ status }) => (textMember(status, 'phase') ?? 'Running') === 'Running'),
    ...(isLive ? [] : WORKLOAD_TYPES.flatMap((type) => list(type).flatMap(podsOf))),
  ];
  const mounts = Map.groupBy(
    pods.flatMap((pod) =>
      itemsAt(pod.spec, 'volumes').map((one) => ({
        pod,
        volume: textMember(one, 'name') ?? '',
        claim: textMember(memberAt(one, 'persistentVolumeClaim'), 'claimName') ?? '',
      })),
    ),
    ({ pod, claim }) => `${pod.metadata.namespace}/${claim}`,
  );
  return {
    isLive,
    referents,
    list,
    find: (type, namespace, name) => {
      const found = referents.find(type, namespace, name);
      return found.state === 'found' ? found.object : undefined;
    },
    pods,
    mountsOf: ({ metadata }) => mounts.get(`${metadata.namespace}/${metadata.name}`) ?? [],
  };
}
