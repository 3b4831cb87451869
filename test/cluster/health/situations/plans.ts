import { BACKUP, BACKUP_CLASS, JOB_BACKUP_STRATEGY, PLAN } from '#backups/api/resources.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { container, type Run } from '#test/cluster/health/cron-job.ts';
import {
  confirmDeletion,
  DONE,
  exited,
  isFinished,
  type Job,
  nextPod,
  RUNNING,
  redateJob,
  report,
  type States,
  untilJob,
  waiting,
} from '#test/cluster/health/kubelet.ts';
import { NAME, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, NOT_STARTED, type Situation } from '#test/cluster/health/situation.ts';
import { minutehand, tick } from '#test/cluster/health/tick.ts';
import { STATEFUL_SET } from '#test/cluster/health/types.ts';

const APPLICATION = { apiGroup: 'apps', kind: 'StatefulSet' };
const SAVED = { dump: DONE, upload: exited(0, JSON.stringify({ sizeBytes: 4096, checksum: 'sha256:ab' })) };
const NO_SECRET = { dump: waiting('CreateContainerConfigError', 'secret "orders-backup" not found') };

interface PlanOptions {
  readonly annotations?: object;
  readonly spec?: object;
  readonly strategy?: object;
  readonly firstSlot?: number;
}

/** A daily Plan with its own application, class and strategy. */
async function plan(site: Site, { annotations, spec, strategy, firstSlot = 0 }: PlanOptions = {}) {
  const name = site.namespace;
  const single = { spec: { containers: [container('work')] } };
  const labels = { app: NAME };
  await site.create(STATEFUL_SET, {
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, ...single } },
  });
  await site.create(JOB_BACKUP_STRATEGY, {
    metadata: { name },
    spec: {
      backoffLimit: 0,
      artifact: { uri: 's3://backups/{{ BackupJob.Name }}' },
      template: { spec: { initContainers: [container('dump')], containers: [container('upload')] } },
      restoreTemplate: single,
      deleteTemplate: single,
      verifyTemplate: single,
      ...strategy,
    },
  });
  const strategyRef = { apiGroup: JOB_BACKUP_STRATEGY.group, kind: JOB_BACKUP_STRATEGY.kind, name };
  await site.create(BACKUP_CLASS, {
    metadata: { name },
    spec: { strategies: [{ application: APPLICATION, strategyRef }] },
  });
  await site.createAt(firstSlot - HOUR, PLAN, {
    metadata: { annotations },
    spec: {
      applicationRef: { ...APPLICATION, name: NAME },
      backupClassName: name,
      schedule: { cron: site.daily() },
      ...spec,
    },
  });
}

/** Ticks until the driver has started a Job. */
async function start(site: Site, at: number): Promise<Run> {
  for (const now of [at + 10, at + 20, at + 30]) {
    await tick(site, now);
    const job = (await site.list<Job>(JOB)).find((one) => !isFinished(one));
    if (job === undefined) continue;
    const pod = await nextPod(site, job, now);
    await redateJob(site, job, now);
    return { job, pod };
  }
  throw new Error('three ticks started no Job');
}

async function recordEnd(site: Site, job: Job, start: number, end: number): Promise<void> {
  await untilJob(site, job, 'has finished', isFinished);
  await redateJob(site, job, start + 30, end);
  await tick(site, end + MINUTE);
}

/** Runs the driver's next Job, be it a backup, a restore, a test or a deletion. */
async function run(site: Site, at: number, states: States, takes = 2 * MINUTE): Promise<void> {
  const { job, pod } = await start(site, at);
  await report(site, pod, states);
  await recordEnd(site, job, at, at + takes);
}

async function backedUp(site: Site, options: PlanOptions = {}): Promise<void> {
  await plan(site, options);
  for (let slot = options.firstSlot ?? 0; slot <= 0; slot += DAY) await run(site, slot, SAVED);
}

async function backupName(site: Site): Promise<string> {
  const [backup] = await site.list(BACKUP);
  if (backup === undefined) throw new Error('there is no Backup');
  return backup.metadata.name;
}

async function restore(site: Site, at: number, states: States): Promise<void> {
  await minutehand(site, at, ['restore', `backup/${await backupName(site)}`, '--yes', '--without-undo']);
  await run(site, at, states);
}

const KEEP_ONE = { firstSlot: -DAY, annotations: { 'minutehand.dev/retention': 'latest=1' } };
const TESTED = { annotations: { 'minutehand.dev/verify': 'each' } };

