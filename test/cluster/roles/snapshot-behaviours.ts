import type { JsonObject } from '#core/object/object.ts';
import { apiVersionOf, EVENT, type ResourceType } from '#core/object/resource.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { JOB, PERSISTENT_VOLUME_CLAIM } from '#kubernetes/api/resources.ts';
import {
  CLUSTER_REPOSITORY,
  POLICY,
  PRUNED_BY,
  REPOSITORY,
  SCHEDULE,
  SNAPSHOT,
} from '#schedules/snapshot-schedule/resources.ts';
import { type CreateBody, create, listAll, patchMetadata } from '#test/cluster/world/api.ts';
import { snapshotPolicy, snapshotSchedule } from '#test/cluster/world/objects.ts';
import { DAILY } from '#test/cluster/world/times.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import type { Behaviour } from './behaviour.ts';
import {
  at,
  createAll,
  editedMeanwhile,
  endRuns,
  FIRST,
  FOURTH,
  SECOND,
  stamp,
  startedMeanwhile,
  type TestNamespace,
  THIRD,
  tickAfter,
  tickBefore,
} from './place.ts';
import { permissionTo } from './rights.ts';

type Planted = readonly [ResourceType, CreateBody];

const CREATE = permissionTo('create', SNAPSHOT);
const STATUS = permissionTo('patch', SCHEDULE, 'status');
const GET = permissionTo('get', SNAPSHOT);
const ANNOTATE = permissionTo('patch', SNAPSHOT);
const PRUNE = [ANNOTATE, permissionTo('delete', SNAPSHOT)];
const REPLACE = [CREATE, STATUS, permissionTo('create', EVENT), ...PRUNE, GET, permissionTo('delete', JOB)];

const BACKUP = { backup: 'yes' };

interface Parts {
  readonly metadata?: object;
  readonly [field: string]: unknown;
}

function object(type: ResourceType, namespace: string, name: string, { metadata, ...rest }: Parts): Planted {
  const where = { name, ...(type.namespaced ? { namespace } : {}) };
  return [
    type,
    { apiVersion: apiVersionOf(type), kind: type.kind, metadata: { ...where, ...metadata }, ...rest },
  ];
}

function policy({ namespace }: TestNamespace, name: string, spec: JsonObject = {}): Planted {
  return [POLICY, snapshotPolicy(`${namespace}/${name}`, { spec, metadata: { labels: BACKUP } })];
}

function schedule({ namespace }: TestNamespace, timetable: JsonObject = {}, spec: JsonObject = {}): Planted {
  return [SCHEDULE, snapshotSchedule(`${namespace}/nightly`, { cron: DAILY, ...timetable }, { spec })];
}

/** Creates the objects, runs a tick to pin the first slot, and then runs the earlier nights. */
async function plantUntil(
  place: TestNamespace,
  objects: readonly Planted[],
  slots: readonly Instant[],
): Promise<void> {
  await createAll(place, objects);
  const [first = THIRD] = slots;
  await tickBefore(place, instant(first - 3600));
  for (const slot of slots) await tickBefore(place, tickAfter(slot));
}

function ended(phase: string, slot: Instant): JsonObject {
  return { phase, timing: { endTime: at(tickAfter(slot)) } };
}

async function endNights(place: TestNamespace, phase: string, slots: readonly Instant[]): Promise<void> {
  await endRuns(place, SNAPSHOT, ({ name }) => {
    const slot = slots.find((one) => name.endsWith(stamp(one)));
    return slot === undefined ? undefined : ended(phase, slot);
  });
}

function nightly(slot: Instant, policy = '', source = ''): string {
  return `Snapshot nightly-${policy}${stamp(slot)}${source}`;
}

const SETTLED = [`nightly ${at(THIRD)} > ${at(FOURTH)}`];

/** Creates a running Snapshot and its Job. */
async function plantRunning(place: TestNamespace): Promise<void> {
  const { server, namespace } = place;
  await plantUntil(place, [policy(place, 'pg'), schedule(place, { concurrencyPolicy: 'Replace' })], [SECOND]);
  await endRuns(place, SNAPSHOT, () => ({ phase: 'Running' }));
  for (const { metadata } of await listAll(server, SNAPSHOT, namespace)) {
    const { name = '', uid } = metadata ?? {};
    const owner = { apiVersion: apiVersionOf(SNAPSHOT), kind: SNAPSHOT.kind, name, uid, controller: true };
    const rest = { ...TEMPLATE, metadata: { ownerReferences: [owner] } };
    await create(server, JOB, object(JOB, namespace, name, rest)[1]);
  }
}

/** Creates two schedules that inherit their time zone, from a Repository and from a ClusterRepository. */
async function plantZones(place: TestNamespace): Promise<void> {
  const { namespace } = place;
  const zone = { spec: { scheduleDefaults: { timezone: 'Asia/Tokyo' } } };
  const far = { kind: 'ClusterRepository', name: namespace };
  const named = (name: string, repository: JsonObject): readonly Planted[] => {
    const timetable = { cron: DAILY, timezone: null };
    const parts = { spec: { policyRef: { name } } };
    return [
      policy(place, name, { repository }),
      [SCHEDULE, snapshotSchedule(`${namespace}/${name}`, timetable, parts)],
    ];
  };
  await createAll(place, [
    object(REPOSITORY, namespace, 'nas', zone),
    object(CLUSTER_REPOSITORY, '', namespace, zone),
    ...named('near', { name: 'nas' }),
    ...named('far', far),
  ]);
}

