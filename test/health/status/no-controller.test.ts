import { expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { cronJobNamed, defrag, jobOf, policy } from '#test/support/given-tick.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const time = (clock: string) => `2026-11-30T${clock}:00Z`;
const SLOT = time('03:00');

function untouched({ status: _, ...run }: KubeObject, spec: object = {}) {
  return { ...run, metadata: { ...run.metadata, creationTimestamp: SLOT }, spec: { ...run.spec, ...spec } };
}

const cronJob = cronJobNamed('a', {}, { lastScheduleTime: SLOT, lastSuccessfulTime: '2026-11-29T03:01:00Z' });
const velero = (kind: string, metadata: object, rest: object) => ({
  apiVersion: 'velero.io/v1',
  kind,
  metadata: { name: 'a', namespace: 'velero', creationTimestamp: SLOT, ...metadata },
  ...rest,
});

const CASES = [
  ['a Job', 'stuck', 'the Job controller', [cronJob, untouched(jobOf('a', SLOT))]],
  [
    'a Job of another controller',
    'stuck',
    'kueue.x-k8s.io/multikueue',
    [cronJob, untouched(jobOf('a', SLOT), { managedBy: 'kueue.x-k8s.io/multikueue' })],
  ],
  [
    'an EtcdDefrag',
    'stuck',
    'etcd-operator',
    [policy('a', { schedule: '0 3 * * *' }, { lastScheduleTime: SLOT }), untouched(defrag('a', SLOT))],
  ],
  [
    'a Velero Backup, which may be queued,',
    'unknown',
    'Velero',
    [
      velero(
        'Schedule',
        {},
        { spec: { schedule: '0 3 * * *' }, status: { phase: 'Enabled', lastBackup: SLOT } },
      ),
      velero(
        'Backup',
        { name: 'a-20261130030000', labels: { 'velero.io/schedule-name': 'a' } },
        { spec: {} },
      ),
    ],
  ],
] as const;

async function rowAt(clock: string, objects: readonly object[]) {
  return (await runOnObjects(['status'], objects, { now: time(clock) })).json.schedules[0];
}

test.each(CASES)(
  '%s without a status is %s after five minutes, and names %s',
  async (_, health, name, objects) => {
    expect(await rowAt('03:05', objects)).toMatchObject({
      health,
      message: expect.stringMatching(/^no controller has picked up \w+ a-\d+ for 5 min/),
      cause: expect.stringContaining(name),
    });
    expect((await rowAt('03:04', objects)).message).not.toContain('picked up');
  },
);

test.each(CASES)(
  '%s without a status is stuck after two hours, and still names its controller',
  async (...row) => {
    const [, , name, objects] = row;
    expect(await rowAt('05:00', objects)).toMatchObject({
      health: 'stuck',
      cause: expect.stringContaining(name),
    });
  },
);
