import { describe, expect, test } from 'vitest';
import { evaluateCase, failed, running, succeeded, writes } from './run-row.ts';

const INDEXED = { completionMode: 'Indexed' };
const IGNORE = { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] };
const DISRUPTED = { conditions: [{ type: 'DisruptionTarget', status: 'True' }] };
const GOING = { deletionTimestamp: '2026-10-28T08:00:30Z', deletionGracePeriodSeconds: 30 };

function condition(type: string, reason: string): { readonly [key: string]: string } {
  return { type, status: 'True', reason, message: '' };
}

describe('recovery from a tick that crashed between two writes', () => {
  test('a pod in uncountedTerminatedPods without a finalizer is counted, even if it is gone', () => {
    const status = {
      failed: 1,
      uncountedTerminatedPods: { failed: ['uid-b', 'uid-gone'], succeeded: ['uid-a'] },
    };
    const pods = [succeeded('a', { counted: true }), failed('b', { counted: true })];
    const evaluation = evaluateCase({ spec: { completions: 5 }, status, pods });
    expect(evaluation.status).toMatchObject({ succeeded: 1, failed: 3, uncountedTerminatedPods: {} });
    expect(evaluation.releases).toEqual([]);
  });

  test('a pod in uncountedTerminatedPods with a finalizer is counted only once', () => {
    const status = { uncountedTerminatedPods: { failed: ['uid-b'], succeeded: ['uid-a'] } };
    const evaluation = evaluateCase({
      spec: { completions: 5 },
      status,
      pods: [succeeded('a'), failed('b')],
    });
    expect(evaluation.steps.find((step) => step.verb === 'status')?.status).toMatchObject(status);
    expect(evaluation.status).toMatchObject({ succeeded: 1, failed: 1, uncountedTerminatedPods: {} });
  });

  test('a pod that was recorded as failed and then succeeds counts as one failure', () => {
    const spec = { ...INDEXED, completions: 2, parallelism: 2 };
    const status = {
      uncountedTerminatedPods: { failed: ['uid-c'] },
      conditions: [condition('FailureTarget', 'DeadlineExceeded')],
    };
    const evaluation = evaluateCase({ spec, status, pods: [succeeded('c', { index: 1 })] });
    expect(evaluation.status).toMatchObject({ failed: 1 });
    expect(evaluation.status.completedIndexes).toBeUndefined();
  });

  test('a pod stopped because the Job failed does not fail its index', () => {
    const spec = { ...INDEXED, completions: 2, parallelism: 2, backoffLimitPerIndex: 0 };
    const status = {
      failedIndexes: '',
      uncountedTerminatedPods: { failed: ['uid-c'] },
      conditions: [condition('FailureTarget', 'DeadlineExceeded')],
    };
    const evaluation = evaluateCase({ spec, status, pods: [running('c', { index: 1, ...GOING })] });
    expect(evaluation.status).toMatchObject({ failed: 1, failedIndexes: '' });
  });

  test.each([
    ['terminating', running('c', { index: 1, ...GOING })],
    ['terminated', failed('c', { index: 1, ...GOING })],
  ])('a pod stopped by the success policy is not a failure when it is %s', (_name, pod) => {
    const spec = {
      ...INDEXED,
      completions: 2,
      parallelism: 2,
      backoffLimitPerIndex: 0,
      successPolicy: { rules: [{ succeededIndexes: '0' }] },
    };
    const status = {
      succeeded: 1,
      completedIndexes: '0',
      failedIndexes: '',
      conditions: [condition('SuccessCriteriaMet', 'SuccessPolicy')],
    };
    const evaluation = evaluateCase({ spec, status, pods: [pod] });
    expect(evaluation.status.failed).toBeUndefined();
    expect(evaluation.status.failedIndexes).toBe('');
    expect(evaluation.releases).toHaveLength(1);
  });

  test('an ignored failure counts towards the back-off only once', () => {
    const spec = { completions: 2, podFailurePolicy: IGNORE };
    const pods = [failed('a', { ...DISRUPTED, finishedAt: '2026-10-28T07:59:58Z' })];
    const first = evaluateCase({ spec, pods });
    const [listed] = first.steps.filter((step) => step.verb === 'status');
    expect(JSON.parse(listed?.backoff ?? '')).toEqual({
      failures: 1,
      lastFailureTime: '2026-10-28T07:59:58Z',
      ignored: ['uid-a'],
    });
    const again = evaluateCase({ spec, pods, backoff: listed?.backoff ?? '' });
    expect(again.backoff).toBe(first.backoff);
    expect(JSON.parse(again.backoff ?? '')).toEqual({ failures: 1, lastFailureTime: '2026-10-28T07:59:58Z' });
    expect(again.waits[0]).toEqual({ seconds: 8, reason: 'backoff' });
  });

  test('an already recorded index success does not reset the back-off of a later failure', () => {
    const backoff = JSON.stringify({ failures: 1, lastFailureTime: '2026-10-28T07:59:55Z' });
    const spec = { ...INDEXED, completions: 3, parallelism: 3 };
    const evaluation = evaluateCase({
      spec,
      backoff,
      status: { succeeded: 1, completedIndexes: '0' },
      pods: [succeeded('a', { index: 0 })],
    });
    expect(evaluation.creates).toEqual([]);
    expect(evaluation.waits[0]).toEqual({ seconds: 5, reason: 'backoff' });
  });

  test('a failing Job keeps its back-off annotation until it has finished', () => {
    const backoff = JSON.stringify({ failures: 1, lastFailureTime: '2026-10-28T07:59:55Z' });
    const spec = { completions: 2, activeDeadlineSeconds: 60, podFailurePolicy: IGNORE };
    const pods = [failed('a', DISRUPTED), running('b', GOING)];
    expect(evaluateCase({ spec, pods, backoff }).backoff).toBe(backoff);
    const ended = evaluateCase({ spec, pods: [failed('a', DISRUPTED)], backoff });
    expect(ended.state).toBe('finished');
    expect(ended.backoff).toBeUndefined();
  });

  test('leftover finalizers are removed from the pods of a finished Job, with no other write', () => {
    const conditions = [condition('SuccessCriteriaMet', ''), condition('Complete', '')];
    const evaluation = evaluateCase({
      spec: { completions: 1 },
      status: { succeeded: 1, conditions },
      pods: [running('a'), succeeded('b', { counted: true })],
    });
    expect(writes(evaluation)).toEqual(['release a']);
  });
});
