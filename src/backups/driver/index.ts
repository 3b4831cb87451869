import { ACTIVE_LABEL } from '#backups/api/annotations.ts';
import { isJobBackup, isMarkedDeleting } from '#backups/api/backup-status.ts';
import { planNameOf } from '#backups/api/plan-backups.ts';
import { PLAN_LABEL } from '#backups/api/provenance.ts';
import { applicationIn } from '#backups/api/reference.ts';
import {
  BACKUP,
  BACKUP_CLASS,
  BACKUP_JOB,
  JOB_BACKUP_STRATEGY,
  PLAN,
  RESTORE_JOB,
} from '#backups/api/resources.ts';
import { restoreTargetOf } from '#backups/api/restore-job.ts';
import { backupNameOf, isOpenOrder } from '#backups/restore/open-restores.ts';
import type { Driver, DriverInput, OrderInput, OrderPlan, Wants } from '#core/kind/driver.ts';
import { objectsOf } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { evaluateBackupJob } from './backup/backup-order.ts';
import { backlogReads, collapseBacklogs } from './backup/collapse.ts';
import { checkObject, checkReferences, KNOWN_FIELDS } from './check.ts';
import {
  awaitedJobsOf,
  type Cleanups,
  cleanupReads,
  cleanupsFor,
  finishedJobReads,
  isFinishedOwnJob,
  planFinishedJobs,
} from './cleanup/finished-jobs.ts';
import { planFinishedRestore, surplusRestores } from './cleanup/restore-history.ts';
import { checkExpiry } from './cleanup/self-check.ts';
import { causeReads } from './job/job-cause.ts';
import { isTerminating } from './job/job-state.ts';
import { podsOf } from './job/pod-reports.ts';
import { lookups, plansNeededInFull } from './lookups.ts';
import { BACKUP_ORDER, orderOf, RESTORE_ORDER } from './order/order.ts';
import { needsJobPods, planRunning } from './order/running.ts';
import { type OrderEvaluation, planStart, startReads } from './order/start.ts';
import { targetReads } from './order/target-reads.ts';
import { holderReads } from './queue/holders.ts';
import { limitStarts } from './queue/limit.ts';
import { withRecordSteps } from './recovery/record.ts';
import { rehearseBackup } from './rehearsal/rehearse.ts';
import { DRIVER_ID } from './resources.ts';
import { heldByCancelledRestore, restorePodReads } from './restore/cancelled-restores.ts';
import { evaluateRestoreJob } from './restore/restore-order.ts';
import { backupReads, needsWork, planBackups } from './stored/backup-decisions.ts';

function evaluateOrders(input: DriverInput): readonly OrderEvaluation[] {
  const { observed } = input;
  return [
    ...objectsOf(observed, BACKUP_JOB).map((source) => evaluateBackupJob(source, input)),
    ...objectsOf(observed, RESTORE_JOB).map((source) => evaluateRestoreJob(source, input)),
  ];
}

/** @param ofBackups the Jobs for which Backups wait */
function cleanupsOf(evaluations: readonly OrderEvaluation[], ofBackups: readonly KubeObject[]): Cleanups {
  const starting = evaluations.flatMap((one) => (one.state === 'startable' ? [one.order.object] : []));
  const ofOrders = evaluations.flatMap((one) => (one.state === 'hasJob' ? [one.job] : []));
  return cleanupsFor(starting, [...ofOrders, ...ofBackups]);
}

function wants(input: DriverInput): Wants {
  const evaluations = evaluateOrders(input);
  const starts = evaluations.filter((one) => one.state === 'startable');
  const running = evaluations.filter((one) => one.state === 'hasJob');
  const backups = backupReads(input);
  return {
    templates: (live) => backups.needsTemplates(live) || starts.length > 0,
    objects: starts.flatMap(startReads),
    labelled: [
      ...backups.first,
      ...holderReads(input),
      ...[...cleanupsOf(evaluations, []).keys()].flatMap((namespace) => finishedJobReads(namespace, input)),
      ...starts.flatMap(targetReads),
      ...starts.flatMap((one) => backlogReads(one, input)),
      ...starts.flatMap((one) => restorePodReads(one, input)),
      ...running.filter((one) => needsJobPods(one, input)).map(({ order }) => podsOf(order)),
    ],
    followUp: (live) => [
      ...backups.next(live),
      ...cleanupReads(cleanupsOf(evaluations, backups.jobs(live)), { ...input, live }),
      ...[...running.map(({ job }) => job), ...backups.jobs(live)].flatMap((job) =>
        causeReads(job, input.now, live),
      ),
    ],
  };
}

