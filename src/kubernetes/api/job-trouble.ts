import type { LabelledReference, Live } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import { isConditionTrue } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { WARNING_EVENT } from '#core/object/resource.ts';
import { readTime, readTimeValue, timeOf } from '#core/object/time-field.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { isLivePod, jobCause, type PodCause } from '#kubernetes/pods/pod-cause.ts';
import { jobPhase } from './job-phase.ts';

/** Seconds in which a pod normally starts. */
const START = 30;

/** Whether an unfinished Job should have a ready pod by now, and has none. */
export function isJobStalled(job: KubeObject, now: Instant): boolean {
  const { status, metadata } = job;
  const since = timeOf(readTime(status, 'startTime')) ?? timeOf(readTimeValue(metadata.creationTimestamp));
  return (
    jobPhase(job) === 'running' &&
    !['Suspended', 'SuccessCriteriaMet'].some((type) => isConditionTrue(status, type)) &&
    !memberAt(status, 'ready') &&
    now - (since ?? now) >= START
  );
}

export function hasRunningContainer(pod: KubeObject): boolean {
  return (
    isLivePod(pod) &&
    ['initContainerStatuses', 'containerStatuses']
      .flatMap((list) => memberAt(pod.status, list) ?? [])
      .some((container) => memberAt(memberAt(container, 'state'), 'running'))
  );
}

/** Requests Warning events, but only if no pod of the Job is running or shows a cause. */
export function warningEventReads(
  { metadata }: KubeObject,
  pods: readonly KubeObject[],
): readonly LabelledReference[] {
  if (pods.some(hasRunningContainer) || jobCause(metadata.name, pods, []) !== undefined) return [];
  return [{ type: WARNING_EVENT, namespace: metadata.namespace ?? '', labels: {} }];
}

/**
 * Diagnoses a Job from its pods and Warning events.
 * @param pods the pods that the Job owns
 */
export function diagnoseJob(job: KubeObject, pods: readonly KubeObject[], live: Live): PodCause | undefined {
  const { name, creationTimestamp = '' } = job.metadata;
  const events = warningEventReads(job, pods)
    .map(live.labelled)
    .flatMap(objectsIfRead)
    // Older events are about an earlier Job of this name.
    .filter(({ metadata }) => (metadata.creationTimestamp ?? creationTimestamp) >= creationTimestamp);
  return jobCause(name, pods, events);
}
