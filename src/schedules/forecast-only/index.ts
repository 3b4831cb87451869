import { readPath } from '#schedules/operators/forecast/paths.ts';
import type { ForecastRecord } from '#schedules/operators/forecast/record.ts';
import { workflowNeeds } from '#schedules/operators/references/workflow-needs.ts';
import { CLOUD_NATIVE_PG_BACKUP } from './backups/cloud-native-pg.ts';
import { K8UP_BACKUP } from './backups/k8up.ts';
import { LONGHORN_BACKUP } from './backups/longhorn.ts';
import { VELERO_BACKUP } from './backups/velero.ts';
import { VOLSYNC_BACKUP } from './backups/volsync.ts';
import {
  CLOUD_NATIVE_PG_FIELDS,
  K8UP_FIELDS,
  LONGHORN_FIELDS,
  VELERO_FIELDS,
  VOLSYNC_FIELDS,
} from './fields.ts';
import { KOPIUR_RECORDS } from './kopiur.ts';
import { checkLonghornVolumes } from './longhorn.ts';
import {
  checkKopiaMaintenance,
  checkVolSyncPattern,
  expandK8upRandom,
  warnAboutFiveFields,
  warnAboutVeleroVersion,
  withKopiaMaintenanceSchedule,
  withVeleroTtl,
} from './rules.ts';
import { ARGO_WORKFLOWS, CLOUD_NATIVE_PG_BACKUPS, K8UP_RUNS, LONGHORN_RUNS, VELERO_BACKUPS } from './runs.ts';

