import { BackupJobSpec, resolveBackupClass } from '#backups/api/backup-class.ts';
import { isQueueReason, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { type Application, applicationOf, ofGroup, referenceText } from '#backups/api/reference.ts';
import { BACKUP_CLASS, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { findJob, isTerminating, type JobState } from '#backups/driver/job/job-state.ts';
import { planBlocked, planFinished, planInvalid } from '#backups/driver/order/inactive-orders.ts';
import { BACKUP_ORDER, type Order, orderOf } from '#backups/driver/order/order.ts';
import {
  orderPlan,
  planFailure,
  planPending,
  planUnreadable,
  planWaiting,
} from '#backups/driver/order/order-plan.ts';
import { strategyFact } from '#backups/driver/order/past-facts.ts';
import { planDeletedJob, startedFacts } from '#backups/driver/order/running.ts';
import { evaluateStart, type OrderEvaluation } from '#backups/driver/order/start.ts';
import { wasJobCreated } from '#backups/driver/order/status.ts';
import { planImportedBackupJob, planRecordedResult } from '#backups/driver/recovery/imported.ts';
import { RESTORE_IN_PROGRESS } from '#backups/driver/resources.ts';
import { restoreBlocker } from '#backups/restore/open-restores.ts';
import type { DriverInput, OrderFact, OrderPlan } from '#core/kind/driver.ts';
import { fact } from '#core/kind/order-parts.ts';
import { SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';

interface BackupOrder {
  readonly order: Order;
  readonly spec: BackupJobSpec;
  readonly application: Application;
  readonly facts: readonly OrderFact[];
}

export function evaluateBackupJob(source: SourcedObject, input: DriverInput): OrderEvaluation {
  const order = orderOf(BACKUP_ORDER, source, input);
  if (isTerminating(order.object)) return orderPlan(order, 'deleting');
  const settled = planFinished(order, input);
  if (settled !== undefined) return settled;
  const { spec, findings } = parseSpec(BackupJobSpec, order.object);
  if (spec === undefined) return planInvalid(order, findings);
  const application = applicationOf(spec.applicationRef);
  const facts = fact('application', referenceText(application));
  // An existing or recorded Job proves that this driver owns the order, regardless of the BackupClass.
  const job = findJob(order, input);
  if (job.state === 'own' && job.pinned) {
    const all = [...facts, strategyFact(job.pinned), ...startedFacts(order)];
    const running = { order, job: job.job, pinned: job.pinned, backup: spec, facts: all };
    return planBlocked(order, input, all) ?? { state: 'hasJob', ...running };
  }
  const recorded = planRecordedResult(order);
  if (recorded !== undefined) return planBlocked(order, input, facts) ?? recorded;
  if (job.state === 'missing' && wasJobCreated(order))
    return planBlocked(order, input, facts) ?? planDeletedJob(order, facts);
  return evaluateClass({ order, spec, application, facts }, job, input);
}

function evaluateClass(read: BackupOrder, job: JobState, input: DriverInput): OrderEvaluation {
  const { order, spec, application } = read;
  const name = spec.backupClassName;
  const resolution = resolveBackupClass(input.referents.find(BACKUP_CLASS, '', name), application);
  const entry = 'index' in resolution ? resolution.index + 1 : undefined;
  const facts = [...read.facts, { label: 'class', text: entry ? `${name}, entry ${entry}` : name }];
  if (resolution.state === 'unreadable')
    return planUnreadable(order, `backupclasses: ${resolution.reason}`, facts);
  if ('strategyRef' in resolution && resolution.strategyRef.apiGroup !== JOB_DRIVER_GROUP)
    return orderPlan(order, 'foreign', {
      detail: `handled by the driver for ${resolution.strategyRef.apiGroup}`,
      facts: [...facts, strategyFact(resolution)],
    });
  const blocked = planBlocked(order, input, facts);
  if (blocked?.state === 'observed' && resolution.state === 'missing')
    return { ...blocked, detail: `BackupClass ${name} does not exist; ${blocked.detail}` };
  if (blocked !== undefined) return blocked;
  // A backup that has already started no longer depends on its BackupClass.
  if (job.state === 'unreadable') return planUnreadable(order, `jobs: ${job.reason}`, facts);
  switch (resolution.state) {
    case 'missing': {
      const message = `BackupClass ${name} does not exist`;
      return planPending(order, { reason: 'BackupClassNotFound', message, facts });
    }
    case 'strategyRefIncomplete': {
      const message = `entry ${entry} of BackupClass ${name} has no strategyRef.apiGroup, so no driver handles it`;
      return planPending(order, { reason: 'StrategyRefIncomplete', message, facts });
    }
    case 'classInvalid':
    case 'entryInvalid': {
      const message = `BackupClass ${name} is invalid: ${resolution.what}`;
      const plan = resolution.state === 'classInvalid' ? planPending : planWaiting;
      return plan(order, { reason: 'BackupClassInvalid', message, facts });
    }
    case 'noMatch': {
      const { kind, apiGroup } = application;
      const message = `BackupClass ${name} has no strategy for ${ofGroup(kind, apiGroup)}`;
      return planFailure(order, message, { facts });
    }
    case 'matched': {
      const stopped = planImportedBackupJob(order, input, facts) ?? heldByRestore({ ...read, facts }, input);
      if (stopped !== undefined) return stopped;
      const { strategyRef, parameters } = resolution;
      const allFacts = [...facts, strategyFact(resolution), ...startedFacts(order)];
      const start = { order, strategyRef, parameters, application, backup: undefined, facts: allFacts };
      return evaluateStart(start, job, input);
    }
  }
}

/** Holds a scheduled or queued BackupJob if a restore of its application began after the BackupJob was created. */
function heldByRestore(
  { order, application, facts }: BackupOrder,
  { referents }: DriverInput,
): OrderPlan | undefined {
  const reason = readyReasonOf(order);
  const hasWaited = isQueueReason(reason) || reason === RESTORE_IN_PROGRESS;
  if (!hasWaited && order.object.metadata.annotations?.[SLOT_ANNOTATION] === undefined) return undefined;
  const blocker = restoreBlocker(referents, order.namespace, application);
  if (blocker === undefined) return undefined;
  if (blocker.code === 'unreadable') return planUnreadable(order, blocker.what, facts);
  return planPending(order, { reason: RESTORE_IN_PROGRESS, message: blocker.what, facts });
}
