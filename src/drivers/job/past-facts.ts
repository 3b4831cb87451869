import { resolveBackupClass } from '#backups/backup-class.ts';
import { orderPhase } from '#backups/order-phase.ts';
import { applicationOf, looseReference, referenceText, type TypedReference } from '#backups/reference.ts';
import { BACKUP, BACKUP_CLASS } from '#backups/resources.ts';
import { targetOf } from '#backups/restore-job.ts';
import type { DriverInput, OrderFact } from '#core/kind/driver.ts';
import { isObject, textMember, textMembers } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { findJob } from './job-state.ts';
import type { Order } from './order.ts';
import { JOB_DRIVER_GROUP } from './resources.ts';

function fact(label: string, text: string | undefined): readonly OrderFact[] {
  return text === undefined || text === '' ? [] : [{ label, text }];
}

function specOf({ object }: Order): JsonObject {
  return isObject(object.spec) ? object.spec : {};
}

/** The Backup that a BackupJob created or that a RestoreJob references. */
function backupName(order: Order): string | undefined {
  return textMember(order.status.backupRef, 'name') ?? textMember(specOf(order).backupRef, 'name');
}

/** Returns undefined if the Backup is missing or unreadable. */
function backupSpec(order: Order, { referents }: DriverInput): JsonObject | undefined {
  const name = backupName(order);
  const found = name === undefined ? undefined : referents.find(BACKUP, order.namespace, name);
  if (found?.state !== 'found') return undefined;
  return isObject(found.object.spec) ? found.object.spec : undefined;
}

/** Kubernetes Job failure reasons. If the Job failed, the order's message starts with one of them. */
const JOB_FAILURES = [
  'BackoffLimitExceeded',
  'DeadlineExceeded',
  'FailedIndexes',
  'MaxFailedIndexesExceeded',
  'PodFailurePolicy',
] as const;

interface UsedStrategy {
  readonly ref: TypedReference;
  readonly byClass: boolean;
}

/** An order can fail before its Job is created. */
function hadJob(order: Order, ran: UsedStrategy | undefined, input: DriverInput): boolean {
  if (findJob(order, input).state === 'own') return true;
  // This driver creates no Jobs for other drivers' orders.
  if (ran?.ref.apiGroup !== JOB_DRIVER_GROUP) return false;
  if (orderPhase(order.object) === 'succeeded') return true;
  const message = textMember(order.status, 'message') ?? '';
  const isOfJob = JOB_FAILURES.some((reason) => message === reason || message.startsWith(`${reason}: `));
  return isOfJob || message.startsWith(`Job ${order.jobName} `);
}

/** Takes the strategy from the Job's annotation, then from the Backup, then from the current BackupClass. */
function strategyOf(order: Order, input: DriverInput): UsedStrategy | undefined {
  const job = findJob(order, input);
  if (job.state === 'own' && job.pinned.state === 'read')
    return { ref: job.pinned.strategy.strategyRef, byClass: false };
  const recorded = looseReference(backupSpec(order, input)?.strategyRef);
  if (recorded.name !== '') return { ref: recorded, byClass: false };
  const spec = specOf(order);
  const className = textMember(spec, 'backupClassName');
  if (className === undefined) return undefined;
  const application = applicationOf(looseReference(spec.applicationRef));
  const resolution = resolveBackupClass(input.referents.find(BACKUP_CLASS, '', className), application);
  return resolution.state === 'matched' ? { ref: resolution.strategyRef, byClass: true } : undefined;
}

function strategyText({ ref, byClass }: UsedStrategy): string {
  return byClass ? `${referenceText(ref)} (from the current BackupClass)` : referenceText(ref);
}

/** Describes the restore target. Returns undefined if it depends on a Backup that no longer exists. */
export function targetText(order: Order, input: DriverInput): string | undefined {
  if (order.kindInfo.mode === 'backup') return undefined;
  const taken = backupSpec(order, input)?.applicationRef;
  const target = specOf(order).targetApplicationRef;
  if (!isObject(taken) && !isObject(target)) return undefined;
  const asked = isObject(target) ? looseReference(target) : undefined;
  return referenceText(targetOf(looseReference(taken), asked));
}

function applicationText(order: Order): string | undefined {
  const { applicationRef } = specOf(order);
  return isObject(applicationRef) ? referenceText(applicationOf(looseReference(applicationRef))) : undefined;
}

/** The parameters of a RestoreJob, which can limit it to one database. */
export function parameterFacts(order: Order): readonly OrderFact[] {
  const parameters = Object.entries(textMembers(memberAt(specOf(order).options, 'parameters')));
  return fact('parameters', parameters.map(([name, value]) => `${name}=${value}`).join(', '));
}

/** Describes a finished order, whose Job may already be deleted. */
export function finishedOrderFacts(order: Order, input: DriverInput): readonly OrderFact[] {
  const { status, jobName } = order;
  const ran = strategyOf(order, input);
  return [
    ...fact('application', applicationText(order)),
    ...fact('class', textMember(specOf(order), 'backupClassName')),
    ...fact('strategy', ran === undefined ? undefined : strategyText(ran)),
    ...fact('target', targetText(order, input)),
    ...parameterFacts(order),
    ...fact('started', textMember(status, 'startedAt')),
    ...fact('job', hadJob(order, ran, input) ? jobName : undefined),
    ...fact('completed', textMember(status, 'completedAt')),
    ...fact('backup', backupName(order)),
  ];
}
