import { isJobBackup, isMarkedDeleting, recoveredStatus } from '#api/backups/backup-status.ts';
import { KNOWN_FIELDS } from '#api/backups/known-fields.ts';
import { backupNameOf, isOpenOrder } from '#api/backups/open-restores.ts';
import { BACKUP, BACKUP_CLASS, BACKUP_JOB, PLAN, RESTORE_JOB } from '#api/backups/resources.ts';
import { verificationOf } from '#api/backups/verification.ts';
import { jobPhase } from '#api/job-phase.ts';
import { JOB } from '#api/resources.ts';
import type { Driver, DriverInput, Lookup, OrderInput, OrderPlan, Wants } from '#core/kind/driver.ts';
import { listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { isPartial } from '#core/model/partial-listing.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { ALL_STRATEGIES, artifactJobsOf, ownArtifactJobs } from './artifact-job.ts';
import { type BackupGroup, groupBackups } from './backup-groups.ts';
import { lookAtBackupJob } from './backup-order.ts';
import { checkObject } from './check.ts';
import { decideDeletions, hasDeletions } from './cleanup/deletion.ts';
import { finishedRestore, surplusRestores } from './cleanup/restore-history.ts';
import { checkExpiry } from './cleanup/self-check.ts';
import { retentionWarnings } from './cleanup/warnings.ts';
import { planBackupRelease } from './finalizers.ts';
import { followObject } from './follow.ts';
import { causeReads } from './job-cause.ts';
import { isLeaving } from './job-state.ts';
import type { Look } from './look.ts';
import { BACKUP_ORDER, orderOf, RESTORE_ORDER } from './order.ts';
import { plansOf } from './plans.ts';
import { podsOf } from './pod-reports.ts';
import { withRecord } from './recovery/record.ts';
import { DRIVER_ID, JOB_BACKUP_STRATEGY } from './resources.ts';
import { lookAtRestoreJob } from './restore-order.ts';
import { decideTest, hintedBackup, jobOfTest, readsOfTest, restoreTestsOf } from './restore-test.ts';
import { planRunning, wantsPods } from './running.ts';
import { applicationReference, planStart } from './start.ts';
import { JobBackupStrategySpec, StrategyArtifact } from './strategy.ts';

function looksOf(input: DriverInput): readonly Look[] {
  const { observed } = input;
  return [
    ...objectsOf(observed, BACKUP_JOB).map((source) => lookAtBackupJob(source, input)),
    ...objectsOf(observed, RESTORE_JOB).map((source) => lookAtRestoreJob(source, input)),
  ];
}

/** Finished orders need no further reads, unless they are terminating and may have a finalizer. */
function lookups(observed: Observed): readonly Lookup[] {
  return [BACKUP_ORDER, RESTORE_ORDER].flatMap(({ type, jobSuffix }) =>
    objectsOf(observed, type).flatMap(({ object }) => {
      if (!isOpenOrder(object) && !isLeaving(object)) return [];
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

function needsWork(backup: KubeObject): boolean {
  return (
    isJobBackup(backup) &&
    (isLeaving(backup) ||
      isMarkedDeleting(backup) ||
      recoveredStatus(backup) !== undefined ||
      verificationOf(backup).verifyingSince !== undefined)
  );
}

function groupsIn(input: DriverInput): readonly BackupGroup[] {
  return groupBackups(
    objectsOf(input.observed, BACKUP).map(({ object }) => object),
    input,
  );
}

function wants(input: DriverInput): Wants {
  const looks = looksOf(input);
  const groups = groupsIn(input);
  const deletes = groups.some((group) => hasDeletions(group, input));
  const marked = groups.flatMap(({ backups }) => backups.filter(isMarkedDeleting));
  const tests = groups.flatMap((group) => restoreTestsOf(group, input));
  return {
    templates: deletes || tests.length > 0 || looks.some(({ at }) => at === 'start'),
    objects: looks.flatMap((look) => (look.at === 'start' ? [applicationReference(look.start)] : [])),
    labelled: [
      ...tests.flatMap(readsOfTest),
      ...(deletes ? [ALL_STRATEGIES] : []),
      ...marked.map((one) => artifactJobsOf(one, 'delete')),
      ...looks.flatMap((look) =>
        look.at === 'job' && wantsPods(look.running, input) ? [podsOf(look.running.order)] : [],
      ),
    ],
    followUp: (live) =>
      [
        ...looks.flatMap((look) => (look.at === 'job' ? look.running.job : [])),
        ...tests.flatMap((test) => jobOfTest(test, live) ?? []),
        ...marked.flatMap((backup) => ownArtifactJobs(backup, 'delete', live)),
      ].flatMap((job) => causeReads(job, input.now, live)),
  };
}

function finish(look: Look, input: OrderInput): OrderPlan {
  switch (look.at) {
    case 'rest':
      return look.work;
    case 'start':
      return planStart(look.start, input);
    case 'job':
      return planRunning(look.running, input);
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
  const orders = looksOf(input).map((look) => {
    const work = finish(look, input);
    const isRestore = work.type === RESTORE_JOB;
    const order = orderOf(isRestore ? RESTORE_ORDER : BACKUP_ORDER, work.source, input);
    return isRestore && work.state === 'finished' && work.steps.length === 0
      ? finishedRestore(order, work, surplus.has(order.object), input)
      : withRecord(order, work, input);
  });
  return [...orders, ...planBackups(input)];
}

function planBackups(input: OrderInput): readonly OrderPlan[] {
  const groups = groupsIn(input);
  const decisions = new Map([
    ...decideDeletions(groups, input),
    ...groups
      .flatMap((group) => restoreTestsOf(group, input))
      .map((test) => [test.backup, decideTest(test, input)] as const),
  ]);
  const warnings = new Map(groups.flatMap((group) => retentionWarnings(group, input)));
  // Nothing reports the idle Backups of a large archive.
  const isLarge = isPartial(listingOf(input.observed, BACKUP));
  const isActive = ({ object }: SourcedObject): boolean =>
    !isLarge || decisions.has(object) || warnings.has(object) || needsWork(object);
  return objectsOf(input.observed, BACKUP)
    .filter(isActive)
    .map((source) => {
      const work = { ...planBackupRelease(source, input), ...decisions.get(source.object) };
      const warning = warnings.get(source.object);
      return warning === undefined ? work : { ...work, findings: [...work.findings, warning] };
    });
}

function mayDelete(object: KubeObject, order: KubeObject): boolean {
  if (order.kind === RESTORE_JOB.kind) return object === order && !isOpenOrder(order);
  return isJobBackup(order) && isMarkedDeleting(order) && (object === order || jobPhase(object) === 'failed');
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
  mayEnd: (object, order, verb) => (verb === 'release' ? isLeaving(object) : mayDelete(object, order)),
  checkExpiry,
  knownFields: {
    ...KNOWN_FIELDS,
    [typeId(JOB_BACKUP_STRATEGY)]: {
      spec: Object.keys(JobBackupStrategySpec.shape),
      'spec.artifact': Object.keys(StrategyArtifact.shape),
    },
  },
  check: checkObject,
  checkChange: () => [],
  follow: followObject,
  wants,
  works,
  loadTemplates: async () => {
    const { renderTemplate: render, syntaxProblem } = await import('./templates/template.ts');
    return { render, syntaxProblem };
  },
};
