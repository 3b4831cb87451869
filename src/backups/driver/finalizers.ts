import { isJobBackup, isMarkedDeleting, recoveredStatus, strategyRefOf } from '#backups/api/backup-status.ts';
import { BACKUP_FINALIZERS, matchingFinalizers, RESTORE_FINALIZERS } from '#backups/api/finalizers.ts';
import { applicationIn, referenceText } from '#backups/api/reference.ts';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { lossText } from '#backups/storage/artifact-state.ts';
import { writerText } from '#backups/storage/writers.ts';
import type { DriverInput, OrderFact, OrderPlan, OrderStep } from '#core/kind/driver.ts';
import { fact, orderApply, planOf } from '#core/kind/order-parts.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { findJob, isTerminating } from './job/job-state.ts';
import type { Order } from './order/order.ts';
import { orderPlan } from './order/order-plan.ts';
import { sourceBackup } from './recovery/record.ts';
import { DRIVER_ID } from './resources.ts';

export function isManaged({ settings }: DriverInput): boolean {
  return settings.writers[DRIVER_ID] !== 'observe';
}

function releaseSteps(finalizers: readonly string[]): readonly OrderStep[] {
  return [{ verb: 'release', finalizers }];
}

/** Determines ownership from the Job or the Backup. */
function isOurRestore(order: Order, input: DriverInput): boolean {
  const job = findJob(order, input);
  return (job.state === 'own' && job.pinned !== undefined) || sourceBackup(order, input) !== undefined;
}

/** Removes the finalizer from a terminating RestoreJob. This driver needs no cleanup. */
export function planRestoreRelease(order: Order, input: DriverInput): OrderPlan {
  const carried = matchingFinalizers(order.object, RESTORE_FINALIZERS);
  if (carried.length === 0 || !isManaged(input) || !isOurRestore(order, input))
    return orderPlan(order, 'deleting');
  const detail = `removing finalizer ${carried.join(', ')}`;
  return orderPlan(order, 'releasing', { detail, steps: releaseSteps(carried) });
}

function backupFacts(backup: KubeObject, { now }: DriverInput): readonly OrderFact[] {
  const taken = textMember(backup.spec, 'takenAt');
  const point = restorePointOf(backup);
  const { uri, verification, warnings, notes, imported, contents } = point;
  return [
    { label: 'application', text: referenceText(applicationIn(backup)) },
    { label: 'strategy', text: referenceText(strategyRefOf(backup)) },
    ...(taken === undefined ? [] : [{ label: 'taken', text: taken }]),
    ...(uri === undefined ? [] : [{ label: 'artifact', text: uri }]),
    ...fact('writer', point.writer && writerText(point.writer, point.writerName)),
    ...fact('lost', lossText(point)),
    ...(imported ? [{ label: 'imported', text: 'retention ignores it until import backups --own' }] : []),
    ...(['databases', 'excluded', 'unchecked'] as const).flatMap((label) =>
      contents?.[label] ? { label, text: contents[label].join(', ') } : [],
    ),
    ...fact('warning', warnings),
    ...fact('note', notes),
    ...fact('restore test', verification && verificationText(verification, now)),
    ...fact('cause', verification?.message),
  ];
}

/** Removes the finalizers from a terminating Backup. */
export function planBackupRelease(source: SourcedObject, input: DriverInput): OrderPlan {
  const { object } = source;
  const carried = isTerminating(object) ? matchingFinalizers(object, BACKUP_FINALIZERS) : [];
  const ours = isJobBackup(object);
  const facts = backupFacts(object, input);
  if (carried.length > 0 && ours && isManaged(input)) {
    const detail = `removing finalizers ${carried.join(', ')}; the stored data is kept`;
    return planOf(BACKUP, source, 'releasing', { facts, detail, steps: releaseSteps(carried) });
  }
  const state = isTerminating(object) ? 'deleting' : ours ? 'finished' : 'foreign';
  return planOf(BACKUP, source, state, {
    facts,
    steps: state === 'finished' ? statusRepair(object, input) : [],
  });
}

/** Writes the status of an imported Backup again. An unfinished BackupJob does that itself. */
function statusRepair(backup: KubeObject, input: DriverInput): readonly OrderStep[] {
  const fields = recoveredStatus(backup);
  if (fields === undefined || isMarkedDeleting(backup) || !isManaged(input)) return [];
  const key = keyOf(backup);
  const order = input.referents.find(BACKUP_JOB, key.namespace, key.name);
  const creator = backup.metadata.annotations?.[OWNER_UID_ANNOTATION];
  if (order.state === 'found' && order.object.metadata.uid === creator && isOpenOrder(order.object))
    return [];
  return [{ verb: 'apply', optional: true, change: orderApply(BACKUP, backup, fields, {}) }];
}
