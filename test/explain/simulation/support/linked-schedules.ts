/** Random schedules that are linked in every way that a simulation knows. */

import * as fc from 'fast-check';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { SimulationInput } from '#explain/simulation/state.ts';
import { KINDS } from '#kinds.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import { POD_SIMULATOR } from '#schedules/managed-job/pod-simulator.ts';
import { at } from '#test/support/given-tick.ts';
import { observe, SETTINGS } from './both-ways.ts';
import {
  cronJob,
  defragPolicy,
  plan,
  repository,
  runOf,
  snapshotPolicy,
  snapshotSchedule,
} from './schedules.ts';

function sometimes<const T>(...values: T[]): fc.Arbitrary<T | undefined> {
  return fc.oneof({ arbitrary: fc.constant(undefined), weight: 3 }, fc.constantFrom(...values));
}

const someSchedule = fc.record({
  kind: fc.constantFrom('cron', 'cron', 'cron', 'plan', 'plan', 'snapshot', 'snapshot', 'etcd'),
  cron: fc.constantFrom('*/10 * * * *', '0,30 * * * *', '0 * * * *', '1 * * * *', '30 * * * *', '@every 7m'),
  concurrency: fc.constantFrom('Allow', 'Forbid', 'Replace'),
  deadline: sometimes(60, 400),
  group: sometimes('a', 'b'),
  after: sometimes(0, 1, 2),
  policy: fc.constantFrom('p1', 'p2', 'p3', 'p4'),
  history: sometimes(0, 1),
  isManagedJob: fc.nat(11).map((value) => value === 11),
  age: fc.constantFrom(0, 0, 5000),
  isRunning: sometimes(true),
});

type Given = typeof someSchedule extends fc.Arbitrary<infer T> ? T : never;

const MANAGED_TEMPLATE = {
  spec: {
    managedBy: 'minutehand.dev/job',
    template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox:1.37' }] } },
  },
};

function scheduleOf(given: Given, name: string, created: number): KubeObject {
  const { kind, cron, concurrency, deadline, history, policy } = given;
  const common: JsonObject = omitUndefined({
    concurrencyPolicy: concurrency,
    startingDeadlineSeconds: deadline,
  });
  switch (kind) {
    case 'cron': {
      const limits = omitUndefined({ successfulJobsHistoryLimit: history, failedJobsHistoryLimit: history });
      const template = given.isManagedJob ? { jobTemplate: MANAGED_TEMPLATE } : {};
      return cronJob(name, created, { schedule: cron, ...common, ...limits, ...template });
    }
    case 'plan':
      return plan(name, created, cron);
    case 'snapshot':
      return snapshotSchedule(name, created, policy, { ...common, cron: cron.replace(/^@.*/, 'H * * * *') });
    case 'etcd':
      return defragPolicy(name, created, { schedule: cron });
  }
}

function objectsOf(given: Given, index: number, from: Instant): readonly KubeObject[] {
  const { kind, group, after, age, isRunning } = given;
  const schedule = scheduleOf(given, `s${index}`, from - age);
  const annotations = omitUndefined({
    'minutehand.dev/concurrency-group': kind === 'cron' || kind === 'plan' ? group : undefined,
    'minutehand.dev/after': kind === 'cron' && after !== undefined ? `s${after}` : undefined,
  });
  const linked = { ...schedule, metadata: { ...schedule.metadata, annotations } };
  const run = { name: `s${index}-1`, created: from - 30 };
  if (isRunning && kind === 'cron') return [linked, runOf(linked, 'Job', { ...run, status: { active: 1 } })];
  if (isRunning && kind === 'plan') return [linked, runOf(linked, 'BackupJob', run)];
  return [linked];
}

const REFERENTS = [
  { ...repository('r1'), spec: { concurrency: { maxConcurrentJobs: 1 } } },
  repository('r2'),
  snapshotPolicy('p1', ['r1']),
  snapshotPolicy('p2', ['r1', 'r2']),
  snapshotPolicy('p3', ['r2']),
  snapshotPolicy('p4', ['r2']),
];

const FROM = at('2026-06-10T00:55:00Z');

export const linkedSchedules: fc.Arbitrary<SimulationInput> = fc
  .record({
    schedules: fc.array(someSchedule, { minLength: 2, maxLength: 8, size: 'max' }),
    seconds: fc.constantFrom(20, 300, 700, 1860, 4000),
    end: fc.constantFrom('succeeded', 'succeeded', 'failed'),
    tickOffsetSeconds: fc.constantFrom(0, 31),
    limits: fc.record({
      maxCreates: sometimes(1, 2, 3, 4, 5),
      maxCreatesPerLane: sometimes(1),
      maxDeletes: sometimes(0, 1, 2, 500),
      maxRunningBackups: sometimes(1, 2),
    }),
  })
  .map(({ schedules, seconds, end, tickOffsetSeconds, limits }) => ({
    observed: observe([...REFERENTS, ...schedules.flatMap((one, index) => objectsOf(one, index, FROM))]),
    kinds: KINDS,
    settings: {
      ...SETTINGS,
      writers: { ...SETTINGS.writers, 'managed-jobs': 'manage' },
      ...omitUndefined(limits),
    },
    from: FROM,
    until: instant(FROM + 2.5 * 3600),
    tickOffsetSeconds,
    durations: { given: new Map(), assumedSeconds: seconds },
    end,
    played: {
      driver: MANAGED_JOBS,
      play: POD_SIMULATOR,
      orders: [],
      parts: [],
      ends: { rules: [], seconds, outcome: end },
    },
  }));
