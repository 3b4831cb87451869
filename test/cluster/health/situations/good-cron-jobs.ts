import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import {
  container,
  cronJob,
  earlierFailure,
  end,
  finished,
  keepRunning,
  quota,
  type Run,
  runOf,
  slotJob,
  started,
  unfinished,
  untilCronJob,
  untilEvent,
  untilJobsLeft,
} from '#test/cluster/health/cron-job.ts';
import {
  DONE,
  exited,
  type Job,
  nextPod,
  RUNNING,
  report,
  reportUnschedulable,
  untilJob,
  waiting,
  warn,
} from '#test/cluster/health/kubelet.ts';
import { NAME, ownedBy, type Site, stamp } from '#test/cluster/health/site.ts';
import { DAY, HOUR, live, MINUTE } from '#test/cluster/health/situation.ts';
import { QUOTA } from '#test/cluster/health/types.ts';

/** The first pod fails, and the Job controller starts a second one. */
async function retried(site: Site): Promise<Run> {
  const { job, pod } = await started(site, { job: { backoffLimit: 3 } });
  await report(site, pod, { work: exited(1, 'connection reset') });
  await untilJob(site, job, 'counts the failure', ({ status }) => status.failed);
  return runOf(site, job);
}

async function queued(site: Site): Promise<Job> {
  await cronJob(site, { job: { suspend: true } });
  const job = await slotJob(site);
  await untilJob(site, job, 'is suspended', ({ status }) => status.conditions);
  return job;
}

/** As `kubectl create job --from=cronjob/main` does. */
async function manualRun(site: Site): Promise<Run> {
  const owner = await site.get(CRON_JOB);
  const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual' };
  const metadata = { name: 'by-hand', annotations, ...ownedBy(owner) };
  return runOf(site, await site.create(JOB, { ...(owner.spec['jobTemplate'] as object), metadata }));
}

function untilSuccessIsRecorded(site: Site) {
  return untilCronJob(
    site,
    'records the success',
    ({ lastSuccessfulTime = '' }) => lastSuccessfulTime >= site.time(0),
  );
}

