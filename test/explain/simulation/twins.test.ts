import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { keyId } from '#core/object/key.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { simulate } from '#explain/simulation/simulate.ts';
import type { SimulationInput } from '#explain/simulation/state.ts';
import { KINDS } from '#kinds.ts';
import { at } from '#test/support/given-tick.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { observe, SETTINGS } from './support/both-ways.ts';
import { cronJob, runOf } from './support/schedules.ts';

/** Berlin's clocks repeat 02:00 to 03:00 in the next hours. */
const FROM = at('2026-10-24T23:55:00Z');
const timeOf = (minutes?: number) => minutes && formatInstant(instant(FROM + 60 * minutes));

/** The values in which two schedules that look equal can differ. */
const TRAITS = {
  schedule: ['*/10 * * * *', '30 2 * * *', '@every 7m', '@every 40s'],
  timeZone: ['UTC', 'Europe/Berlin'],
  concurrencyPolicy: ['Forbid', 'Allow', 'Replace'],
  startingDeadlineSeconds: [undefined, 10, 400],
  history: [undefined, 0],
  isHandedOver: [true, false],
  isPaused: [undefined, undefined, 'true'],
  cron: [undefined, 'H/15 * * * *', '*/20 * * * *'],
  except: [undefined, '* 1 * * *'],
  dst: [undefined, 'clean'],
  recorded: [undefined, -15, 20],
  group: [undefined, undefined, undefined, 'db'],
  after: [undefined, undefined, undefined, 's'],
  created: [-500, -2, 0],
  last: [undefined, -5, -45],
  ttl: [undefined, 0],
  isJobSuspended: [undefined, true],
  run: [undefined, 'short', 'long', 'running', 'foreign'],
};

const traits = Object.entries(TRAITS).map(([name, values]) => [name, fc.constantFrom(...values)]);
const usual = fc.record(Object.fromEntries(traits));
const difference = fc.oneof(
  fc.constant({}),
  fc.oneof(...traits.map(([name, value]) => fc.record({ [name]: value }))),
);

function runsOf(schedule, run) {
  const { name } = schedule.metadata;
  const created = FROM - 3000;
  if (run === undefined) return [];
  if (run === 'running')
    return [runOf(schedule, 'Job', { name: `${name}-1`, created, status: { active: 1 } })];
  const end = formatInstant(instant(created + (run === 'long' ? 1500 : 30)));
  const status = {
    completionTime: end,
    conditions: [{ type: 'Complete', status: 'True', lastTransitionTime: end }],
  };
  if (run !== 'foreign') return [runOf(schedule, 'Job', { name: `${name}-1`, created, status })];
  const other = { ...schedule, metadata: { ...schedule.metadata, uid: 'other' } };
  return [runOf(other, 'Job', { name: `${name}-${FROM / 60 + 25}`, created, status })];
}

function objectsOf(given, index: number) {
  const { schedule, timeZone, concurrencyPolicy, startingDeadlineSeconds, isHandedOver, cron, dst, after } =
    given;
  // The reason of a hold that lasts into an exclusion changes only when another run wakes the schedule.
  const except = after || given.group ? undefined : given.except;
  const jobSpec = omitUndefined({
    ...TEMPLATE.spec,
    ttlSecondsAfterFinished: given.ttl,
    suspend: given.isJobSuspended,
  });
  const spec = {
    schedule,
    timeZone,
    concurrencyPolicy,
    startingDeadlineSeconds,
    suspend: isHandedOver,
    successfulJobsHistoryLimit: given.history,
  };
  const name = 's'.repeat(index + 1);
  const base = cronJob(
    name,
    FROM + 60 * given.created,
    omitUndefined({ ...spec, jobTemplate: { spec: jobSpec } }),
  );
  const keys = omitUndefined({
    ...{ cron, except, dst, after },
    ...(isHandedOver && { scheduler: 'minutehand', suspend: given.isPaused }),
    'concurrency-group': given.group,
    'next-slot': timeOf(given.recorded),
  });
  const annotations = Object.fromEntries(
    Object.entries(keys).map(([key, value]) => [`minutehand.dev/${key}`, value]),
  );
  const status = omitUndefined({ lastScheduleTime: timeOf(given.last) });
  const object = { ...base, metadata: { ...base.metadata, annotations }, status };
  return [object, ...runsOf(object, given.run)];
}

function inputOf(schedules, seconds: number, limits = {}): SimulationInput {
  return {
    observed: observe(schedules.flatMap(objectsOf)),
    kinds: KINDS,
    settings: { ...SETTINGS, ...omitUndefined(limits) },
    from: FROM,
    until: instant(FROM + 2 * 3600),
    tickOffsetSeconds: 31,
    durations: { given: new Map(), assumedSeconds: seconds },
    end: 'succeeded',
  };
}

/** A schedule that is simulated alone shares nothing. */
function expectSameAlone(input: SimulationInput) {
  const { schedules } = simulate(input);
  const alone = schedules.flatMap(
    ({ key }) => simulate({ ...input, wanted: new Set([keyId(key)]) }).schedules,
  );
  expect(schedules).toEqual(alone);
  return new Set(schedules.map(({ account }) => account.started)).size < schedules.length;
}

const PLAIN = Object.fromEntries(Object.entries(TRAITS).map(([name, [value]]) => [name, value]));

test.each(Object.keys(TRAITS))(
  'two equal schedules share a result, and one that differs in %s has its own',
  (name) => {
    const others = TRAITS[name].slice(1).map((value) => ({ ...PLAIN, [name]: value }));
    expect(expectSameAlone(inputOf([...others.slice(0, 1), PLAIN, PLAIN, ...others, ...others], 1500))).toBe(
      true,
    );
  },
);

test.each([
  [500, true],
  [700, false],
])('with runs of %i seconds every ten minutes, all policies give one result: %s', (seconds, isShared) => {
  const schedules = TRAITS.concurrencyPolicy.map((concurrencyPolicy) => ({
    ...PLAIN,
    concurrencyPolicy,
    created: 0,
  }));
  expect(expectSameAlone(inputOf(schedules, seconds, { graceSeconds: 90 }))).toBe(isShared);
});

test('a budget that holds runs back is shared by equal schedules', () => {
  expect(expectSameAlone(inputOf([PLAIN, PLAIN, PLAIN], 20, { maxCreates: 2 }))).toBe(false);
});

test('each of some nearly equal schedules has the same result among all as alone', async () => {
  const limit = fc.constantFrom(undefined, undefined, undefined, 1, 500);
  const limits = fc.record({ maxCreates: limit, maxDeletes: limit, graceSeconds: fc.constantFrom(0, 90) });
  const differences = fc.array(difference, { minLength: 3, maxLength: 5 });
  const outcomes = new Set<boolean>();
  const property = fc.property(
    usual,
    differences,
    fc.constantFrom(20, 400, 560, 700, 1860),
    limits,
    (one, all, seconds, given) => {
      outcomes.add(
        expectSameAlone(
          inputOf(
            all.map((other) => ({ ...one, ...other })),
            seconds,
            given,
          ),
        ),
      );
    },
  );
  await fc.assert(property, { numRuns: 40 * RANDOM_FACTOR });
  expect(outcomes).toEqual(new Set([true, false]));
}, 600_000);
