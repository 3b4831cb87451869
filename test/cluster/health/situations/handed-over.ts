import { cronJob, end, keepRunning, quota, type Run, runOf, slotJob } from '#test/cluster/health/cron-job.ts';
import { DONE, OOM_KILLED, waiting } from '#test/cluster/health/kubelet.ts';
import type { Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, live, MINUTE, NOT_STARTED } from '#test/cluster/health/situation.ts';
import { tick } from '#test/cluster/health/tick.ts';

function handedOver(site: Site, more: object = {}): Promise<void> {
  const annotations = { 'minutehand.dev/scheduler': 'minutehand', ...more };
  return cronJob(site, { metadata: { annotations }, spec: { suspend: true } });
}

async function ticked(site: Site): Promise<Run> {
  await handedOver(site);
  await tick(site, 10);
  return runOf(site, await slotJob(site));
}

export const HANDED_OVER = live([
  {
    title: 'the container runs out of memory',
    source: 'huggingface/dataset-viewer#2855',
    plant: async (site) => end(site, await ticked(site), { work: OOM_KILLED }),
    after: HOUR,
    cause: ['OOMKilled'],
  },
  {
    title: 'the name of the image is invalid',
    source: 'kubernetes/kubernetes#58384',
    plant: async (site) =>
      keepRunning(site, await ticked(site), {
        work: waiting('InvalidImageName', 'invalid reference format'),
      }),
    after: 15 * MINUTE,
    cause: ['InvalidImageName'],
  },
  {
    title: 'a quota rejects the Job of every tick',
    source: 'kubesphere/kubesphere#970',
    plant: async (site) => {
      await handedOver(site);
      await quota(site, { 'count/jobs.batch': '0' });
      for (const at of [10, 14 * MINUTE]) await tick(site, at, 3);
    },
    after: 15 * MINUTE,
    cause: ['exceeded quota'],
  },
  {
    title: 'no tick runs, so the CronJob only looks suspended',
    source: 'model-written',
    plant: handedOver,
    after: HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'the run succeeded, but Minutehand is not installed',
    source: 'model-written',
    plant: async (site) => end(site, await ticked(site), { work: DONE }),
    after: HOUR,
    isDoubt: true,
    cause: ['is not installed'],
  },
  {
    title: 'the run succeeded, and the ticks run outside the cluster',
    source: 'model-written',
    config: {},
    plant: async (site) => end(site, await ticked(site), { work: DONE }),
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the CronJob is paused',
    source: 'model-written',
    plant: (site) => handedOver(site, { 'minutehand.dev/suspend': 'true' }),
    after: 3 * DAY,
    expected: 'no alarm',
  },
]);
