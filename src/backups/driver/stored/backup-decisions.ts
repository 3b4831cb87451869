import { isJobBackup, recoveredStatus } from '#backups/api/backup-status.ts';
import { backupsOfPlan } from '#backups/api/plan-backups.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { lossReports } from '#backups/data-loss/data-loss-findings.ts';
import {
  backupsToDelete,
  countStarted,
  decideDeletions,
  lossesSeenByDeleteJobs,
} from '#backups/driver/cleanup/deletion.ts';
import { planBackupRelease } from '#backups/driver/finalizers.ts';
import { isTerminating } from '#backups/driver/job/job-state.ts';
import { orphanWarning } from '#backups/retention/protected-backups.ts';
import { judgeBackups } from '#backups/retention/verdict.ts';
import { laterObservation, type Observation } from '#backups/storage/artifact-state.ts';
import type { DriverInput, LabelledReference, Live, OrderInput, OrderPlan } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { listingOf, objectsOf } from '#core/model/observed.ts';
import { isPartialListing } from '#core/model/partial-listing.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { KubeObject } from '#core/object/object.ts';
import { hasUnfinishedTask, labelChanges, withActiveLabel } from './active-backups.ts';
import {
  ALL_CLASSES,
  ALL_STRATEGIES,
  artifactJobsOf,
  type BackupDecision,
  ownArtifactJobs,
} from './artifact-job.ts';
import { type BackupGroup, groupBackups } from './backup-groups.ts';
import { decideRestoreTest, jobOfTest, readsOfTest, restoreTestsOf } from './restore-test.ts';
import {
  canRun,
  decideStorageCheck,
  jobOfCheck,
  pendingStorageChecks,
  readsOfCheck,
  recordObservation,
} from './storage-check.ts';

/** The reads for the deletions, restore tests and storage checks of existing Backups. */
interface BackupReads {
  readonly first: readonly LabelledReference[];
  readonly next: (live: Live) => readonly LabelledReference[];
  readonly jobs: (live: Live) => readonly KubeObject[];
  readonly needsTemplates: (live: Live) => boolean;
}

export function needsWork(backup: KubeObject): boolean {
  if (!isJobBackup(backup)) return false;
  return isTerminating(backup) || hasUnfinishedTask(backup) || recoveredStatus(backup) !== undefined;
}

export function backupReads(input: DriverInput): BackupReads {
  const groups = Array.from(groupBackups(input), (group) => ({
    deletions: backupsToDelete(group),
    tests: restoreTestsOf(group, input),
    // Keeping each check's Backups would hold those of all Plans in memory.
    checks: pendingStorageChecks(group, input).map(({ backups: _, ...job }) => job),
  }));
  const deletions = groups.flatMap((group) => group.deletions);
  const tests = groups.flatMap((group) => group.tests);
  const checks = groups.flatMap((group) => group.checks);
  const startsJobs = deletions.length + tests.length > 0;
  return {
    first: [
      ...(startsJobs || checks.length > 0 ? [ALL_STRATEGIES] : []),
      ...(startsJobs ? [ALL_CLASSES] : []),
      ...tests.flatMap(readsOfTest),
      ...distinctBy(deletions, (one) => one.metadata.namespace).map((one) => artifactJobsOf(one, 'delete')),
    ],
    next: (live) => checks.filter((check) => canRun(check, live)).flatMap(readsOfCheck),
    jobs: (live) => [
      ...tests.flatMap((test) => jobOfTest(test, live) ?? []),
      ...checks.flatMap((check) => jobOfCheck(check, live) ?? []),
      ...deletions.flatMap((backup) => ownArtifactJobs(backup, 'delete', live)),
    ],
    needsTemplates: (live) => startsJobs || checks.some((check) => canRun(check, live)),
  };
}

