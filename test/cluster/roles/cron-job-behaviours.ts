import type { JsonObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { endConditions } from '#test/cluster/support/server-version.ts';
import { cronJob } from '#test/cluster/world/objects.ts';
import { DAILY } from '#test/cluster/world/times.ts';
import type { Behaviour } from './behaviour.ts';
import {
  at,
  createAll,
  editedMeanwhile,
  endRuns,
  SECOND,
  startedMeanwhile,
  type TestNamespace,
  THIRD,
  tickAfter,
  tickBefore,
} from './place.ts';
import { permissionTo } from './rights.ts';

const CREATE = [permissionTo('create', JOB), permissionTo('update', CRON_JOB, 'finalizers')];
const STATUS = permissionTo('patch', CRON_JOB, 'status');
const TELL = permissionTo('create', EVENT);
const DELETE = permissionTo('delete', JOB);

function plantCronJob(place: TestNamespace, spec: JsonObject = {}): Promise<void> {
  const { namespace } = place;
  return createAll(place, [
    [CRON_JOB, cronJob(`${namespace}/rotate`, { spec: { schedule: DAILY, ...spec } })],
  ]);
}

/** The status of the previous night's completed Job. */
function complete(): JsonObject {
  const time = new Date().toISOString().replace(/\.\d+/, '');
  const condition = (type: string): JsonObject => ({
    type,
    status: 'True',
    reason: 'CompletionsReached',
    message: 'so it is',
    lastProbeTime: time,
    lastTransitionTime: time,
  });
  return {
    startTime: time,
    completionTime: time,
    succeeded: 1,
    conditions: endConditions(true).map(condition),
  };
}

function run(slot: Instant): string {
  return `Job rotate-${slot / 60} of rotate`;
}

const SETTLED = [`rotate ${at(THIRD)}`];
const CREATED = 'SuccessfulCreate rotate';

const MANAGED: readonly Behaviour[] = [
  {
    does: 'starts the Job of a CronJob',
    needs: [...CREATE, STATUS, TELL, permissionTo('list', CRON_JOB), permissionTo('list', JOB)],
    plant: (place) => plantCronJob(place),
    wants: { runs: [run(THIRD)], settled: SETTLED, told: [CREATED] },
  },
  {
    does: 'replaces the running Job of a CronJob',
    needs: [...CREATE, STATUS, TELL, DELETE],
    plant: async (place) => {
      await plantCronJob(place, { concurrencyPolicy: 'Replace' });
      await tickBefore(place, tickAfter(SECOND));
    },
    wants: { runs: [run(THIRD)], settled: SETTLED, told: [CREATED, 'SuccessfulDelete rotate'] },
  },
  {
    does: 'prunes the finished Jobs of a CronJob',
    needs: [...CREATE, STATUS, TELL, DELETE],
    plant: async (place) => {
      await plantCronJob(place, { successfulJobsHistoryLimit: 0 });
      await tickBefore(place, tickAfter(SECOND));
      await endRuns(place, JOB, complete);
    },
    wants: {
      runs: [run(THIRD)],
      settled: SETTLED,
      told: [CREATED, 'SuccessfulDelete rotate'],
    },
  },
  {
    does: 'finds the Job that a crashed tick did not record',
    needs: [...CREATE, STATUS, permissionTo('get', JOB)],
    plant: (place) => plantCronJob(place),
    meanwhile: startedMeanwhile,
    wants: { runs: [run(THIRD)], settled: SETTLED, told: [] },
  },
  {
    does: 'records the slot of a CronJob that was edited during the tick',
    needs: [...CREATE, STATUS, TELL, permissionTo('get', CRON_JOB)],
    plant: (place) => plantCronJob(place),
    meanwhile: (place) => editedMeanwhile(place, 'apply', CRON_JOB),
    // The status does not show that the active Job is unrecorded, so that is left to a sweep.
    wants: { runs: [run(THIRD)], settled: SETTLED, told: [CREATED] },
  },
  {
    does: 'reports only once that a running Job holds a CronJob',
    needs: [TELL, permissionTo('list', EVENT)],
    plant: async (place) => {
      await plantCronJob(place, { concurrencyPolicy: 'Forbid' });
      await tickBefore(place, tickAfter(SECOND));
    },
    wants: {
      runs: [run(SECOND)],
      settled: [`rotate ${at(SECOND)}`],
      told: ['JobAlreadyActive rotate'],
    },
  },
  {
    does: 'makes a handed-over CronJob the controller of its Job after the status write',
    needs: [...CREATE, STATUS, TELL, permissionTo('get', CRON_JOB), permissionTo('patch', JOB)],
    plant: (place) => {
      const metadata = { annotations: { 'minutehand.dev/scheduler': 'minutehand' } };
      const spec = { schedule: DAILY, suspend: true, successfulJobsHistoryLimit: 0 };
      return createAll(place, [[CRON_JOB, cronJob(`${place.namespace}/rotate`, { metadata, spec })]]);
    },
    wants: { runs: [run(THIRD)], settled: SETTLED, told: [CREATED] },
  },
];

export const CRON_JOB_BEHAVIOURS: readonly Behaviour[] = [
  {
    does: 'forecasts the Job of an observed CronJob',
    needs: [permissionTo('list', CRON_JOB), permissionTo('list', JOB)],
    plant: (place) => plantCronJob(place),
    wants: { runs: [], settled: ['rotate never'], told: [] },
  },
  ...MANAGED.map((behaviour): Behaviour => ({ ...behaviour, managesCronJobs: true })),
];
