import type { Situation } from '#test/cluster/health/situation.ts';
import { ARGO_WORKFLOWS } from './argo-workflows.ts';
import { BROKEN_CRON_JOBS } from './broken-cron-jobs.ts';
import { CLOUDNATIVE_PG } from './cloudnative-pg.ts';
import { DECLARED_KIND } from './declared-kind.ts';
import { ETCD_DEFRAG } from './etcd-defrag.ts';
import { GOOD_CRON_JOBS } from './good-cron-jobs.ts';
import { HANDED_OVER } from './handed-over.ts';
import { K8UP } from './k8up.ts';
import { MAINTENANCE, SNAPSHOT_SCHEDULES } from './kopiur.ts';
import { LONGHORN } from './longhorn.ts';
import { PLANS } from './plans.ts';
import { VELERO } from './velero.ts';
import { VOLSYNC } from './volsync.ts';

/** The slowest kinds come first. */
export const SITUATIONS: Readonly<Record<string, readonly Situation[]>> = {
  Plan: PLANS,
  CronJob: [...GOOD_CRON_JOBS, ...BROKEN_CRON_JOBS],
  'Handed-over CronJob': HANDED_OVER,
  Longhorn: LONGHORN,
  SnapshotSchedule: SNAPSHOT_SCHEDULES,
  EtcdDefragPolicy: ETCD_DEFRAG,
  Velero: VELERO,
  CloudNativePG: CLOUDNATIVE_PG,
  'Argo Workflows': ARGO_WORKFLOWS,
  K8up: K8UP,
  VolSync: VOLSYNC,
  'Kopiur maintenance': MAINTENANCE,
  'A declared kind': DECLARED_KIND,
};
