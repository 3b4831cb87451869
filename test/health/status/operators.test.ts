import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const day = (number: number, clock = '03:00') => `2026-11-${number}T${clock}:00Z`;
const now = day(20, '12:00');
const object = (apiVersion: string, kind: string, metadata: object, rest: object) => ({
  apiVersion,
  kind,
  metadata: { name: 'nightly', namespace: 'shop', creationTimestamp: day(10), ...metadata },
  ...rest,
});
const runOf =
  (apiVersion: string, kind: string, metadata: object) =>
  (number: number, status: object, spec = {}) =>
    object(
      apiVersion,
      kind,
      { name: `run-${number}`, creationTimestamp: day(number), ...metadata },
      { spec, status },
    );

const velero = (status = {}) =>
  object(
    'velero.io/v1',
    'Schedule',
    {},
    { spec: { schedule: '0 3 * * *' }, status: { lastBackup: day(20), ...status } },
  );
const veleroRun = runOf('velero.io/v1', 'Backup', { labels: { 'velero.io/schedule-name': 'nightly' } });
const completed = (number: number) =>
  veleroRun(number, {
    phase: 'Completed',
    startTimestamp: day(number),
    completionTimestamp: day(number, '03:05'),
  });

const argo = (status = {}) =>
  object(
    'argoproj.io/v1alpha1',
    'CronWorkflow',
    {},
    { spec: { schedules: ['0 3 * * *'] }, status: { lastScheduledTime: day(20), ...status } },
  );
const workflow = runOf('argoproj.io/v1alpha1', 'Workflow', {
  labels: { 'workflows.argoproj.io/cron-workflow': 'nightly' },
});

const k8up = object(
  'k8up.io/v1',
  'Schedule',
  { uid: 'k' },
  { spec: { backup: { schedule: '0 3 * * *' }, check: { schedule: '0 4 1 * *' } } },
);
const k8upRun = (number: number, reason: string, message = '') =>
  runOf('k8up.io/v1', 'Backup', {
    ownerReferences: [{ apiVersion: 'k8up.io/v1', kind: 'Schedule', name: 'nightly', uid: 'k' }],
  })(number, {
    conditions: [
      { type: 'Completed', status: 'True', reason, message, lastTransitionTime: day(number, '03:05') },
    ],
  });

const LONGHORN = 'longhorn.io/v1beta2';
const longhorn = (task = 'backup') =>
  object(LONGHORN, 'RecurringJob', {}, { spec: { cron: '0 3 * * *', task, groups: ['default'] } });
const volume = (name: string, status: object) =>
  object(
    LONGHORN,
    'Volume',
    { name, labels: { 'recurring-job-group.longhorn.io/default': 'enabled' } },
    { status },
  );
const longhornRun = (name: string, status: object) =>
  runOf(LONGHORN, 'Backup', { name, labels: { 'backup-volume': name } })(20, status, {
    labels: { RecurringJob: 'nightly' },
  });
const SAVED = [longhorn(), volume('a', { state: 'attached' }), longhornRun('a', { state: 'Completed' })];

const volsync = (status: object) =>
  object(
    'volsync.backube/v1alpha1',
    'ReplicationSource',
    {},
    { spec: { trigger: { schedule: '0 3 * * *' } }, status: { lastSyncTime: day(20, '03:02'), ...status } },
  );
const syncError = (lastTransitionTime: string) => ({
  conditions: [
    { type: 'Synchronizing', status: 'False', reason: 'Error', message: 'no Secret', lastTransitionTime },
  ],
});

