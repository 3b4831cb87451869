/**
 * Detects a Plan whose application differs from that of its imported Backups. For example, a rebuilt cluster calls the
 * StatefulSet `db-postgresql`, and the Backups that were imported from the bucket are of `db`.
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

/** The newest imported Backup, if it is of another application than the Plan. */
export function importOfOtherApplication(
  plan: KubeObject,
  { referents, now }: VerdictInput,
  filter: ChoiceFilter,
): ReadyBackup | undefined {
  const known = knownBackupsOf(referents, plan.metadata.namespace ?? '', plan.metadata.name);
  const imported = withoutUndo(readyBackups(known, referents, now)).filter(isRecovered);
  // A filter that matches nothing must not hide the loss.
  const newest = imported.find((one) => matchesFilter(one, filter)) ?? imported[0];
  return newest && !isOfSameApplication(newest.object, plan) ? newest : undefined;
}

/** Whether the user has accepted the present application's data, or has restored into it since the import. */
export function isRestoredOrAccepted(plan: KubeObject, imported: ReadyBackup, input: VerdictInput): boolean {
  if (imported.takenAt <= acceptedUntil(plan, input)) return true;
  const importedAt = recoveredAt(imported) ?? imported.takenAt;
  const knownAt = Math.max(imported.takenAt, importedAt);
  const restores = restoreJobsInto(applicationIn(plan), imported, input.referents);
  const sinceImport = restores.filter(
    ({ startedAt, isOfOtherData }) => startedAt >= knownAt && !isOfOtherData,
  );
  return firstCompleteRestore(sinceImport, imported.contents?.databases) !== undefined;
}
