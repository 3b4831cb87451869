import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import {
  type CronJobOptions,
  container,
  cronJob,
  earlierFailure,
  earlierRun,
  end,
  finished,
  keepRunning,
  quota,
  slotJob,
  started,
  unfinished,
  untilEnded,
  untilEvent,
  untilJobsLeft,
} from '#test/cluster/health/cron-job.ts';
import {
  confirmDeletion,
  DONE,
  exited,
  OOM_KILLED,
  RUNNING,
  report,
  reportUnschedulable,
  untilJob,
  waiting,
  warn,
} from '#test/cluster/health/kubelet.ts';
import { NAME, type Site } from '#test/cluster/health/site.ts';
import {
  DAY,
  HOUR,
  live,
  MINUTE,
  NO_SUCCESS,
  NOT_STARTED,
  TOO_LONG,
} from '#test/cluster/health/situation.ts';
import { NAMESPACE } from '#test/cluster/health/types.ts';

const WITH_PROXY = { containers: [container('work'), container('istio-proxy')] };
const WITH_INIT = { initContainers: [container('prepare')] };

async function podRejected(site: Site, text: string): Promise<void> {
  await cronJob(site);
  await slotJob(site);
  await untilEvent(site, text);
}

/** The real controller replaces the Job of the previous hour. */
function replaced(site: Site, history: CronJobOptions) {
  return unfinished(
    site,
    { work: RUNNING },
    {
      ...history,
      spec: { schedule: site.hourly(), concurrencyPolicy: 'Replace' },
      lastSlot: -HOUR,
      before: () => earlierRun(site, -HOUR),
    },
  );
}

