import { jobPhase } from '#api/job-phase.ts';
import { JOB } from '#api/resources.ts';
import { isJobBackup, isMarkedDeleting } from '#backups/backup-status.ts';
import { KNOWN_FIELDS } from '#backups/known-fields.ts';
import { backupNameOf, isOpenOrder } from '#backups/open-restores.ts';
import { BACKUP, BACKUP_CLASS, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/resources.ts';
import type { Driver, DriverInput, Lookup, OrderInput, OrderPlan, Wants } from '#core/kind/driver.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { backupReads, needsWork, planBackups } from './backup-decisions.ts';
import { evaluateBackupJob } from './backup-order.ts';
import { checkObject } from './check.ts';
import { finishedJobReads, isFinishedOrderJob, planFinishedJobs } from './cleanup/finished-jobs.ts';
import { planFinishedRestore, surplusRestores } from './cleanup/restore-history.ts';
import { checkExpiry } from './cleanup/self-check.ts';
import { checkReferences } from './follow.ts';
import { causeReads } from './job-cause.ts';
import { isTerminating } from './job-state.ts';
import { BACKUP_ORDER, orderOf, RESTORE_ORDER } from './order.ts';
import type { OrderEvaluation } from './order-evaluation.ts';
import { plansOf } from './plans.ts';
import { podsOf } from './pod-reports.ts';
import { PodSettings } from './pod-settings.ts';
import { withRecordSteps } from './recovery/record.ts';
import { rehearseBackup } from './rehearsal/rehearse.ts';
import { DRIVER_ID, JOB_BACKUP_STRATEGY } from './resources.ts';
import { evaluateRestoreJob } from './restore-order.ts';
import { hintedBackup } from './restore-test.ts';
import { needsJobPods, planRunning } from './running.ts';
import { applicationReference, claimReads, planStart } from './start.ts';
import { JobBackupStrategySpec, StrategyArtifact } from './strategy.ts';

function evaluateOrders(input: DriverInput): readonly OrderEvaluation[] {
  const { observed } = input;
  return [
    ...objectsOf(observed, BACKUP_JOB).map((source) => evaluateBackupJob(source, input)),
    ...objectsOf(observed, RESTORE_JOB).map((source) => evaluateRestoreJob(source, input)),
  ];
}

/** Finished orders need no further reads, unless they are terminating and may have a finalizer. */
function lookups(observed: Observed): readonly Lookup[] {
  return [BACKUP_ORDER, RESTORE_ORDER].flatMap(({ type, jobSuffix }) =>
    objectsOf(observed, type).flatMap(({ object }) => {
      if (!isOpenOrder(object) && !isTerminating(object)) return [];
      const { namespace = '', name } = object.metadata;
      return [
        { type: JOB, namespace, name: name + jobSuffix },
        { type: BACKUP, namespace, name: type === RESTORE_JOB ? backupNameOf(object) : name },
      ];
    }),
  );
}

function openIn(observed: Observed): readonly string[] {
  return lookups(observed).flatMap(({ type, namespace }) => (type === JOB ? [namespace] : []));
}

/** Old Jobs are deleted where a new one starts, because the tick reads the Jobs of that namespace anyway. */
function startingIn(evaluations: readonly OrderEvaluation[]): readonly string[] {
  return [
    ...new Set(evaluations.flatMap((one) => (one.at === 'start' ? one.start.order.namespace : []))),
  ].sort();
}

function wants(input: DriverInput): Wants {
  const evaluations = evaluateOrders(input);
  const backups = backupReads(input);
  return {
    templates: (live) => backups.needsTemplates(live) || evaluations.some(({ at }) => at === 'start'),
    objects: evaluations.flatMap((evaluation) =>
      evaluation.at === 'start' ? [applicationReference(evaluation.start)] : [],
    ),
    labelled: [
      ...backups.first,
      ...startingIn(evaluations).flatMap((namespace) => finishedJobReads(namespace, input)),
      ...evaluations.flatMap((evaluation) => (evaluation.at === 'start' ? claimReads(evaluation.start) : [])),
      ...evaluations.flatMap((evaluation) =>
        evaluation.at === 'job' && needsJobPods(evaluation.running, input)
          ? [podsOf(evaluation.running.order)]
          : [],
      ),
    ],
    followUp: (live) => [
      ...backups.next(live),
      ...[
        ...evaluations.flatMap((evaluation) => (evaluation.at === 'job' ? evaluation.running.job : [])),
        ...backups.jobs(live),
      ].flatMap((job) => causeReads(job, input.now, live)),
    ],
  };
}

function finish(evaluation: OrderEvaluation, input: OrderInput): OrderPlan {
  switch (evaluation.at) {
    case 'rest':
      return evaluation.work;
    case 'start':
      return planStart(evaluation.start, input);
    case 'job':
      return planRunning(evaluation.running, input);
  }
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
  const oldJobs = startingIn(evaluations)
    .flatMap((namespace) => planFinishedJobs(namespace, input))
    .slice(0, (input.settings.maxDeletes ?? Infinity) - surplus.size);
  return [...orders, ...planBackups(input), ...oldJobs];
}

function mayDelete(object: KubeObject, order: KubeObject): boolean {
  if (order.kind === JOB.kind) return object === order && isFinishedOrderJob(order);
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
  archives: [{ type: BACKUP, sweptWith: [PLAN, RESTORE_JOB], needsWork }],
  lookups: (observed) => [
    ...lookups(observed),
    ...objectsOf(observed, PLAN).flatMap(({ object }) => hintedBackup(object)),
  ],
  openIn,
  schedulesOf: plansOf,
  creates: [JOB, BACKUP],
  mayEnd: (object, order, verb) => (verb === 'release' ? isTerminating(object) : mayDelete(object, order)),
  checkExpiry,
  knownFields: {
    ...KNOWN_FIELDS,
    [typeId(JOB_BACKUP_STRATEGY)]: {
      spec: Object.keys(JobBackupStrategySpec.shape),
      'spec.defaults': Object.keys(PodSettings.shape),
      'spec.artifact': Object.keys(StrategyArtifact.shape),
    },
  },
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
