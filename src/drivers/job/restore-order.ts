import { jobPhase } from '#api/job-phase.ts';
import { zodFindings } from '#api/zod-findings.ts';
import { backupStatus, recoveryAdvice } from '#backups/backup-status.ts';
import { openOrdersIn } from '#backups/open-restores.ts';
import { recordedParameters } from '#backups/parameters.ts';
import { type Application, applicationOf, looseReference, referenceText } from '#backups/reference.ts';
import { BACKUP, BACKUP_JOB } from '#backups/resources.ts';
import { RestoreJobSpec, RestoreOptions, targetOf } from '#backups/restore-job.ts';
import type { DriverInput, OrderFact, OrderPlan } from '#core/kind/driver.ts';
import { MANUAL_ANNOTATION } from '#core/object/annotations.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { Json, KubeObject, SourcedObject } from '#core/object/object.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { sourceOf } from './context.ts';
import { planRestoreRelease } from './finalizers.ts';
import { planBlocked, planFinished, planInvalid } from './inactive-orders.ts';
import { findJob, isTerminating, type JobState } from './job-state.ts';
import { BACKUP_ORDER, type Order, orderOf, RESTORE_ORDER } from './order.ts';
import type { OrderEvaluation } from './order-evaluation.ts';
import { orderPlan, planFailure, planPending, planUnreadable } from './order-plan.ts';
import { parameterFacts, targetText } from './past-facts.ts';
import { planHeldRestore, planRecordedResult } from './recovery/imported.ts';
import { JOB_DRIVER_GROUP } from './resources.ts';
import { planDeletedJob, startedFacts } from './running.ts';
import { evaluateStart } from './start.ts';
import { wasJobCreated } from './status.ts';

interface RestoreOrder {
  readonly order: Order;
  readonly spec: RestoreJobSpec;
  readonly facts: readonly OrderFact[];
}

export function evaluateRestoreJob(source: SourcedObject, input: DriverInput): OrderEvaluation {
  const order = orderOf(RESTORE_ORDER, source, input);
  if (isTerminating(order.object)) return { at: 'rest', work: planRestoreRelease(order, input) };
  const settled = planFinished(order, input);
  if (settled !== undefined) return { at: 'rest', work: settled };
  const raw = withoutNulls(order.object.spec ?? {});
  const parsed = RestoreJobSpec.safeParse(raw);
  if (!parsed.success)
    return { at: 'rest', work: planInvalid(order, zodFindings(parsed.error.issues, raw, ['spec'])) };
  const spec = parsed.data;
  const facts = [{ label: 'backup', text: spec.backupRef.name }, ...parameterFacts(order)];
  return evaluateParsed({ order, spec, facts }, input);
}

/** An existing or recorded Job proves that this driver owns the order, regardless of the Backup. */
function evaluateParsed(read: RestoreOrder, input: DriverInput): OrderEvaluation {
  const { order, facts } = read;
  const job = findJob(order, input);
  if (job.state === 'own' && job.pinned.state === 'read') {
    const { strategy: pinned } = job.pinned;
    const strategy = { label: 'strategy', text: referenceText(pinned.strategyRef) };
    const target = targetText(order, input);
    const allFacts = [
      ...facts,
      strategy,
      ...(target === undefined ? [] : [{ label: 'target', text: target }]),
      ...startedFacts(order),
    ];
    const blocked = planBlocked(order, input, allFacts);
    if (blocked !== undefined) return { at: 'rest', work: blocked };
    return { at: 'job', running: { order, job: job.job, pinned, backup: undefined, facts: allFacts } };
  }
  const stopped =
    job.state === 'unreadable'
      ? undefined
      : (planRecordedResult(order) ?? planHeldRestore(order, input, facts));
  if (stopped !== undefined) return { at: 'rest', work: planBlocked(order, input, facts) ?? stopped };
  if (job.state === 'missing' && wasJobCreated(order))
    return { at: 'rest', work: planBlocked(order, input, facts) ?? planDeletedJob(order, facts) };
  const found = input.referents.find(BACKUP, order.namespace, read.spec.backupRef.name);
  if (found.state === 'unreadable')
    return { at: 'rest', work: planUnreadable(order, `backups: ${found.reason}`, facts) };
  if (found.state === 'found') return evaluateBackup(read, job, { backup: found.object, input });
  return notReady(read, job, { input, what: 'does not exist' });
}

