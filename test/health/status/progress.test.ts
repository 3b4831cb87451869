import { expect, test } from 'vitest';
import { kopiur } from '#test/review/coverage/objects.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const time = (clock: string) => `2026-11-30T${clock}:00Z`;
const START = time('09:00');
const object = (apiVersion: string, kind: string, rest: object, metadata: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name: 'a', namespace: 'shop', creationTimestamp: time('08:30'), ...metadata },
  ...rest,
});

async function healthAt(clock: string, objects: readonly object[]) {
  return (await runOnObjects(['status'], objects, { now: time(clock) })).json.schedules[0];
}

const CRON = '0 9 * * *';
const CNPG = 'postgresql.cnpg.io/v1';
const ARGO = 'argoproj.io/v1alpha1';
const KOPIUR = 'kopiur.home-operations.com/v1alpha1';

test.each([
  ['velero.io/v1', 'Schedule', { schedule: CRON }],
  [CNPG, 'ScheduledBackup', { schedule: `0 ${CRON}` }],
  [ARGO, 'CronWorkflow', { schedules: [CRON] }],
  ['volsync.backube/v1alpha1', 'ReplicationSource', { trigger: { schedule: CRON } }],
  ['volsync.backube/v1alpha1', 'KopiaMaintenance', { trigger: { schedule: CRON } }],
  ['k8up.io/v1', 'Schedule', { check: { schedule: CRON } }],
  ['longhorn.io/v1beta2', 'RecurringJob', { cron: CRON, task: 'backup' }],
  [KOPIUR, 'RepositoryReplication', { schedule: { cron: CRON } }],
  [KOPIUR, 'Maintenance', { schedule: { quick: { cron: CRON } } }],
])('a %s %s without a status is overdue two days after its first slot', async (apiVersion, kind, spec) => {
  const objects = [object(apiVersion, kind, { spec }, { creationTimestamp: '2026-11-28T08:30:00Z' })];
  expect(await healthAt('12:00', objects)).toMatchObject({ health: 'overdue' });
});

test('a K8up Schedule whose backup has an impossible date is invalid, although its check has slots', async () => {
  const spec = { backup: { schedule: '0 0 30 2 *' }, check: { schedule: CRON } };
  expect(await healthAt('08:40', [object('k8up.io/v1', 'Schedule', { spec })])).toMatchObject({
    reason: 'Invalid',
  });
});

const warning = (kind: string, name: string, clock: string, reason: string) =>
  object(
    'events.k8s.io/v1',
    'Event',
    { type: 'Warning', regarding: { kind, name }, deprecatedLastTimestamp: time(clock), reason },
    { name: `${name}.event` },
  );

const postgres = (status: object, spec: object = {}) => [
  object(CNPG, 'ScheduledBackup', {
    spec: { schedule: `0 ${CRON}`, cluster: { name: 'a' }, ...spec },
    status: { lastScheduleTime: START },
  }),
  object(
    CNPG,
    'Backup',
    { status },
    { creationTimestamp: START, labels: { 'cnpg.io/scheduled-backup': 'a' } },
  ),
];

test.each([
  ['pending', '09:03', '09:04', 'RunNotReady'],
  ['pending', '09:08', '09:10', 'RunPending'],
  ['pending', '09:00', '09:10', 'NoOutcome'],
  ['running', '09:08', '11:00', 'NoOutcome'],
])(
  'a %s CloudNativePG Backup from 09:00 with a warning from %s has at %s the reason %s',
  async (phase, warned, clock, reason) => {
    const objects = [...postgres({ phase }), warning('Backup', 'a', warned, 'FindingPod')];
    expect(await healthAt(clock, objects)).toMatchObject({ reason });
  },
);

test.each([
  ['barmanObjectStore', '09:50', 'StorageCheckFailed'],
  ['barmanObjectStore', '09:58', 'BackupWarning'],
  ['volumeSnapshot', '09:50', 'Succeeded'],
])(
  'at 10:00, a %s backup of a Cluster whose archiving has failed since %s has the reason %s',
  async (method, since, reason) => {
    const conditions = [{ type: 'ContinuousArchiving', status: 'False', lastTransitionTime: time(since) }];
    const objects = [
      ...postgres({ phase: 'completed' }, { method }),
      object(CNPG, 'Cluster', { spec: { backup: { [method]: {} } }, status: { conditions } }),
    ];
    expect(await healthAt('10:00', objects)).toMatchObject({ reason });
  },
);

