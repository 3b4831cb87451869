import type { ResourceType } from '#core/object/resource.ts';
import { condition, createWithStatus } from '#test/cluster/health/operators.ts';
import { NAME, ownedBy, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, NOT_STARTED, type Situation, TOO_LONG } from '#test/cluster/health/situation.ts';
import { OPERATOR_TYPES } from '#test/cluster/health/types.ts';

const { k8upSchedule: SCHEDULE, k8upBackup: BACKUP, k8upCheck: CHECK, k8upPrune: PRUNE } = OPERATOR_TYPES;

type Condition = readonly [type: string, status: string, reason: string, message?: string];
const FINISHED: Condition = ['Progressing', 'False', 'Finished'];
const NO_PODS: Condition = ['PreBackupPodReady', 'True', 'NoPreBackupPodsFound'];
const SUCCEEDED: readonly Condition[] = [FINISHED, ['Completed', 'True', 'Succeeded']];
const failed = (message: string): readonly Condition[] => [
  FINISHED,
  ['Completed', 'True', 'Failed', message],
];

function schedule(site: Site, more: object = {}, created = -30 * DAY) {
  const status = { conditions: [condition(site.time(created), 'Ready', 'True', 'Ready')] };
  return createWithStatus(
    site,
    SCHEDULE,
    { spec: { backup: { schedule: site.daily() }, ...more }, status },
    created,
  );
}

/** Runs of older versions have no label, and their owner reference is not a controller's. */
async function run(
  site: Site,
  type: ResourceType,
  slot: number,
  conditions: readonly Condition[],
  old = false,
) {
  const metadata = {
    name: `${NAME}-${type.singular}-${site.slot + slot}`,
    ...(!old && { labels: { 'k8up.io/schedule-name': NAME } }),
    ...ownedBy(await site.get(SCHEDULE), !old),
  };
  const status = {
    started: conditions.some(([name]) => name === 'Progressing'),
    finished: conditions.includes(FINISHED),
    conditions: conditions.map((one) => condition(site.time(slot + 2 * MINUTE), ...one)),
  };
  await createWithStatus(site, type, { metadata, spec: {}, status }, slot);
}

/** Yesterday's Backup succeeded, and today's has these conditions. */
async function today(site: Site, conditions: readonly Condition[], more: object = {}, old = false) {
  await schedule(site, more);
  await run(site, BACKUP, -DAY, SUCCEEDED, old);
  await run(site, BACKUP, 0, conditions, old);
}

export const K8UP: readonly Situation[] = [
  {
    title: 'one Job of the Backup failed, under an older version',
    source: 'k8up-io/k8up#1027',
    plant: (site) =>
      today(site, failed('"backup_main" has 1 succeeded, 1 failed, and 0 started jobs'), {}, true),
    after: HOUR,
    cause: ['1 failed'],
  },
  {
    title: 'the Backup succeeds with nothing to back up',
    source: 'operator source',
    plant: (site) => today(site, [NO_PODS, ['Completed', 'True', 'Succeeded', 'nothing to backup']]),
    after: HOUR,
    cause: [/nothing to back ?up/],
  },
  {
    title: 'Backups without any Job never complete',
    source: 'k8up-io/k8up#1005',
    plant: async (site) => {
      await schedule(site, {}, -3 * DAY - HOUR);
      for (const day of [-3, -2, -1, 0]) await run(site, BACKUP, day * DAY, [NO_PODS]);
    },
    after: 5 * MINUTE,
    cause: [TOO_LONG],
  },
  {
    title: 'the pre-backup pod never becomes ready',
    source: 'k8up-io/k8up#370',
    plant: (site) =>
      today(site, [
        ['PreBackupPodReady', 'Unknown', 'Waiting', 'waiting for 1 PreBackupPods to become ready'],
      ]),
    after: 6 * HOUR,
    cause: ['PreBackupPods'],
  },
  {
    title: 'the pre-backup pod cannot be created',
    source: 'operator source',
    plant: (site) =>
      today(site, [['PreBackupPodReady', 'False', 'CreationFailed', 'deployments.apps is forbidden']]),
    after: HOUR,
    cause: ['deployments.apps is forbidden'],
  },
  {
    title: 'the prune failed, and a later Backup succeeded',
    source: 'k8up-io/k8up#1093',
    plant: async (site) => {
      await today(site, SUCCEEDED, { prune: { schedule: site.daily(-2 * HOUR) } });
      await run(
        site,
        PRUNE,
        -2 * HOUR,
        failed("job 'prune-main' has 0 active, 0 succeeded and 7 failed pods"),
      );
    },
    after: HOUR,
    cause: [/prune/i, '7 failed pods'],
  },
  {
    title: 'checks run, but no Backup has been started for five days',
    source: 'k8up-io/k8up#256',
    plant: async (site) => {
      await schedule(site, { check: { schedule: site.daily(10 * MINUTE) } });
      await run(site, BACKUP, -5 * DAY, SUCCEEDED);
      await run(site, CHECK, 10 * MINUTE, SUCCEEDED);
    },
    after: HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'the operator accepted the Schedule, and stopped before its first slot',
    source: 'model-written',
    plant: (site) => schedule(site, {}, -HOUR),
    after: HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'the Backup succeeded, and its pre-backup pod has finished',
    source: 'operator source',
    plant: (site) => today(site, [...SUCCEEDED, ['PreBackupPodReady', 'True', 'Finished']]),
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the Backup succeeded, and the weekly check ran five days ago',
    source: 'model-written',
    plant: async (site) => {
      await today(site, SUCCEEDED, { check: { schedule: site.weekly(-5 * DAY) } }, true);
      await run(site, CHECK, -5 * DAY, SUCCEEDED, true);
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the Schedule is new',
    source: 'model-written',
    plant: (site) => schedule(site, {}, HOUR),
    after: 12 * HOUR,
    expected: 'no alarm',
  },
];
