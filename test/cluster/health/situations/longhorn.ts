import {
  type CronJobOptions,
  cronJob,
  earlierRun,
  keepRunning,
  type Run,
  untilJobsLeft,
} from '#test/cluster/health/cron-job.ts';
import { RUNNING, reportUnschedulable } from '#test/cluster/health/kubelet.ts';
import { createWithStatus } from '#test/cluster/health/operators.ts';
import { NAME, ownedBy, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, type Situation } from '#test/cluster/health/situation.ts';
import { OPERATOR_TYPES } from '#test/cluster/health/types.ts';

const { recurringJob: RECURRING_JOB, longhornBackup: BACKUP, longhornVolume: VOLUME } = OPERATOR_TYPES;

/** Creates the RecurringJob, and returns the options of the CronJob that Longhorn makes for it. */
async function recurringJob(site: Site, task = 'backup'): Promise<CronJobOptions> {
  const spec = { name: NAME, cron: site.daily(), task, groups: ['default'], retain: 7, concurrency: 1 };
  const owner = await createWithStatus(
    site,
    RECURRING_JOB,
    { spec, status: { executionCount: 30 } },
    -30 * DAY,
    0,
  );
  return {
    metadata: ownedBy(owner, false),
    spec: { concurrencyPolicy: 'Forbid', successfulJobsHistoryLimit: 1 },
    successes: [-DAY],
    takes: 20 * MINUTE,
  };
}

/** Longhorn's Job succeeds whatever happens to the volumes. */
async function jobSucceeds(site: Site, task?: string): Promise<void> {
  await cronJob(site, { ...(await recurringJob(site, task)), successes: [-DAY, 0] });
  await untilJobsLeft(site, 1);
}

async function jobIsActive(site: Site): Promise<Run> {
  await cronJob(site, { ...(await recurringJob(site)), lastSlot: 0 });
  return earlierRun(site, 0);
}

function backup(site: Site, volumeName: string, slot: number, state: string, error?: string) {
  const labels = { RecurringJob: NAME };
  // These fields are read back from the backup target, so only a completed Backup has them.
  const stored = state === 'Completed' && { labels, volumeName, backupCreatedAt: site.time(slot + MINUTE) };
  const object = {
    metadata: { name: `backup-${volumeName}-${site.slot + slot}`, labels: { 'backup-volume': volumeName } },
    spec: { labels, snapshotName: 'snapshot' },
    status: { state, error, snapshotCreatedAt: site.time(slot + 10), ...stored },
  };
  return createWithStatus(site, BACKUP, object, slot + 10);
}

interface VolumeOptions {
  readonly state?: string;
  readonly robustness?: string;
  readonly group?: string;
  readonly created?: number;
  readonly lastUsed?: number;
}

/** A volume with a completed Backup for each of these slots. */
async function volume(site: Site, name: string, slots: readonly number[], options: VolumeOptions = {}) {
  const {
    state = 'attached',
    robustness = 'healthy',
    group = 'default',
    created = -30 * DAY,
    lastUsed,
  } = options;
  const last = slots.at(-1);
  const lastPodRefAt = lastUsed === undefined ? '' : site.time(lastUsed);
  const object = {
    metadata: { name, labels: { [`recurring-job-group.longhorn.io/${group}`]: 'enabled' } },
    spec: { size: '1073741824' },
    status: {
      state,
      robustness,
      lastBackupAt: last === undefined ? '' : site.time(last + 10),
      kubernetesStatus: { namespace: 'shop', pvcName: `${name}-claim`, lastPodRefAt },
    },
  };
  await createWithStatus(site, VOLUME, object, created);
  for (const slot of slots) await backup(site, name, slot, 'Completed');
}

/** The Job succeeded, and backed up the volume pvc-web. */
async function oneVolumeSaved(site: Site): Promise<void> {
  await jobSucceeds(site);
  await volume(site, 'pvc-web', [-DAY, 0]);
}

const DETACHED = { state: 'detached', robustness: 'unknown' };

