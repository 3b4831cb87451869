/**
 * Decides whether a restore has answered a loss. Twin Plans back up the same data, so they report the same loss, and
 * one restore answers it for all of them. A second restore would discard the rows written since the first.
 */

import { isOfSameApplication, type ReadyBackup } from '#backups/api/plan-backups.ts';
import { firstCompleteRestore, type PastRestore } from '#backups/restore/past-restores.ts';
import { hasUnrelatedContents } from '#backups/restore/twin-plans.ts';

/** One Plan's Backups, newest first, and the restores into its application that it knows of. */
export interface PlanHistory {
  readonly backups: readonly ReadyBackup[];
  readonly restores: readonly PastRestore[];
}

/** The members of a `DataLoss` that say what was lost, and when. */
interface Loss {
  readonly last: ReadyBackup;
  readonly first?: ReadyBackup;
  readonly database?: string | undefined;
  readonly affected: readonly ReadyBackup[];
  readonly isRegainedBy?: (later: ReadyBackup) => boolean;
}

export interface RestoreState {
  /** Whether the user has restored a Backup from before the loss, of this Plan or of a twin. */
  readonly wasRestored: boolean;
  /** Whether that was its Plan's latest one. After the restore of an older Backup, `last` still has further data. */
  readonly wasLatestRestored: boolean;
}

/** Those of a Plan's Backups that are from before the loss, and have what was lost. Newest first. */
export function backupsBeforeLoss(
  { last, first = last, isRegainedBy }: Loss,
  backups: readonly ReadyBackup[],
): readonly ReadyBackup[] {
  const hasLostData = (one: ReadyBackup): boolean =>
    one.takenAt < first.takenAt &&
    isRegainedBy?.(one) === true &&
    isOfSameApplication(one.object, last.object) &&
    !hasUnrelatedContents(one, last);
  return backups.filter((one) => one === last || hasLostData(one));
}

/** Whether these Backups have brought back all that was lost, and no Backup has lacked it since. */
function isRestoredFrom(
  { last, database, affected }: Loss,
  sources: readonly ReadyBackup[],
  restores: readonly PastRestore[],
): boolean {
  const names = new Set(sources.map(({ key }) => key.name));
  const since = (backup: ReadyBackup | undefined): readonly PastRestore[] =>
    restores.filter(
      (one) => !one.hasFailed && names.has(one.backup) && one.startedAt >= (backup?.takenAt ?? 0),
    );
  const lost = database === undefined ? last.contents?.databases : [database];
  return since(affected[0]).length > 0 && firstCompleteRestore(since(affected.at(-1)), lost) !== undefined;
}

/** @param histories those of the loss's Plan and of its twins */
export function restoreStateOf(loss: Loss, histories: readonly PlanHistory[]): RestoreState {
  const restores = histories.flatMap((one) => one.restores).sort((a, b) => b.startedAt - a.startedAt);
  const sources =
    restores.length === 0 ? [] : histories.map(({ backups }) => backupsBeforeLoss(loss, backups));
  const latest = sources.flatMap((backups) => backups.slice(0, 1));
  return {
    wasRestored: isRestoredFrom(loss, sources.flat(), restores),
    wasLatestRestored: isRestoredFrom(loss, latest, restores),
  };
}
