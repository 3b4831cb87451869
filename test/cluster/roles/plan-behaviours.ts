import {
  BACKUP,
  BACKUP_CLASS,
  BACKUP_JOB,
  JOB_BACKUP_STRATEGY,
  PLAN,
  RESTORE_JOB,
} from '#backups/api/resources.ts';
import { EVENT } from '#core/object/resource.ts';
import { instant } from '#core/time/instant.ts';
import type { CreateBody } from '#test/cluster/world/api.ts';
import { DAILY } from '#test/cluster/world/times.ts';
import type { Behaviour } from './behaviour.ts';
import {
  at,
  createAll,
  editedMeanwhile,
  endRuns,
  NOW,
  startedMeanwhile,
  type TestNamespace,
  THIRD,
  tickBefore,
} from './place.ts';
import { permissionTo } from './rights.ts';

const CREATE = [permissionTo('create', BACKUP_JOB), permissionTo('update', PLAN, 'finalizers')];
const STATUS = permissionTo('patch', PLAN, 'status');
const TELL = permissionTo('create', EVENT);
/** The lists that the Job driver needs even when it only observes. */
const ORDERS = [BACKUP, RESTORE_JOB].map((type) => permissionTo('list', type));

function plan({ namespace }: TestNamespace, annotations = {}): readonly [typeof PLAN, CreateBody] {
  const metadata = { name: 'sessions', namespace, annotations };
  return [
    PLAN,
    {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'Plan',
      metadata,
      spec: {
        applicationRef: { kind: 'Redis', name: 'sessions' },
        backupClassName: 'silver',
        schedule: { cron: DAILY },
      },
    },
  ];
}

const MADE = [`BackupJob sessions-${THIRD / 60} of sessions`];
const SETTLED = [`sessions ${at(THIRD)}`];

export const PLAN_BEHAVIOURS: readonly Behaviour[] = [
  {
    does: 'creates the BackupJob of a Plan',
    needs: [...CREATE, STATUS, TELL, permissionTo('list', PLAN), permissionTo('list', BACKUP_JOB), ...ORDERS],
    plant: (place) => createAll(place, [plan(place)]),
    wants: { runs: MADE, settled: SETTLED, told: ['BackupJobCreated sessions'] },
  },
  {
    does: 'observes an unfinished BackupJob',
    needs: [permissionTo('list', BACKUP_CLASS), permissionTo('list', JOB_BACKUP_STRATEGY)],
    plant: async (place) => {
      await createAll(place, [plan(place)]);
      await tickBefore(place, NOW);
    },
    wants: { runs: MADE, settled: SETTLED, told: ['BackupJobCreated sessions'] },
  },
  {
    does: 'prunes the history of a Plan',
    needs: [...CREATE, STATUS, TELL, permissionTo('delete', BACKUP_JOB)],
    plant: async (place) => {
      await createAll(place, [plan(place, { 'minutehand.dev/failed-history-limit': '0' })]);
      await tickBefore(place, instant(NOW - 86_400));
      await endRuns(place, BACKUP_JOB, () => ({ phase: 'Failed', completedAt: at(instant(NOW - 86_000)) }));
    },
    wants: { runs: MADE, settled: SETTLED, told: ['BackupJobCreated sessions'] },
  },
  {
    does: 'finds the BackupJob that a crashed tick did not record',
    needs: [...CREATE, STATUS, permissionTo('get', BACKUP_JOB)],
    plant: (place) => createAll(place, [plan(place)]),
    meanwhile: startedMeanwhile,
    wants: { runs: MADE, settled: SETTLED, told: [] },
  },
  {
    does: 'records the slot of a Plan that was edited during the tick',
    needs: [...CREATE, STATUS, TELL, permissionTo('get', PLAN)],
    plant: (place) => createAll(place, [plan(place)]),
    meanwhile: (place) => editedMeanwhile(place, 'apply', PLAN),
    wants: { runs: MADE, settled: SETTLED, told: ['BackupJobCreated sessions'] },
  },
];
