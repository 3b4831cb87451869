/** Gives each Backup a verdict and its reasons to stay. Health, retention and `restore` all decide from this. */

import { annotatedParameters, recordedParameters } from '#backups/api/parameters.ts';
import {
  backupsIn,
  isOfSameApplication,
  knownBackupsOf,
  type ReadyBackup,
  readyBackups,
} from '#backups/api/plan-backups.ts';
import { planSettings } from '#backups/api/plan-settings.ts';
import { comparedBackups, type DataLoss, dataLosses, hasLapsed } from '#backups/data-loss/data-losses.ts';
import { backupsBeforeRename, lossesAcrossRenames } from '#backups/data-loss/earlier-applications.ts';
import type { PlanHistory } from '#backups/data-loss/restored-losses.ts';
import { isUnderATenth } from '#backups/data-loss/sizes.ts';
import { halvingText } from '#backups/data-loss/tallies.ts';
import { mayBeHalfRestored, type PastRestore, pastRestores } from '#backups/restore/past-restores.ts';
import { twinsOf } from '#backups/restore/twin-plans.ts';
import { isUndoBackup } from '#backups/restore/undo-backup.ts';
import { lossText } from '#backups/storage/artifact-state.ts';
import { concurrentWriters } from '#backups/storage/writers.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type KeepContext, reasonsToKeep } from './keep-reasons.ts';
import { backupsInUse } from './protected-backups.ts';
import type { BackupTrust, KeepReason } from './verdict-codes.ts';

export interface BackupVerdict {
  readonly backup: ReadyBackup;
  readonly verdict: BackupTrust;
  /** Why the Backup is not good, as in "the Backup failed its restore test". */
  readonly objection: string | undefined;
  /** The losses whose data the Backup may lack. */
  readonly losses: readonly DataLoss[];
  /** Empty if the Backup has expired. */
  readonly keptFor: readonly KeepReason[];
}

export interface Judgement {
  /** Newest first. */
  readonly verdicts: readonly BackupVerdict[];
  /** In the order in which to delete them. */
  readonly expired: readonly ReadyBackup[];
  /** The losses that the user has not accepted. */
  readonly losses: readonly DataLoss[];
  readonly restores: readonly PastRestore[];
  /** The clusters that wrote at the same time as another, and whose Backups this cluster does not own. */
  readonly otherWriters: ReadonlySet<string | undefined>;
}

export type VerdictInput = Omit<DriverInput, 'observed'>;

/** Includes the Backups of a twin's earlier applications, because one of them repairs a loss across a rename. */
function historyOf(twin: KubeObject, { referents, now }: VerdictInput): PlanHistory {
  const { name, namespace = '' } = twin.metadata;
  const backups = readyBackups(knownBackupsOf(referents, namespace, name), referents, now);
  const current = backups.filter(({ object }) => isOfSameApplication(object, twin));
  return { backups: comparedBackups(backups), restores: pastRestores(current, referents) };
}

function contextOf(
  backups: readonly ReadyBackup[],
  plan: KubeObject | undefined,
  input: VerdictInput,
): KeepContext {
  const { referents, settings, now } = input;
  let twins: readonly PlanHistory[] | undefined;
  const [newest] = backups;
  const namespace = newest?.key.namespace ?? '';
  const { retention, suspend, verify, acceptSize = 0 } = planSettings(plan, settings);
  // The newest Backup has recorded the parameters of the class.
  const parameters = { ...(newest && recordedParameters(newest.object)), ...annotatedParameters(plan) };
  const rule = plan && retention;
  return {
    now,
    rule,
    beforeRename: backupsBeforeRename(backups, { referents, now }),
    isPaused: suspend === 'true' || plan?.metadata.deletionTimestamp !== undefined,
    hasScheduledTests: verify !== undefined,
    acceptedUntil: acceptSize,
    excludeDatabases: parameters['excludeDatabases'],
    restores: pastRestores(backups, referents),
    twins: () => (twins ??= (plan ? twinsOf(plan, referents) : []).map((twin) => historyOf(twin, input))),
    inUse: rule && backupsInUse(referents, namespace),
    uriUses: backupsIn(referents, namespace)?.uriUses,
  };
}

function lossObjection(backup: ReadyBackup, { kind, last, database, halving, text }: DataLoss): string {
  if (kind === 'rebuild') return 'was taken after a rebuild and before any restore';
  if (kind === 'database') return `lacks the database ${database}`;
  if (text) return `was taken after ${text}`;
  if (halving) return `was taken after ${halvingText(halving, database)}`;
  return `is less than ${isUnderATenth(backup, last) ? 'a tenth' : 'half'} as large as ${last.key.name}`;
}

