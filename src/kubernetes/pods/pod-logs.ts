/**
 * Finds the logs that the pods of a Job have, from the pods' status. An attempt is one start of a container, and each
 * restart begins a new one with its own log.
 */

import type { ContainerLog } from '#core/model/container-log.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textMember } from '#core/object/value-at.ts';

const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index';

/** The latest attempt of a container that has started. */
export interface AttemptLog extends ContainerLog {
  readonly restarts: number;
  readonly isRunning: boolean;
}

/** In the order in which they start. */
export function containerNames(podSpec: KubeObject['spec']): readonly string[] {
  const containers = ['initContainers', 'containers'].flatMap((list) => itemsAt(podSpec, list));
  return containers.flatMap((one) => textMember(one, 'name') ?? []);
}

/** The log of each container of the pod that has started, in the order in which they start. */
export function attemptLogs({ metadata, spec, status }: KubeObject): readonly AttemptLog[] {
  const { namespace = '', name: pod } = metadata;
  const statuses = ['initContainerStatuses', 'containerStatuses'].flatMap((list) => itemsAt(status, list));
  return containerNames(spec).flatMap((container) => {
    const containerStatus = statuses.find((one) => textMember(one, 'name') === container);
    const state = memberAt(containerStatus, 'state');
    const isRunning = memberAt(state, 'running') !== undefined;
    const isWaiting = !isRunning && memberAt(state, 'terminated') === undefined;
    const hasEarlierAttempt = memberAt(memberAt(containerStatus, 'lastState'), 'terminated') !== undefined;
    // A waiting container, as in CrashLoopBackOff, has only the log of its previous attempt, if it had one.
    if (isWaiting && !hasEarlierAttempt) return [];
    const restarts = Number(memberAt(containerStatus, 'restartCount') ?? 0);
    return { namespace, pod, container, isPrevious: isWaiting, restarts, isRunning };
  });
}

export function oldestFirst(objects: readonly KubeObject[]): readonly KubeObject[] {
  const sortKey = ({ metadata }: KubeObject): string =>
    `${metadata.creationTimestamp ?? ''} ${metadata.name}`;
  return objects.toSorted((a, b) => compareText(sortKey(a), sortKey(b)));
}

function completionIndexOf({ metadata }: KubeObject): string | undefined {
  return metadata.annotations?.[COMPLETION_INDEX];
}

/**
 * Returns the failed pods whose retry has a log of its own.
 * @param pods oldest first
 */
export function retriedPods(pods: readonly KubeObject[]): readonly KubeObject[] {
  const started = pods.filter((pod) => attemptLogs(pod).length > 0);
  // In an Indexed Job, a retry has the index of the pod that it replaces. In other Jobs, all pods share one entry.
  const latestByIndex = new Map(started.map((pod) => [completionIndexOf(pod), pod]));
  const createdAt = (pod: KubeObject | undefined): string => pod?.metadata.creationTimestamp ?? '';
  // A retry is created strictly later. Pods that were created in the same second ran in parallel.
  const isRetried = (pod: KubeObject): boolean =>
    createdAt(latestByIndex.get(completionIndexOf(pod))) > createdAt(pod);
  return started.filter((pod) => textMember(pod.status, 'phase') === 'Failed' && isRetried(pod));
}
