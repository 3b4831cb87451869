import { type BackupReport, newBackup } from '#backups/backup.ts';
import type { BackupJobSpec } from '#backups/backup-job.ts';
import { BACKUP } from '#backups/resources.ts';
import type { OrderStep } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { isTerminating } from './job-state.ts';
import type { Order } from './order.ts';
import { createRejection, failedRejection } from './order-plan.ts';
import type { PinnedStrategy } from './pinned.ts';
import { BACKUP_REJECTED, startedAt } from './status.ts';

export interface NewBackupInput {
  readonly order: Order;
  readonly spec: BackupJobSpec;
  readonly pinned: PinnedStrategy;
  readonly job: KubeObject;
  readonly report: BackupReport;
}

function buildBackup({ order, spec, pinned, job, report }: NewBackupInput): KubeObject {
  const { name, namespace, uid = '' } = order;
  const takenAt = timeOf(readTime(job.status, 'completionTime')) ?? order.now;
  const annotations = { [OWNER_UID_ANNOTATION]: uid };
  return newBackup({ ...spec, ...pinned, ...report, name, namespace, takenAt, annotations });
}

function isOwnBackup(backup: KubeObject, { uid }: Order): boolean {
  const owner = backup.metadata.annotations?.[OWNER_UID_ANNOTATION];
  return uid !== undefined && owner === uid && !isTerminating(backup);
}

/** The state of the Backup that has the BackupJob's name. */
export type BackupState = 'missing' | 'whole' | 'withoutStatus' | 'leaving' | 'taken';

export function takenFinding(order: Order): Finding {
  return {
    code: 'NameTaken',
    severity: 'error',
    path: ['metadata', 'name'],
    what: takenText(order),
    why: 'a Backup is named after its BackupJob',
    fix: 'recreate the BackupJob with a name that no Backup uses',
  };
}

export function stateOfBackup(existing: KubeObject | undefined, order: Order): BackupState {
  if (existing === undefined) return 'missing';
  if (isTerminating(existing)) return 'leaving';
  if (!isOwnBackup(existing, order)) return 'taken';
  const phase = isObject(existing.status) ? existing.status.phase : undefined;
  return phase === undefined || phase === null || phase === '' ? 'withoutStatus' : 'whole';
}

function takenText({ name }: Order): string {
  return `Backup ${name} already exists and does not belong to this BackupJob`;
}

export function takenMessage(order: Order): string {
  return `NameConflict: ${takenText(order)}`;
}

/** Creates the Backup with its status, then writes the status again in case it is a subresource. */
export function createBackupSteps(source: NewBackupInput): readonly OrderStep[] {
  const { order } = source;
  const backup = buildBackup(source);
  const key = keyOf(backup);
  const since = timeOf(readTime(source.job.status, 'completionTime')) ?? startedAt(order) ?? order.now;
  return [
    {
      verb: 'create',
      change: { verb: 'create', type: BACKUP, key, reason: 'WorkDone', object: backup },
      isWanted: (existing) => isOwnBackup(existing, order),
      refused: (cause, kind) =>
        createRejection(
          order,
          { reason: BACKUP_REJECTED, message: `creating Backup ${order.name} was rejected: ${cause}` },
          kind,
          since,
        ),
      taken: (existing) =>
        isTerminating(existing) ? undefined : failedRejection(order, takenMessage(order)),
    },
    {
      verb: 'apply',
      change: {
        verb: 'apply',
        type: BACKUP,
        key,
        reason: 'StatusChanged',
        fields: backup.status as JsonObject,
        before: {},
      },
    },
  ];
}
