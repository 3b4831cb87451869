import { describe, expect, test } from 'vitest';
import type { OrderPlan } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import { instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import { evaluateCase, succeeded, writes } from './run-row.ts';
import { newJobModel } from './support/world.ts';

const INDEXED = { completionMode: 'Indexed', completions: 4 };
const CODES = { operator: 'In', values: [42] };
const CONTAINERS = [{ name: 'main', image: 'busybox:1.37' }];

function template(pod: JsonObject): JsonObject {
  return { template: { spec: { restartPolicy: 'Never', containers: CONTAINERS, ...pod } } };
}

function named(job: KubeObject, metadata: Partial<KubeObject['metadata']>): KubeObject {
  return { ...job, metadata: { ...job.metadata, ...metadata } };
}

function worksOf(jobs: readonly KubeObject[], mode: 'manage' | 'observe' = 'manage'): readonly OrderPlan[] {
  const objects = jobs.map((object) => ({ object }));
  const observed = new Map([[typeId(JOB), { state: 'read', objects } as const]]);
  return MANAGED_JOBS.works({
    observed,
    referents: referentsOf(observed),
    settings: {
      graceSeconds: 90,
      defaultTimeZone: 'UTC',
      writers: { 'managed-jobs': mode },
      retention: {},
    },
    now: instant(Date.parse('2026-10-28T08:00:00Z') / 1000),
    live: { ...NO_LIVE_READS, labelled: () => ({ state: 'read', objects: [] }) },
  });
}

const REFUSED: readonly (readonly [what: string, job: KubeObject, code: string, field: string])[] = [
  ['a negative back-off limit', newJobModel({ backoffLimit: -1 }).job, 'InvalidField', 'spec.backoffLimit'],
  ['a number in quotes', newJobModel({ parallelism: '2' }).job, 'InvalidField', 'spec.parallelism'],
  [
    'a success policy without Indexed',
    newJobModel({ successPolicy: { rules: [{ succeededIndexes: '0' }] } }).job,
    'InvalidField',
    'spec.successPolicy',
  ],
  [
    'a failure policy with OnFailure',
    newJobModel({
      podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: CODES }] },
      ...template({ restartPolicy: 'OnFailure' }),
    }).job,
    'InvalidField',
    'spec.template.spec.restartPolicy',
  ],
  [
    'a limit per index without Indexed',
    newJobModel({ backoffLimitPerIndex: 1 }).job,
    'InvalidField',
    'spec.backoffLimitPerIndex',
  ],
  [
    'the restart policy Always',
    newJobModel(template({ restartPolicy: 'Always' })).job,
    'InvalidField',
    'spec.template.spec.restartPolicy',
  ],
  [
    'too much parallelism',
    newJobModel({ ...INDEXED, parallelism: 200_000 }).job,
    'InvalidField',
    'spec.parallelism',
  ],
  [
    'exit code 0 with In',
    newJobModel({
      podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [0] } }] },
    }).job,
    'InvalidField',
    'spec.podFailurePolicy.rules[0].onExitCodes.values[0]',
  ],
  [
    'a template without containers',
    newJobModel(template({ containers: [] })).job,
    'InvalidField',
    'spec.template.spec.containers',
  ],
  [
    'a name with an underscore',
    named(newJobModel({}).job, { name: 'a_b' }),
    'InvalidMetadata',
    'metadata.name',
  ],
  [
    'a name too long for a label',
    named(newJobModel({}).job, { name: 'x'.repeat(64) }),
    'InvalidField',
    'metadata.name',
  ],
  [
    'a name that is not a valid hostname',
    named(newJobModel(INDEXED).job, { name: 'with.dots' }),
    'InvalidField',
    'metadata.name',
  ],
  [
    'an invalid label',
    named(newJobModel({}).job, { labels: { tier: 'a b' } }),
    'InvalidMetadata',
    'metadata.labels.tier',
  ],
];