/** Plans a Plan's storage checks, and records the artifact states that check and delete Jobs have reported. */
function decideStorage(
  group: BackupGroup,
  input: OrderInput,
): readonly (readonly [KubeObject, BackupDecision])[] {
  const checks = pendingStorageChecks(group, input).map((check) => decideStorageCheck(check, input));
  const latest = new Map<KubeObject, Observation | undefined>();
  for (const [{ object }, seen] of [
    ...checks.flatMap(({ seen = [] }) => seen),
    ...lossesSeenByDeleteJobs(group, input),
  ])
    latest.set(object, laterObservation(latest.get(object), seen));
  return [
    ...checks.flatMap(({ decisions }) => decisions),
    ...group.ready.flatMap((backup) => {
      const decision = recordObservation(backup, latest.get(backup.object));
      return decision ? [[backup.object, decision] as const] : [];
    }),
  ];
}

/** Merges a decision into a plan. The decision sets the state, and its writes come first. */
function merged(
  plan: OrderPlan,
  { steps = [], events = [], findings = [], ...rest }: BackupDecision,
): OrderPlan {
  return {
    ...plan,
    ...rest,
    steps: [...steps, ...plan.steps],
    events: [...plan.events, ...events],
    findings: [...plan.findings, ...findings],
  };
}

/** @param tests the decisions that the queue has made about restore tests */
export function planBackups(
  input: OrderInput,
  tests: ReadonlyMap<KubeObject, BackupDecision>,
): readonly OrderPlan[] {
  const decided: (readonly [KubeObject, BackupDecision])[] = [];
  const warnings = new Map<KubeObject, Finding>();
  const labels = new Map<KubeObject, boolean>();
  let budget = input.settings.maxDeletes ?? Number.POSITIVE_INFINITY;
  for (const group of groupBackups(input)) {
    const deletions = decideDeletions(group, budget, input);
    budget -= countStarted(deletions);
    const own = [
      ...deletions,
      ...restoreTestsOf(group, input).map(
        (test) => [test.backup, tests.get(test.backup) ?? decideRestoreTest(test, input)] as const,
      ),
      // These writes come last because they tolerate a changed resourceVersion, and a deletion must not.
      ...decideStorage(group, input),
    ];
    decided.push(...own);
    const working = new Set(own.filter(([, { steps }]) => steps?.length).map(([backup]) => backup));
    for (const [backup, isWanted] of labelChanges(group, working, input)) labels.set(backup, isWanted);
    for (const [backup, warning] of retentionWarnings(group, input)) warnings.set(backup, warning);
  }
  const decisions = Map.groupBy(decided, ([backup]) => backup);
  // If there are too many Backups to list, only those that need attention get a plan.
  const isLarge = isPartialListing(listingOf(input.observed, BACKUP));
  const needsAttention = (backup: KubeObject): boolean =>
    decisions.has(backup) || warnings.has(backup) || labels.has(backup) || needsWork(backup);
  return objectsOf(input.observed, BACKUP)
    .filter(({ object }) => !isLarge || needsAttention(object))
    .map((source) => {
      const own = (decisions.get(source.object) ?? []).map(([, decision]) => decision);
      const planned = own.reduceRight(merged, planBackupRelease(source, input));
      const isActive = labels.get(source.object);
      const work = isActive === undefined ? planned : withActiveLabel(planned, isActive);
      const warning = warnings.get(source.object);
      return warning === undefined ? work : { ...work, findings: [...work.findings, warning] };
    });
}

/**
 * Warns about Backups that retention keeps until a user acts: those of a deleted Plan, and those before a loss
 * of data.
 */
function retentionWarnings(
  { backups, plan, isPlanGone }: BackupGroup,
  input: DriverInput,
): readonly (readonly [KubeObject, Finding])[] {
  if (plan === undefined) return isPlanGone ? orphanWarning(backups) : [];
  const ready = backupsOfPlan(plan, input.referents, input.now) ?? [];
  return lossReports(judgeBackups(ready, plan, input)).map(({ last, finding }) => [last.object, finding]);
}