export const BROKEN_CRON_JOBS = live([
  {
    title: 'the image tag does not exist',
    source: 'kubernetes/kubernetes#101584',
    plant: (site) =>
      unfinished(site, { work: waiting('ImagePullBackOff', 'Back-off pulling image "work:2"') }),
    after: 15 * MINUTE,
    cause: ['ImagePullBackOff'],
  },
  {
    title: 'the first run ever lacks the credentials of the registry',
    source: 'distr-sh/distr#1868',
    plant: (site) =>
      unfinished(
        site,
        { work: waiting('ErrImagePull', 'pull access denied') },
        { successes: [], created: -HOUR },
      ),
    after: 15 * MINUTE,
    cause: ['pull access denied'],
  },
  {
    title: 'a weekly job refers to a key that its Secret lacks',
    source: 'argoproj/argo-cd#11571',
    plant: (site) =>
      unfinished(
        site,
        { work: waiting('CreateContainerConfigError', "couldn't find key host in Secret shop/db") },
        { spec: { schedule: site.weekly(0) }, successes: [-7 * DAY] },
      ),
    after: 15 * MINUTE,
    cause: ["couldn't find key host"],
  },
  {
    title: 'the init container of a job that takes hours refers to a missing Secret',
    source: 'ibm-cloud-labs/iks-handson#7',
    plant: (site) =>
      unfinished(
        site,
        { prepare: waiting('CreateContainerConfigError', 'secret "db" not found') },
        { pod: WITH_INIT, takes: 4 * HOUR },
      ),
    after: 15 * MINUTE,
    cause: ['prepare', 'secret "db" not found'],
  },
  {
    title: 'a quota requires limits that the pod does not set',
    source: 'enix/kube-image-keeper#359',
    plant: async (site) => {
      await quota(site, { 'limits.memory': '1Gi' });
      await podRejected(site, 'must specify');
    },
    after: 15 * MINUTE,
    cause: ['must specify limits.memory'],
  },
  {
    title: 'the quota of pods is full',
    source: 'istio/istio#17433',
    plant: async (site) => {
      await quota(site, { pods: '0' });
      await podRejected(site, 'exceeded quota');
    },
    after: 15 * MINUTE,
    cause: ['exceeded quota'],
  },
  {
    title: 'the quota of Jobs is full',
    source: 'kubesphere/kubesphere#970',
    plant: async (site) => {
      await quota(site, { 'count/jobs.batch': '0' });
      await cronJob(site, { successes: [], created: -HOUR });
      await untilEvent(site, 'exceeded quota');
    },
    after: 15 * MINUTE,
    cause: ['exceeded quota'],
  },
  {
    title: 'Pod Security rejects the pod',
    source: 'rwlove/home-ops#11969',
    plant: async (site) => {
      const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
      await site.patch(NAMESPACE, site.namespace, { metadata: { labels } });
      await podRejected(site, 'violates PodSecurity');
    },
    after: 15 * MINUTE,
    cause: ['violates PodSecurity'],
  },
  {
    title: 'the pod cannot be scheduled because its claim was deleted',
    source: 'k8up-io/k8up#86',
    plant: async (site) => {
      const { pod } = await started(site);
      await reportUnschedulable(
        site,
        pod,
        '0/3 nodes are available: persistentvolumeclaim "data" not found.',
      );
    },
    after: 20 * MINUTE,
    cause: ['persistentvolumeclaim "data" not found'],
  },
  {
    title: 'a volume cannot be mounted, and only an event reports it',
    source: 'hmcts/cnp-flux-config#12662',
    plant: async (site) => {
      const { pod } = await unfinished(site, { work: waiting('ContainerCreating') });
      await warn(
        site,
        pod,
        'FailedMount',
        'MountVolume.SetUp failed for volume "vault": no such host',
        19 * MINUTE,
      );
    },
    after: 20 * MINUTE,
    cause: ['MountVolume.SetUp failed'],
  },
  {
    title: 'the volume of a pod with an init container is attached to another node',
    source: 'paperclipinc/openclaw-operator#244',
    plant: async (site) => {
      const { pod } = await unfinished(
        site,
        { prepare: waiting('PodInitializing') },
        { pod: WITH_INIT, takes: HOUR },
      );
      await warn(site, pod, 'FailedAttachVolume', 'Multi-Attach error for volume "pvc-1"', 0);
    },
    after: 20 * MINUTE,
    cause: ['Multi-Attach'],
  },
  {
    title: 'the container runs out of memory',
    source: 'huggingface/dataset-viewer#2855',
    plant: (site) => finished(site, { work: OOM_KILLED }),
    after: HOUR,
    cause: ['work', 'OOMKilled', /\b137\b/],
  },
  {
    title: 'the container is ready, but keeps restarting after running out of memory',
    source: 'ossf/scorecard#512',
    plant: (site) =>
      unfinished(
        site,
        { work: { restarts: { count: 3, last: OOM_KILLED.exit } } },
        { pod: { restartPolicy: 'OnFailure' }, job: { backoffLimit: 6 }, takes: HOUR },
      ),
    after: 9 * HOUR,
    cause: ['OOMKilled'],
  },
  {
    title: 'the container is in a crash loop',
    source: 'kubernetes/kubernetes#54870',
    plant: (site) => {
      const restarts = { count: 10, last: exited(2, 'connection refused').exit };
      return unfinished(
        site,
        { work: { ...waiting('CrashLoopBackOff', 'back-off 5m0s'), restarts } },
        { pod: { restartPolicy: 'OnFailure' }, job: { backoffLimit: 100 } },
      );
    },
    after: 30 * MINUTE,
    cause: ['connection refused'],
  },
  {
    title: 'a crash loop reaches the backoff limit, which deletes the pod',
    source: 'model-written',
    plant: async (site) => {
      const { job, pod } = await started(site, {
        pod: { restartPolicy: 'OnFailure' },
        job: { backoffLimit: 2 },
      });
      await report(site, pod, { work: { restarts: { count: 2, last: exited(1).exit } } });
      await confirmDeletion(site, pod);
      await untilEnded(site, job);
    },
    after: HOUR,
    cause: [/backoff ?limit/i],
  },
  {
    title: 'the Job exceeds its deadline',
    source: 'devantler-tech/platform#3739',
    plant: async (site) => {
      await cronJob(site, { job: { activeDeadlineSeconds: 1 }, takes: 1 });
      await untilEnded(site, await slotJob(site));
    },
    after: HOUR,
    cause: [/deadline/i],
  },
  {
    title: 'the dump fails with a termination message',
    source: 'rinormaloku/postgre-backup-container#5',
    plant: (site) =>
      finished(site, { work: exited(1, 'pg_dump: aborting because of server version mismatch') }),
    after: HOUR,
    cause: ['server version mismatch'],
  },
  {
    title: 'the main container fails, and its native sidecar is then killed',
    source: 'model-written',
    plant: (site) =>
      finished(
        site,
        { proxy: exited(137), work: exited(3, 'the table is locked') },
        { pod: { initContainers: [{ ...container('proxy'), restartPolicy: 'Always' }] } },
      ),
    after: HOUR,
    cause: ['the table is locked'],
  },
  {
    title: 'the pod is evicted',
    source: 'model-written',
    plant: async (site) => {
      const work = exited(137, 'The container could not be located', 'ContainerStatusUnknown');
      const message = 'The node was low on resource: ephemeral-storage.';
      await end(site, await started(site), { work }, { reason: 'Evicted', message });
    },
    after: HOUR,
    cause: ['ephemeral-storage'],
  },
  {
    title: 'a sidecar keeps running after the main container has finished',
    source: 'istio/istio#11659',
    plant: (site) => unfinished(site, { work: DONE, 'istio-proxy': RUNNING }, { pod: WITH_PROXY }),
    after: 3 * HOUR,
    cause: ['istio-proxy'],
  },
  {
    title: 'a sidecar keeps the first run alive, which holds all later slots',
    source: 'istio/istio#11657',
    plant: (site) =>
      unfinished(
        site,
        { work: DONE, 'istio-proxy': RUNNING },
        {
          pod: WITH_PROXY,
          spec: { schedule: site.hourly(), concurrencyPolicy: 'Forbid' },
          successes: [],
          created: -30 * MINUTE,
        },
      ),
    after: 6 * HOUR,
    cause: ['istio-proxy'],
  },
  {
    title: 'a weekly job of two minutes has been running for six hours',
    source: 'model-written',
    plant: (site) =>
      unfinished(
        site,
        { work: RUNNING },
        { spec: { schedule: site.weekly(0) }, successes: [-14 * DAY, -7 * DAY] },
      ),
    after: 6 * HOUR,
    cause: [TOO_LONG],
  },
  {
    title: 'a job of two minutes hangs, and a time to live has removed its predecessors',
    source: 'model-written',
    plant: async (site) => {
      const history = { successes: [-7 * DAY], job: { ttlSecondsAfterFinished: HOUR } };
      await unfinished(site, { work: RUNNING }, { ...history, spec: { schedule: site.weekly(0) } });
      await untilJobsLeft(site, 1);
    },
    after: 2 * DAY,
    cause: [TOO_LONG],
  },
  {
    title: 'Replace has ended every run for ten days',
    source: 'canada-ca/tracker#3741',
    plant: (site) => replaced(site, { successes: [-10 * DAY] }),
    after: MINUTE,
    cause: [NO_SUCCESS],
  },
  {
    title: 'Replace has ended every run since the CronJob was created',
    source: 'model-written',
    plant: (site) => replaced(site, { successes: [] }),
    after: MINUTE,
    cause: [NO_SUCCESS],
  },
  {
    title: 'no run has ever succeeded, and a time to live of 0 removes the failures',
    source: 'model-written',
    plant: async (site) => {
      await finished(
        site,
        { work: exited(1) },
        { job: { ttlSecondsAfterFinished: 0 }, successes: [], lastSlot: -DAY },
      );
      await untilJobsLeft(site, 0);
    },
    after: 2 * HOUR,
    cause: [NO_SUCCESS],
  },
  {
    title: 'a history limit of 0 removes the failure and leaves the older successes',
    source: 'gnosis/gp-v2-trading-bot#12',
    plant: async (site) => {
      await finished(site, { work: exited(1) }, { spec: { failedJobsHistoryLimit: 0 } });
      await untilJobsLeft(site, 2);
    },
    after: 2 * HOUR,
    cause: [NO_SUCCESS],
  },
  {
    title: 'a history limit of 0 has removed four failures, and the next run is active',
    source: 'argoproj/argo-cd#24429',
    plant: (site) =>
      unfinished(
        site,
        { work: RUNNING },
        { spec: { failedJobsHistoryLimit: 0 }, successes: [-5 * DAY], lastSlot: -DAY },
      ),
    after: MINUTE,
    cause: [NO_SUCCESS],
  },
  {
    title: 'the last run failed, and the next one is active',
    source: 'argoproj/argo-cd#24429',
    plant: async (site) => {
      const before = () => earlierFailure(site, -DAY, { work: exited(1, 'disk full') });
      await keepRunning(site, await started(site, { successes: [-2 * DAY], lastSlot: -DAY, before }), {
        work: RUNNING,
      });
    },
    after: MINUTE,
    cause: ['disk full'],
  },
  {
    title: 'the controller has stopped, and the history limit was edited since',
    source: 'model-written',
    plant: async (site) => {
      await finished(site, { work: DONE });
      await site.patchAt(DAY + HOUR, CRON_JOB, NAME, { spec: { failedJobsHistoryLimit: 7 } }, 'kubectl-edit');
    },
    after: DAY + HOUR + MINUTE,
    cause: [NOT_STARTED],
  },
  {
    title: 'the last run failed, and the schedule was edited since',
    source: 'argoproj/argo-cd#25551',
    plant: async (site) => {
      await finished(site, { work: exited(1, 'disk full') });
      await site.patchAt(HOUR, CRON_JOB, NAME, { spec: { schedule: site.daily(6 * HOUR) } });
    },
    after: 2 * HOUR,
    cause: ['disk full'],
  },
  {
    title: 'a queue never admits the suspended Job',
    source: 'kubernetes-sigs/kueue#1726',
    plant: async (site) => {
      await cronJob(site, { job: { suspend: true }, spec: { concurrencyPolicy: 'Forbid' } });
      await untilJob(site, await slotJob(site), 'is suspended', ({ status }) => status.conditions);
    },
    after: 3 * DAY,
    cause: [/suspended/i],
  },
  {
    title: 'the controller has stopped starting slots',
    source: 'kubernetes/kubernetes#42649',
    plant: (site) => finished(site, { work: DONE }),
    after: DAY + HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'the controller has stopped, and another tool has just labelled the CronJob',
    source: 'model-written',
    plant: async (site) => {
      await finished(site, { work: DONE });
      await site.patchAt(DAY + HOUR, CRON_JOB, NAME, { metadata: { labels: { team: 'shop' } } }, 'labeller');
    },
    after: DAY + HOUR + 5 * MINUTE,
    cause: [NOT_STARTED],
  },
  {
    title: 'the controller has stopped for three days, and the CronJob is deployed every day',
    source: 'model-written',
    plant: async (site) => {
      await finished(site, { work: DONE });
      await site.patchAt(4 * DAY - HOUR, CRON_JOB, NAME, {
        spec: { jobTemplate: { spec: { backoffLimit: 1 } } },
      });
    },
    after: 4 * DAY + HOUR,
    cause: [NOT_STARTED],
  },
]);