export const PLANS: readonly Situation[] = [
  {
    title: 'the database rejects the password',
    source: 'databasus/databasus#77',
    plant: async (site) => {
      await plan(site);
      await run(site, 0, { dump: exited(1, 'FATAL: password authentication failed for user "shop"') });
    },
    after: HOUR,
    cause: ['dump', 'authentication failed'],
  },
  {
    title: 'the pod of the backup refers to a missing Secret',
    source: 'kubernetes/kubernetes#80466',
    plant: async (site) => {
      await plan(site, { firstSlot: -DAY });
      await run(site, -DAY, SAVED);
      await report(site, (await start(site, 0)).pod, NO_SECRET);
      await tick(site, 14 * MINUTE);
    },
    after: 15 * MINUTE,
    cause: ['secret "orders-backup" not found'],
  },
  {
    title: 'the deadline has deleted a pod that could not start',
    source: 'model-written',
    plant: async (site) => {
      await plan(site);
      const { job, pod } = await start(site, 0);
      await report(site, pod, NO_SECRET);
      await tick(site, 29 * MINUTE);
      // Setting the deadline only now keeps the real Job controller from applying it too early.
      await site.patch(JOB, job.metadata.name, { spec: { activeDeadlineSeconds: 30 * MINUTE } });
      await confirmDeletion(site, pod);
      await recordEnd(site, job, 0, 31 * MINUTE);
    },
    after: 3 * HOUR,
    cause: ['secret "orders-backup" not found'],
  },
  {
    title: 'the BackupClass does not exist',
    source: 'model-written',
    plant: async (site) => {
      await plan(site, { spec: { backupClassName: 'platinum' } });
      await tick(site, 10);
    },
    after: 15 * MINUTE,
    cause: ['platinum'],
  },
  {
    title: 'the application was deleted',
    source: 'model-written',
    plant: async (site) => {
      await plan(site, { firstSlot: -DAY });
      await run(site, -DAY, SAVED);
      await site.remove(STATEFUL_SET, NAME);
      for (const at of [10, 70, 19 * MINUTE]) await tick(site, at);
    },
    after: 20 * MINUTE,
    cause: [/ApplicationNotReady|StatefulSet/],
  },
  {
    title: 'the only Backup was deleted',
    source: 'velero-io/velero#3963',
    plant: async (site) => {
      await backedUp(site);
      await site.remove(BACKUP, await backupName(site));
      await tick(site, 59 * MINUTE);
    },
    after: HOUR,
    cause: [/no .*Backup/i],
  },
  {
    title: 'retention is blocked because the bucket denies deletions',
    source: 'sholdee/home-ops#3838',
    plant: async (site) => {
      await backedUp(site, KEEP_ONE);
      await run(site, 5 * MINUTE, { work: exited(1, 'AccessDenied') });
    },
    after: 30 * MINUTE,
    cause: [/retention/i, 'AccessDenied'],
  },
  {
    title: 'retention is blocked because the strategy cannot delete',
    source: 'model-written',
    plant: async (site) => {
      await backedUp(site, { ...KEEP_ONE, strategy: { deleteTemplate: undefined } });
      for (const at of [10 * MINUTE, 3 * HOUR - MINUTE]) await tick(site, at);
    },
    after: 3 * HOUR,
    cause: ['deleteTemplate'],
  },
  {
    title: 'a restore failed',
    source: 'garethgeorge/backrest#340',
    plant: async (site) => {
      await backedUp(site);
      await restore(site, HOUR, { work: exited(1, 'checksum mismatch') });
    },
    after: 2 * HOUR,
    cause: [/restore/i, 'checksum mismatch'],
  },
  {
    title: 'the restore test failed',
    source: 'model-written',
    plant: async (site) => {
      await backedUp(site, TESTED);
      await run(site, 5 * MINUTE, { work: exited(1, 'relation "orders" does not exist') });
    },
    after: HOUR,
    cause: ['relation "orders" does not exist'],
  },
  {
    title: 'the ticks have stopped',
    source: 'model-written',
    plant: backedUp,
    after: DAY + HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'the Backup passed its restore test',
    source: 'model-written',
    plant: async (site) => {
      await backedUp(site, TESTED);
      await run(site, 5 * MINUTE, { work: DONE });
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'retention is deleting an expired Backup',
    source: 'model-written',
    plant: async (site) => {
      await backedUp(site, KEEP_ONE);
      await report(site, (await start(site, 5 * MINUTE)).pod, { work: RUNNING });
    },
    after: 7 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'a restore failed, and a second one succeeded',
    source: 'garethgeorge/backrest#340',
    plant: async (site) => {
      await backedUp(site);
      await restore(site, HOUR, { work: exited(1, 'connection refused') });
      await restore(site, 2 * HOUR, { work: DONE });
    },
    after: 3 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'a manual backup succeeded after the scheduled one failed',
    source: 'model-written',
    plant: async (site) => {
      await plan(site);
      await run(site, 0, { dump: exited(1) });
      await minutehand(site, HOUR, ['run', `plan/${NAME}`]);
      await run(site, HOUR, SAVED);
    },
    after: 2 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'the dump in the init container is within its usual two hours',
    source: 'model-written',
    plant: async (site) => {
      await plan(site, { firstSlot: -DAY });
      await run(site, -DAY, SAVED, 2 * HOUR);
      await report(site, (await start(site, 0)).pod, { dump: RUNNING });
      await tick(site, 89 * MINUTE);
    },
    after: 90 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'a new Plan has no Backup before its first slot',
    source: 'model-written',
    plant: async (site) => {
      await plan(site);
      await tick(site, -11 * MINUTE);
    },
    after: -10 * MINUTE,
    expected: 'no alarm',
  },
];
