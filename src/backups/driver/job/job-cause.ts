import { CAUSE_ANNOTATION } from '#backups/api/annotations.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { annotation } from '#backups/driver/recovery/record.ts';
import type { LabelledReference, Live, OrderInput, OrderStep } from '#core/kind/driver.ts';
import { conditionOf, isConditionTrue } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import {
  diagnoseJob,
  hasRunningContainer,
  isJobStalled,
  warningEventReads,
} from '#kubernetes/api/job-trouble.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { DEADLINE_ADVICE } from '#kubernetes/pods/limit-causes.ts';
import { joinLogs, parseCause, splitLogs } from '#kubernetes/pods/parse-cause.ts';
import { podCauseText } from '#kubernetes/pods/pod-cause.ts';
import { causeKey } from '#kubernetes/pods/same-cause.ts';
import { isTerminating } from './job-state.ts';
import { failureOf, ownPods, podsOf } from './pod-reports.ts';
import { hasWorkClaim, releaseClaimSteps } from './work-volume.ts';

export function podsOfJob({ metadata: { name, namespace = '' } }: KubeObject): LabelledReference {
  return podsOf({ namespace, jobName: name });
}

/** Undefined if the pods were not read. */
export function readJobPods(job: KubeObject, live: Live): readonly KubeObject[] | undefined {
  const read = live.labelled(podsOfJob(job));
  return read.state === 'read' ? ownPods(read.objects, job) : undefined;
}

/** Returns the reads needed to diagnose a failed or stalled Job: first its pods, then possibly events. */
export function causeReads(job: KubeObject, now: Instant, live: Live): readonly LabelledReference[] {
  if (jobPhase(job) !== 'failed' && !isJobStalled(job, now)) return [];
  const pods = readJobPods(job, live);
  return pods === undefined ? [podsOfJob(job)] : warningEventReads(job, pods);
}

/**
 * Returns the cause to store for an unfinished Job. The stored one is kept until a pod runs or another cause
 * appears.
 */
export function currentCause(
  job: KubeObject,
  stored: string | undefined,
  { live, now }: OrderInput,
): string | undefined {
  // Keep the stored cause while the pods are being deleted, because their status no longer shows it.
  if (stored && (isTerminating(job) || isConditionTrue(job.status, 'FailureTarget'))) return stored;
  if (!isJobStalled(job, now)) return undefined;
  const pods = readJobPods(job, live);
  if (pods === undefined) return stored;
  const cause = diagnoseJob(job, pods, live);
  if (cause === undefined) return pods.some(hasRunningContainer) ? undefined : stored;
  return stored && causeKey(parseCause(stored)) === causeKey(cause.cause) ? stored : podCauseText(cause);
}

/** Describes a failed Job. If its pods are gone, it uses the stored cause and events. */
export function failureCause(job: KubeObject, stored: string | undefined, live: Live): string {
  const pods = readJobPods(job, live) ?? [];
  const known = stored ?? (pods.length === 0 ? causeText(diagnoseJob(job, pods, live)?.cause) : undefined);
  const { text, ...log } = splitLogs(failureOf(pods, job, known));
  // More time does not help a pod that could not start.
  const wasTooSlow = known === undefined && conditionOf(job.status, 'Failed')?.reason === 'DeadlineExceeded';
  const cause = wasTooSlow ? `${text}; ${DEADLINE_ADVICE}` : text;
  // The log is deleted with the claim.
  return hasWorkClaim(job) ? cause : joinLogs({ ...log, text: cause });
}

/** A failed Job whose pods could not be read stays for now, because only they have the cause. */
export function releaseFailedClaimSteps(job: KubeObject, live: Live): readonly OrderStep[] {
  return readJobPods(job, live) === undefined ? [] : releaseClaimSteps(job);
}

/**
 * Returns the cause stored on a Backup for this verify or delete Job. The uid prefix excludes the cause of an
 * earlier Job.
 */
export function causeOnBackup({ metadata }: KubeObject, job: KubeObject): string | undefined {
  const [prefix, text] = [`${job.metadata.uid} `, metadata.annotations?.[CAUSE_ANNOTATION]];
  return text?.startsWith(prefix) ? text.slice(prefix.length) : undefined;
}

/**
 * Tracks an unfinished Job of a Backup. The cause is stored in an annotation, because the Backup has no condition
 * for it.
 */
export function trackArtifactJob(
  backup: KubeObject,
  job: KubeObject,
  input: OrderInput,
): { readonly cause: string | undefined; readonly steps: readonly OrderStep[] } {
  const stored = causeOnBackup(backup, job);
  const cause = currentCause(job, stored, input);
  const change = annotation(BACKUP, backup, CAUSE_ANNOTATION, cause ? `${job.metadata.uid} ${cause}` : null);
  return { cause, steps: cause === stored ? [] : [{ verb: 'annotate', change, optional: true }] };
}
