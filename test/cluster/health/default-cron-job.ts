/** CronJobs that leave retries, concurrency and history limits at Kubernetes' defaults, and fail for several nights. */

import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { type CronJobOptions, cronJob, slotJob, storeJob, untilEnded, untilJobsLeft } from './cron-job.ts';
import { isFinished, type Job, nextPod, type Pod, redateJob } from './kubelet.ts';
import type { Site } from './site.ts';
import { DAY, MINUTE } from './situation.ts';

/** The first try, and the default `backoffLimit` of 6. */
const TRIES = 7;
const KEPT_SUCCESSES = 3;

/** Plays the kubelet for the Job of the slot at this offset. */
export type Night = (site: Site, job: Job, offset: number) => Promise<unknown>;

/** Ends each pod that the Job controller creates. The pods are backdated, so that it retries without a delay. */
export function everyTry(end: (site: Site, pod: Pod) => Promise<unknown>): Night {
  return async (site, job, offset) => {
    for (let attempt = 0; attempt < TRIES; attempt++) {
      await end(site, await nextPod(site, job, offset + attempt * MINUTE));
    }
    await untilEnded(site, job);
  };
}

/** Leaves the Job unfinished, with its first pod in some state. */
export function firstTry(block: (site: Site, pod: Pod) => Promise<unknown>): Night {
  return async (site, job, offset) => block(site, await nextPod(site, job, offset));
}

async function playEarlierNights(site: Site, offsets: readonly number[], night: Night): Promise<void> {
  const jobs = await Promise.all(offsets.map((offset) => storeJob(site, offset, {})));
  const active = jobs.map(({ metadata: { name, uid } }) => {
    return { apiVersion: 'batch/v1', kind: 'Job', namespace: site.namespace, name, uid };
  });
  await site.patch(CRON_JOB, site.name, { status: { active } }, 'kube-controller-manager', 'status');
  await Promise.all(jobs.map((job, index) => night(site, job, offsets[index])));
}

/**
 * Creates a nightly CronJob with three successes and then some bad nights. The CronJob controller starts the last of
 * them, which is the site's slot, and prunes the Jobs. The Job controller runs them all.
 */
export async function badNights(site: Site, count: number, night: Night, options: CronJobOptions = {}) {
  const earlier = Array.from({ length: count - 1 }, (_, index) => (index + 1 - count) * DAY);
  await cronJob(site, {
    ...options,
    spec: { timeZone: undefined },
    job: { backoffLimit: undefined, ...options.job },
    successes: [-2, -1, 0].map((index) => (index - count) * DAY),
    lastSlot: -DAY,
    before: () => playEarlierNights(site, earlier, night),
  });
  const last = await slotJob(site);
  await night(site, last, 0);
  const hasEnded = isFinished(await site.get<Job>(JOB, last.metadata.name));
  await redateJob(site, last, 0, TRIES * MINUTE);
  await untilJobsLeft(site, KEPT_SUCCESSES + (hasEnded ? 1 : count));
}
