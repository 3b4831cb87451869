import { MAX_BACKUP_JOB_NAME, MAX_RESTORE_JOB_NAME } from '#backups/api/name-limits.ts';
import { BACKUP_JOB, BACKUP_JOB_LABEL, RESTORE_JOB } from '#backups/api/resources.ts';
import { RESTORE_JOB_LABEL } from '#backups/driver/resources.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import type { JsonObject, KubeObject, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { asObject } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';

/** The differences between BackupJobs and RestoreJobs. */
export interface OrderKindInfo {
  readonly type: ResourceType;
  readonly mode: 'backup' | 'restore';
  /** The template variable that holds the object. */
  readonly contextName: 'BackupJob' | 'RestoreJob';
  readonly label: string;
  readonly jobSuffix: string;
  /** Keeps the Job name within the 63 characters of a label value. */
  readonly maxName: number;
  readonly action: string;
  readonly started: string;
  readonly completed: string;
  readonly failed: string;
  readonly statusFields: readonly string[];
}

export const BACKUP_ORDER: OrderKindInfo = {
  type: BACKUP_JOB,
  mode: 'backup',
  contextName: 'BackupJob',
  label: BACKUP_JOB_LABEL,
  jobSuffix: '-backup',
  maxName: MAX_BACKUP_JOB_NAME,
  action: 'Backup',
  started: 'BackupStarted',
  completed: 'BackupCompleted',
  failed: 'BackupFailed',
  statusFields: ['phase', 'startedAt', 'completedAt', 'message', 'backupRef', 'conditions'],
};

export const RESTORE_ORDER: OrderKindInfo = {
  type: RESTORE_JOB,
  mode: 'restore',
  contextName: 'RestoreJob',
  label: RESTORE_JOB_LABEL,
  jobSuffix: '-restore',
  maxName: MAX_RESTORE_JOB_NAME,
  action: 'Restore',
  started: 'RestoreStarted',
  completed: 'RestoreCompleted',
  failed: 'RestoreFailed',
  statusFields: ['phase', 'startedAt', 'completedAt', 'message', 'conditions'],
};

export interface Order {
  readonly kindInfo: OrderKindInfo;
  readonly source: SourcedObject;
  readonly object: KubeObject;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string | undefined;
  readonly jobName: string;
  /** Includes changes made by earlier steps of this tick. */
  readonly status: JsonObject;
  readonly now: Instant;
}

export function orderOf(kindInfo: OrderKindInfo, source: SourcedObject, { now }: DriverInput): Order {
  const { object } = source;
  const { name, namespace = '', uid } = object.metadata;
  const jobName = name + kindInfo.jobSuffix;
  return { kindInfo, source, object, name, namespace, uid, jobName, status: asObject(object.status), now };
}