function finish(evaluation: OrderEvaluation, input: OrderInput): OrderPlan {
  if (evaluation.state === 'startable')
    return heldByCancelledRestore(evaluation, input) ?? planStart(evaluation, input);
  return evaluation.state === 'hasJob' ? planRunning(evaluation, input) : evaluation;
}

function works(input: OrderInput): readonly OrderPlan[] {
  const namespaces = new Set(
    objectsOf(input.observed, RESTORE_JOB).map(({ object }) => object.metadata.namespace ?? ''),
  );
  const surplus = new Set(
    [...namespaces]
      .sort()
      .flatMap((one) => surplusRestores(one, input))
      .slice(0, input.settings.maxDeletes),
  );
  const evaluations = evaluateOrders(input);
  const orders = evaluations.map((evaluation) => {
    const work = finish(evaluation, input);
    const isRestore = work.type === RESTORE_JOB;
    const order = orderOf(isRestore ? RESTORE_ORDER : BACKUP_ORDER, work.source, input);
    return isRestore && work.state === 'finished' && work.steps.length === 0
      ? planFinishedRestore(order, work, surplus.has(order.object), input)
      : withRecordSteps(order, work, input);
  });
  const limited = limitStarts(collapseBacklogs(orders, input), input);
  const backups = planBackups(input, limited.tests);
  const changed = backups.filter(({ steps }) => steps.length > 0);
  const awaited = changed.flatMap(({ source }) => awaitedJobsOf(source.object, input.live));
  const oldJobs = planFinishedJobs(cleanupsOf(evaluations, awaited), input);
  const deletesLeft = (input.settings.maxDeletes ?? Infinity) - surplus.size;
  return [...limited.orders, ...backups, ...oldJobs.slice(0, deletesLeft)];
}

function mayDelete(object: KubeObject, order: KubeObject): boolean {
  if (order.kind === JOB.kind) return object === order && isFinishedOwnJob(order);
  if (object !== order && isFinishedOwnJob(object)) return true;
  if (order.kind === RESTORE_JOB.kind) return object === order && !isOpenOrder(order);
  return isJobBackup(order) && (object === order ? isMarkedDeleting(order) : jobPhase(object) === 'failed');
}

/** Runs BackupJobs and RestoreJobs as Jobs rendered from a JobBackupStrategy. */
export const JOB_DRIVER: Driver = {
  id: DRIVER_ID,
  unset: 'observe',
  orders: [BACKUP_JOB, RESTORE_JOB, BACKUP],
  // Failed BackupJobs are still reported. RestoreJobs and Backups may have finalizers, which no selector can
  // match.
  spent: [{ type: BACKUP_JOB, field: { path: ['status', 'phase'], value: 'Succeeded' } }],
  types: [BACKUP_CLASS, JOB_BACKUP_STRATEGY, JOB],
  beside: [JOB],
  archives: [
    {
      type: BACKUP,
      sweptWith: [PLAN, RESTORE_JOB],
      needsWork,
      active: { label: ACTIVE_LABEL, scheduleLabel: PLAN_LABEL, neededInFull: plansNeededInFull },
    },
  ],
  lookups,
  openIn: (observed) => lookups(observed).flatMap(({ type, namespace }) => (type === JOB ? [namespace] : [])),
  schedulesOf: plansOf,
  creates: [JOB, BACKUP],
  followUp: { rereads: [RESTORE_JOB] },
  mayEnd: (object, order, verb) => (verb === 'release' ? isTerminating(object) : mayDelete(object, order)),
  checkExpiry,
  knownFields: KNOWN_FIELDS,
  check: checkObject,
  checkChange: () => [],
  follow: checkReferences,
  rehearse: rehearseBackup,
  wants,
  works,
  loadTemplates: async () => {
    const { renderTemplate: render, syntaxProblem } = await import('./templates/template.ts');
    return { render, syntaxProblem };
  },
};

/**
 * A BackupJob or Backup belongs to the Plan that it names. A RestoreJob belongs to the Plan of its Backup and to the
 * Plans of its target application.
 */
function plansOf(order: KubeObject, referents: Referents): readonly KubeObject[] | undefined {
  const { namespace = '' } = order.metadata;
  const plans = referents.inNamespace(PLAN, namespace);
  if (plans.state === 'unreadable') return undefined;
  if (order.kind !== RESTORE_JOB.kind) {
    const name = planNameOf(order);
    return name === undefined ? undefined : plans.objects.filter(({ metadata }) => metadata.name === name);
  }
  const found = referents.find(BACKUP, namespace, backupNameOf(order));
  const backup = found.state === 'found' ? found.object : undefined;
  const application = restoreTargetOf(order, backup);
  const name = backup && planNameOf(backup);
  return plans.objects.filter(
    (plan) => plan.metadata.name === name || sameValue(applicationIn(plan), application),
  );
}
