import { describe, expect, test } from 'vitest';
import { isObject } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { evaluateJob } from '#schedules/managed-job/evaluate.ts';
import type { JobEvaluation } from '#schedules/managed-job/evaluation.ts';
import type { PodRow } from './case-row.ts';
import { at, evaluateCase, failed, givenJob, names, running, succeeded, writes } from './run-row.ts';

const INDEXED = { completionMode: 'Indexed' };
const SUSPENDED = { type: 'Suspended', status: 'True', reason: 'JobSuspended', message: 'Job suspended' };

function conditions({ status }: JobEvaluation): readonly Json[] {
  return Array.isArray(status.conditions) ? status.conditions : [];
}

function types(evaluation: JobEvaluation): readonly string[] {
  return conditions(evaluation).map((one) => (isObject(one) ? `${one.type}` : ''));
}

describe('Jobs that are skipped or invalid', () => {
  test.each([
    ['another controller', { managedBy: 'example.com/other' }],
    ['the built-in controller', { managedBy: 'kubernetes.io/job-controller' }],
    ['the built-in controller by default', {}],
  ])('a Job managed by %s gets no writes or events', (_name, part) => {
    const job = givenJob({ spec: {} });
    const spec = isObject(job.spec) ? job.spec : {};
    const { managedBy: _ours, ...others } = spec;
    const status = { failed: 'three', theirs: 'kept' };
    const evaluation = evaluateJob({
      job: { ...job, spec: { ...others, ...part }, status },
      pods: [],
      now: at('2026-10-28T08:00:00Z'),
    });
    expect(evaluation).toMatchObject({ state: 'skipped', status, steps: [], events: [] });
  });

  test('a malformed status or spec makes the Job invalid', () => {
    for (const status of [
      { failed: '3' },
      { conditions: [{ type: 'Complete', status: true }] },
      { startTime: 7 },
    ]) {
      const evaluation = evaluateCase({ spec: {}, status, pods: [succeeded('a')] });
      expect(evaluation.state).toBe('invalid');
      expect(evaluation.findings.map(({ what }) => what)).toEqual([expect.stringMatching(/^status\./)]);
      expect(evaluation.steps).toEqual([]);
    }
    expect(evaluateCase({ spec: { parallelism: 'two' } }).findings.map(({ what }) => what)).toEqual([
      'spec.parallelism: Invalid value: "two": spec.parallelism must be an integer, not a string',
    ]);
    expect(evaluateCase({ spec: { ...INDEXED, parallelism: 2 } }).state).toBe('invalid');
  });

  test('an unknown completion mode causes a warning event and no writes', () => {
    const evaluation = evaluateCase({ spec: { completionMode: 'Shuffled' }, pods: [succeeded('a')] });
    expect(evaluation.events.map(({ type, reason }) => `${type} ${reason}`)).toEqual([
      'Warning UnknownCompletionMode',
    ]);
    expect(evaluation.steps).toEqual([]);
  });
});

describe('Job suspension and start time', () => {
  test('a resumed Job gets a new startTime, even if the old one is still set', () => {
    const spec = { activeDeadlineSeconds: 60 };
    const evaluation = evaluateCase({ spec, status: { conditions: [SUSPENDED] } });
    expect(evaluation.status.startTime).toBe('2026-10-28T08:00:00Z');
    expect(types(evaluation)).toEqual(['Suspended']);
    expect(evaluation.creates).toHaveLength(1);
    expect(evaluation.waits[0]).toEqual({ seconds: 60, reason: 'deadline' });
  });

  test('a Job with the condition Suspended=False keeps its startTime', () => {
    const conditions = [{ ...SUSPENDED, status: 'False', reason: 'JobResumed', message: 'by hand' }];
    const evaluation = evaluateCase({ spec: {}, status: { conditions } });
    expect(evaluation.status.startTime).toBe('2026-10-28T07:30:00Z');
    expect(evaluation.events.map(({ reason }) => reason)).toEqual(['SuccessfulCreate']);
  });

  test('a Job that completes while suspended gets a startTime', () => {
    const status = { startTime: null, conditions: [SUSPENDED] };
    const evaluation = evaluateCase({ spec: { suspend: true, completions: 0 }, status });
    expect(types(evaluation)).toEqual(['Suspended', 'SuccessCriteriaMet', 'Complete']);
    expect(evaluation.status.startTime).toBe('2026-10-28T08:00:00Z');
  });

  test('completionTime is never before a startTime in the future', () => {
    const status = { startTime: '2026-10-28T08:00:30Z' };
    const evaluation = evaluateCase({ spec: {}, status, pods: [succeeded('a')] });
    expect(evaluation.status.completionTime).toBe('2026-10-28T08:00:30Z');
  });
});

