import { createWithStatus } from '#test/cluster/health/operators.ts';
import { NAME, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, NOT_STARTED, type Situation, TOO_LONG } from '#test/cluster/health/situation.ts';
import { OPERATOR_TYPES } from '#test/cluster/health/types.ts';

const { veleroSchedule: SCHEDULE, veleroBackup: BACKUP } = OPERATOR_TYPES;

async function schedule(site: Site, lastBackup: number | undefined, status: object = {}, spec: object = {}) {
  const last = lastBackup === undefined ? {} : { lastBackup: site.time(lastBackup + 5) };
  const location = { provider: 'aws', objectStorage: { bucket: 'b' } };
  await site.create(OPERATOR_TYPES.veleroLocation, { metadata: { name: 'default' }, spec: location });
  await site.createAt(-30 * DAY, SCHEDULE, { spec: { schedule: site.daily(), template: {}, ...spec } });
  // Velero owns a field of the spec too, so its status writes can look like edits.
  const patch = { spec: { skipImmediately: false }, status: { phase: 'Enabled', ...last, ...status } };
  await site.patchAt((lastBackup ?? -30 * DAY) + 5, SCHEDULE, NAME, patch, 'operator');
}

interface BackupOptions {
  readonly status?: object;
  readonly takes?: number;
  readonly imported?: number;
  readonly scheduleName?: string;
}

function backup(site: Site, slot: number, phase: string, options: BackupOptions = {}) {
  const { takes = 3 * MINUTE, imported, scheduleName = NAME } = options;
  const ended = ['Completed', 'Failed', 'PartiallyFailed', 'Deleting'].includes(phase);
  const status = {
    phase,
    ...(!['New', 'FailedValidation'].includes(phase) && { startTimestamp: site.time(slot + 5) }),
    ...(ended && { completionTimestamp: site.time(slot + takes) }),
    ...options.status,
  };
  const name = `${scheduleName}-${site.time(slot + 5).replace(/\D/g, '')}`;
  const metadata = { name, labels: { 'velero.io/schedule-name': scheduleName } };
  return createWithStatus(site, BACKUP, { metadata, spec: {}, status }, imported ?? slot + 5);
}

/** Yesterday's Backup completed, and today's is in this phase. */
async function today(site: Site, phase: string, options: BackupOptions = {}): Promise<void> {
  await schedule(site, 0);
  await backup(site, -DAY, 'Completed', { ...options, status: {} });
  await backup(site, 0, phase, options);
}

export const VELERO: readonly Situation[] = [
  {
    title: 'the storage location became unavailable after a good Backup',
    source: 'model-written',
    plant: async (site) => {
      await today(site, 'Completed');
      const spec = { default: true, provider: 'aws', objectStorage: { bucket: 'b' } };
      const status = { phase: 'Unavailable', message: 'NoSuchBucket' };
      await createWithStatus(site, OPERATOR_TYPES.veleroLocation, { spec, status }, -DAY);
    },
    after: HOUR,
    cause: ['BackupStorageLocation', 'NoSuchBucket'],
  },
  {
    title: 'the server restarted during the backup',
    source: 'velero-io/velero#7239',
    plant: (site) =>
      today(site, 'Failed', { status: { failureReason: 'the server restarted during the backup' } }),
    after: HOUR,
    cause: ['the server restarted'],
  },
  {
    title: 'the backup partially failed, with only a count of errors',
    source: 'velero-io/velero#9426',
    plant: (site) => today(site, 'PartiallyFailed', { status: { errors: 3 } }),
    after: HOUR,
    cause: [/partial/i],
  },
  {
    title: 'the storage location is missing, so the Backup has no times',
    source: 'velero-io/velero#3282',
    plant: (site) =>
      today(site, 'FailedValidation', { status: { validationErrors: ['location "default" not found'] } }),
    after: HOUR,
    cause: ['location "default" not found'],
  },
  {
    title: 'a Backup has been in progress for four days and holds the slots',
    source: 'velero-io/velero#6193',
    plant: (site) => today(site, 'InProgress'),
    after: 4 * DAY + HOUR,
    cause: [/main-\d{14}/, TOO_LONG],
  },
  {
    title: 'nothing picks up the new Backup',
    source: 'vmware-tanzu/helm-charts#267',
    plant: (site) => today(site, 'New'),
    after: 6 * HOUR,
    cause: [TOO_LONG],
  },
  {
    title: 'a Backup of three minutes has been finalizing for ten hours',
    source: 'velero-io/velero#7287',
    plant: (site) => today(site, 'FinalizingPartiallyFailed', { status: { errors: 1 } }),
    after: 10 * HOUR,
    cause: [/Finalizing|partial|unfinished|running|longer/i],
  },
  {
    title: 'an old success was imported from the bucket after the latest failure',
    source: 'velero-io/velero#4093',
    plant: async (site) => {
      await today(site, 'Failed', { status: { failureReason: 'the bucket is full' } });
      await backup(site, -9 * DAY, 'Completed', { imported: 30 * MINUTE });
    },
    after: HOUR,
    cause: ['the bucket is full'],
  },
  {
    title: 'the Schedule has stopped, while another cluster fills the bucket under the same name',
    source: 'operator source',
    plant: async (site) => {
      await schedule(site, -5 * DAY);
      await backup(site, -5 * DAY, 'Completed');
      await backup(site, 0, 'Completed', { imported: 5 * MINUTE });
    },
    after: HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'Velero rejects an expression',
    source: 'operator source',
    plant: (site) =>
      schedule(
        site,
        undefined,
        { phase: 'FailedValidation', validationErrors: ['invalid schedule: above maximum'] },
        { schedule: '0 24 * * *' },
      ),
    after: HOUR,
    cause: [/above maximum|24/],
  },
  {
    title: 'the backup completed with warnings',
    source: 'velero-io/velero#6809',
    plant: (site) => today(site, 'Completed', { status: { warnings: 2 } }),
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'an old failure was imported from the bucket after the latest success',
    source: 'velero-io/velero#4093',
    plant: async (site) => {
      await today(site, 'Completed');
      await backup(site, -9 * DAY, 'PartiallyFailed', { imported: 30 * MINUTE });
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'a Backup of another Schedule failed, and an expired one is being deleted',
    source: 'velero-io/velero#5398',
    plant: async (site) => {
      await today(site, 'Completed');
      await backup(site, 10 * MINUTE, 'Failed', { scheduleName: 'main-weekly' });
      await backup(site, -29 * DAY, 'Deleting');
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the data mover is within its usual four hours',
    source: 'operator source',
    plant: (site) => today(site, 'WaitingForPluginOperations', { takes: 4 * HOUR }),
    after: 3 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'the Schedule was resumed with skipImmediately',
    source: 'operator source',
    plant: async (site) => {
      await schedule(site, -5 * DAY, {}, { paused: true });
      await backup(site, -5 * DAY, 'Completed');
      // The client omits a false value, so no manager owns the field afterwards.
      await site.patchAt(HOUR, SCHEDULE, NAME, { spec: { paused: null } }, 'velero');
      await site.patchAt(HOUR, SCHEDULE, NAME, { status: { lastSkipped: site.time(HOUR) } }, 'operator');
    },
    after: 5 * HOUR,
    expected: 'no alarm',
  },
  {
    title: 'a short time to live has removed the Backup of a weekly Schedule',
    source: 'model-written',
    plant: (site) => schedule(site, 0, {}, { schedule: site.weekly(0), template: { ttl: '24h' } }),
    after: 3 * DAY,
    expected: 'no alarm',
  },
];
