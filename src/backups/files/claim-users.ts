/** Finds the pods that use a claim. A restore under one of them would lose what it writes afterwards, without an error. */

import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt, textMember } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';

/** The pods that are neither finished nor Minutehand's own, by name. */
export function otherLivePods(pods: readonly KubeObject[]): readonly KubeObject[] {
  return pods
    .filter(({ metadata }) => metadata.labels?.[MODE_LABEL] === undefined)
    .filter(({ status }) => !['Succeeded', 'Failed'].includes(textMember(status, 'phase') ?? ''))
    .sort((a, b) => compareText(a.metadata.name, b.metadata.name));
}

export function mountsClaim({ spec }: KubeObject, claim: string): boolean {
  return itemsAt(spec, 'volumes').some((one) => textAt(one, 'persistentVolumeClaim', 'claimName') === claim);
}

/** The command that sets the replicas of a workload. */
function scaleCommand({ kind, metadata: { name, namespace = '' } }: KubeObject, replicas: number): string {
  return shell`kubectl scale ${kind.toLowerCase()}/${name} -n ${namespace} --replicas=${String(replicas)}`;
}

const replicasOf = ({ spec }: KubeObject): number => Number(memberAt(spec, 'replicas') ?? 1);

/**
 * Why files cannot be restored to a claim now, and how to change that.
 * @param pods all of the namespace
 */
export function whyInUse(
  application: KubeObject,
  claim: string,
  pods: readonly KubeObject[],
): string | undefined {
  const replicas = replicasOf(application);
  const subject = `${application.kind} ${application.metadata.name}`;
  if (replicas > 0)
    return `${subject} must not run while its files are restored; stop it with ${scaleCommand(application, 0)}, and after the restore, start it with ${scaleCommand(application, replicas)}`;
  const names = otherLivePods(pods)
    .filter((pod) => mountsClaim(pod, claim))
    .map(({ metadata }) => metadata.name);
  if (names.length === 0) return undefined;
  const wait = shell`kubectl wait --for=delete pod/${names[0] ?? ''} -n ${application.metadata.namespace ?? ''} --timeout=5m`;
  return `the claim ${claim} is still mounted by the ${names.length === 1 ? 'pod' : 'pods'} ${listed(names, 5)}; stop what still runs, and wait with ${wait}`;
}
