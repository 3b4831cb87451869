/**
 * Detects a Plan whose application differs from that of its imported Backups. For example, a rebuilt cluster calls the
 * StatefulSet `db-postgresql`, and the Backups that were imported from the bucket are of `db`. The new application then
 * has no Backup that would show its data as lost. `decideLost` uses this to report the doubt, instead of skipping the
 * restore.
 */

import {
  isOfSameApplication,
  knownBackupsOf,
  type ReadyBackup,
  readyBackups,
} from '#backups/api/plan-backups.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { firstCompleteRestore, restoreJobsInto } from '#backups/restore/past-restores.ts';
import { type ChoiceFilter, matchesFilter } from '#backups/restore/restore-choice.ts';
import { withoutUndo } from '#backups/restore/undo-backup.ts';
import type { VerdictInput } from '#backups/retention/verdict.ts';
import { isRecovered, recoveredAt } from '#backups/storage/origin.ts';
import type { KubeObject } from '#core/object/object.ts';
import { acceptedUntil } from './lost-doubts.ts';

/**
 * The newest imported Backup, if it is of another application than the Plan. Undo Backups, which save the state before
 * a restore, do not count.
 */
export function importOfOtherApplication(
  plan: KubeObject,
  { referents, now }: VerdictInput,
  filter: ChoiceFilter,
): ReadyBackup | undefined {
  const known = knownBackupsOf(referents, plan.metadata.namespace ?? '', plan.metadata.name);
  // A recovered Backup is one that was imported from the bucket.
  const imported = withoutUndo(readyBackups(known, referents, now)).filter(isRecovered);
  // If the user's filter matches no Backup, the newest one still shows the rename.
  const newest = imported.find((one) => matchesFilter(one, filter)) ?? imported[0];
  return newest && !isOfSameApplication(newest.object, plan) ? newest : undefined;
}

/** Whether the user has accepted the present application's data, or has restored into it since the import. */
export function isRestoredOrAccepted(plan: KubeObject, imported: ReadyBackup, input: VerdictInput): boolean {
  // With the annotation accept-size, the user declines the Backups up to a time, and keeps the present data.
  if (imported.takenAt <= acceptedUntil(plan, input)) return true;
  const importedAt = recoveredAt(imported) ?? imported.takenAt;
  // Only a restore that began after the Backup was both taken and imported counts.
  const knownAt = Math.max(imported.takenAt, importedAt);
  const restores = restoreJobsInto(applicationIn(plan), imported, input.referents);
  // `isOfOtherData`: the restore has loaded another Plan's Backup with other databases, so it does not count.
  const sinceImport = restores.filter(
    ({ startedAt, isOfOtherData }) => startedAt >= knownAt && !isOfOtherData,
  );
  return firstCompleteRestore(sinceImport, imported.contents?.databases) !== undefined;
}
