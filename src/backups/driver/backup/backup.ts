import { ACTIVE_LABEL } from '#backups/api/annotations.ts';
import { type BackupReport, newBackup } from '#backups/api/backup.ts';
import type { BackupJobSpec } from '#backups/api/backup-class.ts';
import { BACKUP_REJECTED } from '#backups/api/ready-reasons.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { isTerminating, type PinnedStrategy } from '#backups/driver/job/job-state.ts';
import type { Order } from '#backups/driver/order/order.ts';
import {
  createFailure,
  createRejection,
  failedRejection,
  planFailure,
} from '#backups/driver/order/order-plan.ts';
import { startedAt } from '#backups/driver/order/status.ts';
import type { OrderFact, OrderPlan, OrderStep } from '#core/kind/driver.ts';
import { orderCreate } from '#core/kind/order-parts.ts';
import { nameTakenFinding } from '#core/kind/slot-outcome.ts';
import type { Referent } from '#core/model/referents.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { asObject, memberAt } from '#core/object/value-at.ts';

interface NewBackupInput {
  readonly order: Order;
  readonly spec: BackupJobSpec;
  readonly pinned: PinnedStrategy;
  readonly job: KubeObject;
  readonly report: BackupReport;
  /** The annotations about the artifact's writer and directory. */
  readonly surveyed: Readonly<Record<string, string>>;
  readonly floors: readonly string[] | undefined;
  /** Whether the Backup gets the label by which ticks find it in a long list. */
  readonly isActive: boolean;
}

function isOwnBackup(backup: KubeObject, { uid }: Order): boolean {
  const owner = backup.metadata.annotations?.[OWNER_UID_ANNOTATION];
  return uid !== undefined && owner === uid && !isTerminating(backup);
}

/** The state of the Backup that has the BackupJob's name. */
type BackupState = 'missing' | 'whole' | 'withoutStatus' | 'leaving' | 'taken';

export function stateOfBackup(found: Exclude<Referent, { state: 'unreadable' }>, order: Order): BackupState {
  if (found.state === 'missing') return 'missing';
  if (isTerminating(found.object)) return 'leaving';
  if (!isOwnBackup(found.object, order)) return 'taken';
  return (memberAt(found.object.status, 'phase') ?? '') === '' ? 'withoutStatus' : 'whole';
}

function takenText({ name }: Order): string {
  return `Backup ${name} already exists and does not belong to this BackupJob`;
}

export function planTakenBackup(order: Order, facts: readonly OrderFact[]): OrderPlan {
  const fix = 'recreate the BackupJob with a name that no Backup uses';
  const finding = nameTakenFinding(takenText(order), 'a Backup is named after its BackupJob', fix);
  return planFailure(order, `NameConflict: ${finding.what}`, { facts, findings: [finding] });
}

/** Creates the Backup with its status, then writes the status again in case it is a subresource. */
export function createBackupSteps({
  order,
  spec,
  pinned,
  job,
  report,
  surveyed,
  floors,
  isActive,
}: NewBackupInput): readonly OrderStep[] {
  const { name, namespace, uid = '', now } = order;
  const completedAt = timeOf(readTime(job.status, 'completionTime'));
  const takenAt = completedAt ?? now;
  const annotations = { ...surveyed, [OWNER_UID_ANNOTATION]: uid };
  const labels = isActive ? { [ACTIVE_LABEL]: 'true' } : {};
  const backup = newBackup({
    ...spec,
    ...pinned,
    ...report,
    name,
    namespace,
    takenAt,
    floors,
    annotations,
    labels,
  });
  const key = keyOf(backup);
  const fields = asObject(backup.status);
  const since = completedAt ?? startedAt(order) ?? now;
  return [
    {
      verb: 'create',
      change: orderCreate(BACKUP, backup, 'WorkDone'),
      isWanted: (existing) => isOwnBackup(existing, order),
      refused: (cause, kind) => {
        const message = `creating Backup ${name} was rejected: ${cause}`;
        return createRejection(order, { reason: BACKUP_REJECTED, message }, kind, since);
      },
      unconfirmed: (cause) =>
        createFailure(order, {
          reason: BACKUP_REJECTED,
          message: `creating Backup ${name} failed: ${cause}`,
        }),
      taken: (existing) =>
        isTerminating(existing) ? undefined : failedRejection(order, `NameConflict: ${takenText(order)}`),
    },
    {
      verb: 'apply',
      change: { verb: 'apply', type: BACKUP, key, reason: 'StatusChanged', fields, before: {} },
    },
  ];
}
