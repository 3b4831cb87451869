import { describe, expect, test } from 'vitest';
import { parseSavedPlan, planDifferences, planOutline } from '#core/change/saved-plan.ts';
import type { JsonObject } from '#core/object/object.ts';

const CREATE: JsonObject = {
  verb: 'create',
  object: { apiVersion: 'batch/v1', kind: 'Job', namespace: 'shop', name: 'a-1' },
  reason: 'SlotDue',
  slot: '2026-06-10T03:00:00Z',
  body: { spec: {} },
};

const EVENT: JsonObject = { verb: 'event', reason: 'Transition', body: {} };
const annotated = (annotations: JsonObject) => ({ ...CREATE, body: { metadata: { annotations } } });

function schedule(name: string, more: JsonObject = {}): JsonObject {
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    namespace: 'shop',
    name,
    uid: `uid-${name}`,
    resourceVersion: '7',
    verdict: { code: 'fired', slot: '2026-06-10T03:00:00Z', next: null },
    changes: [CREATE],
    ...more,
  };
}

function document(schedules: readonly JsonObject[], more: JsonObject = {}): JsonObject {
  return {
    formatVersion: 1,
    now: '2026-06-10T03:00:10Z',
    graceSeconds: 90,
    schedules,
    counts: {},
    diagnostics: [],
    ...more,
  };
}

describe('comparing a saved plan with the current plan', () => {
  const saved = document([schedule('a'), schedule('b')]);

  test.each<[string, JsonObject, readonly string[]]>([
    ['finds no difference between equal plans', document([schedule('a'), schedule('b')]), []],
    [
      'reports a changed resourceVersion and verdict',
      document([
        schedule('a', { resourceVersion: '8', verdict: { code: 'waiting', next: null } }),
        schedule('b'),
      ]),
      [
        'CronJob shop/a: resourceVersion 7, now 8; verdict fired, now waiting; slot 2026-06-10T03:00:00Z, now (none)',
      ],
    ],
    [
      'reports a changed uid',
      document([schedule('a', { uid: 'x' }), schedule('b')]),
      ['CronJob shop/a: uid uid-a, now x'],
    ],
    ['reports a removed schedule', document([schedule('a')]), ['CronJob shop/b: it no longer exists']],
    [
      'reports an added schedule',
      document([schedule('a'), schedule('b'), schedule('c')]),
      ['CronJob shop/c: it is new'],
    ],
    [
      'reports a changed run body',
      document([schedule('a', { changes: [{ ...CREATE, body: { spec: { x: 1 } } }] }), schedule('b')]),
      ['CronJob shop/a: its changes differ'],
    ],
    [
      'reports a changed next slot',
      document([
        schedule('a', { verdict: { code: 'fired', slot: '2026-06-10T03:00:00Z', next: 'x' } }),
        schedule('b'),
      ]),
      ['CronJob shop/a: its verdict changed'],
    ],
    [
      'reports an added order',
      document([schedule('a'), schedule('b')], { works: [schedule('w')] }),
      ['CronJob shop/w: it is new'],
    ],
    ['ignores an added diagnostic', document([schedule('a'), schedule('b')], { diagnostics: [{}] }), []],
    ['ignores an added event', document([schedule('a', { changes: [EVENT, CREATE] }), schedule('b')]), []],
    [
      'ignores new informational fields',
      document(
        [
          schedule('a', { health: 'ok' }),
          schedule('b', { verdict: { code: 'fired', slot: '2026-06-10T03:00:00Z', next: null, hint: 1 } }),
        ],
        { more: 1 },
      ),
      [],
    ],
    [
      'ignores an added order that has only events',
      document([schedule('a'), schedule('b')], { works: [schedule('w', { changes: [EVENT] })] }),
      [],
    ],
    [
      'reports an added delete',
      document([
        schedule('a', { changes: [CREATE, { verb: 'delete', reason: 'Retention' }] }),
        schedule('b'),
      ]),
      ['CronJob shop/a: its changes differ'],
    ],
    [
      'reports an added deletion marker',
      document([schedule('a'), schedule('b')], {
        works: [schedule('w', { changes: [{ verb: 'annotate', reason: 'Retention' }] })],
      }),
      ['CronJob shop/w: it is new'],
    ],
    [
      'reports a changed time',
      document([schedule('a'), schedule('b')], { now: 'later' }),
      ['now 2026-06-10T03:00:10Z, now later'],
    ],
  ])('%s', (_what, current, wanted) => {
    expect(planDifferences(saved, current)).toEqual(wanted);
  });
});

test.each([
  ['warnings', 0],
  ['pinned', 1],
])('adding the annotation minutehand.dev/%s to a planned run causes %i plan differences', (name, count) => {
  const plan = (annotations: JsonObject) => document([schedule('a', { changes: [annotated(annotations)] })]);
  expect(planDifferences(plan({}), plan({ [`minutehand.dev/${name}`]: 'x' }))).toHaveLength(count);
});

test('planOutline depends on the changes and their slots, but not on versions, bodies or diagnostics', () => {
  const one = document([schedule('a')]);
  const admitted = schedule('a', {
    uid: 'x',
    resourceVersion: '9',
    changes: [{ ...CREATE, body: { spec: { x: 1 } } }],
  });
  expect(planOutline(document([admitted], { diagnostics: [{}] }))).toEqual(planOutline(one));
  const moved = schedule('a', { changes: [{ ...CREATE, slot: '2026-06-10T04:00:00Z' }] });
  expect(planOutline(document([moved]))).not.toEqual(planOutline(one));
  expect(planOutline(document([schedule('a', { changes: [] })]))).not.toEqual(planOutline(one));
});

test.each<[string, unknown, string]>([
  ['a valid plan as read', document([]), 'read'],
  ['another formatVersion as otherFormat', { ...document([]), formatVersion: 2 }, 'otherFormat'],
  ['the output of reconcile as noPlan', { formatVersion: 1, changeSet: document([]), applied: {} }, 'noPlan'],
  ['a plan with an invalid time as noPlan', { ...document([]), now: 5 }, 'noPlan'],
  ['a plan without schedules as noPlan', { formatVersion: 1, now: '2026-06-10T03:00:10Z' }, 'noPlan'],
  ['a list as noPlan', [], 'noPlan'],
  ['null as noPlan', null, 'noPlan'],
])('readPlan classifies %s', (_what, value, state) => {
  expect(parseSavedPlan(value).state).toBe(state);
});

const RECORD = { verb: 'annotate', reason: 'Recorded' };
const statusWrite = (...fields: string[]) => ({
  verb: 'status',
  body: { status: Object.fromEntries(fields.map((field) => [field, 1])) },
  diff: fields.map((field) => ({ path: `/status/${field}` })),
});

test.each([
  ['the record of a run', [CREATE], [CREATE, RECORD]],
  ['the artifact annotation', [annotated({})], [annotated({ 'minutehand.dev/artifact': '{}' })]],
  ['the spec hash', [annotated({})], [annotated({ 'minutehand.dev/spec-hash': 'a' })]],
  ['a status write with only results', [CREATE], [CREATE, statusWrite('lastSuccessfulTime')]],
  [
    'the results in a status write',
    [statusWrite('active')],
    [statusWrite('active', 'lastFailureTime', 'consecutiveFailures')],
  ],
])("an earlier release's plan that lacks %s has no difference", (_, saved, current) => {
  const planOf = (changes: JsonObject[]) => document([schedule('a', { changes })]);
  expect(planDifferences(planOf(saved), planOf(current))).toEqual([]);
});
