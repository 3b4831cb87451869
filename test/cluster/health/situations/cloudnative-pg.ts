import { createWithStatus } from '#test/cluster/health/operators.ts';
import { NAME, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, NOT_STARTED, type Situation, TOO_LONG } from '#test/cluster/health/situation.ts';
import { OPERATOR_TYPES } from '#test/cluster/health/types.ts';

const { cnpgSchedule: SCHEDULE, cnpgBackup: BACKUP } = OPERATOR_TYPES;
const CLUSTER = { cluster: { name: 'db' } };

function schedule(site: Site, lastSlot: number, checked = lastSlot) {
  const status = { lastScheduleTime: site.time(lastSlot), lastCheckTime: site.time(checked) };
  return createWithStatus(
    site,
    SCHEDULE,
    { spec: { ...CLUSTER, schedule: `0 ${site.daily()}` }, status },
    -30 * DAY,
    checked,
  );
}

function backup(site: Site, start: number, phase: string, error?: string) {
  const end = site.time(start + 5 * MINUTE);
  const status = {
    phase,
    error,
    ...(phase !== 'pending' && { reconciliationStartedAt: site.time(start) }),
    ...(phase === 'completed' && { startedAt: site.time(start), stoppedAt: end }),
    ...(['completed', 'failed'].includes(phase) && { reconciliationTerminatedAt: end }),
  };
  const labels = { 'cnpg.io/scheduled-backup': NAME, 'cnpg.io/cluster': 'db' };
  const metadata = { name: `${NAME}-${site.time(start).replace(/\D/g, '')}`, labels };
  return createWithStatus(site, BACKUP, { metadata, spec: CLUSTER, status }, start);
}

/** Yesterday's Backup completed, and today's is in this phase. */
async function today(site: Site, phase: string, error?: string): Promise<void> {
  await schedule(site, 0);
  await backup(site, -DAY, 'completed');
  await backup(site, 0, phase, error);
}

export const CLOUDNATIVE_PG: readonly Situation[] = [
  {
    title: 'the backup failed, and has no start time',
    source: 'operator source',
    plant: (site) => today(site, 'failed', 'the cluster has no backup section'),
    after: HOUR,
    cause: ['no backup section'],
  },
  {
    title: 'WAL archiving is failing',
    source: 'cloudnative-pg/cloudnative-pg#1985',
    plant: (site) => today(site, 'walArchivingFailing'),
    after: 30 * MINUTE,
    cause: [/wal ?archiving/i],
  },
  {
    title: 'a Backup from an outage of WAL archiving has held the slots for a week',
    source: 'cloudnative-pg/cloudnative-pg#10385',
    plant: (site) => today(site, 'walArchivingFailing'),
    after: 7 * DAY + HOUR,
    cause: [/wal ?archiving/i],
  },
  {
    title: 'a Backup of five minutes has been running for twelve hours',
    source: 'cloudnative-pg/cloudnative-pg#5420',
    plant: (site) => today(site, 'running'),
    after: 12 * HOUR,
    cause: [TOO_LONG],
  },
  {
    title: 'a pending Backup holds the slots',
    source: 'cloudnative-pg/cloudnative-pg#10745',
    plant: (site) => today(site, 'pending'),
    after: 2 * DAY + HOUR,
    cause: [/main-\d{14}/, TOO_LONG],
  },
  {
    title: 'the operator has stopped',
    source: 'model-written',
    plant: (site) => today(site, 'completed'),
    after: 2 * DAY + HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'old failures stay for ever, but the latest Backup completed',
    source: 'operator source',
    plant: async (site) => {
      await today(site, 'completed');
      await backup(site, -20 * DAY, 'failed', 'exit status 4');
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the operator caught up after an outage, and recorded the first missed slot',
    source: 'operator source',
    plant: async (site) => {
      await schedule(site, -3 * DAY, 2 * HOUR);
      await backup(site, -4 * DAY, 'completed');
      await backup(site, 2 * HOUR, 'completed');
    },
    after: 4 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'the Backup has been running for three minutes',
    source: 'model-written',
    plant: (site) => today(site, 'running'),
    after: 3 * MINUTE,
    expected: 'healthy',
  },
];