function assess(
  backup: ReadyBackup,
  losses: readonly DataLoss[],
  restores: readonly PastRestore[],
): Pick<BackupVerdict, 'verdict' | 'objection'> {
  const damage = lossText(backup);
  if (damage !== undefined) return { verdict: 'lost', objection: `is lost: ${damage}` };
  const { result, message } = backup.verification ?? {};
  if (result === 'Failed')
    return { verdict: 'failed-test', objection: `failed its restore test${message ? `: ${message}` : ''}` };
  if (isUndoBackup(backup))
    return { verdict: 'undo', objection: 'was taken to undo a restore, and is restored only by name' };
  if (mayBeHalfRestored(backup, restores))
    return { verdict: 'half-restored', objection: 'was taken after a restore had failed halfway' };
  const [loss] = losses;
  if (loss === undefined) return { verdict: 'good', objection: undefined };
  const verdict = losses.every(({ kind }) => kind === 'rebuild') ? 'after-rebuild' : 'after-loss';
  return { verdict, objection: lossObjection(backup, loss) };
}

function otherWritersOf(backups: readonly ReadyBackup[]): readonly string[] {
  const own = backups.filter(({ imported }) => !imported);
  if (own.length === backups.length) return [];
  return [...concurrentWriters(backups)].filter((writer) => !own.some((one) => one.writer === writer));
}

function lossesByBackup(losses: readonly DataLoss[]): ReadonlyMap<ReadyBackup, readonly DataLoss[]> {
  const byBackup = new Map<ReadyBackup, DataLoss[]>();
  for (const loss of losses)
    for (const backup of loss.affected) byBackup.getOrInsertComputed(backup, () => []).push(loss);
  return byBackup;
}

function assessAll(
  backups: readonly ReadyBackup[],
  losses: readonly DataLoss[],
  { restores, now }: KeepContext,
): readonly Omit<BackupVerdict, 'keptFor'>[] {
  const lacked = lossesByBackup(losses.filter((loss) => !hasLapsed(loss, now)));
  return backups.map((backup) => {
    const own = lacked.get(backup) ?? [];
    return { backup, losses: own, ...assess(backup, own, restores) };
  });
}

/**
 * The input must have all Backups and RestoreJobs of the namespace.
 * @param backups of one Plan and application, newest first
 * @param plan undefined if it does not exist
 */
export function judgeBackups(
  backups: readonly ReadyBackup[],
  plan: KubeObject | undefined,
  input: VerdictInput,
): Judgement {
  const context = contextOf(backups, plan, input);
  const losses = dataLosses(backups, context);
  const renameLosses = lossesAcrossRenames(backups, context.beforeRename, context);
  const otherWriters = otherWritersOf(backups);
  const otherSeries = otherWriters.map((writer) => backups.filter((one) => one.writer === writer));
  const otherLosses = otherSeries.flatMap((series) => dataLosses(series, context));
  // Retention gets the verdicts without the losses across a rename, because a worse verdict can expire a Backup sooner.
  // For example, a good Backup is not displaced by those after a later dip, but one that is itself `after-loss` would be.
  const alone = assessAll(backups, [...losses, ...otherLosses], context);
  const verdictByBackup = new Map(alone.map(({ backup, verdict }) => [backup, verdict]));
  const { reasons, expired } = reasonsToKeep(verdictByBackup, losses, renameLosses, context);
  const assessed =
    renameLosses.length === 0
      ? alone
      : assessAll(backups, [...losses, ...otherLosses, ...renameLosses], context);
  return {
    verdicts: assessed.map((one) => ({ ...one, keptFor: [...(reasons.get(one.backup) ?? [])] })),
    expired,
    losses: [...losses, ...renameLosses],
    restores: context.restores,
    otherWriters: new Set(otherWriters),
  };
}

/** Judges the Ready ones among a Plan's Backups. An earlier application of the Plan has a judgement of its own. */
export function judgeApplications(
  objects: readonly KubeObject[],
  plan: KubeObject | undefined,
  input: VerdictInput,
): readonly Judgement[] {
  const ready = readyBackups(objects, input.referents, input.now);
  const byApplication = Map.groupBy(ready, ({ application }) => canonicalJson(application));
  return Array.from(byApplication.values(), (backups) => judgeBackups(backups, plan, input));
}

/**
 * Returns the Backups that a Plan's retention does not keep, in the order in which to delete them. Returns none unless
 * all Backups of the namespace were read.
 * @param objects replaces the Plan's Backups, to judge another time
 */
export function expiredBackups(
  plan: KubeObject,
  input: VerdictInput,
  objects?: readonly KubeObject[],
): readonly KubeObject[] {
  const index = backupsIn(input.referents, plan.metadata.namespace);
  if (index === undefined || planSettings(plan, input.settings).retention === undefined) return [];
  const judged = objects ?? index.byPlan.get(plan.metadata.name) ?? [];
  const expired = judgeApplications(judged, plan, input).flatMap((one) => one.expired);
  return expired.map(({ object }) => object);
}
