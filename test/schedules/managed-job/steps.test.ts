import { describe, expect, test } from 'vitest';
import type { PodRow } from './case-row.ts';
import { evaluateCase, failed, running, succeeded, writes } from './run-row.ts';

const INDEXED = { completionMode: 'Indexed' };

function many(count: number, row: (name: string) => PodRow): readonly PodRow[] {
  return Array.from({ length: count }, (_, at) => row(`p${String(at).padStart(4, '0')}`));
}

describe('the order of writes for a Job', () => {
  test('a failure is recorded before pods are deleted, and pods are counted after their finalizers are removed', () => {
    const pods = [succeeded('a', { index: 0 }), failed('b', { index: 1 }), running('c', { index: 2 })];
    const spec = { ...INDEXED, completions: 3, parallelism: 3, backoffLimit: 0 };
    const evaluation = evaluateCase({ spec, pods });
    expect(writes(evaluation)).toEqual([
      'status',
      'delete c',
      'release a',
      'release b',
      'release c',
      'status',
    ]);
    const [first, last] = evaluation.steps.filter((step) => step.verb === 'status');
    expect(first?.status).toMatchObject({
      succeeded: 1,
      completedIndexes: '0',
      uncountedTerminatedPods: { failed: ['uid-b', 'uid-c'] },
    });
    expect(first?.status.failed).toBeUndefined();
    expect(last?.status).toMatchObject({ failed: 2, uncountedTerminatedPods: {} });
    expect(last?.status).toEqual(evaluation.status);
  });

  test('a surplus pod loses the finalizer before it is deleted', () => {
    const pods = [running('a'), running('b', { created: '2026-10-28T07:40:00Z' })];
    const evaluation = evaluateCase({ spec: { completions: 1 }, pods });
    expect(writes(evaluation)).toEqual(['release b', 'delete b', 'status']);
  });

  test('a surplus pod that already lost its finalizer is the one that is deleted', () => {
    const pods = [running('a', { counted: true }), running('b', { created: '2026-10-28T07:40:00Z' })];
    const evaluation = evaluateCase({ spec: { completions: 1 }, pods });
    expect(writes(evaluation)).toEqual(['delete a', 'status']);
  });

  test('a Job finishes in one status write if no finalizer has to be removed', () => {
    const evaluation = evaluateCase({ spec: { completions: 0 } });
    expect(writes(evaluation)).toEqual(['status']);
    expect(evaluation.state).toBe('finished');
  });

  test('pods are created in doubling batches, then the status is written', () => {
    expect(writes(evaluateCase({ spec: { parallelism: 10 } }))).toEqual([
      'create 1',
      'create 2',
      'create 4',
      'create 3',
      'status',
    ]);
  });

  test('nothing is written when nothing changed', () => {
    const status = { active: 1, ready: 0, terminating: 0, uncountedTerminatedPods: {} };
    expect(writes(evaluateCase({ spec: {}, status, pods: [running('a')] }))).toEqual([]);
  });
});

describe('the limit of 500 pods per pass', () => {
  test('applies to creates', () => {
    expect(evaluateCase({ spec: { parallelism: 700 } }).creates).toHaveLength(500);
  });

  test('applies to deletes of surplus and suspended pods', () => {
    const pods = many(600, running);
    expect(evaluateCase({ spec: { completions: 10, parallelism: 10 }, pods }).deletes).toHaveLength(500);
    const suspended = evaluateCase({ spec: { parallelism: 600, suspend: true }, pods });
    expect(suspended.deletes).toHaveLength(500);
    expect(suspended.status).toMatchObject({ active: 100, terminating: 500 });
  });

  test('applies to counting pods, and the Job does not finish until all are counted', () => {
    const spec = { completions: 600, parallelism: 600 };
    const evaluation = evaluateCase({ spec, pods: many(600, succeeded) });
    expect(evaluation.releases).toHaveLength(500);
    expect(evaluation.status).toMatchObject({ succeeded: 500 });
    expect(evaluation.state).toBe('ending');
    expect(evaluation.status.completionTime).toBeUndefined();
  });
});
