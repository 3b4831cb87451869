import { backupStatus, recoveryAdvice, strategyRefOf } from '#backups/api/backup-status.ts';
import { recordedParameters } from '#backups/api/parameters.ts';
import { type Application, applicationIn, referenceText } from '#backups/api/reference.ts';
import { BACKUP, BACKUP_JOB, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { RestoreJobSpec, RestoreOptions, targetOf } from '#backups/api/restore-job.ts';
import { planRestoreRelease } from '#backups/driver/finalizers.ts';
import { findJob, isTerminating, type JobState } from '#backups/driver/job/job-state.ts';
import { planBlocked, planFinished, planInvalid } from '#backups/driver/order/inactive-orders.ts';
import { BACKUP_ORDER, type Order, orderOf, RESTORE_ORDER } from '#backups/driver/order/order.ts';
import { orderPlan, planFailure, planPending, planUnreadable } from '#backups/driver/order/order-plan.ts';
import { parameterFacts, strategyFact, targetFacts } from '#backups/driver/order/past-facts.ts';
import { planDeletedJob, startedFacts } from '#backups/driver/order/running.ts';
import { evaluateStart, type OrderEvaluation } from '#backups/driver/order/start.ts';
import { wasJobCreated } from '#backups/driver/order/status.ts';
import { planHeldRestore, planRecordedResult } from '#backups/driver/recovery/imported.ts';
import { sourceOf } from '#backups/driver/templates/context.ts';
import { openOrdersIn } from '#backups/restore/open-restores.ts';
import type { DriverInput, OrderFact, OrderPlan } from '#core/kind/driver.ts';
import { MANUAL_ANNOTATION } from '#core/object/annotations.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';

interface RestoreOrder {
  readonly order: Order;
  readonly spec: RestoreJobSpec;
  readonly facts: readonly OrderFact[];
}

export function evaluateRestoreJob(source: SourcedObject, input: DriverInput): OrderEvaluation {
  const order = orderOf(RESTORE_ORDER, source, input);
  if (isTerminating(order.object)) return planRestoreRelease(order, input);
  const settled = planFinished(order, input);
  if (settled !== undefined) return settled;
  const { spec, findings } = parseSpec(RestoreJobSpec, order.object);
  if (spec === undefined) return planInvalid(order, findings);
  const facts = [{ label: 'backup', text: spec.backupRef.name }, ...parameterFacts(order)];
  // An existing or recorded Job proves that this driver owns the order, regardless of the Backup.
  const job = findJob(order, input);
  if (job.state !== 'own' || job.pinned === undefined)
    return evaluateUnstarted({ order, spec, facts }, job, input);
  const { pinned } = job;
  const all = [...facts, strategyFact(pinned), ...targetFacts(order, input), ...startedFacts(order)];
  return planBlocked(order, input, all) ?? { state: 'hasJob', order, job: job.job, pinned, facts: all };
}

function evaluateUnstarted(read: RestoreOrder, job: JobState, input: DriverInput): OrderEvaluation {
  const { order, spec, facts } = read;
  const stopped =
    job.state !== 'unreadable' && (planRecordedResult(order) ?? planHeldRestore(order, input, facts));
  if (stopped) return planBlocked(order, input, facts) ?? stopped;
  if (job.state === 'missing' && wasJobCreated(order))
    return planBlocked(order, input, facts) ?? planDeletedJob(order, facts);
  const found = input.referents.find(BACKUP, order.namespace, spec.backupRef.name);
  if (found.state === 'unreadable') return planUnreadable(order, `backups: ${found.reason}`, facts);
  if (found.state === 'found') return evaluateBackup(read, job, found.object, input);
  return cannotProceed(read, job, input) ?? notReady(read, 'does not exist');
}

function cannotProceed(
  { order, facts }: RestoreOrder,
  job: JobState,
  input: DriverInput,
): OrderPlan | undefined {
  const blocked = planBlocked(order, input, facts);
  return (
    blocked ?? (job.state === 'unreadable' ? planUnreadable(order, `jobs: ${job.reason}`, facts) : undefined)
  );
}

/** Waits for the Backup until 30 minutes after the RestoreJob was created. */
function notReady({ order, spec, facts }: RestoreOrder, what: string): OrderPlan {
  const since = timeOf(readTimeValue(order.object.metadata.creationTimestamp));
  const message = `Backup ${spec.backupRef.name} ${what}`;
  return planPending(order, { reason: 'BackupNotReady', message, facts }, since);
}

function evaluateBackup(
  given: RestoreOrder,
  job: JobState,
  backup: KubeObject,
  input: DriverInput,
): OrderEvaluation {
  const { order, spec } = given;
  const { apiGroup = '', kind, name } = strategyRefOf(backup);
  const strategyRef = { apiGroup, kind, name };
  const facts = [...given.facts, strategyFact({ strategyRef })];
  const read = { order, spec, facts };
  if (apiGroup !== '' && apiGroup !== JOB_DRIVER_GROUP)
    return orderPlan(order, 'foreign', { detail: `handled by the driver for ${apiGroup}`, facts });
  const stopped = cannotProceed(read, job, input);
  if (stopped !== undefined) return stopped;
  const fail = (message: string): OrderPlan => planFailure(order, message, { facts });
  const backupName = spec.backupRef.name;
  if (apiGroup === '')
    return fail(`Backup ${backupName} has no strategyRef.apiGroup, so no driver can restore it`);
  const phase = backupStatus(backup).phase ?? '';
  if (phase === 'Failed') return fail(`Backup ${backupName} has failed`);
  if (isTerminating(backup)) return notReady(read, 'is being deleted');
  if (phase === '')
    return notReady(read, `has no phase yet (${recoveryAdvice(order.namespace, backupName)})`);
  if (phase !== 'Ready') return notReady(read, `is ${String(phase)}`);
  const options = RestoreOptions.safeParse(spec.options ?? {});
  if (!options.success)
    return fail('spec.options.parameters must map names to strings; quote numbers and booleans');
  const application = targetOf(applicationIn(backup), spec.targetApplicationRef);
  const start = {
    order,
    strategyRef,
    parameters: recordedParameters(backup),
    restore: { backup, overrides: options.data.parameters ?? {} },
    application,
    backup: sourceOf(backup),
    facts: [...facts, { label: 'target', text: referenceText(application) }, ...startedFacts(order)],
  };
  return heldByBackup(read, application, input) ?? evaluateStart(start, job, input);
}

/**
 * Holds a restore while a backup of its target runs. Manual restores are exempt, because the command checks this
 * itself.
 */
function heldByBackup(
  { order, facts }: RestoreOrder,
  target: Application,
  input: DriverInput,
): OrderPlan | undefined {
  if (order.object.metadata.annotations?.[MANUAL_ANNOTATION] !== undefined) return undefined;
  const open = openOrdersIn(input.referents, BACKUP_JOB, order.namespace);
  if (open.state !== 'read') return planUnreadable(order, `backupjobs: ${open.reason}`, facts);
  const running = open.objects.find((object) => {
    const job = findJob(orderOf(BACKUP_ORDER, { object }, input), input);
    const isActive = job.state === 'own' && !['succeeded', 'failed'].includes(jobPhase(job.job));
    return isActive && sameValue(applicationIn(object), target);
  });
  if (running === undefined) return undefined;
  const message = `BackupJob ${running.metadata.name} is running; wait for it or delete it`;
  return planPending(order, { reason: 'BackupInProgress', message, facts });
}
