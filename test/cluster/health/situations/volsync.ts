import { condition, createClaim, createWithStatus } from '#test/cluster/health/operators.ts';
import type { Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, NOT_STARTED, type Situation, TOO_LONG } from '#test/cluster/health/situation.ts';
import { OPERATOR_TYPES, typeOf } from '#test/cluster/health/types.ts';

async function source(site: Site, status: object, created = -30 * DAY) {
  await createClaim(site, 'data');
  await site.create(typeOf('v1', 'Secret'), { metadata: { name: 'restic' } });
  const spec = {
    sourcePVC: 'data',
    trigger: { schedule: site.daily() },
    restic: { repository: 'restic', copyMethod: 'Snapshot' },
  };
  return createWithStatus(site, OPERATOR_TYPES.replicationSource, { spec, status }, created, 0);
}

/** The status after a successful sync. */
function synced(site: Site, slot: number, minutes = 2, logs = 'Restic completed') {
  return {
    lastSyncTime: site.time(slot + minutes * MINUTE),
    lastSyncDuration: `${Math.floor(minutes / 60)}h${minutes % 60}m0.5s`.replace(/^0h/, ''),
    nextSyncTime: site.time(slot + DAY),
    latestMoverStatus: { result: 'Successful', logs },
    conditions: [
      condition(site.time(slot + minutes * MINUTE), 'Synchronizing', 'False', 'WaitingForSchedule'),
    ],
  };
}

/** The fields that change when the slot's sync starts, or meets an error. */
function syncing(site: Site, error?: string) {
  const [status, reason] = error === undefined ? ['True', 'SyncInProgress'] : ['False', 'Error'];
  return {
    lastSyncStartTime: site.time(0),
    conditions: [condition(site.time(0), 'Synchronizing', status, reason, error)],
  };
}

export const VOLSYNC: readonly Situation[] = [
  {
    title: 'the repository is locked, and the mover keeps retrying',
    source: 'backube/volsync#1042',
    plant: (site) => {
      const logs =
        'Starting container\n== Initialize Dir ==\nrepository is already locked exclusively\nERROR: failure checking existence of repository';
      return source(site, {
        ...synced(site, -DAY),
        ...syncing(site),
        latestMoverStatus: { result: 'Failed', logs },
      });
    },
    after: 45 * MINUTE,
    cause: ['already locked'],
  },
  {
    title: 'the Secret is missing, and the mover status still shows the last success',
    source: 'operator source',
    plant: (site) => source(site, { ...synced(site, -DAY), ...syncing(site, 'Secret "restic" not found') }),
    after: 30 * MINUTE,
    cause: ['Secret "restic" not found'],
  },
  {
    title: 'a sync of two minutes has been in progress for eight hours',
    source: 'backube/volsync#788',
    plant: (site) => source(site, { ...synced(site, -DAY), ...syncing(site) }),
    after: 8 * HOUR,
    cause: [TOO_LONG],
  },
  {
    title: 'the first sync never ends and reports no error',
    source: 'backube/volsync#1454',
    plant: (site) => source(site, syncing(site), 0),
    after: 3 * DAY,
    cause: [TOO_LONG],
  },
  {
    title: 'the sync succeeds without a backup, because the volume is empty',
    source: 'operator source',
    plant: (site) => source(site, synced(site, 0, 1, '== Directory is empty skipping backup ===')),
    after: HOUR,
    cause: [/empty/],
    isDoubt: true,
  },
  {
    title: 'the operator has stopped',
    source: 'model-written',
    plant: (site) => source(site, synced(site, 0)),
    after: DAY + 2 * HOUR,
    cause: [NOT_STARTED],
  },
  {
    title: 'the source waits for its next slot, which is Synchronizing=False',
    source: 'operator source',
    plant: (site) => source(site, synced(site, 0)),
    after: 12 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'the sync is within its usual five hours',
    source: 'model-written',
    plant: (site) => source(site, { ...synced(site, -DAY, 300), ...syncing(site) }),
    after: 4 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'a write conflict was reported a few seconds ago',
    source: 'operator source',
    plant: (site) =>
      source(site, { ...synced(site, -DAY), ...syncing(site, 'the object has been modified') }),
    after: 20,
    expected: 'no alarm',
  },
];
