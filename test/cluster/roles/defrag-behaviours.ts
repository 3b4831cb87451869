import { EVENT } from '#core/object/resource.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { type CreateBody, create } from '#test/cluster/world/api.ts';
import { defragPolicy } from '#test/cluster/world/objects.ts';
import { DAILY } from '#test/cluster/world/times.ts';
import type { Behaviour } from './behaviour.ts';
import {
  at,
  createAll,
  editedMeanwhile,
  endRuns,
  FIRST,
  SECOND,
  startedMeanwhile,
  type TestNamespace,
  THIRD,
  tickAfter,
  tickBefore,
} from './place.ts';
import { permissionTo } from './rights.ts';

const CREATE = [permissionTo('create', DEFRAG), permissionTo('update', POLICY, 'finalizers')];
const STATUS = permissionTo('patch', POLICY, 'status');
const TELL = permissionTo('create', EVENT);
const DELETE = permissionTo('delete', DEFRAG);

function policy({ namespace }: TestNamespace, name: string, spec = {}): readonly [typeof POLICY, CreateBody] {
  return [POLICY, defragPolicy(`${namespace}/${name}`, { spec: { schedule: DAILY, ...spec } })];
}

/** Runs these slots. Each run ends 30 seconds after its slot. */
async function runNights(place: TestNamespace, slots: readonly (typeof FIRST)[]): Promise<void> {
  for (const slot of slots) {
    await tickBefore(place, tickAfter(slot));
    await endRuns(place, DEFRAG, ({ name }) =>
      name.endsWith(`-${slot}`) ? { phase: 'Complete', completedAt: at(tickAfter(slot)) } : undefined,
    );
  }
}

function run(slot: typeof FIRST, name = 'nightly'): string {
  return `EtcdDefrag ${name}-${slot} of ${name}`;
}

const SETTLED = [`nightly ${at(THIRD)}`];

export const DEFRAG_BEHAVIOURS: readonly Behaviour[] = [
  {
    does: 'creates the run of an EtcdDefragPolicy',
    needs: [...CREATE, STATUS, TELL, permissionTo('list', POLICY), permissionTo('list', DEFRAG)],
    plant: (place) => createAll(place, [policy(place, 'nightly')]),
    wants: { runs: [run(THIRD)], settled: SETTLED, told: ['StampedRun nightly'] },
  },
  {
    does: 'prunes the history of an EtcdDefragPolicy and deletes expired runs',
    needs: [...CREATE, STATUS, TELL, DELETE],
    plant: async (place) => {
      const limited = policy(place, 'limited', { historyLimit: 1 });
      const shortLived = policy(place, 'short-lived', { ttlSecondsAfterFinished: 60 });
      await createAll(place, [limited, shortLived]);
      await runNights(place, [FIRST, SECOND]);
    },
    wants: {
      runs: [run(SECOND, 'limited'), run(THIRD, 'limited'), run(THIRD, 'short-lived')],
      settled: [`limited ${at(THIRD)}`, `short-lived ${at(THIRD)}`],
      told: ['StampedRun limited', 'StampedRun short-lived'],
    },
  },
  {
    does: 'finds the EtcdDefrag that a crashed tick did not record',
    needs: [...CREATE, STATUS, permissionTo('get', DEFRAG)],
    plant: (place) => createAll(place, [policy(place, 'nightly')]),
    meanwhile: startedMeanwhile,
    wants: { runs: [run(THIRD)], settled: SETTLED, told: [] },
  },
  {
    does: 'records the slot of an EtcdDefragPolicy that was edited during the tick',
    needs: [...CREATE, STATUS, TELL, permissionTo('get', POLICY)],
    plant: (place) => createAll(place, [policy(place, 'nightly')]),
    meanwhile: (place) => editedMeanwhile(place, 'apply', POLICY),
    wants: { runs: [run(THIRD)], settled: SETTLED, told: ['StampedRun nightly'] },
    leaves: [STATUS],
  },
  {
    does: 're-reads an EtcdDefrag that changed before it was deleted',
    needs: [...CREATE, STATUS, TELL, DELETE, permissionTo('get', DEFRAG)],
    plant: async (place) => {
      await createAll(place, [policy(place, 'nightly', { historyLimit: 0 })]);
      await runNights(place, [SECOND]);
    },
    meanwhile: (place) => editedMeanwhile(place, 'delete', DEFRAG),
    wants: { runs: [run(THIRD)], settled: SETTLED, told: ['StampedRun nightly'] },
  },
  {
    does: 'reports only once that the name of an EtcdDefrag is taken',
    needs: [STATUS, TELL, permissionTo('list', EVENT)],
    plant: async (place) => {
      const { server, namespace } = place;
      await createAll(place, [policy(place, 'nightly')]);
      await create(server, DEFRAG, {
        apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
        kind: 'EtcdDefrag',
        metadata: { name: `nightly-${THIRD}`, namespace },
        spec: { clusterRef: { name: 'kv' } },
      });
    },
    wants: {
      runs: [`EtcdDefrag nightly-${THIRD}`],
      settled: ['nightly never'],
      told: ['StampFailed nightly'],
    },
  },
  {
    does: 'gives the run of a handed-over EtcdDefragPolicy its time to live after the status write',
    needs: [...CREATE, STATUS, TELL, permissionTo('get', POLICY), permissionTo('patch', DEFRAG)],
    plant: (place) => {
      const metadata = { annotations: { 'minutehand.dev/scheduler': 'minutehand' } };
      const spec = { schedule: DAILY, suspend: true, ttlSecondsAfterFinished: 0 };
      return createAll(place, [[POLICY, defragPolicy(`${place.namespace}/nightly`, { metadata, spec })]]);
    },
    wants: { runs: [run(THIRD)], settled: SETTLED, told: ['StampedRun nightly'] },
  },
];
