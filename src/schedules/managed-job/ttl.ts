import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import type { JobSpec } from './job-spec.ts';
import { conditionOfType, hasJobCondition } from './pass.ts';
import { ceilingInstant } from './pods/pod.ts';
import { type JobStatus, readJobStatus } from './status/job-status.ts';

export function isFinished(status: JobStatus): boolean {
  return hasJobCondition(status, 'Complete') || hasJobCondition(status, 'Failed');
}

export function hasEnded(job: KubeObject): boolean {
  return isFinished(readJobStatus(job, []));
}

/** Returns the seconds until the Job's TTL expires (0 or less if expired), or undefined without a TTL. */
export function secondsToLive(
  { ttlSecondsAfterFinished }: JobSpec,
  status: JobStatus,
  now: Instant,
): number | undefined {
  if (ttlSecondsAfterFinished === undefined || !isFinished(status)) return undefined;
  const terminal = hasJobCondition(status, 'Complete') ? 'Complete' : 'Failed';
  const finished = ceilingInstant(textMember(conditionOfType(status, terminal), 'lastTransitionTime'));
  return finished === undefined ? undefined : finished + ttlSecondsAfterFinished - now;
}
