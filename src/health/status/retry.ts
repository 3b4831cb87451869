/**
 * Finds the error of the last attempt of a Job that is trying again. The health checks and the run history use it to
 * explain an unfinished run, which would otherwise only look slow.
 */

import { startOfWork } from '#core/decide/stuck-run.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, valueAt } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import { withLead } from '#kubernetes/pods/cause.ts';
import { isLivePod, jobCause } from '#kubernetes/pods/pod-cause.ts';
import { type CauseAndLogs, logTailOf, podsOfRun } from './causes.ts';
import type { HealthContext } from './health.ts';
import type { RunSeries } from './run-series.ts';

/** The path of the policy in a CronJob's spec. The Job has it too, but Jobs are read without their pod templates. */
const RESTART_POLICY = ['jobTemplate', 'spec', 'template', 'spec', 'restartPolicy'];
/** The age from which a Job is checked for restarts. Most Jobs end sooner, which saves reading their pods. */
const MIN_AGE_SECONDS = 60;

/** Whether a failed container is restarted in its pod, instead of getting a new pod. */
export function restartsInPlace(schedule: KubeObject): boolean {
  return valueAt(schedule.spec, RESTART_POLICY) === 'OnFailure';
}

/**
 * The pods that may show a failed attempt. With `restartPolicy: Never`, that is an ended pod, which the Job's status
 * counts. With `OnFailure`, it is a restart inside the live pod, which only the pod shows.
 */
function podsWithAttempts(
  series: RunSeries,
  run: Run,
  { now, evidence }: HealthContext,
): readonly KubeObject[] {
  const hasFailedPod = Boolean(memberAt(run.object.status, 'failed'));
  const startedAt = startOfWork(run);
  const isOldEnough = startedAt !== undefined && now - startedAt >= MIN_AGE_SECONDS;
  const mayHaveRestarted = restartsInPlace(series.object) && isOldEnough;
  if (!hasFailedPod && !mayHaveRestarted) return [];
  const pods = podsOfRun(series, run, evidence) ?? [];
  // `jobCause` would prefer the live pod, which is the present attempt. So leave that out if a pod has ended.
  const ended = pods.filter((pod) => !isLivePod(pod));
  return ended.length > 0 ? ended : pods;
}

export function explainRetry(series: RunSeries, run: Run, context: HealthContext): CauseAndLogs | undefined {
  const { kind, metadata } = run.object;
  if (kind !== 'Job') return undefined;
  const noEvents: readonly KubeObject[] = [];
  const attempt = jobCause(metadata.name, podsWithAttempts(series, run, context), noEvents);
  if (attempt?.state !== 'failed') return undefined;
  const cause = withLead('an earlier attempt failed: ', attempt.cause);
  return { cause, logs: attempt.logs, logTail: logTailOf(attempt, run, context.evidence) };
}
