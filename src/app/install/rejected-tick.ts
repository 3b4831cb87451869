/**
 * Finds out whether a policy or a quota has rejected a tick's Job, while `install` waits for a tick. There is no Job
 * to inspect then, only a FailedCreate event about the CronJob.
 */

import { listWarnings } from '#app/health/status/read-health.ts';
import { CRON_JOB } from '#app/session/load/cluster-installation.ts';
import { objectsIn } from '#app/session/load/list.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { keyIn } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { eventTime, warningsAbout } from '#kubernetes/pods/pod-cause.ts';
import { RELEASE } from './helm.ts';

/**
 * Returns the event of the latest rejection, unless it is outdated. A rejection at 10:00 is outdated if a Job was
 * created at 10:01, or if the CronJob itself was created again.
 * @param jobs the existing Jobs of the ticks
 */
export async function readRejection(
  store: OpenedStore,
  jobs: readonly KubeObject[],
): Promise<KubeObject | undefined> {
  const events = objectsIn(await listWarnings({ store }, RELEASE));
  // The latest comes first.
  const warnings = warningsAbout(events, (name, kind) => kind === CRON_JOB.kind && name === RELEASE);
  const rejection = warnings.find(({ reason }) => reason === 'FailedCreate');
  if (rejection === undefined) return undefined;
  const cronJob = await store.get(CRON_JOB, keyIn(CRON_JOB, RELEASE, RELEASE));
  const existing = cronJob.state === 'found' ? [cronJob.object, ...jobs] : jobs;
  const rejectedAt = eventTime(rejection);
  if (rejectedAt === undefined) return rejection;
  const creationTimes = existing.flatMap((one) => createdAt(one) ?? []);
  const isOutdated = creationTimes.some((time) => time > rejectedAt);
  return isOutdated ? undefined : rejection;
}