/** Waits for the Backup until 30 minutes after the RestoreJob was created. */
function notReady(
  { order, spec, facts }: RestoreOrder,
  job: JobState,
  { input, what }: { readonly input: DriverInput; readonly what: string },
): OrderEvaluation {
  const blocked = planBlocked(order, input, facts);
  if (blocked !== undefined) return { at: 'rest', work: blocked };
  if (job.state === 'unreadable')
    return { at: 'rest', work: planUnreadable(order, `jobs: ${job.reason}`, facts) };
  const since = timeOf(readTimeValue(order.object.metadata.creationTimestamp));
  const message = `Backup ${spec.backupRef.name} ${what}`;
  return { at: 'rest', work: planPending(order, { reason: 'BackupNotReady', message, facts }, since) };
}

function member(object: KubeObject, key: string): Json | undefined {
  return isObject(object.spec) ? object.spec[key] : undefined;
}

function evaluateBackup(
  read: RestoreOrder,
  job: JobState,
  { backup, input }: { readonly backup: KubeObject; readonly input: DriverInput },
): OrderEvaluation {
  const { order, spec } = read;
  const { apiGroup = '', kind, name } = looseReference(member(backup, 'strategyRef'));
  const strategyRef = { apiGroup, kind, name };
  const facts = [...read.facts, { label: 'strategy', text: referenceText(strategyRef) }];
  if (apiGroup !== '' && apiGroup !== JOB_DRIVER_GROUP) {
    const detail = `handled by the driver for ${apiGroup}`;
    return { at: 'rest', work: orderPlan(order, 'foreign', { detail, facts }) };
  }
  const blocked = planBlocked(order, input, facts);
  if (blocked !== undefined) return { at: 'rest', work: blocked };
  if (job.state === 'unreadable')
    return { at: 'rest', work: planUnreadable(order, `jobs: ${job.reason}`, facts) };
  const backupName = spec.backupRef.name;
  if (apiGroup === '') {
    const message = `Backup ${backupName} has no strategyRef.apiGroup, so no driver can restore it`;
    return { at: 'rest', work: planFailure(order, message, { facts }) };
  }
  const phase = backupStatus(backup).phase ?? '';
  if (phase === 'Failed') {
    return { at: 'rest', work: planFailure(order, `Backup ${backupName} has failed`, { facts }) };
  }
  if (isTerminating(backup)) return notReady({ ...read, facts }, job, { input, what: 'is being deleted' });
  if (phase !== 'Ready') {
    const what =
      phase === ''
        ? `has no phase yet (${recoveryAdvice(order.namespace, backupName)})`
        : `is ${String(phase)}`;
    return notReady({ ...read, facts }, job, { input, what });
  }
  const options = RestoreOptions.safeParse(spec.options ?? {});
  if (!options.success) {
    const message = 'spec.options.parameters must map names to strings; quote numbers and booleans';
    return { at: 'rest', work: planFailure(order, message, { facts }) };
  }
  const taken = looseReference(member(backup, 'applicationRef'));
  const application = targetOf(taken, spec.targetApplicationRef);
  const waiting = heldByBackup({ ...read, facts }, application, input);
  if (waiting !== undefined) return { at: 'rest', work: waiting };
  const start = {
    order,
    strategyRef,
    parameters: recordedParameters(backup),
    restore: { backup, overrides: options.data.parameters ?? {} },
    application,
    backup: sourceOf(backup),
    facts: [...facts, { label: 'target', text: referenceText(application) }, ...startedFacts(order)],
  };
  return evaluateStart(start, job, input);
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
    return isActive && sameValue(applicationOf(looseReference(member(object, 'applicationRef'))), target);
  });
  if (running === undefined) return undefined;
  const message = `BackupJob ${running.metadata.name} is running; wait for it or delete it`;
  return planPending(order, { reason: 'BackupInProgress', message, facts });
}