export const GOOD_CRON_JOBS = live([
  {
    title: 'every run succeeded',
    source: 'model-written',
    plant: (site) => finished(site, { work: DONE }),
    after: 23 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'a failed Job is kept, but a later one succeeded',
    source: 'openshift/managed-cluster-config#1540',
    plant: (site) => {
      const before = () => earlierFailure(site, -DAY, { work: exited(1) });
      return finished(site, { work: DONE }, { successes: [-2 * DAY], lastSlot: -DAY, before });
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the first pod failed and the second succeeded',
    source: 'integr8ly/installation#1282',
    plant: async (site) => end(site, await retried(site), { work: DONE }),
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the first pod failed and the second is running',
    source: 'deckhouse/deckhouse#1989',
    plant: async (site) => keepRunning(site, await retried(site), { work: RUNNING }),
    after: MINUTE,
    expected: 'healthy',
  },
  {
    title: 'the container restarted once and is running',
    source: 'deckhouse/deckhouse#16282',
    plant: (site) =>
      unfinished(
        site,
        { work: { restarts: { count: 1, last: exited(1).exit } } },
        { pod: { restartPolicy: 'OnFailure' }, job: { backoffLimit: 6 }, takes: HOUR },
      ),
    after: 40 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'a job of a few seconds has been running for three minutes',
    source: 'model-written',
    plant: (site) => unfinished(site, { work: RUNNING }, { takes: 5 }),
    after: 3 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'an hourly job that always takes over three hours holds its slots',
    source: 'kubernetes-sigs/kubernetes-mixin#473',
    plant: (site) =>
      unfinished(
        site,
        { work: RUNNING },
        {
          spec: { schedule: site.hourly(), concurrencyPolicy: 'Forbid' },
          successes: [-8 * HOUR, -4 * HOUR],
          takes: 4 * HOUR - MINUTE,
        },
      ),
    after: 3.5 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'a long run has just succeeded, and the slots that it held have expired',
    source: 'kubernetes/website#54073',
    plant: (site) =>
      cronJob(site, {
        spec: {
          schedule: site.hourly(40 * MINUTE),
          concurrencyPolicy: 'Forbid',
          startingDeadlineSeconds: 60,
        },
        successes: [-320 * MINUTE, -140 * MINUTE],
        takes: 130 * MINUTE,
      }),
    after: 20 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'the first run of a daily job has been running for three hours',
    source: 'kubernetes-sigs/kubernetes-mixin#473',
    plant: (site) => unfinished(site, { work: RUNNING }, { successes: [], created: -HOUR }),
    after: 3 * HOUR,
    expected: 'no alarm',
  },
  {
    title: 'an init container works for most of a long run',
    source: 'model-written',
    plant: (site) =>
      unfinished(site, { dump: RUNNING }, { pod: { initContainers: [container('dump')] }, takes: 2 * HOUR }),
    after: 90 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'an init container has been working for 40 minutes in the first run',
    source: 'model-written',
    plant: (site) =>
      unfinished(
        site,
        { dump: RUNNING },
        { pod: { initContainers: [container('dump')] }, successes: [], created: -HOUR },
      ),
    after: 40 * MINUTE,
    expected: 'no alarm',
  },
  {
    title: 'one of two containers has finished, and the other is within its usual time',
    source: 'model-written',
    plant: (site) =>
      unfinished(
        site,
        { dump: DONE, upload: RUNNING },
        { pod: { containers: [container('dump'), container('upload')] }, takes: 2 * HOUR },
      ),
    after: 90 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'the pod has waited two minutes for a new node',
    source: 'model-written',
    plant: async (site) =>
      reportUnschedulable(site, (await started(site)).pod, '0/3 nodes are available: 3 Insufficient cpu.'),
    after: 2 * MINUTE,
    expected: 'no alarm',
  },
  {
    title: 'the first pull of the image has just timed out',
    source: 'kubernetes/kubernetes#76570',
    plant: (site) => unfinished(site, { work: waiting('ErrImagePull', 'i/o timeout') }),
    after: 30,
    expected: 'no alarm',
  },
  {
    title: 'a mount failed at first, and the pod is now running',
    source: 'kubernetes/kubernetes#53059',
    plant: async (site) => {
      const { pod } = await unfinished(site, { work: RUNNING }, { takes: HOUR });
      await warn(site, pod, 'FailedAttachVolume', 'Multi-Attach error for volume "pvc-1"', 0);
    },
    after: 30 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'a quota rejected the first pod and was then removed',
    source: 'model-written',
    plant: async (site) => {
      await quota(site, { pods: '0' });
      await cronJob(site, { takes: HOUR });
      const job = await slotJob(site);
      await untilEvent(site, 'exceeded quota');
      await site.remove(QUOTA, NAME);
      await keepRunning(site, await runOf(site, job), { work: RUNNING });
    },
    after: 30 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'a suspended Job has waited 45 minutes in a queue',
    source: 'argoproj/argo-cd#11603',
    plant: queued,
    after: 45 * MINUTE,
    expected: 'no alarm',
  },
  {
    title: 'a queue admitted the Job a minute ago, after five hours',
    source: 'model-written',
    plant: async (site) => {
      const job = await queued(site);
      await site.patch(JOB, job.metadata.name, { spec: { suspend: false } }, 'kueue');
      await keepRunning(site, { job, pod: await nextPod(site, job, 5 * HOUR) }, { work: RUNNING });
      await site.rewrite<Job>(JOB, job.metadata.name, (object) => {
        stamp(object, site.time(0));
        object.status.startTime = site.time(5 * HOUR);
        for (const one of object.status.conditions ?? []) one.lastTransitionTime = site.time(5 * HOUR);
      });
      site.began = 5 * HOUR;
    },
    after: MINUTE,
    expected: 'healthy',
  },
  {
    title: 'a manual run succeeded after the scheduled one failed',
    source: 'devantler-tech/platform#3739',
    plant: async (site) => {
      await cronJob(site, {
        spec: { schedule: site.daily(-6 * HOUR) },
        successes: [-30 * HOUR],
        lastSlot: -6 * HOUR,
        before: () => earlierFailure(site, -6 * HOUR, { work: exited(1) }),
      });
      await end(site, await manualRun(site), { work: DONE });
      await untilSuccessIsRecorded(site);
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'a manual run is in progress between two slots',
    source: 'model-written',
    plant: async (site) => {
      await cronJob(site, { spec: { schedule: site.daily(-6 * HOUR) }, successes: [-6 * HOUR] });
      await keepRunning(site, await manualRun(site), { work: RUNNING });
    },
    after: MINUTE,
    expected: 'healthy',
  },
  {
    title: 'the CronJob was created after the slot of the day',
    source: 'argoproj/argo-cd#15272',
    plant: (site) =>
      cronJob(site, { spec: { schedule: site.daily(-2 * HOUR) }, successes: [], created: -HOUR }),
    after: 12 * HOUR,
    expected: 'no alarm',
  },
  {
    title: 'an edit moved the slot to a time that had already passed',
    source: 'model-written',
    plant: async (site) => {
      const spec = { schedule: site.daily(-7 * HOUR), startingDeadlineSeconds: 300 };
      await cronJob(site, { spec, successes: [-7 * HOUR] });
      await site.patch(CRON_JOB, NAME, { spec: { schedule: site.daily(-5 * HOUR) } }, 'kubectl-edit');
    },
    after: 12 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'the CronJob was resumed after its missed slots had expired',
    source: 'kubernetes/website#9904',
    plant: async (site) => {
      const spec = { schedule: site.daily(-5 * HOUR), startingDeadlineSeconds: 300, suspend: true };
      await cronJob(site, { spec, successes: [-10 * DAY - 5 * HOUR] });
      await site.patch(CRON_JOB, NAME, { spec: { suspend: false } }, 'kubectl-patch');
    },
    after: 12 * HOUR,
    expected: 'no alarm',
  },
  {
    title: 'the first run after a pause of ten days is active',
    source: 'kubernetes/kubernetes#45825',
    plant: async (site) => {
      await cronJob(site, { spec: { suspend: true }, successes: [-10 * DAY] });
      await site.patch(CRON_JOB, NAME, { spec: { suspend: false } }, 'kubectl-patch');
      await keepRunning(site, await runOf(site, await slotJob(site)), { work: RUNNING });
    },
    after: MINUTE,
    expected: 'no alarm',
  },
  {
    title: 'the CronJob was suspended after a failure',
    source: 'argoproj/argo-cd#24428',
    plant: async (site) => {
      await finished(site, { work: exited(1) });
      await site.patch(CRON_JOB, NAME, { spec: { suspend: true } });
    },
    after: 5 * DAY,
    expected: 'no alarm',
  },
  {
    title: 'a time to live of 0 removes each success',
    source: 'model-written',
    plant: async (site) => {
      const run = await started(site, { job: { ttlSecondsAfterFinished: 0 } });
      // Two controllers race for the finished Job. The finalizer lets the CronJob controller see it.
      const hold = (finalizers: string[]) =>
        site.patch(JOB, run.job.metadata.name, { metadata: { finalizers } });
      await hold(['example.com/hold']);
      await end(site, run, { work: DONE });
      await untilSuccessIsRecorded(site);
      await site.until(
        'the Job is terminating',
        async () => (await site.get(JOB, run.job.metadata.name)).metadata.deletionTimestamp,
      );
      await hold([]);
      await untilJobsLeft(site, 0);
    },
    after: 2 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'a history limit of 0 removes each success and leaves an old failure',
    source: 'model-written',
    plant: async (site) => {
      const before = () => earlierFailure(site, -5 * DAY, { work: exited(1) });
      await finished(site, { work: DONE }, { spec: { successfulJobsHistoryLimit: 0 }, before });
      await untilJobsLeft(site, 1);
    },
    after: 2 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'the first run after the days off is active',
    source: 'model-written',
    plant: (site) =>
      unfinished(
        site,
        { work: RUNNING },
        {
          spec: { schedule: site.weekly(-4 * DAY, -3 * DAY, 0), concurrencyPolicy: 'Replace' },
          successes: [-4 * DAY, -3 * DAY],
        },
      ),
    after: MINUTE,
    expected: 'healthy',
  },
]);