describe('a Job that is being deleted', () => {
  test('removes the finalizer from active pods without counting them as failed', () => {
    const spec = { completions: 3, parallelism: 3 };
    const evaluation = evaluateCase({ spec, deleting: true, pods: [running('a'), succeeded('b')] });
    expect(writes(evaluation)).toEqual(['status', 'release a', 'release b', 'status']);
    expect(evaluation.status).toMatchObject({ active: 1, succeeded: 1, uncountedTerminatedPods: {} });
    expect(evaluation.status.failed).toBeUndefined();
  });

  test('deletes no pod when it fails, removes all finalizers, and stays unfinished while a pod is active', () => {
    const spec = { completions: 3, parallelism: 3, backoffLimit: 0 };
    const evaluation = evaluateCase({ spec, deleting: true, pods: [failed('a'), running('b')] });
    expect(writes(evaluation)).toEqual(['status', 'release a', 'release b', 'status']);
    expect(types(evaluation)).toEqual(['FailureTarget']);
    expect(evaluation.status).toMatchObject({ active: 1, failed: 2 });
  });
});

describe('the number of pods of a Job', () => {
  test('a work queue leaves the rest running after its first success', () => {
    const pods = [succeeded('a'), running('b'), running('c')];
    const evaluation = evaluateCase({ spec: { parallelism: 3 }, pods });
    expect(evaluation.deletes).toEqual([]);
    expect(evaluation.creates).toEqual([]);
    expect(evaluation.state).toBe('active');
  });

  test('of two pods with the same index, the ready one is kept', () => {
    const pods = [running('a', { index: 0 }), running('b', { index: 0, ready: true })];
    const evaluation = evaluateCase({ spec: { ...INDEXED, completions: 2, parallelism: 2 }, pods });
    expect(names(evaluation.deletes)).toEqual(['a']);
    expect(evaluation.creates).toEqual([]);
  });

  test('an unscheduled pod is deleted first, even if it is ready', () => {
    const given = {
      spec: { completions: 1 },
      pods: [running('a', { ready: true }), running('b', { restarts: 3 })],
      pod: (pod: Parameters<NonNullable<Parameters<typeof evaluateCase>[0]['pod']>>[0]) =>
        pod.metadata.name === 'b' ? { ...pod, spec: { nodeName: 'one' } } : pod,
    };
    expect(names(evaluateCase(given).deletes)).toEqual(['a']);
  });
});

describe('failed indexes', () => {
  const spec = { ...INDEXED, completions: 4, parallelism: 4, backoffLimitPerIndex: 0 };

  test('exactly maxFailedIndexes failed indexes do not end the Job', () => {
    const pods = [failed('a', { index: 0 }), running('b', { index: 1 }), running('c', { index: 2 })];
    const evaluation = evaluateCase({ spec: { ...spec, maxFailedIndexes: 1 }, pods });
    expect(evaluation.state).toBe('active');
    expect(evaluation.status.failedIndexes).toBe('0');
  });

  test('an index is never both completed and failed: the first result stays', () => {
    const late = evaluateCase({
      spec,
      status: { failedIndexes: '0' },
      pods: [succeeded('a', { index: 0 })],
    });
    expect(late.status.failedIndexes).toBe('0');
    expect(late.status.completedIndexes).toBeUndefined();
    const both = [succeeded('a', { index: 1 }), failed('b', { index: 1 })];
    expect(evaluateCase({ spec, pods: both }).status).toMatchObject({
      completedIndexes: '1',
      failedIndexes: '',
      failed: 1,
    });
  });
});

