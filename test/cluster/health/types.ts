import type { ResourceType } from '#core/object/resource.ts';

export function typeOf(apiVersion: string, kind: string, plural = `${kind.toLowerCase()}s`): ResourceType {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  return { group, version, kind, plural, singular: kind.toLowerCase(), shortNames: [], namespaced: true };
}

export const CORE_EVENT = typeOf('v1', 'Event');
export const QUOTA = typeOf('v1', 'ResourceQuota');
export const NAMESPACE = { ...typeOf('v1', 'Namespace'), namespaced: false };
export const STATEFUL_SET = typeOf('apps/v1', 'StatefulSet');

/** The kinds of other operators. */
export const OPERATOR_TYPES = {
  veleroSchedule: typeOf('velero.io/v1', 'Schedule'),
  veleroBackup: typeOf('velero.io/v1', 'Backup'),
  veleroLocation: typeOf('velero.io/v1', 'BackupStorageLocation'),
  cnpgSchedule: typeOf('postgresql.cnpg.io/v1', 'ScheduledBackup'),
  cnpgBackup: typeOf('postgresql.cnpg.io/v1', 'Backup'),
  cronWorkflow: typeOf('argoproj.io/v1alpha1', 'CronWorkflow'),
  workflow: typeOf('argoproj.io/v1alpha1', 'Workflow'),
  k8upSchedule: typeOf('k8up.io/v1', 'Schedule'),
  k8upBackup: typeOf('k8up.io/v1', 'Backup'),
  k8upCheck: typeOf('k8up.io/v1', 'Check'),
  k8upPrune: typeOf('k8up.io/v1', 'Prune'),
  k8upArchive: typeOf('k8up.io/v1', 'Archive'),
  k8upRestore: typeOf('k8up.io/v1', 'Restore'),
  replicationSource: typeOf('volsync.backube/v1alpha1', 'ReplicationSource'),
  recurringJob: typeOf('longhorn.io/v1beta2', 'RecurringJob'),
  longhornBackup: typeOf('longhorn.io/v1beta2', 'Backup'),
  longhornSnapshot: typeOf('longhorn.io/v1beta2', 'Snapshot'),
  longhornSystemBackup: typeOf('longhorn.io/v1beta2', 'SystemBackup'),
  longhornVolume: typeOf('longhorn.io/v1beta2', 'Volume'),
  dumpPlan: typeOf('example.com/v1', 'DumpPlan'),
  dump: typeOf('example.com/v1', 'Dump'),
  maintenance: typeOf('kopiur.home-operations.com/v1alpha1', 'Maintenance'),
};
