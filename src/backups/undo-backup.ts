import type { RestorePoint } from './restore-point.ts';

/** Only the name survives every import, which may add the start of a uid. */
const UNDO_NAME = /-\d{10}-undo(\.[0-9a-f]{8})?$/;

/** Whether `restore --backup-first` took the Backup. It holds the data that the user wanted to replace. */
export function isUndoBackup({ key }: Pick<RestorePoint, 'key'>): boolean {
  return UNDO_NAME.test(key.name);
}