test.each([
  [
    'a Velero Schedule with ttl: 0s and no Backup',
    [
      { ...velero(), spec: { schedule: '0 3 * * *', template: { ttl: '0s' } } },
      object('velero.io/v1', 'Backup', { name: 'other' }, {}),
    ],
    'NoBackup',
  ],
  ['a completed Velero Backup', [velero(), completed(20)], 'Succeeded'],
  [
    'a partial failure',
    [velero(), completed(19), veleroRun(20, { phase: 'PartiallyFailed', errors: 2 })],
    'RunFailed',
    'PartiallyFailed: errors: 2',
  ],
  [
    'an old failure that was imported from the bucket today',
    [
      velero(),
      completed(20),
      {
        ...veleroRun(12, { phase: 'Failed', startTimestamp: day(12) }),
        metadata: { ...completed(12).metadata, creationTimestamp: day(20, '09:00') },
      },
    ],
    'Succeeded',
  ],
  ['no Backup after an older success', [velero(), completed(15)], 'NoRecentSuccess'],
  [
    'an empty Backup',
    [velero(), veleroRun(20, { phase: 'Completed', progress: {} })],
    'RunFailed',
    'it saved nothing: status.progress has no itemsBackedUp',
  ],
  [
    'an old Backup that never ended',
    [velero(), veleroRun(12, { phase: 'InProgress' }), completed(20)],
    'RunNotReady',
  ],
  [
    'a stopped Velero with an unfinished old Backup',
    [velero({ lastBackup: day(18) }), veleroRun(12, { phase: 'InProgress' }), completed(18)],
    'SlotNotStarted',
  ],
  [
    'a CronWorkflow that stopped after a failure',
    [argo({ phase: 'Stopped' }), workflow(20, { phase: 'Error' })],
    'RunFailed',
    'Error',
  ],
  [
    'a CronWorkflow that stopped after a success',
    [argo({ phase: 'Stopped' }), workflow(20, { phase: 'Succeeded' })],
    'Suspended',
  ],
  [
    'the error of a step',
    [
      argo(),
      workflow(20, { phase: 'Failed', message: 'child failed', nodes: { a: { message: 'OOMKilled' } } }),
    ],
    'RunFailed',
    'Failed: child failed; OOMKilled',
  ],
  [
    'a Backup that stays in the queue',
    [velero(), completed(19), veleroRun(20, { phase: 'Queued' })],
    'RunTooLong',
  ],
  [
    'a rejected Schedule',
    [velero({ phase: 'FailedValidation', validationErrors: ['bad ttl'] })],
    'OperatorError',
    'FailedValidation: bad ttl',
  ],
  [
    'a failed Workflow',
    [argo(), workflow(20, { phase: 'Failed', message: 'child failed' })],
    'RunFailed',
    'Failed: child failed',
  ],
  [
    'an old failure that outlived later Workflows',
    [argo({ succeeded: 9, failed: 2 }), workflow(12, { phase: 'Failed' })],
    'NoOutcome',
  ],
  [
    'an old failure that is the only one in the totals',
    [argo({ succeeded: 9, failed: 1 }), workflow(12, { phase: 'Failed' })],
    'Succeeded',
  ],
  ['only successes, all deleted', [argo({ succeeded: 9 })], 'Succeeded'],
  ['only failures, all deleted', [argo({ failed: 9 })], 'RunFailed'],
  ['a K8up backup before the first monthly check', [k8up, k8upRun(20, 'Succeeded')], 'Succeeded'],
  [
    'a K8up backup of nothing',
    [k8up, k8upRun(20, 'Succeeded', 'nothing to backup')],
    'RunFailed',
    'Succeeded: nothing to backup',
  ],
  ['a K8up operator that stopped', [k8up, k8upRun(18, 'Succeeded')], 'SlotNotStarted'],
  ['a Longhorn Backup of each volume', SAVED, 'Succeeded'],
  [
    'one failed volume',
    [...SAVED, longhornRun('b', { state: 'Error', error: 'full' })],
    'RunFailed',
    'b: Error: full',
  ],
  [
    'a volume without a Backup',
    [...SAVED, volume('b', { state: 'attached' })],
    'TargetSkipped',
    'b (attached)',
  ],
  [
    'a detached volume with an older Backup',
    [...SAVED, volume('b', { state: 'detached', lastBackupAt: day(12) })],
    'BackupWarning',
    'b (detached)',
  ],
  ['a Longhorn task without results', [longhorn('filesystem-trim')], 'NotRecorded'],
  ['a lasting VolSync error', [volsync(syncError(day(20, '11:00')))], 'OperatorError', 'Error: no Secret'],
  [
    'a VolSync error that may pass',
    [volsync(syncError(day(20, '11:58')))],
    'BackupWarning',
    'Error: no Secret',
  ],
  [
    'a sync of an empty volume',
    [volsync({ latestMoverStatus: { logs: '== Directory is empty skipping backup ===' } })],
    'BackupWarning',
    '== Directory is empty skipping backup ===',
  ],
])(
  'status reports the expected reason and cause for %s',
  async (_name, objects, reason, cause = undefined) => {
    const { json } = await runOnObjects(['status'], objects, { now });
    const withoutRun = (text?: string) => text?.replace(/^(Backup|Workflow) [\w-]+: /, '');
    expect(json.schedules.map((row) => [row.reason, withoutRun(row.cause)])).toEqual([[reason, cause]]);
  },
);

