/** Recognizes a Job that does no work, because its pod has not started. */

import { createdAt } from '#core/decide/stuck-run.ts';
import type { OrderInput } from '#core/kind/driver.ts';
import { isConditionTrue } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { hasRunningContainer, isJobStalled } from '#kubernetes/api/job-trouble.ts';
import { isLivePod, podCause } from '#kubernetes/pods/pod-cause.ts';
import { readJobPods } from './job-cause.ts';
import { isTerminating } from './job-state.ts';
import { terminationsOf } from './pod-reports.ts';

/** A dump runs in an init container, so a working pod is Pending too. */
function isUnstarted(pod: KubeObject): boolean {
  if (textMember(pod.status, 'phase') !== 'Pending') return false;
  const hasBegun = hasRunningContainer(pod) || terminationsOf(pod).length > 0;
  return !hasBegun || podCause(pod)?.state === 'blocked';
}

/** Since when the Job has been waiting for a pod to start. Undefined if it is not waiting, or its pods were not read. */
export function waitingSince(job: KubeObject, { live, now }: OrderInput): Instant | undefined {
  const isEnding = isTerminating(job) || isConditionTrue(job.status, 'FailureTarget');
  if (isEnding || !isJobStalled(job, now)) return undefined;
  const pods = readJobPods(job, live);
  if (pods === undefined) return undefined;
  const startTime = timeOf(readTime(job.status, 'startTime'));
  // A quota or an admission rule rejects the pod.
  if (pods.length === 0 && !memberAt(job.status, 'active')) return startTime;
  const pod = pods.findLast(isLivePod);
  return pod && isUnstarted(pod) ? (createdAt(pod) ?? startTime) : undefined;
}
