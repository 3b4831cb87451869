import { describe, expect, test } from 'vitest';
import { list } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const KOPIUR = 'kopiur.home-operations.com/v1alpha1';
const POLICY = {
  apiVersion: KOPIUR,
  kind: 'SnapshotPolicy',
  metadata: { name: 'data', namespace: 'shop' },
  spec: { repository: { kind: 'Repository', name: 'nas' }, sources: [{ pvc: { name: 'data' } }] },
};

function snapshots(name: string, schedule: object, annotations: object = {}): object {
  const metadata = { name, namespace: 'shop', annotations };
  return {
    apiVersion: KOPIUR,
    kind: 'SnapshotSchedule',
    metadata,
    spec: { policyRef: { name: 'data' }, schedule },
  };
}

async function diff(
  base: readonly object[],
  head: readonly object[],
  flags: readonly string[],
  config = '{}',
): Promise<CliResult> {
  const cwd = await temporaryFolder({
    'base/a.json': list(POLICY, ...base),
    'head/a.json': list(POLICY, ...head),
    'config.yaml': config,
  });
  const argv = ['diff', '-f', 'head', '--base', 'base', '--config', 'config.yaml', '-o', 'json'];
  return runMinutehand([...argv, '--now', '2027-01-12T12:58:00Z', ...flags], { cwd });
}

describe('peak starts of SnapshotSchedules without a UID', () => {
  test.each([
    [11, { cron: 'H * * * *' }, 1],
    [120, { cron: 'H * * * *' }, 2],
    [48, { cron: '0 H * * *' }, 2],
    [12, { cron: '0 3 * * *', jitter: '30s' }, 12],
    [12, { cron: '0 3 * * *', jitter: '2m' }, 6],
    [12, { cron: '0 3 * * *' }, 12],
  ])('%i schedules with %j have a peak of %i', async (count, schedule, starts) => {
    const head = Array.from({ length: count }, (_, index) => snapshots(`app${index}`, schedule));
    const { stdout, code } = await diff([], head, ['--fail-on', 'peak>10']);
    expect(JSON.parse(stdout).peaks[0].after.starts).toBe(starts);
    expect(code).toBe(starts > 10 ? 3 : 0);
  });
});

describe('the fires-now guard when a schedule is resumed', () => {
  const GUARD = ['--fail-on', 'fires-now'];
  const nightly = (suspend: boolean, more: object = {}): object =>
    snapshots('nightly', { cron: '0 3 * * *', suspend, ...more });
  const defrag = (suspend: boolean, status?: object): object => ({
    apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
    kind: 'EtcdDefragPolicy',
    metadata: { name: 'defrag', namespace: 'shop', creationTimestamp: '2026-01-01T00:00:00Z' },
    spec: { clusterRef: { name: 'etcd' }, schedule: '0 3 * * *', suspend },
    status,
  });

  test.each([
    ['{}', 3],
    ['{ snapshotSchedule: observe, etcdDefragPolicy: observe }', 3],
    ['{ snapshotSchedule: manage, etcdDefragPolicy: manage }', 0],
  ])('with the configuration %s exits with %i', async (config, code) => {
    expect((await diff([nightly(true)], [nightly(false)], GUARD, config)).code).toBe(code);
    expect((await diff([defrag(true)], [defrag(false)], GUARD, config)).code).toBe(code);
  });

  test('does not trip after the starting deadline', async () => {
    const deadline = { startingDeadlineSeconds: 600 };
    expect((await diff([nightly(true, deadline)], [nightly(false, deadline)], GUARD)).code).toBe(0);
  });

  test('does not trip for a schedule that was handed over to Minutehand', async () => {
    const paused = (value: string): object =>
      snapshots(
        'nightly',
        { cron: '0 3 * * *', suspend: true },
        { 'minutehand.dev/scheduler': 'minutehand', 'minutehand.dev/suspend': value },
      );
    expect((await diff([paused('true')], [paused('false')], GUARD)).code).toBe(0);
  });

  test('trips for an observed policy even if the operator recorded the suspension', async () => {
    const status = {
      lastScheduleTime: '2027-01-01T03:00:00Z',
      conditions: [
        {
          type: 'Active',
          status: 'False',
          reason: 'Suspended',
          message: '',
          lastTransitionTime: '2027-01-01T09:00:00Z',
        },
      ],
    };
    const { code } = await diff(
      [defrag(true, status)],
      [defrag(false, status)],
      GUARD,
      'etcdDefragPolicy: observe',
    );
    expect(code).toBe(3);
  });
});

test.each([
  ['snapshotSchedule: observe', []],
  [
    'snapshotSchedule: manage',
    [{ what: 'spec.deletion has no effect on the Snapshots that Minutehand creates' }],
  ],
])('a new spec.deletion with the configuration %s gets the warnings %j', async (config, warnings) => {
  const before = snapshots('nightly', { cron: '0 3 * * *' }) as { readonly spec: object };
  const after = { ...before, spec: { ...before.spec, deletion: { onScheduleDelete: 'Delete' } } };
  const { stdout } = await diff([before], [after], [], config);
  expect(JSON.parse(stdout).schedules[0].broken).toMatchObject(warnings);
});
