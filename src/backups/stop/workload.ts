/** The Deployments and StatefulSets that a restore stops: their replicas, their pods, and the commands that scale them. */

import { type Application, referenceText } from '#backups/api/reference.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { DEPLOYMENT, groupOf, type ResourceType, STATEFUL_SET } from '#core/object/resource.ts';
import { memberAt, textAt, textMembers, valueAt } from '#core/object/value-at.ts';
import { shell } from '#core/text/shell-quote.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';

export const WORKLOAD_TYPES: readonly ResourceType[] = [DEPLOYMENT, STATEFUL_SET];

/** Undefined for an application that `restore` does not scale. */
export function workloadTypeOf({ apiGroup, kind }: Application): ResourceType | undefined {
  return WORKLOAD_TYPES.find((type) => type.group === apiGroup && type.kind === kind);
}

export function asApplication({ apiVersion, kind, metadata }: KubeObject): Application {
  return { apiGroup: groupOf(apiVersion), kind, name: metadata.name };
}

export const workloadText = (workload: KubeObject): string => referenceText(asApplication(workload));

export const replicasOf = ({ spec }: KubeObject): number => Number(memberAt(spec, 'replicas') ?? 1);

export function scaleCommand(
  { kind, metadata: { name, namespace = '' } }: KubeObject,
  replicas: number,
): string {
  return shell`kubectl scale ${kind.toLowerCase()}/${name} -n ${namespace} --replicas=${String(replicas)}`;
}

/** Why a running workload must not be scaled down, and what to change first. */
export function whyNotScalable(workload: KubeObject): string | undefined {
  if (textAt(workload.spec, 'persistentVolumeClaimRetentionPolicy', 'whenScaled') !== 'Delete')
    return undefined;
  return `scaling ${workloadText(workload)} down would delete its claims; first set its spec.persistentVolumeClaimRetentionPolicy.whenScaled to Retain`;
}

/** How a person stops a running workload for a restore. */
export function stopAdvice(workload: KubeObject): string {
  return (
    whyNotScalable(workload) ??
    `stop it with ${scaleCommand(workload, 0)}, and after the restore, start it with ${scaleCommand(workload, replicasOf(workload))}`
  );
}

/** The labels that a controller adds to its pods. Their values belong to one workload. */
export const CONTROLLER_LABELS: readonly string[] = [
  'statefulset.kubernetes.io/pod-name',
  'batch.kubernetes.io/job-name',
  'pod-template-hash',
  'controller-revision-hash',
];

export function templateLabels({ spec }: KubeObject): Readonly<Record<string, string>> {
  return textMembers(valueAt(spec, ['template', 'metadata', 'labels']));
}

/** A selector alone does not decide this, because it often matches the pods of the application's database too. */
export function isPodOf(workload: KubeObject, pod: KubeObject): boolean {
  const { labels = {} } = pod.metadata;
  if (!readLabelSelector(memberAt(workload.spec, 'selector'), []).matches(labels)) return false;
  const owner = controllerOf(pod);
  if (owner === undefined) {
    const own = templateLabels(workload);
    return Object.entries(labels).every(
      ([key, value]) => own[key] === value || CONTROLLER_LABELS.includes(key),
    );
  }
  const { name } = workload.metadata;
  // A ReplicaSet has the name of its Deployment, and a hash.
  if (
    owner.kind === 'ReplicaSet' &&
    workload.kind !== STATEFUL_SET.kind &&
    owner.name.replace(/-[^-]*$/, '') === name
  )
    return true;
  return owner.kind === workload.kind && owner.name === name;
}

/** The field managers that have set `spec.replicas`. Undefined if the object does not record its managers. */
export function replicaManagers({
  metadata: { managedFields = [] },
}: KubeObject): readonly string[] | undefined {
  if (!managedFields.some(({ fieldsV1 }) => fieldsV1)) return undefined;
  return managedFields
    .filter(({ fieldsV1 }) => valueAt(fieldsV1, ['f:spec', 'f:replicas']) !== undefined)
    .map(({ manager = '' }) => manager);
}

const TOOLS: readonly (readonly [manager: RegExp, name: string])[] = [
  [/^(kustomize|helm)-controller$/, 'Flux'],
  [/^argocd/, 'Argo CD'],
  [/^keda/, 'KEDA'],
  [/^kube-controller-manager$/, 'a HorizontalPodAutoscaler'],
];

/** Names the tool or the operator that has last scaled a workload. */
export function scalerOf(workload: KubeObject): string {
  const [manager] = replicaManagers(workload) ?? [];
  const tool = TOOLS.find(([pattern]) => pattern.test(manager ?? ''))?.[1];
  const owner = controllerOf(workload);
  if (tool === undefined && owner !== undefined && !manager?.startsWith('kubectl'))
    return `the operator of ${owner.kind} ${owner.name}`;
  return tool ?? (manager ? `the client ${manager}` : 'another client');
}