describe('podFailurePolicy', () => {
  function verdictOf(rules: Json, pods: readonly PodRow[]): JobEvaluation['verdict'] {
    return evaluateCase({ spec: { podFailurePolicy: { rules } }, pods }).verdict;
  }

  test('the failure message names the container, the exit code and the rule', () => {
    const rules = [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [42] } }];
    const pods = [failed('datacheck-h7pnp', { exitCode: 42, container: 'worker' })];
    expect(verdictOf(rules, pods)?.message).toBe(
      'Container worker for pod default/datacheck-h7pnp failed with exit code 42 matching FailJob rule at index 0',
    );
  });

  test('the failure message names the pod condition, and a pattern without a status matches True', () => {
    const rules = [{ action: 'FailJob', onPodConditions: [{ type: 'ConfigIssue' }] }];
    const with_ = (status: string): readonly PodRow[] => [
      failed('a', { conditions: [{ type: 'ConfigIssue', status }] }),
    ];
    expect(verdictOf(rules, with_('True'))?.message).toBe(
      'Pod default/a has condition ConfigIssue matching FailJob rule at index 0',
    );
    expect(verdictOf(rules, with_('False'))).toBeUndefined();
  });

  test('exit code 0 never matches, not even NotIn', () => {
    const rules = [{ action: 'FailJob', onExitCodes: { operator: 'NotIn', values: [1] } }];
    expect(verdictOf(rules, [failed('a', { exitCode: 0 })])).toBeUndefined();
  });

  test('also matches the exit codes of init containers', () => {
    const rules = [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [3] } }];
    const { verdict } = evaluateCase({
      spec: { podFailurePolicy: { rules } },
      pods: [failed('a')],
      pod: (pod) => ({
        ...pod,
        status: {
          ...(isObject(pod.status) ? pod.status : {}),
          initContainerStatuses: [{ name: 'fetch', state: { terminated: { exitCode: 3 } } }],
        },
      }),
    });
    expect(verdict?.message).toContain('Container fetch for pod default/a failed with exit code 3');
  });
});

test('sidecar restarts count towards backoffLimit with OnFailure', () => {
  const template = { spec: { restartPolicy: 'OnFailure' } };
  const evaluation = evaluateCase({
    spec: { backoffLimit: 2, template },
    pods: [running('a', { restarts: 1 })],
    pod: (pod) => ({
      ...pod,
      spec: { initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] },
      status: {
        ...(isObject(pod.status) ? pod.status : {}),
        initContainerStatuses: [{ name: 'proxy', restartCount: 1 }],
      },
    }),
  });
  expect(evaluation.verdict?.reason).toBe('BackoffLimitExceeded');
});

test('a Job that finishes in this pass is requeued for the end of its TTL', () => {
  const evaluation = evaluateCase({ spec: { ttlSecondsAfterFinished: 3600 }, pods: [succeeded('a')] });
  expect(evaluation.state).toBe('finished');
  expect(evaluation.waits[0]).toEqual({ seconds: 3600, reason: 'ttl' });
});

test('the event for a deleted surplus pod names the pod', () => {
  const spec = { completions: 1 };
  const pods = [running('a'), running('b', { created: '2026-10-28T07:40:00Z' })];
  const notes = evaluateCase({ spec, pods }).events.map(({ reason, note }) => `${reason}: ${note}`);
  expect(notes).toEqual(['SuccessfulDelete: Deleted pod: b']);
});
