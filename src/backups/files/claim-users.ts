/** Finds the pods that use a claim. A restore under one of them would lose what it writes afterwards, without an error. */

import { replicasOf, stopAdvice } from '#backups/stop/workload.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, textAt, textMember } from '#core/object/value-at.ts';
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

/** Why files cannot be restored to the claim of a workload that has replicas, and how to change that. */
export function whyRunning(application: KubeObject): string | undefined {
  if (replicasOf(application) === 0) return undefined;
  const subject = `${application.kind} ${application.metadata.name}`;
  return `${subject} must not run while its files are restored; ${stopAdvice(application)}`;
}

/** Names the pods that hold up a restore to their claim. Undefined if there are none. */
export function mountedText(claim: string, pods: readonly KubeObject[]): string | undefined {
  const [first] = pods;
  if (first === undefined) return undefined;
  const names = pods.map(({ metadata }) => metadata.name);
  const wait = shell`kubectl wait --for=delete pod/${first.metadata.name} -n ${first.metadata.namespace} --timeout=5m`;
  return `the claim ${claim} is still mounted by the ${names.length === 1 ? 'pod' : 'pods'} ${listed(names, 5)}; stop what still runs, and wait with ${wait}`;
}

/**
 * Why files cannot be restored to a claim now, and how to change that.
 * @param pods all of the namespace
 */
export function whyInUse(
  application: KubeObject,
  claim: string,
  pods: readonly KubeObject[],
): string | undefined {
  const users = otherLivePods(pods).filter((pod) => mountsClaim(pod, claim));
  return whyRunning(application) ?? mountedText(claim, users);
}
