/** Tells from the pods of an unfinished or cancelled restore whether it can have changed any data. */

import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, textAt, textMember, valueAt } from '#core/object/value-at.ts';
import { readPodReport } from '#kubernetes/pods/pod-report.ts';

const phaseOf = ({ status }: KubeObject): string => textMember(status, 'phase') ?? 'Pending';

/** The container `download` writes only to the pod's work volume. */
function workingContainers({ status }: KubeObject): readonly Json[] {
  const all = [...itemsAt(status, 'initContainerStatuses'), ...itemsAt(status, 'containerStatuses')];
  return all.filter((one) => textMember(one, 'name') !== 'download');
}

function hasBegun(pod: KubeObject): boolean {
  const hasStarted = (one: Json): boolean =>
    valueAt(one, ['state', 'running']) !== undefined || valueAt(one, ['state', 'terminated']) !== undefined;
  return ['Running', 'Succeeded'].includes(phaseOf(pod)) || workingContainers(pod).some(hasStarted);
}

export function isChangingData(pod: KubeObject): boolean {
  return hasBegun(pod) && !['Succeeded', 'Failed'].includes(phaseOf(pod));
}

/**
 * Whether the restore still waits for a pod to begin, so that deleting it interrupts nothing.
 * @param seen the latest state of each pod that the restore has had
 */
export function isAwaitingPod(pods: readonly KubeObject[], seen: readonly KubeObject[]): boolean {
  if (pods.some(isChangingData)) return false;
  return seen.length === 0 || pods.some((pod) => phaseOf(pod) === 'Pending');
}

/** Whether none of these pods has begun, or each has put the old data back. */
export function haveChangedNothing(seen: readonly KubeObject[]): boolean {
  return seen.filter(hasBegun).every((pod) => {
    const messages = workingContainers(pod).map((one) => textAt(one, 'state', 'terminated', 'message') ?? '');
    const outcomes = messages.flatMap((one) => readPodReport(one).outcomes);
    return outcomes.length > 0 && outcomes.every((one) => one === 'unchanged');
  });
}
