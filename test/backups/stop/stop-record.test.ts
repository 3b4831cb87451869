import { expect, test } from 'vitest';
import {
  progressOf,
  restoreArguments,
  STOPPED_KEY,
  stopRecordOf,
  withPart,
} from '#backups/stop/stop-record.ts';

const RECORD = '{"replicas":2,"parts":[]}';

test.each([
  [0, ['minutehand'], RECORD, 2],
  [0, ['minutehand', 'kustomize-controller'], RECORD, 2],
  [0, undefined, RECORD, 2],
  [0, ['kubectl'], RECORD, undefined],
  [0, [], RECORD, undefined],
  [1, ['minutehand'], RECORD, undefined],
  [0, ['minutehand'], '{"replicas":0,"parts":[]}', undefined],
  [0, ['minutehand'], 'true', undefined],
])(
  'a workload with %i replicas of the managers %j and the record %s is to get %s replicas',
  (replicas, managers, text, expected) => {
    const managedFields = managers && [
      { manager: 'helm', fieldsV1: { 'f:metadata': {} } },
      ...managers.map((manager) => ({ manager, fieldsV1: { 'f:spec': { 'f:replicas': {} } } })),
    ];
    const workload = {
      metadata: { annotations: { [STOPPED_KEY]: text }, managedFields },
      spec: { replicas },
    };
    expect(stopRecordOf(workload)?.replicas).toBe(expected);
  },
);

/** Each RestoreJob has the name of its outcome. */
const OUTCOMES = new Map(['restored', 'unchanged', 'partly-changed', 'unfinished'].map((one) => [one, one]));
const part = (plan: string, ...jobs: string[]) => ({ plan, backup: `${plan}-1`, jobs });

test.each([
  [[], [], 'unchanged', 'a b'],
  [['unchanged'], [], 'unchanged', 'a b'],
  [['restored'], ['restored'], 'restored', ''],
  [['restored'], [], 'mixed', 'b'],
  [['restored'], ['unchanged'], 'mixed', 'b'],
  [['partly-changed', 'unchanged'], [], 'mixed', 'a b'],
  [['partly-changed', 'restored'], ['restored', 'unchanged'], 'restored', ''],
  [['restored', 'deleted'], ['restored'], 'mixed', 'a'],
  [['unfinished'], [], 'unfinished', 'b'],
])(
  'after the attempts %j for a and %j for b, the data is %s, and these need a restore: %s',
  (a, b, data, plans) => {
    const progress = progressOf([part('a', ...a), part('b', ...b)], OUTCOMES);
    expect([progress.data, progress.unrestored.map(({ plan }) => plan).join(' ')]).toEqual([data, plans]);
  },
);

test.each([
  [part('a', 'second'), [], [['first', 'second']]],
  [part('copy', 'second'), ['a'], [['first', 'second']]],
  [part('b', 'second'), [], [['first'], ['second']]],
  [{ ...part('a', 'second'), target: 'Deployment.apps/staging' }, [], [['first'], ['second']]],
])('the part %j with the twins %j leaves the attempts %j', (added, twins, jobs) => {
  expect(withPart([part('a', 'first')], added, twins).map((one) => one.jobs)).toEqual(jobs);
});

test('parts with the same target and parameters share a command', () => {
  const parts = [
    part('a'),
    { ...part('b'), parameters: { path: 'x' }, target: 'Deployment.apps/c' },
    part('c'),
  ];
  expect(restoreArguments(parts).map((words) => words.join(' '))).toEqual([
    'restore backup/a-1 backup/c-1',
    'restore backup/b-1 --parameter path=x --target Deployment.apps/c',
  ]);
});
