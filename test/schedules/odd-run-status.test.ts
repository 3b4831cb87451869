import { describe, expect, it } from 'vitest';
import type { Json, KubeObject } from '#core/object/object.ts';
import { cronJob } from '#schedules/cron-job/index.ts';
import { etcdDefragPolicy } from '#schedules/etcd-defrag-policy/index.ts';

function run(status: Json): KubeObject {
  return { apiVersion: 'x/v1', kind: 'X', metadata: { name: 'r' }, status };
}

describe('the phase of a run with an unusual status', () => {
  it.each<[Json]>([
    ['x'],
    [[]],
    [0],
    [true],
    [{ phase: ['Complete'] }],
    [{ phase: 'complete' }],
    [{ phase: 1 }],
  ])('is unknown for an EtcdDefrag with the status %j', (status) => {
    expect(etcdDefragPolicy.phaseOf(run(status))).toBe('unknown');
  });

  it.each<[Json]>([
    ['x'],
    [[]],
    [{ conditions: {} }],
    [{ conditions: [{ type: 'Complete', status: true }] }],
    [{ conditions: [{ type: 'Failed' }] }],
    [{ conditions: [{ type: 'Complete', status: 'true' }] }],
  ])('is unknown for a Job with the status %j', (status) => {
    expect(cronJob.phaseOf(run(status))).toBe('unknown');
  });

  it.each<[Json, string]>([
    [null, 'running'],
    [{}, 'running'],
    [{ conditions: [] }, 'running'],
    [{ conditions: [{ type: 'Complete', status: 'False' }] }, 'running'],
    [{ conditions: [{ type: 'Suspended', status: true }] }, 'running'],
    [{ conditions: [{ type: 'Failed', status: 'True' }] }, 'failed'],
  ])('for a Job with the valid status %j is %s', (status, phase) => {
    expect(cronJob.phaseOf(run(status))).toBe(phase);
  });
});
