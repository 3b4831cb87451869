/** Finds the error of the last attempt of a Job that is trying again. */

import { startOfWork } from '#core/decide/stuck-run.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, valueAt } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import { isLivePod, jobCause } from '#kubernetes/pods/pod-cause.ts';
import { type CauseAndLogs, logTailOf, podsOfRun } from './causes.ts';
import type { HealthContext } from './health.ts';
import type { RunSeries } from './run-series.ts';

/** A health check drops the templates of Jobs, so the policy comes from the schedule. */
const RESTART_POLICY = ['jobTemplate', 'spec', 'template', 'spec', 'restartPolicy'];
/** Most Jobs end sooner, so their pods are not read. */
const MIN_AGE_SECONDS = 60;

/** Whether a failed container is restarted in its pod, instead of getting a new pod. */
export function restartsInPlace(schedule: KubeObject): boolean {
  return valueAt(schedule.spec, RESTART_POLICY) === 'OnFailure';
}

/** The Job's status counts failed pods. Only the pod itself shows that a container was restarted. */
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
  const ended = pods.filter((pod) => !isLivePod(pod));
  return ended.length > 0 ? ended : pods;
}

export function explainRetry(series: RunSeries, run: Run, context: HealthContext): CauseAndLogs | undefined {
  const { kind, metadata } = run.object;
  if (kind !== 'Job') return undefined;
  const attempt = jobCause(metadata.name, podsWithAttempts(series, run, context), []);
  if (attempt?.state !== 'failed') return undefined;
  const cause = `an earlier attempt failed: ${attempt.text}`;
  return { cause, logs: attempt.logs, logTail: logTailOf(attempt, run, context.evidence) };
}
