import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { endConditions } from '#test/cluster/support/server-version.ts';
import {
  isFinished,
  type Job,
  nextPod,
  type Pod,
  redateJob,
  report,
  type States,
  untilJob,
} from './kubelet.ts';
import { ownedBy, type Site, type Stored, secondsOf, stamp } from './site.ts';
import { DAY, MINUTE } from './situation.ts';
import { CORE_EVENT, QUOTA } from './types.ts';

type CronJob = Stored<{ active?: { uid: string }[]; lastScheduleTime?: string; lastSuccessfulTime?: string }>;

const SCHEDULED_AT = 'batch.kubernetes.io/cronjob-scheduled-timestamp';

export const container = (name: string) => ({ name, image: `registry.example/${name}:1` });

export interface CronJobOptions {
  readonly metadata?: object;
  readonly spec?: object;
  readonly job?: object;
  readonly pod?: object;
  /** The slots of earlier successes, oldest first. Default: the last two days. */
  readonly successes?: readonly number[];
  /** How long each of them took. Default: two minutes. */
  readonly takes?: number;
  /** The last slot that was started. Default: that of the last success. */
  readonly lastSlot?: number;
  /** Default: 30 days ago. */
  readonly created?: number;
  /** Adds history before the CronJob controller sees a due slot. */
  readonly before?: () => Promise<unknown>;
}

export interface Run {
  readonly job: Job;
  readonly pod: Pod;
}

/** Stores the Job that the CronJob controller created for an earlier slot. */
export async function storeJob(site: Site, slot: number, status: object): Promise<Job> {
  const owner = await site.get(CRON_JOB);
  const name = `${site.name}-${(site.slot + slot) / MINUTE}`;
  const metadata = { name, annotations: { [SCHEDULED_AT]: site.time(slot) }, ...ownedBy(owner) };
  const job = await site.create(
    JOB,
    { ...(owner.spec['jobTemplate'] as object), metadata },
    { dryRun: 'All' },
  );
  stamp(job, site.time(slot));
  job.status = { startTime: site.time(slot), ...status };
  if (!(await site.store(JOB, job))) throw new Error(`Job ${name} already exists`);
  return job;
}

/** Creates a CronJob with a history. By default it is daily and the site's slot is due. */
export async function cronJob(site: Site, options: CronJobOptions = {}): Promise<void> {
  const { successes = [-2 * DAY, -DAY], takes = 2 * MINUTE, created = -30 * DAY } = options;
  const pod = { restartPolicy: 'Never', containers: [container('work')], ...options.pod };
  const jobTemplate = { spec: { backoffLimit: 0, template: { spec: pod }, ...options.job } };
  await site.create(CRON_JOB, {
    metadata: options.metadata ?? {},
    spec: { schedule: site.daily(), timeZone: 'Etc/UTC', jobTemplate, ...options.spec },
  });
  let lastSuccessfulTime: string | undefined;
  for (const slot of successes) {
    const completionTime = site.time(slot + takes);
    const met = { status: 'True', reason: 'CompletionsReached', lastTransitionTime: completionTime };
    const conditions = endConditions(true).map((type) => ({ type, ...met }));
    await storeJob(site, slot, { succeeded: 1, ready: 0, completionTime, conditions });
    lastSuccessfulTime = completionTime;
  }
  await options.before?.();
  const lastSlot = options.lastSlot ?? successes.at(-1);
  await site.rewrite<CronJob>(CRON_JOB, site.name, (object) => {
    stamp(object, site.time(created));
    if (lastSuccessfulTime) object.status.lastSuccessfulTime = lastSuccessfulTime;
    if (lastSlot !== undefined) object.status.lastScheduleTime = site.time(lastSlot);
  });
}

export function untilCronJob(site: Site, what: string, holds: (status: CronJob['status']) => unknown) {
  return site.until(`the CronJob ${what}`, async () =>
    Boolean(holds((await site.get<CronJob>(CRON_JOB)).status)),
  );
}

/** Waits for the scheduler to start the site's slot. */
export async function slotJob(site: Site): Promise<Job> {
  await untilCronJob(site, 'has started its slot', (status) => status.lastScheduleTime === site.time(0));
  const job = await site.get<Job>(JOB, `${site.name}-${site.slot / MINUTE}`);
  site.began = secondsOf(job.metadata.creationTimestamp) - site.slot;
  return job;
}

/** Waits for the Job's next pod, from whose creation the situation's time is then measured. */
export async function runOf(site: Site, job: Job): Promise<Run> {
  const pod = await nextPod(site, job);
  site.began = secondsOf(pod.metadata.creationTimestamp) - site.slot;
  return { job, pod };
}

export async function started(site: Site, options?: CronJobOptions): Promise<Run> {
  await cronJob(site, options);
  return runOf(site, await slotJob(site));
}

/** Leaves the run unfinished, with its containers in these states. */
export async function keepRunning(site: Site, run: Run, states: States): Promise<Run> {
  if (await report(site, run.pod, states))
    await untilJob(site, run.job, 'is ready', ({ status }) => status.ready);
  return run;
}

/** Waits until the Job has finished or is gone, and the CronJob controller has seen that. */
export async function untilEnded(site: Site, { metadata: { uid } }: Job): Promise<void> {
  await site.until('the Job has ended', async () =>
    (await site.list<Job>(JOB)).every((job) => job.metadata.uid !== uid || isFinished(job)),
  );
  await untilCronJob(site, 'has seen the end', ({ active = [] }) => active.every((one) => one.uid !== uid));
}

export async function end(site: Site, { job, pod }: Run, states: States, podStatus?: object): Promise<void> {
  await report(site, pod, states, podStatus);
  await untilEnded(site, job);
}

/** The slot's run is unfinished. */
export async function unfinished(site: Site, states: States, options?: CronJobOptions): Promise<Run> {
  return keepRunning(site, await started(site, options), states);
}

/** The slot's run has finished. */
export async function finished(site: Site, states: States, options?: CronJobOptions): Promise<void> {
  await end(site, await started(site, options), states);
}

/** The Job of an earlier slot, still active. */
export async function earlierRun(site: Site, slot: number): Promise<Run> {
  const job = await storeJob(site, slot, {});
  const { name, uid } = job.metadata;
  const active = [{ apiVersion: 'batch/v1', kind: 'Job', namespace: site.namespace, name, uid }];
  const pod = await nextPod(site, job, slot);
  await site.patch(CRON_JOB, site.name, { status: { active } }, 'kube-controller-manager', 'status');
  return { job, pod };
}

export async function earlierFailure(site: Site, slot: number, states: States): Promise<void> {
  const run = await earlierRun(site, slot);
  await end(site, run, states);
  await redateJob(site, run.job, slot, slot + MINUTE);
}

export function untilJobsLeft(site: Site, left: number) {
  return site.until('the Jobs are deleted', async () => (await site.list(JOB)).length === left);
}

export async function quota(site: Site, hard: object): Promise<void> {
  await site.create(QUOTA, { spec: { hard } });
  await site.until('the quota is counted', async () => (await site.get(QUOTA)).status['used']);
}

/** Waits for a real controller's event. */
export function untilEvent(site: Site, text: string) {
  return site.until(`an event says "${text}"`, async () =>
    (await site.list<{ message?: string }>(CORE_EVENT)).some(({ message }) => message?.includes(text)),
  );
}