describe('an invalid managed Job', () => {
  test.each(REFUSED)('with %s is reported and gets no pods', (_what, job, code, field) => {
    const [work, ...others] = worksOf([job]);
    expect(others).toEqual([]);
    expect(work).toMatchObject({ state: 'invalid', reason: code, steps: [], events: [] });
    expect(work?.findings[0]).toMatchObject({ code, severity: 'error' });
    expect(work?.detail).toBe(work?.findings[0]?.what);
    expect(work?.detail?.startsWith(`${field}: `)).toBe(true);
  });

  test.each(REFUSED)('with %s gets the same spec errors from validate', (_what, job) => {
    const [work] = worksOf([job]);
    const ofSpec = work?.findings.filter(({ code }) => code === 'InvalidField');
    expect(ofSpec).toEqual(MANAGED_JOBS.check(job));
  });

  test.each(REFUSED)('with %s is also reported in observe mode', (_what, job) => {
    const [told] = worksOf([job]);
    const [observed] = worksOf([job], 'observe');
    expect(observed).toMatchObject({ state: 'invalid', steps: [], findings: told?.findings });
  });

  test('does not keep other Jobs from starting', () => {
    const bad = named(newJobModel({ backoffLimit: -1 }).job, { uid: 'uid-bad', name: 'bad' });
    const states = worksOf([bad, newJobModel({}).job]).map(({ source, state, steps }) => [
      source.object.metadata.name,
      state,
      steps.map(({ verb }) => verb),
    ]);
    expect(states).toEqual([
      ['bad', 'invalid', []],
      ['work', 'started', ['add', 'apply']],
    ]);
  });

  test('is not reported once it has finished', () => {
    const conditions = [{ type: 'Complete', status: 'True', lastTransitionTime: '2026-10-28T07:59:00Z' }];
    const job = { ...newJobModel({ backoffLimitPerIndex: 1 }).job, status: { conditions } };
    expect(worksOf([job])[0]).toMatchObject({ state: 'finished', outcome: 'succeeded', findings: [] });
    expect(worksOf([job], 'observe')[0]).toMatchObject({ state: 'finished', findings: [] });
  });

  test('has its pod finalizers removed only when it is deleted', () => {
    const given = {
      spec: { backoffLimitPerIndex: 1, completions: 3, parallelism: 2 },
      pods: [succeeded('a')],
    };
    expect(writes(evaluateCase(given))).toEqual([]);
    expect(writes(evaluateCase({ ...given, deleting: true }))).toEqual(['status', 'release a', 'status']);
  });

  test('with an unknown completion mode gets an event and an error', () => {
    const [work] = worksOf([newJobModel({ completionMode: 'Shuffled' }).job]);
    expect(work).toMatchObject({ state: 'invalid', reason: 'UnknownCompletionMode', steps: [] });
    expect(work?.events.map(({ reason }) => reason)).toEqual(['UnknownCompletionMode']);
    expect(work?.findings.map(({ what, severity }) => `${severity} ${what}`)).toEqual([
      'error spec.completionMode: Unsupported value: "Shuffled": supported values: "NonIndexed", "Indexed"',
    ]);
  });

  test('with a malformed status gets errors that name the fields', () => {
    const status = { uncountedTerminatedPods: { failed: 'all' }, conditions: [7] };
    const [work] = worksOf([{ ...newJobModel({}).job, status }]);
    expect(work?.findings.map(({ path, what }) => ({ path, what }))).toEqual([
      {
        path: ['status', 'uncountedTerminatedPods', 'failed'],
        what: 'status.uncountedTerminatedPods.failed is "all", not a list of the expected type',
      },
      { path: ['status', 'conditions', 0], what: 'status.conditions[0] is not an object' },
    ]);
  });
});

describe('a Job from a newer API version', () => {
  test.each<[string, JsonObject]>([
    ['a field of the spec', { scheduling: { gang: true } }],
    ['a field of the pod', template({ hibernation: 'Deep' })],
    [
      'a field of a container',
      template({ containers: [{ name: 'main', image: 'busybox:1.37', warmth: 'Hot' }] }),
    ],
  ])('starts although %s is unknown', (_what, spec) => {
    expect(worksOf([newJobModel(spec).job])[0]).toMatchObject({ state: 'started', findings: [] });
  });
});
