import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { strategyRefOf } from '#backups/api/backup-status.ts';
import { readOrderMessage } from '#backups/api/order-message.ts';
import { orderPhase } from '#backups/api/order-phase.ts';
import { applicationIn, referenceText, type TypedReference } from '#backups/api/reference.ts';
import { BACKUP, BACKUP_CLASS, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { restoreTargetOf } from '#backups/api/restore-job.ts';
import { findJob } from '#backups/driver/job/job-state.ts';
import { recordedDestination, restoreOutcomeOf } from '#backups/restore/restore-outcome.ts';
import type { DriverInput, OrderFact } from '#core/kind/driver.ts';
import { fact } from '#core/kind/order-parts.ts';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, textAt, textMember, textMembers, valueAt } from '#core/object/value-at.ts';
import type { Order } from './order.ts';

/** The Backup that a BackupJob created or that a RestoreJob references. */
function backupName({ object, status }: Order): string | undefined {
  return textAt(status, 'backupRef', 'name') ?? textAt(object.spec, 'backupRef', 'name');
}

interface UsedStrategy {
  readonly ref: TypedReference;
  readonly note: string;
}

/** An order can fail before its Job is created. */
function hadJob(order: Order, ran: UsedStrategy | undefined, input: DriverInput): boolean {
  if (findJob(order, input).state === 'own') return true;
  // This driver creates no Jobs for other drivers' orders.
  if (ran?.ref.apiGroup !== JOB_DRIVER_GROUP) return false;
  if (orderPhase(order.object) === 'succeeded') return true;
  const { isJobFailure, jobName } = readOrderMessage(textMember(order.status, 'message'));
  return isJobFailure || jobName === order.jobName;
}

/** Returns undefined if the Backup is missing or unreadable. */
function backupOf(order: Order, { referents }: DriverInput): KubeObject | undefined {
  const name = backupName(order);
  const found = name === undefined ? undefined : referents.find(BACKUP, order.namespace, name);
  return found?.state === 'found' ? found.object : undefined;
}

/** Takes the strategy from the Job's annotation, then from the Backup, then from the current BackupClass. */
function strategyOf(order: Order, input: DriverInput): UsedStrategy | undefined {
  const job = findJob(order, input);
  if (job.state === 'own' && job.pinned) return { ref: job.pinned.strategyRef, note: '' };
  const backup = backupOf(order, input);
  const recorded = backup && strategyRefOf(backup);
  if (recorded?.name) return { ref: recorded, note: '' };
  const className = textMember(order.object.spec, 'backupClassName');
  if (className === undefined) return undefined;
  const entry = resolveBackupClass(
    input.referents.find(BACKUP_CLASS, '', className),
    applicationIn(order.object),
  );
  const note = ' (from the current BackupClass)';
  return entry.state === 'matched' ? { ref: entry.strategyRef, note } : undefined;
}

/** Describes the restore target, unless it depends on a Backup that no longer exists. */
export function targetFacts(order: Order, input: DriverInput): readonly OrderFact[] {
  if (order.kindInfo.mode === 'backup') return [];
  const backup = backupOf(order, input);
  const sources = [
    memberAt(backup?.spec, 'applicationRef'),
    memberAt(order.object.spec, 'targetApplicationRef'),
  ];
  return sources.some(isObject) ? fact('target', referenceText(restoreTargetOf(order.object, backup))) : [];
}

/** The parameters of a RestoreJob, which can limit it to one database. */
export function parameterFacts({ object }: Order): readonly OrderFact[] {
  const parameters = Object.entries(textMembers(valueAt(object.spec, ['options', 'parameters'])));
  return fact('parameters', parameters.map(([name, value]) => `${name}=${value}`).join(', '));
}

export function strategyFact({ strategyRef }: { readonly strategyRef: TypedReference }): OrderFact {
  return { label: 'strategy', text: referenceText(strategyRef) };
}

/** Describes a finished order, whose Job may already be deleted. */
export function finishedOrderFacts(order: Order, input: DriverInput): readonly OrderFact[] {
  const { object, status, jobName } = order;
  const hasApplication = isObject(memberAt(object.spec, 'applicationRef'));
  const ran = strategyOf(order, input);
  const isOwnRestore =
    order.kindInfo.mode === 'restore' && (ran?.ref.apiGroup ?? JOB_DRIVER_GROUP) === JOB_DRIVER_GROUP;
  return [
    ...fact('application', hasApplication ? referenceText(applicationIn(object)) : undefined),
    ...fact('class', textMember(object.spec, 'backupClassName')),
    ...fact('strategy', ran && referenceText(ran.ref) + ran.note),
    ...targetFacts(order, input),
    ...parameterFacts(order),
    ...fact('started', textMember(status, 'startedAt')),
    ...fact('job', hadJob(order, ran, input) ? jobName : undefined),
    ...fact('completed', textMember(status, 'completedAt')),
    ...fact('backup', backupName(order)),
    ...fact('destination', recordedDestination(object)),
    ...fact('outcome', isOwnRestore ? restoreOutcomeOf(object) : undefined),
  ];
}
