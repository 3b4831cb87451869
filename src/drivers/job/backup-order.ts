import { zodFindings } from '#api/zod-findings.ts';
import { type Resolution, resolveBackupClass } from '#backups/backup-class.ts';
import { BackupJobSpec } from '#backups/backup-job.ts';
import { restoreBlocker } from '#backups/open-restores.ts';
import { type Application, applicationOf, referenceText, type TypedReference } from '#backups/reference.ts';
import { BACKUP_CLASS } from '#backups/resources.ts';
import type { DriverInput, OrderFact, OrderPlan } from '#core/kind/driver.ts';
import { SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { planBlocked, planFinished, planInvalid } from './inactive-orders.ts';
import { findJob, isTerminating, type JobState } from './job-state.ts';
import { BACKUP_ORDER, type Order, orderOf } from './order.ts';
import type { OrderEvaluation } from './order-evaluation.ts';
import { orderPlan, planFailure, planPending, planUnreadable, planWaiting } from './order-plan.ts';
import { planImportedBackupJob, planRecordedResult } from './recovery/imported.ts';
import { JOB_DRIVER_GROUP } from './resources.ts';
import { planDeletedJob, startedFacts } from './running.ts';
import { evaluateStart } from './start.ts';
import { wasJobCreated } from './status.ts';

interface BackupOrder {
  readonly order: Order;
  readonly spec: BackupJobSpec;
  readonly application: Application;
  readonly facts: readonly OrderFact[];
}

function referenceFact(label: string, reference: TypedReference): OrderFact {
  return { label, text: referenceText(reference) };
}

function classFact(spec: BackupJobSpec, resolution: Resolution): OrderFact {
  const entry = 'index' in resolution ? `, entry ${resolution.index + 1}` : '';
  return { label: 'class', text: `${spec.backupClassName}${entry}` };
}

export function evaluateBackupJob(source: SourcedObject, input: DriverInput): OrderEvaluation {
  const order = orderOf(BACKUP_ORDER, source, input);
  if (isTerminating(order.object)) return { at: 'rest', work: orderPlan(order, 'deleting') };
  const settled = planFinished(order, input);
  if (settled !== undefined) return { at: 'rest', work: settled };
  const raw = withoutNulls(order.object.spec ?? {});
  const parsed = BackupJobSpec.safeParse(raw);
  if (!parsed.success)
    return { at: 'rest', work: planInvalid(order, zodFindings(parsed.error.issues, raw, ['spec'])) };
  const spec = parsed.data;
  const application = applicationOf(spec.applicationRef);
  const facts = [referenceFact('application', application)];
  return evaluateParsed({ order, spec, application, facts }, input);
}

/** An existing or recorded Job proves that this driver owns the order, regardless of the BackupClass. */
function evaluateParsed(read: BackupOrder, input: DriverInput): OrderEvaluation {
  const { order, spec, facts } = read;

  const job = findJob(order, input);
  if (job.state === 'own' && job.pinned.state === 'read') {
    const { strategy: pinned } = job.pinned;
    const allFacts = [...facts, referenceFact('strategy', pinned.strategyRef), ...startedFacts(order)];
    const blocked = planBlocked(order, input, allFacts);
    if (blocked !== undefined) return { at: 'rest', work: blocked };
    return { at: 'job', running: { order, job: job.job, pinned, backup: spec, facts: allFacts } };
  }
  const recorded = planRecordedResult(order);
  if (recorded !== undefined) return { at: 'rest', work: planBlocked(order, input, facts) ?? recorded };
  if (job.state === 'missing' && wasJobCreated(order))
    return { at: 'rest', work: planBlocked(order, input, facts) ?? planDeletedJob(order, facts) };
  return evaluateClass(read, job, input);
}

function evaluateClass(read: BackupOrder, job: JobState, input: DriverInput): OrderEvaluation {
  const { order, spec, application } = read;
  const name = spec.backupClassName;
  const resolution = resolveBackupClass(input.referents.find(BACKUP_CLASS, '', name), application);
  const facts = [...read.facts, classFact(spec, resolution)];
  if (resolution.state === 'unreadable')
    return { at: 'rest', work: planUnreadable(order, `backupclasses: ${resolution.reason}`, facts) };
  if ('strategyRef' in resolution && resolution.strategyRef.apiGroup !== JOB_DRIVER_GROUP)
    return {
      at: 'rest',
      work: orderPlan(order, 'foreign', {
        detail: `handled by the driver for ${resolution.strategyRef.apiGroup}`,
        facts: [...facts, referenceFact('strategy', resolution.strategyRef)],
      }),
    };
  const blocked = planBlocked(order, input, facts);
  if (blocked?.state === 'observed' && resolution.state === 'missing')
    return {
      at: 'rest',
      work: { ...blocked, detail: `BackupClass ${name} does not exist; ${blocked.detail}` },
    };
  if (blocked !== undefined) return { at: 'rest', work: blocked };
  // A backup that has already started no longer depends on its BackupClass.
  if (job.state === 'unreadable')
    return { at: 'rest', work: planUnreadable(order, `jobs: ${job.reason}`, facts) };
  switch (resolution.state) {
    case 'missing': {
      const message = `BackupClass ${name} does not exist`;
      return { at: 'rest', work: planPending(order, { reason: 'BackupClassNotFound', message, facts }) };
    }
    case 'strategyRefIncomplete': {
      const entry = resolution.index + 1;
      const message = `entry ${entry} of BackupClass ${name} has no strategyRef.apiGroup, so no driver handles it`;
      return { at: 'rest', work: planPending(order, { reason: 'StrategyRefIncomplete', message, facts }) };
    }
    case 'classInvalid': {
      const message = `BackupClass ${name} is invalid: ${resolution.what}`;
      return { at: 'rest', work: planPending(order, { reason: 'BackupClassInvalid', message, facts }) };
    }
    case 'entryInvalid': {
      const message = `BackupClass ${name} is invalid: ${resolution.what}`;
      return { at: 'rest', work: planWaiting(order, { reason: 'BackupClassInvalid', message, facts }) };
    }
    case 'noMatch': {
      const { kind, apiGroup } = application;
      const message = `BackupClass ${name} has no strategy for ${kind} of ${apiGroup}`;
      return { at: 'rest', work: planFailure(order, message, { facts }) };
    }
    case 'matched': {
      const stopped = planImportedBackupJob(order, input, facts) ?? heldByRestore({ ...read, facts }, input);
      if (stopped !== undefined) return { at: 'rest', work: stopped };
      const { strategyRef, parameters } = resolution;
      const allFacts = [...facts, referenceFact('strategy', strategyRef), ...startedFacts(order)];
      const start = { order, strategyRef, parameters, application, backup: undefined, facts: allFacts };
      return evaluateStart(start, job, input);
    }
  }
}

/** Holds a scheduled BackupJob if a restore of its application began after the Plan fired. */
function heldByRestore(
  { order, application, facts }: BackupOrder,
  { referents }: DriverInput,
): OrderPlan | undefined {
  if (order.object.metadata.annotations?.[SLOT_ANNOTATION] === undefined) return undefined;
  const blocker = restoreBlocker(referents, order.namespace, application);
  if (blocker === undefined) return undefined;
  if (blocker.code === 'unreadable') return planUnreadable(order, blocker.what, facts);
  return planPending(order, { reason: 'RestoreInProgress', message: blocker.what, facts });
}