test('status reads the runs of a custom kind declared in forecastKinds', async () => {
  const runs = {
    kind: 'Dump',
    plural: 'dumps',
    schedule: ['metadata.labels.example.com/plan'],
    succeeded: [{ path: 'status.result', is: 'ok' }],
    failed: [{ path: 'status.conditions[]', has: { type: 'Broken', status: 'True' } }],
  };
  const kind = { group: 'example.com', version: 'v1', kind: 'DumpPlan', plural: 'dumpplans' };
  const config = { forecastKinds: [{ ...kind, expressions: [{ cron: 'spec.when' }], runs: [runs] }] };
  const dump = runOf('example.com/v1', 'Dump', { labels: { 'example.com/plan': 'nightly' } });
  const objects = [
    object('example.com/v1', 'DumpPlan', {}, { spec: { when: '0 3 * * *' } }),
    dump(19, { result: 'ok' }),
    dump(20, { conditions: [{ type: 'Broken', status: 'True', message: 'token=abc123 was rejected' }] }),
  ];
  const { json } = await runOnObjects(['status'], objects, { now, config });
  expect(json.schedules).toMatchObject([
    {
      reason: 'RunFailed',
      lastSuccess: day(19),
      cause: expect.stringMatching(/^Dump run-20: Broken: token=\(masked.*rejected$/),
    },
  ]);
});

test('a daily success does not hide the failed Job of a weekly expression in the same custom schedule', async () => {
  const has = (type: string) => [{ path: 'status.conditions[]', has: { type, status: 'True' } }];
  const runs = {
    group: 'batch',
    kind: 'Job',
    plural: 'jobs',
    schedule: ['metadata.labels.plan'],
    succeeded: has('Complete'),
    failed: has('Failed'),
  };
  const kind = { group: 'example.com', version: 'v1', kind: 'DumpPlan', plural: 'dumpplans' };
  const config = { forecastKinds: [{ ...kind, expressions: [{ cron: 'spec.when[]' }], runs: [runs] }] };
  const job = (at: string, type: string) =>
    object(
      'batch/v1',
      'Job',
      { name: type.toLowerCase(), creationTimestamp: at, labels: { plan: 'nightly' } },
      { status: { conditions: [{ type, status: 'True' }] } },
    );
  const plan = object('example.com/v1', 'DumpPlan', {}, { spec: { when: ['0 3 * * *', '0 1 * * 0'] } });
  const objects = [plan, job(day(15, '01:00'), 'Failed'), job(day(20), 'Complete')];
  expect((await runOnObjects(['status'], objects, { now, config })).json.schedules).toMatchObject([
    { reason: 'RunFailed' },
  ]);
});
