/** The Backup that `restore` takes of its target. */

import { MAX_BACKUP_JOB_NAME } from '#backups/api/name-limits.ts';
import { truncateWithHash } from '#core/object/label-value.ts';
import type { Instant } from '#core/time/instant.ts';
import type { RestorePoint } from './restore-point.ts';

/** Only the name survives every import, which may add the start of a uid. */
const UNDO_NAME = /-\d{10}-undo(\.[0-9a-f]{8})?$/;

/** Names an undo Backup and its BackupJob. */
export function undoName(plan: string, at: Instant): string {
  const suffix = `-${at}-undo`;
  return truncateWithHash(plan, MAX_BACKUP_JOB_NAME - suffix.length) + suffix;
}

export function isUndoName(name: string): boolean {
  return UNDO_NAME.test(name);
}

/** Whether `restore` took the Backup. It holds the data that the user wanted to replace. */
export function isUndoBackup({ key }: Pick<RestorePoint, 'key'>): boolean {
  return isUndoName(key.name);
}

/** An undo Backup may hold an empty or damaged database, so testing or comparing it would raise a false alarm. */
export function withoutUndo<Backup extends RestorePoint>(backups: readonly Backup[]): readonly Backup[] {
  return backups.filter((one) => !isUndoBackup(one));
}
