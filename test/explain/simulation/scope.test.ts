import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Settings } from '#core/kind/kind.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { type Simulation, simulate } from '#explain/simulation/simulate.ts';
import { toSimulationDocument } from '#explain/simulation/simulation-document.ts';
import type { SimulationInput } from '#explain/simulation/state.ts';
import { KINDS } from '#kinds.ts';
import { at } from '#test/support/given-tick.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { observe, SETTINGS } from './support/both-ways.ts';
import { linkedSchedules } from './support/linked-schedules.ts';
import { cronJob, plan, repository, snapshotPolicy, snapshotSchedule } from './support/schedules.ts';

function resultOf(simulation: Simulation, id: string): unknown {
  const schedules = simulation.schedules.filter(({ key }) => keyId(key) === id);
  const orders = simulation.orders.filter(({ schedule }) => schedule && keyId(schedule) === id);
  const options = { tickOffsetSeconds: 0, outcome: 'succeeded', remarksOf: () => ({}) } as const;
  return toSimulationDocument({ ...simulation, schedules, orders }, options);
}

test('each of some randomly linked schedules has the same result alone as among all', async () => {
  await fc.assert(
    fc.property(linkedSchedules, (input) => {
      const all = simulate(input);
      for (const id of all.schedules.map(({ key }) => keyId(key)))
        expect(resultOf(simulate({ ...input, wanted: new Set([id]) }), id)).toEqual(resultOf(all, id));
    }),
    { numRuns: 40 * RANDOM_FACTOR },
  );
}, 600_000);

const FROM = at('2026-06-10T00:55:00Z');
const GROUP = { 'minutehand.dev/concurrency-group': 'db' };

function annotated(object: KubeObject, annotations: Record<string, string>): KubeObject {
  return { ...object, metadata: { ...object.metadata, annotations } };
}

const job = (name: string, schedule: string, spec: JsonObject = {}): KubeObject =>
  cronJob(name, FROM, { schedule, ...spec });
const REPLACE = { concurrencyPolicy: 'Replace' };
const NIGHTLY = job('nightly', '0 3 * * *');
const POLL = job('poll', '*/5 * * * *');
const HOURLY = ['a', 'b', 'c'].map((name, index) =>
  job(name, `${10 + index} * * * *`, { concurrencyPolicy: 'Forbid' }),
);
const PLANS = [plan('nightly', FROM, '0 3 * * *'), plan('often', FROM, '*/5 * * * *')];
const snapshots = (policy: string, maxConcurrentJobs: number): KubeObject[] => [
  snapshotSchedule('nightly', FROM, 'p1', { cron: '0 3 * * *' }),
  snapshotSchedule('often', FROM, policy, { cron: '*/5 * * * *' }),
  snapshotPolicy('p1', ['r']),
  snapshotPolicy('p2', ['r']),
  { ...repository('r'), spec: { concurrency: { maxConcurrentJobs } } },
];
const FOLLOWER = annotated(NIGHTLY, { 'minutehand.dev/after': 'poll' });

// The first object is the wanted one.
test.each<[string, boolean, readonly KubeObject[], Partial<Settings>?]>([
  ['an unrelated CronJob', false, [NIGHTLY, POLL]],
  ['a member of its group', true, [annotated(NIGHTLY, GROUP), annotated(POLL, GROUP)]],
  ['a member of another group', false, [NIGHTLY, annotated(POLL, GROUP)]],
  ['its predecessor', true, [FOLLOWER, POLL]],
  ['its follower', false, [NIGHTLY, annotated(POLL, { 'minutehand.dev/after': 'nightly' })]],
  ['a Plan, without a queue', false, PLANS],
  ['a Plan in the same queue', true, PLANS, { maxRunningBackups: 5 }],
  ['a Plan in the same lane', true, PLANS, { maxCreatesPerLane: 5 }],
  ['a SnapshotSchedule of the same policy', true, snapshots('p1', 0)],
  ['a SnapshotSchedule of a repository with a limit', true, snapshots('p2', 1)],
  ['a SnapshotSchedule of a repository without a limit', false, snapshots('p2', 0)],
  ['a CronJob that can use up maxCreates', true, [NIGHTLY, POLL], { maxCreates: 1 }],
  ['CronJobs at other minutes, within maxCreates', false, [NIGHTLY, POLL, ...HOURLY], { maxCreates: 2 }],
  ['a CronJob that shares maxDeletes only for pruning', false, [NIGHTLY, POLL], { maxDeletes: 0 }],
  [
    'a CronJob whose replacements can use up maxDeletes',
    true,
    [job('nightly', '0 3 * * *', REPLACE), job('poll', '*/5 * * * *', REPLACE)],
    { maxDeletes: 1 },
  ],
])('with one schedule wanted, %s is simulated: %s', (_title, isSimulated, objects, settings = {}) => {
  const input: SimulationInput = {
    observed: observe(objects),
    kinds: KINDS,
    settings: { ...SETTINGS, ...settings },
    from: FROM,
    until: instant(FROM + 4 * 3600),
    tickOffsetSeconds: 0,
    durations: { given: new Map(), assumedSeconds: 60 },
    end: 'succeeded',
    wanted: new Set(objects.slice(0, 1).map((object) => keyId(keyOf(object)))),
  };
  const { decidedTicks, schedules } = simulate(input);
  expect(schedules.map(({ account }) => account.runs)).toEqual([1]);
  // The other schedule has 48 slots.
  expect(decidedTicks >= 48).toBe(isSimulated);
});
