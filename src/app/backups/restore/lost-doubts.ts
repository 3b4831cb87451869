/** Finds the signs that `restore --lost` would lose data, either by restoring an application or by skipping it. */

import { backupsOfPlan, type ReadyBackup } from '#backups/api/plan-backups.ts';
import { planSettings } from '#backups/api/plan-settings.ts';
import { type Application, applicationIn, referenceText } from '#backups/api/reference.ts';
import { acceptAnnotation } from '#backups/data-loss/data-loss-findings.ts';
import { firstCompleteRestore, pastRestores } from '#backups/restore/past-restores.ts';
import { type ChoiceFilter, type JudgedBackup, matchesFilter } from '#backups/restore/restore-choice.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { survivalOf } from '#backups/restore/survival.ts';
import { isUndoBackup, withoutUndo } from '#backups/restore/undo-backup.ts';
import type { VerdictInput } from '#backups/retention/verdict.ts';
import { isRecovered, recoveredAt } from '#backups/storage/origin.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant } from '#core/time/instant.ts';

/** A choice between a Backup and the application's current data, which only a person can make. */
export interface Doubt {
  readonly backup: RestorePoint;
  readonly message: string;
  /** The application to restore into, if it is not the Backup's. */
  readonly target?: Application;
  /** The current data is probably complete, so the other parts of the application need not wait for the choice. */
  readonly hasSurvived?: boolean;
}

function keepAdvice({ takenAt }: RestorePoint, condition = ''): string {
  if (takenAt === undefined) return '';
  return `; ${condition}to keep the current data, add this Plan annotation in Git: ${acceptAnnotation(takenAt)}`;
}

/** The time up to which the user has declined the Plan's Backups. */
export function acceptedUntil(plan: KubeObject, { settings, now }: VerdictInput): number {
  const { acceptSize = 0 } = planSettings(plan, settings);
  // A time in the future only turns the comparison of sizes off.
  return acceptSize <= now ? acceptSize : 0;
}

/**
 * The old cluster's Backups that are newer than the restored data, and that no restore could have chosen. Newest first.
 * After a rehearsal, they have the data to move. After a finished move, they are outdated.
 */
export function importedSinceRestore(
  plan: KubeObject,
  input: VerdictInput,
  filter: ChoiceFilter,
): readonly ReadyBackup[] {
  const { referents, now } = input;
  const backups = backupsOfPlan(plan, referents, now) ?? [];
  const restores = pastRestores(backups, referents).filter((one) => !one.hasFailed && !one.isOfOtherData);
  const accepted = acceptedUntil(plan, input);

  function isUndecided(backup: ReadyBackup): boolean {
    const knownAt = Math.max(backup.takenAt, recoveredAt(backup) ?? 0);
    const previous = restores.find(({ startedAt }) => startedAt < knownAt);
    if (previous === undefined) return false;
    const restored = backups.find(({ key }) => key.name === previous.backup);
    if (backup.takenAt <= (restored?.takenAt ?? previous.startedAt)) return false;
    const since = restores.filter(({ startedAt }) => startedAt >= knownAt);
    return firstCompleteRestore(since, backup.contents?.databases) === undefined;
  }

  return withoutUndo(backups)
    .filter((one) => isRecovered(one) && one.takenAt > accepted && matchesFilter(one, filter))
    .filter(isUndecided);
}

export function newerImportDoubt(backup: ReadyBackup): Doubt {
  const what = `the imported Backup ${backup.key.name} (${formatInstant(backup.takenAt)}) is newer than the data of the last restore`;
  return { backup, message: what + keepAdvice(backup) };
}

export function otherApplicationDoubt(plan: KubeObject, backup: ReadyBackup): Doubt {
  const target = applicationIn(plan);
  const source = referenceText(applicationIn(backup.object));
  const what = `the imported Backup ${backup.key.name} is of ${source}, but the Plan names ${referenceText(target)}`;
  return { backup, target, message: what + keepAdvice(backup) };
}

const CONCLUSIONS = {
  shrunk: 'the server is the same, but its data has shrunk',
  survived: 'the application has probably survived',
  unknown: 'Minutehand cannot tell whether the application has lost its data',
} as const;

/** The doubt unless the undo Backup shows a loss. A target without a database has no undo Backup. */
export function survivalDoubt(chosen: RestorePoint, undo: RestorePoint | undefined): Doubt | undefined {
  if (undo === undefined) return undefined;
  const { verdict, evidence } = survivalOf(chosen, undo);
  if (verdict === 'lost') return undefined;
  // The annotation lets retention delete the only Backup with the rows.
  const condition = verdict === 'shrunk' ? 'if that is intended, and you want ' : '';
  const sign = `its undo Backup ${undo.key.name} ${evidence}`;
  return {
    backup: chosen,
    message: `${CONCLUSIONS[verdict]}: ${sign}${keepAdvice(chosen, condition)}`,
    hasSurvived: verdict === 'survived',
  };
}

/** A choice between an imported Backup and a later one of this cluster concerns only its own application. */
export function ownBackupDoubt([imported, own, ...others]: readonly JudgedBackup[]): Doubt | undefined {
  if (imported === undefined || own === undefined || others.length > 0) return undefined;
  const { backup } = imported;
  if (!isRecovered(backup) || isRecovered(own.backup) || own.backup.imported) return undefined;
  const sign = `Backup ${own.backup.key.name} ${own.reason}`;
  const hasSurvived = survivalOf(backup, own.backup).verdict === 'survived';
  const conclusion = hasSurvived ? CONCLUSIONS.survived : CONCLUSIONS.unknown;
  return { backup, message: `${conclusion}: ${sign}${keepAdvice(backup)}`, hasSurvived };
}

/** The undo Backup of an earlier command, if it is this cluster's latest view of the application. */
export function latestUndoBackup(
  plan: KubeObject,
  { referents, now }: VerdictInput,
): RestorePoint | undefined {
  const newest = backupsOfPlan(plan, referents, now)?.find((one) => !one.imported && !isRecovered(one));
  return newest && isUndoBackup(newest) ? newest : undefined;
}