export const FORECAST_RECORDS: readonly ForecastRecord[] = [
  {
    operator: 'Velero',
    group: 'velero.io',
    version: 'v1',
    kind: 'Schedule',
    plural: 'schedules',
    dialect: 'netresearch',
    expressions: [
      { cron: 'spec.schedule', status: { started: 'status.lastBackup', handled: ['status.lastSkipped'] } },
    ],
    required: true,
    suspend: [{ path: 'spec.paused', is: true }],
    onEdit: { unless: 'spec.skipImmediately' },
    onResume: { unless: 'spec.skipImmediately' },
    errors: [{ path: 'status.phase', is: 'FailedValidation' }],
    message: ['status.validationErrors[]'],
    runs: [VELERO_BACKUPS],
    refine: (schedule) => withVeleroTtl(warnAboutVeleroVersion(schedule)),
    fields: VELERO_FIELDS,
    backups: VELERO_BACKUP,
  },
  {
    operator: 'CloudNativePG',
    group: 'postgresql.cnpg.io',
    version: 'v1',
    kind: 'ScheduledBackup',
    plural: 'scheduledbackups',
    dialect: 'robfig1-seconds',
    expressions: [
      {
        cron: 'spec.schedule',
        status: { started: 'status.lastScheduleTime', handled: ['status.lastCheckTime'] },
      },
    ],
    required: true,
    suspend: [{ path: 'spec.suspend', is: true }],
    onCreate: { if: 'spec.immediate' },
    onEdit: true,
    onResume: true,
    errors: [{ path: 'status.error' }],
    runs: [CLOUD_NATIVE_PG_BACKUPS],
    refine: warnAboutFiveFields,
    fields: CLOUD_NATIVE_PG_FIELDS,
    backups: CLOUD_NATIVE_PG_BACKUP,
  },
  {
    operator: 'Argo Workflows',
    group: 'argoproj.io',
    version: 'v1alpha1',
    kind: 'CronWorkflow',
    plural: 'cronworkflows',
    expressions: ['spec.schedules[]', 'spec.schedule'].map((cron) => ({
      cron,
      zone: ['spec.timezone'],
      status: {
        started: 'status.lastScheduledTime',
        active: 'status.active[]',
        successes: 'status.succeeded',
        failures: 'status.failed',
      },
    })),
    required: true,
    suspend: [
      { path: 'spec.suspend', is: true },
      { path: 'status.phase', is: 'Stopped' },
    ],
    errors: [
      { path: 'status.conditions[]', has: { type: ['SpecError', 'SubmissionError'], status: 'True' } },
    ],
    runs: [ARGO_WORKFLOWS],
    onResume: { within: 'spec.startingDeadlineSeconds' },
    refine: (schedule) => ({
      ...schedule,
      conditional: readPath(schedule.object, 'spec.when') !== undefined,
      needs: workflowNeeds(schedule.object),
    }),
  },
  {
    operator: 'VolSync',
    group: 'volsync.backube',
    version: 'v1alpha1',
    kind: 'ReplicationSource',
    plural: 'replicationsources',
    expressions: [
      {
        cron: 'spec.trigger.schedule',
        status: {
          succeeded: 'status.lastSyncTime',
          active: 'status.lastSyncStartTime',
          duration: 'status.lastSyncDuration',
          pods: {
            // A checksum replaces a name that is too long for a Job.
            values: ['', 'rclone-', 'rsync-', 'rsync-tls-'].flatMap((mover) =>
              ['{name}', '{crc32}'].map((name) => `volsync-${mover}src-${name}`),
            ),
          },
        },
      },
    ],
    suspend: [{ path: 'spec.paused', is: true }, { path: 'spec.trigger.manual' }],
    failed: [{ path: 'status.latestMoverStatus.result', is: 'Failed' }],
    errors: [
      { path: 'status.conditions[]', has: { type: 'Synchronizing', status: 'False', reason: 'Error' } },
    ],
    warnings: [{ path: 'status.latestMoverStatus.logs', contains: 'Directory is empty skipping backup' }],
    message: ['status.latestMoverStatus.logs'],
    onCreate: true,
    onEdit: true,
    onResume: true,
    refine: checkVolSyncPattern,
    fields: VOLSYNC_FIELDS,
    backups: VOLSYNC_BACKUP,
  },
  {
    // This kind comes from the fork that adds the kopia mover: perfectra1n/volsync.
    operator: 'VolSync',
    group: 'volsync.backube',
    version: 'v1alpha1',
    kind: 'KopiaMaintenance',
    plural: 'kopiamaintenances',
    dialect: 'kubernetes',
    expressions: ['spec.trigger.schedule', 'spec.schedule'].map((cron) => ({
      name: 'maintenance',
      cron,
      status: { succeeded: 'status.lastMaintenanceTime' },
    })),
    suspend: [
      { path: 'spec.suspend', is: true },
      { path: 'spec.enabled', is: false },
      { path: 'spec.trigger.manual' },
    ],
    errors: [{ path: 'status.conditions[]', has: { type: 'MaintenanceHealthy', status: 'False' } }],
    usesCronJob: true,
    withDefaults: withKopiaMaintenanceSchedule,
    refine: checkKopiaMaintenance,
  },
  {
    operator: 'K8up',
    group: 'k8up.io',
    version: 'v1',
    kind: 'Schedule',
    plural: 'schedules',
    expressions: ['backup', 'check', 'prune', 'archive', 'restore'].map((name) => ({
      name,
      cron: `spec.${name}.schedule`,
    })),
    errors: [{ path: 'status.conditions[]', has: { type: 'Ready', status: 'False' } }],
    runs: [...K8UP_RUNS],
    refine: expandK8upRandom,
    fields: K8UP_FIELDS,
    backups: K8UP_BACKUP,
  },
  {
    operator: 'Longhorn',
    group: 'longhorn.io',
    version: 'v1beta2',
    kind: 'RecurringJob',
    plural: 'recurringjobs',
    dialect: 'kubernetes',
    expressions: [{ cron: 'spec.cron' }],
    required: true,
    usesCronJob: true,
    runs: [...LONGHORN_RUNS],
    refine: checkLonghornVolumes,
    fields: LONGHORN_FIELDS,
    backups: LONGHORN_BACKUP,
  },
  ...KOPIUR_RECORDS,
];
