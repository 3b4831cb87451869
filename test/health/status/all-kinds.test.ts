import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const time = (clock: string) => `2026-11-30T${clock}:00Z`;
const metadata = { name: 'a', namespace: 'shop', uid: 'u', creationTimestamp: time('08:30') };

async function healthAt(clock: string, objects: readonly object[]) {
  return (await runOnObjects(['status'], objects, { now: time(clock) })).json.schedules[0];
}

const k8up = (spec: object) => ({ apiVersion: 'k8up.io/v1', kind: 'Schedule', metadata, spec });
const succeeded = (kind: string, clock: string) => ({
  apiVersion: 'k8up.io/v1',
  kind,
  metadata: {
    name: 'run',
    namespace: 'shop',
    creationTimestamp: time(clock),
    ownerReferences: [{ apiVersion: 'k8up.io/v1', kind: 'Schedule', name: 'a', uid: 'u' }],
  },
  status: {
    conditions: [{ type: 'Completed', status: 'True', reason: 'Succeeded', lastTransitionTime: time(clock) }],
  },
});

test.each([
  ['09:04', 'unknown'],
  ['09:06', 'overdue'],
])('at %s, a K8up Schedule for 09:00 without a status or a run is %s', async (clock, health) => {
  expect(await healthAt(clock, [k8up({ backup: { schedule: '0 9 * * *' } })])).toMatchObject({ health });
});

test('an exported K8up Schedule with a status is not overdue if the export has no runs', async () => {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const schedule = { ...k8up({ backup: { schedule: '0 9 * * *' } }), status };
  expect(await healthAt('12:00', [schedule])).toMatchObject({ health: 'unknown' });
});

test('a successful check does not make a K8up Schedule healthy before its first backup', async () => {
  const schedule = k8up({ backup: { schedule: '0 11 * * *' }, check: { schedule: '0 9 * * *' } });
  const objects = [schedule, succeeded('Check', '09:00')];
  const before = await healthAt('10:00', objects);
  expect(before.health).toBe('unknown');
  expect(JSON.stringify(before)).not.toContain(time('09:00'));
  expect(await healthAt('12:00', [...objects, succeeded('Backup', '11:00')])).toMatchObject({
    health: 'healthy',
  });
});

test.each([
  ['was resumed a minute ago', 'Succeeded', 'paused', '10:59', '10:59'],
  ['was resumed an hour ago', 'RunTooLong', 'paused', '10:00', '10:00'],
  ['was edited while its pod ran', 'RunTooLong', 'paused', '10:59', '09:00'],
  ['had its mover edited', 'RunTooLong', 'restic', '10:59', '10:59'],
])('a sync that started two hours ago and %s has the reason %s', async (_, reason, field, edit, podStart) => {
  const managedFields = [
    { manager: 'kubectl', time: time(edit), fieldsV1: { 'f:spec': { [`f:${field}`]: {} } } },
  ];
  const source = {
    apiVersion: 'volsync.backube/v1alpha1',
    kind: 'ReplicationSource',
    metadata: { ...metadata, managedFields },
    spec: { trigger: { schedule: '0 9 * * *' } },
    status: { lastSyncTime: time('08:31'), lastSyncDuration: '9s', lastSyncStartTime: time('09:00') },
  };
  const labels = { 'batch.kubernetes.io/job-name': 'volsync-src-a' };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'mover', namespace: 'shop', creationTimestamp: time(podStart), labels },
    status: { phase: 'Running' },
  };
  expect(await healthAt('11:00', [source, pod])).toMatchObject({ reason });
});

const warning = (kind: string, name: string, clock: string, reason: string) => ({
  apiVersion: 'events.k8s.io/v1',
  kind: 'Event',
  metadata: { name: 'event', namespace: 'shop' },
  type: 'Warning',
  regarding: { kind, name },
  deprecatedLastTimestamp: time(clock),
  reason,
});

test.each([
  ['09:05', '09:02', { reason: 'RunNotReady', cause: 'VolumeSnapshotNotBound' }],
  ['09:10', '09:02', { reason: 'PodCannotStart', cause: 'VolumeSnapshotNotBound' }],
  ['09:10', '08:30', { reason: 'RunNotReady' }],
])(
  'at %s, a sync from 09:00 without a pod and with a warning from %s has %j',
  async (clock, warned, health) => {
    const source = {
      apiVersion: 'volsync.backube/v1alpha1',
      kind: 'ReplicationSource',
      metadata,
      spec: { trigger: { schedule: '0 9 * * *' } },
      status: { lastSyncTime: time('08:31'), lastSyncDuration: '9s', lastSyncStartTime: time('09:00') },
    };
    const event = warning('ReplicationSource', 'a', warned, 'VolumeSnapshotNotBound');
    expect(await healthAt(clock, [source, event])).toMatchObject(health);
  },
);

const backupWith = (condition: object) => [
  k8up({ backup: { schedule: '0 9 * * *' } }),
  { ...succeeded('Backup', '09:00'), status: { conditions: [condition] } },
];

test('a K8up Backup that has not started for an hour is stuck, without its harmless message', async () => {
  const objects = backupWith({
    type: 'PreBackupPodReady',
    status: 'True',
    message: 'no container definitions found',
  });
  const health = await healthAt('10:01', objects);
  expect(health.reason).toBe('RunPending');
  expect(JSON.stringify(health)).not.toContain('container definitions');
});

test("the cause of a failed K8up Backup includes its Job's warning", async () => {
  const objects = backupWith({ type: 'Completed', status: 'True', reason: 'Failed', message: '1 failed' });
  const { cause } = await healthAt('10:00', [
    ...objects,
    warning('Job', 'backup-run-0', '09:01', 'DeadlineExceeded'),
  ]);
  expect(cause).toMatch(/1 failed; DeadlineExceeded$/);
});

test.each([
  ['09:08', 'RunNotReady'],
  ['09:10', 'PodCannotStart'],
])('at %s, a run whose pod has been gated since 09:00 has the reason %s', async (clock, reason) => {
  const labels = { 'batch.kubernetes.io/job-name': 'backup-run-0' };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'shop', creationTimestamp: time('09:00'), labels },
    status: {
      phase: 'Pending',
      conditions: [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' }],
    },
  };
  const objects = [...backupWith({ type: 'Progressing', status: 'True' }), pod];
  expect(await healthAt(clock, objects)).toMatchObject({
    reason,
    cause: expect.stringContaining('SchedulingGated'),
  });
});

test.each([
  [undefined, 'main', 'StorageCheckFailed'],
  [undefined, 'archive', 'NoOutcome'],
  ['archive', 'archive', 'StorageCheckFailed'],
  ['archive', 'main', 'NoOutcome'],
])(
  'a Velero Schedule with the location %s, while %s is unavailable, has the reason %s',
  async (storageLocation, broken, reason) => {
    const apiVersion = 'velero.io/v1';
    const locations = ['archive', 'main'].map((name) => ({
      apiVersion,
      kind: 'BackupStorageLocation',
      metadata: { name, namespace: 'shop' },
      spec: { default: name === 'main' },
      status: name === broken ? { phase: 'Unavailable', message: 'NoSuchBucket' } : { phase: 'Available' },
    }));
    const schedule = {
      apiVersion,
      kind: 'Schedule',
      metadata,
      spec: { schedule: '0 11 * * *', template: { storageLocation } },
    };
    const health = await healthAt('10:00', [schedule, ...locations]);
    expect(health.reason).toBe(reason);
    expect(String(health.cause).includes('NoSuchBucket')).toBe(reason === 'StorageCheckFailed');
  },
);