/** The same local time in Tokyo, nine hours before the UTC slot. */
const IN_TOKYO = at(instant(FOURTH - 9 * 3600));

function claim({ namespace }: TestNamespace, name: string): Planted {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return object(PERSISTENT_VOLUME_CLAIM, namespace, name, { spec, metadata: { labels: BACKUP } });
}

export const SNAPSHOT_BEHAVIOURS: readonly Behaviour[] = [
  {
    does: 'starts the Snapshots of two SnapshotPolicies',
    needs: [
      CREATE,
      STATUS,
      permissionTo('list', SCHEDULE),
      permissionTo('list', POLICY),
      permissionTo('list', SNAPSHOT),
    ],
    plant: (place) => {
      const objects = [
        policy(place, 'kv'),
        policy(place, 'pg'),
        schedule(place, {}, { policySelector: { matchLabels: BACKUP } }),
      ];
      return plantUntil(place, objects, []);
    },
    wants: { runs: [nightly(THIRD, 'kv-'), nightly(THIRD, 'pg-')], settled: SETTLED, told: [] },
  },
  {
    does: 'starts a Snapshot for each PersistentVolumeClaim that a SnapshotPolicy selects',
    needs: [CREATE, STATUS, permissionTo('list', PERSISTENT_VOLUME_CLAIM)],
    plant: (place) => {
      const sources = [{ pvcSelector: { matchLabels: BACKUP } }];
      const objects = [
        claim(place, 'data'),
        claim(place, 'wal'),
        policy(place, 'pg', { sources }),
        schedule(place),
      ];
      return plantUntil(place, objects, []);
    },
    wants: {
      runs: [nightly(THIRD, '', '-pvc-data'), nightly(THIRD, '', '-pvc-wal')],
      settled: SETTLED,
      told: [],
    },
  },
  {
    does: 'pins the first slot in the time zone of a repository',
    needs: [STATUS, permissionTo('list', REPOSITORY), permissionTo('list', CLUSTER_REPOSITORY)],
    plant: plantZones,
    wants: { runs: [], settled: [`far never > ${IN_TOKYO}`, `near never > ${IN_TOKYO}`], told: [] },
  },
  {
    does: 'replaces a running Snapshot and deletes its Job',
    needs: [...REPLACE, permissionTo('list', JOB)],
    plant: plantRunning,
    wants: { runs: [nightly(THIRD)], settled: SETTLED, told: ['ReplacedActiveRun nightly'] },
  },
  {
    does: 're-reads the Job of a Snapshot that changed before it was deleted',
    needs: [...REPLACE, permissionTo('get', JOB)],
    plant: plantRunning,
    meanwhile: (place) => editedMeanwhile(place, 'delete', JOB),
    wants: { runs: [nightly(THIRD)], settled: SETTLED, told: ['ReplacedActiveRun nightly'] },
  },
  {
    does: 'prunes the failed Snapshots of a SnapshotSchedule',
    needs: [CREATE, STATUS, ...PRUNE],
    plant: async (place) => {
      await plantUntil(
        place,
        [policy(place, 'pg'), schedule(place, {}, { failedJobsHistoryLimit: 0 })],
        [SECOND],
      );
      await endNights(place, 'Failed', [SECOND]);
    },
    wants: { runs: [nightly(THIRD)], settled: SETTLED, told: [] },
  },
  {
    does: 'deletes the Snapshots that a SnapshotPolicy does not retain',
    needs: [CREATE, STATUS, ...PRUNE],
    plant: async (place) => {
      const retention = { keepLatest: 1 };
      await plantUntil(
        place,
        [policy(place, 'pg', { retention }), schedule(place, { concurrencyPolicy: 'Allow' })],
        [FIRST, SECOND],
      );
      await endNights(place, 'Succeeded', [FIRST, SECOND]);
    },
    wants: { runs: [nightly(SECOND), nightly(THIRD)], settled: SETTLED, told: [] },
  },
  {
    does: 'finds the Snapshot that a crashed tick did not record',
    needs: [CREATE, STATUS, GET],
    plant: (place) => plantUntil(place, [policy(place, 'pg'), schedule(place)], []),
    meanwhile: startedMeanwhile,
    wants: { runs: [nightly(THIRD)], settled: SETTLED, told: [] },
  },
  {
    does: 'records the slot of a SnapshotSchedule that was edited during the tick',
    needs: [CREATE, STATUS, permissionTo('get', SCHEDULE)],
    plant: (place) => plantUntil(place, [policy(place, 'pg'), schedule(place)], []),
    meanwhile: (place) => editedMeanwhile(place, 'apply', SCHEDULE),
    wants: { runs: [nightly(THIRD)], settled: SETTLED, told: [] },
  },
  {
    does: 'removes the deletion reason from a Snapshot that was kept',
    needs: [CREATE, STATUS, ANNOTATE],
    plant: async (place) => {
      const { server, namespace } = place;
      await plantUntil(place, [policy(place, 'pg'), schedule(place)], [SECOND]);
      await endNights(place, 'Succeeded', [SECOND]);
      const name = `nightly-${stamp(SECOND)}`;
      const annotations = { [PRUNED_BY]: 'replaced-run' };
      await patchMetadata(server, { type: SNAPSHOT, namespace, name }, { annotations });
    },
    wants: { runs: [nightly(SECOND), nightly(THIRD)], settled: SETTLED, told: [] },
  },
];