test.each([
  [undefined, true],
  ['second', false],
])(
  'with a volume on the target %s, an outage of the default Longhorn target counts: %s',
  async (backupTargetName, counts) => {
    const longhorn = (kind: string, rest: object, metadata = {}) =>
      object('longhorn.io/v1beta2', kind, rest, metadata);
    const spec = { backupTargetURL: 'nfs://nas:/backups' };
    const { reason } = await healthAt('08:40', [
      longhorn('RecurringJob', { spec: { cron: CRON, task: 'backup' } }),
      longhorn(
        'Volume',
        { spec: { backupTargetName } },
        { labels: { 'recurring-job.longhorn.io/a': 'enabled' } },
      ),
      longhorn(
        'BackupTarget',
        { spec, status: { conditions: [{ type: 'Unavailable', status: 'True' }] } },
        { name: 'default' },
      ),
      longhorn('BackupTarget', { spec }, { name: 'second' }),
    ]);
    expect(reason).toBe(counts ? 'StorageCheckFailed' : 'NoOutcome');
  },
);

const cronWorkflow = (status: object = {}) =>
  object(ARGO, 'CronWorkflow', {
    spec: { schedules: [CRON] },
    status: { lastScheduledTime: START, ...status },
  });

test.each([
  [{ type: 'Pod', phase: 'Pending', message: 'exceeded quota' }, '09:10', 'PodCannotStart'],
  [{ type: 'Pod', phase: 'Pending' }, '09:10', 'RunNotReady'],
  [{ type: 'Pod', phase: 'Pending' }, '09:30', 'PodCannotStart'],
  [{ type: 'Suspend', phase: 'Running' }, '09:30', 'NoOutcome'],
  [{ type: 'Pod', phase: 'Succeeded' }, '09:30', 'NoOutcome'],
])(
  'a Workflow from 09:00 without a pod and with the step %j has at %s the reason %s',
  async (node, clock, reason) => {
    const status = { phase: 'Running', startedAt: START, nodes: { node } };
    const labels = { 'workflows.argoproj.io/cron-workflow': 'a' };
    const workflow = object(ARGO, 'Workflow', { status }, { creationTimestamp: START, labels });
    expect(await healthAt(clock, [cronWorkflow(), workflow])).toMatchObject({ reason });
  },
);

test.each([
  ['a', 'RunFailed'],
  ['a-b', 'NoOutcome'],
])(
  'a failure event about a deleted Workflow of %s gives the CronWorkflow a the reason %s',
  async (owner, reason) => {
    const event = warning('Workflow', `${owner}-${Date.parse(START) / 1000}`, '09:01', 'WorkflowFailed');
    expect(await healthAt('09:10', [cronWorkflow({ succeeded: 3, failed: 1 }), event])).toMatchObject({
      reason,
    });
  },
);

test.each([
  [{ schedulerName: 'volcano' }, {}, 'PodCannotStart', 'volcano has not assigned the pod to a node'],
  [{ nodeName: 'node-1' }, {}, 'PodCannotStart', 'the kubelet of node-1 has not accepted the pod'],
  [{ nodeName: 'node-1' }, { startTime: START }, 'RunNotReady', undefined],
])(
  'a pod with %j that has been pending for ten minutes with the status %j has the reason %s',
  async (spec, status, reason, cause) => {
    const source = object('volsync.backube/v1alpha1', 'ReplicationSource', {
      spec: { trigger: { schedule: CRON } },
      status: { lastSyncStartTime: START },
    });
    const labels = { 'batch.kubernetes.io/job-name': 'volsync-src-a' };
    const pod = object(
      'v1',
      'Pod',
      { spec, status: { phase: 'Pending', ...status } },
      { creationTimestamp: START, labels },
    );
    const health = await healthAt('09:10', [source, pod]);
    expect([health.reason, health.cause ?? undefined]).toEqual([reason, cause]);
  },
);

test('a Kopiur schedule is failing if its repository is Ready but its probe cannot reach the backend', async () => {
  const [schedule = {}, policy = {}, repository] = kopiur();
  const conditions = [{ type: 'BackendReachable', status: 'False', message: 'connection refused' }];
  expect(
    await healthAt('08:40', [schedule, policy, { ...repository, status: { phase: 'Ready', conditions } }]),
  ).toMatchObject({
    reason: 'StorageCheckFailed',
    cause: 'BackendReachable: connection refused',
  });
});
