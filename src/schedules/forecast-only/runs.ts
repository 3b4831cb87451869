import type { RunSettings } from '#schedules/operators/forecast/record.ts';

const CONDITIONS = 'status.conditions[]';

function phase(...is: readonly string[]): RunSettings['failed'] {
  return [{ path: 'status.phase', is: [...is] }];
}

export const VELERO_BACKUPS: RunSettings = {
  kind: 'Backup',
  plural: 'backups',
  schedule: ['metadata.labels.velero.io/schedule-name'],
  succeeded: phase('Completed'),
  failed: phase(
    'Failed',
    'PartiallyFailed',
    'FailedValidation',
    'WaitingForPluginOperationsPartiallyFailed',
    'FinalizingPartiallyFailed',
  ),
  ignored: phase('Deleting'),
  started: 'status.startTimestamp',
  finished: ['status.completionTimestamp'],
  message: [
    'status.failureReason',
    'status.validationErrors[]',
    'status.errors',
    'status.hookStatus.hooksFailed',
    'status.backupItemOperationsFailed',
  ],
  empty: [{ path: 'status.progress', lacks: 'itemsBackedUp' }],
  expires: true,
};

export const CLOUD_NATIVE_PG_BACKUPS: RunSettings = {
  kind: 'Backup',
  plural: 'backups',
  schedule: ['metadata.labels.cnpg.io/scheduled-backup'],
  succeeded: phase('completed'),
  // The operator treats the last two as unfinished, but they last until a person acts.
  failed: phase('failed', 'walArchivingFailing', 'invalid backup definition'),
  // Barman and plugins set the start time only when the backup has ended.
  running: phase('started', 'running', 'finalizing'),
  started: 'status.startedAt',
  finished: ['status.stoppedAt', 'status.reconciliationTerminatedAt'],
  message: ['status.error', 'status.commandError'],
};

export const ARGO_WORKFLOWS: RunSettings = {
  kind: 'Workflow',
  plural: 'workflows',
  schedule: ['metadata.labels.workflows.argoproj.io/cron-workflow'],
  succeeded: phase('Succeeded'),
  failed: phase('Failed', 'Error'),
  started: 'status.startedAt',
  finished: ['status.finishedAt'],
  message: ['status.message', 'status.nodes[].message'],
  pods: {
    label: 'workflows.argoproj.io/workflow',
    values: ['{name}'],
    // A suspend step has no pod, and the pods of finished steps may be deleted.
    unless: [
      { path: 'status.nodes[].type', is: 'Suspend' },
      { path: 'status.nodes[].phase', is: ['Succeeded', 'Failed'] },
    ],
  },
  failureEvent: 'WorkflowFailed',
  expires: true,
};

/** A Backup has a Job for each node with volumes, and one for its dump commands. */
const K8UP_BACKUP_JOBS = ['prebackup', ...Array(16).keys()].map((suffix) => `backup-{name}-${suffix}`);

export const K8UP_RUNS: readonly RunSettings[] = ['Backup', 'Check', 'Prune', 'Archive', 'Restore'].map(
  (kind) => {
    const name = kind.toLowerCase();
    const completed = { type: 'Completed', status: 'True' };
    return {
      kind,
      plural: `${name}s`,
      expression: name,
      succeeded: [{ path: CONDITIONS, has: { ...completed, reason: 'Succeeded' } }],
      failed: [
        {
          path: CONDITIONS,
          has: { type: 'PreBackupPodReady', status: 'False' },
          not: { reason: ['Succeeded', 'Ready', 'Waiting', 'NoPreBackupPodsFound'] },
        },
        { path: CONDITIONS, has: completed, not: { reason: 'Succeeded' } },
        { path: CONDITIONS, has: { ...completed, message: 'nothing to backup' } },
      ],
      running: [{ path: 'status.started' }, { path: CONDITIONS, has: { type: 'Progressing' } }],
      message: [`${CONDITIONS}.message`],
      harmless: ['no container definitions found'],
      pods: { values: kind === 'Backup' ? K8UP_BACKUP_JOBS : [`${name}-{name}`] },
    };
  },
);

const LONGHORN_LINKS = ['spec.labels.RecurringJob', 'status.labels.RecurringJob'];
const LONGHORN_STATES = {
  failed: [{ path: 'status.state', is: 'Error' }],
  ignored: [{ path: 'status.state', is: ['Deleting', 'Unknown'] }],
};

export const LONGHORN_RUNS: readonly RunSettings[] = [
  {
    when: [{ path: 'spec.task', is: ['backup', 'backup-force-create'] }],
    kind: 'Backup',
    plural: 'backups',
    schedule: LONGHORN_LINKS,
    ...LONGHORN_STATES,
    succeeded: [{ path: 'status.state', is: 'Completed' }],
    started: 'status.snapshotCreatedAt',
    finished: ['status.backupCreatedAt'],
    message: ['status.error', 'status.messages[]'],
    target: 'metadata.labels.backup-volume',
  },
  {
    when: [{ path: 'spec.task', is: ['snapshot', 'snapshot-force-create'] }],
    kind: 'Snapshot',
    plural: 'snapshots',
    schedule: LONGHORN_LINKS,
    succeeded: [{ path: 'status.readyToUse' }],
    failed: [{ path: 'status.error' }],
    ignored: [{ path: 'status.markRemoved' }],
    started: 'status.creationTime',
    target: 'spec.volume',
  },
  {
    when: [{ path: 'spec.task', is: 'system-backup' }],
    kind: 'SystemBackup',
    plural: 'systembackups',
    schedule: ['metadata.labels.recurring-job.longhorn.io/system-backup'],
    ...LONGHORN_STATES,
    succeeded: [{ path: 'status.state', is: 'Ready' }],
    message: ['status.conditions[].message'],
  },
];
