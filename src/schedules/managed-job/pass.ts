import { conditionOf, isConditionTrue } from '#core/object/condition.ts';
import { compareText } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import type { Instant } from '#core/time/instant.ts';
import type { JobSpec } from './job-spec.ts';
import { type Backoff, readBackoff } from './pods/backoff.ts';
import { isPodFinished, type Pod, readPod } from './pods/pod.ts';
import { BACKOFF_ANNOTATION } from './resources.ts';
import type { JobStatus } from './status/job-status.ts';

/** A Job with its pods grouped by state. */
export interface JobPass {
  readonly job: KubeObject;
  readonly spec: JobSpec;
  readonly status: JobStatus;
  readonly now: Instant;
  /** The Job is being deleted: nothing is created, deleted or suspended. */
  readonly deleting: boolean;
  /** Sorted by name for deterministic results. */
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly terminating: readonly Pod[];
  readonly uncountedSucceeded: ReadonlySet<string>;
  readonly uncountedFailed: ReadonlySet<string>;
  readonly backoff: Backoff;
  /** The Job has the SuccessCriteriaMet condition. */
  readonly isMet: boolean;
}

/** Selects pods by controller reference, not by label. */
export function ownPods(job: KubeObject, pods: readonly KubeObject[]): readonly Pod[] {
  return pods
    .filter((pod) => isControlledBy(pod, job.metadata.uid))
    .map(readPod)
    .sort((a, b) => compareText(a.name, b.name));
}

export function newJobPass(
  { job, now, spec, status }: Pick<JobPass, 'job' | 'now' | 'spec' | 'status'>,
  pods: readonly KubeObject[],
): JobPass {
  const own = ownPods(job, pods);
  const unfinished = own.filter((pod) => !isPodFinished(pod));
  return {
    job,
    spec,
    status,
    now,
    deleting: job.metadata.deletionTimestamp !== undefined,
    pods: own,
    active: unfinished.filter(({ deleting }) => !deleting),
    terminating: unfinished.filter(({ deleting }) => deleting),
    uncountedSucceeded: new Set(status.uncounted.succeeded),
    uncountedFailed: new Set(status.uncounted.failed),
    backoff: readBackoff(job.metadata.annotations?.[BACKOFF_ANNOTATION]),
    isMet: hasJobCondition(status, 'SuccessCriteriaMet'),
  };
}

/**
 * Whether the pod counts as failed. A pod that is terminating after SuccessCriteriaMet does not: an earlier
 * tick deleted it because the Job succeeded.
 */
export function isFailedPod({ spec, isMet }: JobPass, { phase, deleting }: Pod): boolean {
  if (isMet && deleting) return false;
  return phase === 'Failed' || (!spec.replacesFailedOnly && deleting && phase !== 'Succeeded');
}

/** In an Indexed Job, only pods with an index below `completions` count. */
export function isCountablePod({ spec }: JobPass, { index }: Pod): boolean {
  return !spec.indexed || (index !== undefined && index < (spec.completions ?? 0));
}

/** Whether the pod is neither counted nor listed in uncountedTerminatedPods. */
export function isNew({ uncountedSucceeded, uncountedFailed }: JobPass, { tracked, uid }: Pod): boolean {
  return tracked && !uncountedSucceeded.has(uid) && !uncountedFailed.has(uid);
}

export function conditionOfType({ conditions }: JobStatus, type: string): JsonObject | undefined {
  return conditionOf({ conditions }, type);
}

export function hasJobCondition({ conditions }: JobStatus, type: string): boolean {
  return isConditionTrue({ conditions }, type);
}