export const LONGHORN: readonly Situation[] = [
  {
    title: 'the Job succeeded, but the Backup of its only volume failed',
    source: 'longhorn/longhorn#4255',
    plant: async (site) => {
      await jobSucceeds(site);
      await volume(site, 'pvc-db', [-DAY]);
      await backup(site, 'pvc-db', 0, 'Error', 'the bucket is full');
    },
    after: 2 * HOUR,
    cause: ['the bucket is full'],
  },
  {
    title: 'one volume failed, and a later one was backed up',
    source: 'longhorn/longhorn#7937',
    plant: async (site) => {
      await jobSucceeds(site);
      await volume(site, 'pvc-db', [-DAY]);
      await backup(site, 'pvc-db', 0, 'Error', 'missing input parameter');
      await volume(site, 'pvc-web', [-DAY, 3 * MINUTE]);
    },
    after: 2 * HOUR,
    cause: ['pvc-db', 'missing input parameter'],
  },
  {
    title: 'an attached volume has failed for five days before a Backup was created',
    source: 'operator source',
    plant: async (site) => {
      await oneVolumeSaved(site);
      await volume(site, 'pvc-db', [-5 * DAY]);
    },
    after: 2 * HOUR,
    cause: ['pvc-db'],
  },
  {
    title: 'a volume that is detached during every slot has never been backed up',
    source: 'longhorn/longhorn#1509',
    plant: async (site) => {
      await oneVolumeSaved(site);
      await volume(site, 'pvc-db', [], { ...DETACHED, lastUsed: -6 * HOUR });
    },
    after: 2 * HOUR,
    cause: ['pvc-db', /detached/],
  },
  {
    title: 'the Job succeeds, but no volume is in its group',
    source: 'operator source',
    plant: async (site) => {
      await jobSucceeds(site);
      await volume(site, 'pvc-db', [], { group: 'gold' });
    },
    after: 2 * HOUR,
    cause: [/no (volume|backup)/i],
  },
  {
    title: 'the pod of the Job stays pending',
    source: 'longhorn/longhorn#9185',
    plant: async (site) => {
      const { pod } = await jobIsActive(site);
      await volume(site, 'pvc-db', [-DAY]);
      await reportUnschedulable(site, pod, '0/3 nodes are available: 3 node(s) had untolerated taint.');
    },
    after: 20 * MINUTE,
    cause: ['untolerated taint'],
  },
  {
    title: 'every volume was backed up, one of them after a failure the day before',
    source: 'model-written',
    plant: async (site) => {
      await oneVolumeSaved(site);
      await volume(site, 'pvc-db', [0]);
      await backup(site, 'pvc-db', -DAY, 'Error', 'timeout');
    },
    after: 2 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'one volume is newer than the slot, and one belongs to another group',
    source: 'model-written',
    plant: async (site) => {
      await oneVolumeSaved(site);
      await volume(site, 'pvc-new', [], { created: HOUR });
      await volume(site, 'pvc-cache', [], { group: 'scratch' });
    },
    after: 5 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'a detached volume was backed up after its last use',
    source: 'longhorn/longhorn#1509',
    plant: async (site) => {
      await oneVolumeSaved(site);
      await volume(site, 'pvc-old', [-10 * DAY], { ...DETACHED, lastUsed: -10 * DAY - HOUR });
    },
    after: 2 * HOUR,
    expected: 'no alarm',
  },
  {
    title: 'the Job is running, and has not reached its second volume',
    source: 'model-written',
    plant: async (site) => {
      await keepRunning(site, await jobIsActive(site), { work: RUNNING });
      await volume(site, 'pvc-db', [-DAY]);
      await backup(site, 'pvc-db', 0, 'InProgress');
      await volume(site, 'pvc-web', [-DAY + 15 * MINUTE]);
    },
    after: 12 * MINUTE,
    expected: 'no alarm',
  },
  {
    title: 'a filesystem trim creates no Backups',
    source: 'operator source',
    plant: async (site) => {
      await jobSucceeds(site, 'filesystem-trim');
      await volume(site, 'pvc-db', []);
    },
    after: 2 * HOUR,
    expected: 'no alarm',
  },
];
