import { describe, expect, it } from 'vitest';
import type { Json, KubeObject } from '#core/object/object.ts';
import {
  backupJob,
  batchJob,
  createdObject,
  jobCreatedStatus,
  jobEnd,
  PINNED,
  planOrder,
} from './support/given.ts';

const URI = 's3://silver/nightly-1';
const JOB = batchJob(jobEnd('Complete'), { pinned: JSON.stringify({ ...PINNED, artifact: { uri: URI } }) });

function pod(
  message: string,
  more: { name?: string; phase?: string; exitCode?: number; owner?: string } = {},
): KubeObject {
  const { name = 'p', phase = 'Succeeded', exitCode = 0, owner = 'uid-job' } = more;
  const containerStatuses: Json = [{ name: 'c', state: { terminated: { exitCode, message } } }];
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name: 'j', uid: owner, controller: true }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'shop', ownerReferences },
    status: { phase, containerStatuses },
  };
}

function artifactFrom(pods: readonly KubeObject[]): unknown {
  const work = planOrder({
    objects: [backupJob(jobCreatedStatus()), JOB],
    pods: { state: 'read', objects: pods },
  });
  const { status } = createdObject(work, 'Backup') as { status?: { artifact?: unknown } };
  return status?.artifact;
}

const WHOLE = '{"sizeBytes": 4096, "checksum": "sha256:ab"}';

describe('the artifact in a Backup, read from the termination message of its pod', () => {
  it.each<[name: string, pods: readonly KubeObject[], want: unknown]>([
    [
      'has the reported size and checksum',
      [pod(WHOLE)],
      { uri: URI, sizeBytes: 4096, checksum: 'sha256:ab' },
    ],
    ['has a size without a checksum', [pod('{"sizeBytes": 0}')], { uri: URI, sizeBytes: 0 }],
    [
      'keeps the checksum if the size is not a number',
      [pod('{"sizeBytes": "4k", "checksum": "x"}')],
      { uri: URI, checksum: 'x' },
    ],
    ['ignores a negative size', [pod('{"sizeBytes": -1}')], { uri: URI }],
    ['ignores a fractional size', [pod('{"sizeBytes": 1.5}')], { uri: URI }],
    ['ignores unknown keys', [pod('{"sizeBytes": 1, "secret": "x"}')], { uri: URI, sizeBytes: 1 }],
    ['ignores plain text', [pod('done')], { uri: URI }],
    ['ignores a JSON list', [pod('[1]')], { uri: URI }],
    ['ignores an empty message', [pod('')], { uri: URI }],
    ['has only the URI if the pod is gone', [], { uri: URI }],
    ['ignores a failed pod', [pod(WHOLE, { phase: 'Failed', exitCode: 1 })], { uri: URI }],
    ['ignores a pod of another Job', [pod(WHOLE, { owner: 'uid-of-another' })], { uri: URI }],
    [
      'comes from the first pod, by name, with a valid message',
      [pod('{"sizeBytes": 2}', { name: 'b' }), pod('done', { name: 'a' }), pod(WHOLE, { name: 'c' })],
      { uri: URI, sizeBytes: 2 },
    ],
  ])('%s', (_name, pods, want) => {
    expect(artifactFrom(pods)).toEqual(want);
  });

  it('is set in the created Backup and in the status write that follows', () => {
    const work = planOrder({
      objects: [backupJob(jobCreatedStatus()), JOB],
      pods: { state: 'read', objects: [pod(WHOLE)] },
    });
    const status = { phase: 'Ready', artifact: { uri: URI, sizeBytes: 4096, checksum: 'sha256:ab' } };
    expect(createdObject(work, 'Backup').status).toEqual(status);
    expect(work.steps[1]).toMatchObject({ verb: 'apply', change: { fields: status } });
  });

  it('is not recorded, and nothing is written, while pods are unreadable', () => {
    const pods = { state: 'unreadable', reason: 'timeout' } as const;
    const work = planOrder({ objects: [backupJob(jobCreatedStatus()), JOB], pods });
    expect([work.state, work.detail, work.steps]).toEqual(['unreadable', 'pods: timeout', []]);
  });
});
