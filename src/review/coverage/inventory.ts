import type { Chart, Inventory, Mount } from '#core/kind/backup-rules.ts';
import { type Observed, objectsIfRead, objectsOf, typeId } from '#core/model/observed.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { CLAIM, DEPLOYMENT, type ResourceType, resourceType, STATEFUL_SET } from '#core/object/resource.ts';
import { podNamesOf } from '#core/object/stateful-set.ts';
import { itemsAt, memberAt, textMember } from '#core/object/value-at.ts';
import { CRON_JOB } from './annotations.ts';
import { claimTemplatesOf, type DataStore, fromTemplate } from './data.ts';
import type { UnrenderedInput } from './unrendered.ts';

const POD = resourceType('', 'v1', 'Pod', 'pods');

/** Manifests have no pods, so the pod templates of these workloads are read instead. */
export const WORKLOAD_TYPES: readonly ResourceType[] = [
  DEPLOYMENT,
  resourceType('apps', 'v1', 'DaemonSet', 'daemonsets'),
  STATEFUL_SET,
  resourceType('batch', 'v1', 'Job', 'jobs'),
];

interface InventoryInput extends Pick<Inventory, 'isLive' | 'dataTypes'> {
  readonly observed: Observed;
  readonly data: readonly DataStore[];
  readonly charts: readonly UnrenderedInput[];
  /** Further objects, which only satisfy references. */
  readonly dependencies: readonly SourcedObject[];
}

type Pod = Pick<Mount, 'pod' | 'state'>;

/** A pod keeps the kind and name of its workload, for messages. */
export function podsOf(workload: KubeObject): readonly Pod[] {
  const { kind, spec, status } = workload;
  if (kind === POD.kind)
    return [
      {
        pod: workload,
        state: (textMember(status, 'phase') ?? 'Running') === 'Running' ? 'running' : 'notRunning',
      },
    ];
  const state = kind.endsWith('Job') ? 'job' : memberAt(spec, 'replicas') === 0 ? 'scaledDown' : 'running';
  const job = memberAt(memberAt(spec, 'jobTemplate'), 'spec');
  const pod = fromTemplate(keyOf(workload), memberAt(job ?? spec, 'template'));
  const templates = claimTemplatesOf(workload);
  if (templates.length === 0) return [{ pod, state }];
  return podNamesOf(workload).map((name) => {
    const own = templates.map(({ volume }) => ({
      name: volume,
      persistentVolumeClaim: { claimName: `${volume}-${name}` },
    }));
    const volumes = [...itemsAt(pod.spec, 'volumes'), ...own];
    return { pod: { ...pod, spec: { ...(isObject(pod.spec) && pod.spec), volumes } }, state };
  });
}

function mountsIn({ pod, state }: Pod): readonly (Mount & { readonly claim: string })[] {
  const mounted = itemsAt(pod.spec, 'containers').flatMap((one) => itemsAt(one, 'volumeMounts'));
  return itemsAt(pod.spec, 'volumes').flatMap((one) => {
    const volume = textMember(one, 'name') ?? '';
    const source = memberAt(one, 'persistentVolumeClaim');
    const claim = textMember(source, 'claimName');
    const mount = mounted.find((other) => textMember(other, 'name') === volume);
    const path = mount === undefined ? undefined : (textMember(mount, 'mountPath') ?? '');
    const subPath = textMember(mount, 'subPath') ?? '';
    const isReadOnly = [source, mount].some((part) => memberAt(part, 'readOnly') === true);
    return claim === undefined
      ? []
      : { pod, state, volume, path, subPath, isReadOnly, claim: `${pod.metadata.namespace}/${claim}` };
  });
}

/** Returns the operator name, such as `longhorn` for `longhornio/longhorn-manager:v1`. */
function programName(imageOrChart: string): string {
  return imageOrChart.replace(/^.*\/|(?:-(?:manager|controller|operator))?(?:[:@].*)?$/g, '');
}

function programFinder(pods: readonly KubeObject[], charts: readonly Chart[]): Inventory['program'] {
  const isScaledDown = ({ leaves }: Chart): boolean =>
    leaves.some(({ label, value }) => label === 'spec.values.replicaCount' && value === 0);
  const programs = Map.groupBy(
    [
      ...pods.flatMap((source) =>
        itemsAt(source.spec, 'containers').map((one) => ({ source, name: textMember(one, 'image') ?? '' })),
      ),
      ...charts.flatMap((source) =>
        isScaledDown(source) ? [] : source.programs.map((name) => ({ source, name })),
      ),
    ],
    ({ name }) => programName(name),
  );
  return (name) => (programs.get(programName(name)) ?? []).map(({ source }) => source);
}

export function inventoryOf({
  observed,
  data,
  isLive,
  dataTypes,
  charts,
  dependencies,
}: InventoryInput): Inventory {
  const claimsOf = (stores: readonly DataStore[]): KubeObject[] => stores.flatMap(({ claims }) => claims);
  const objects = claimsOf(data).map((object) => ({ object }));
  const all: Observed = new Map([...observed, [typeId(CLAIM), { state: 'read', objects }]]);
  const referents = referentsOf(all);
  const list: Inventory['list'] = (type, namespace) => {
    if (namespace === undefined) return objectsOf(all, type).map(({ object }) => object);
    return objectsIfRead(referents.inNamespace(type, namespace));
  };
  const extra = observedOf(dependencies);
  const known = new Map<string, readonly KubeObject[]>([
    [typeId(CLAIM), claimsOf(data.filter(({ mentionedBy }) => mentionedBy === undefined))],
  ]);
  const declared: Inventory['declared'] = (type) => {
    const id = typeId(type);
    const listing = observed.get(id);
    const isPartial = listing?.state === 'read' && (listing.scope ?? listing.incomplete?.size);
    if (isLive && (listing === undefined || listing.state === 'unreadable' || isPartial)) return undefined;
    return known.getOrInsertComputed(id, () =>
      [listing, extra.get(id)].flatMap(objectsIfRead).map(({ object }) => object),
    );
  };
  const types = [POD, CRON_JOB, ...(isLive ? [] : WORKLOAD_TYPES)];
  const running = (some: readonly Pod[]): KubeObject[] =>
    some.flatMap(({ pod, state }) => (state === 'running' ? pod : []));
  const own = types.flatMap((type) => list(type)).flatMap(podsOf);
  const pods = running([
    ...own,
    ...types.flatMap((type) => objectsOf(extra, type)).flatMap(({ object }) => podsOf(object)),
  ]);
  const mounts = Map.groupBy(own.flatMap(mountsIn), ({ claim }) => claim);
  const mountsOf: Inventory['mountsOf'] = ({ metadata }) =>
    mounts.get(`${metadata.namespace}/${metadata.name}`) ?? [];
  const implied = new Set(claimsOf(data.filter(({ mentionedBy, isDatabase }) => mentionedBy || isDatabase)));
  return {
    isLive,
    dataTypes,
    referents,
    list,
    find: (type, namespace, name) => {
      const found = referents.find(type, namespace, name);
      return found.state === 'found' ? found.object : undefined;
    },
    declared,
    pods,
    charts,
    program: programFinder(pods, charts),
    mountsOf,
    hasHiddenPod: (claim) =>
      !isLive &&
      (mountsOf(claim).length === 0 ||
        implied.has(claim) ||
        charts.some((one) => one.destination === claim.metadata.namespace && one.uses(keyOf(claim)))),
  };
}
