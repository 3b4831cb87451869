/** Shortens the notes that a Backup stores, for display. */

import { recordedParameters } from '#backups/api/parameters.ts';
import { hasReplacedRestore } from '#backups/storage/formats.ts';
import { type Remark, readRemarks } from '#kubernetes/pods/pod-report.ts';
import type { RestorePoint } from './restore-point.ts';

/** The strategy's notes, without the names of the databases, which the command states as what it overwrites. */
export function restoreNotes({ notes = '', contents, object }: RestorePoint): string {
  if (hasReplacedRestore(recordedParameters(object))) return '';
  const { databases = [] } = contents ?? {};
  const hasSeveral = databases.length > 1;
  const shown: Partial<Record<Remark['kind'], string>> = {
    databaseList: hasSeveral ? 'To restore one database alone, pass --parameter database=NAME.' : '',
    keepsCollections: 'drops each database first',
    ...(!hasSeveral && { databaseOfRestore: '' }),
  };
  return readRemarks(notes, databases)
    .map(({ kind, text }) => shown[kind] ?? text)
    .join('')
    .trim();
}
