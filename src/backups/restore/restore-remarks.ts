/** Shortens the sentences that Backups and RestoreJobs store, for display. Released versions stored no fields for them. */

import { recordedParameters } from '#backups/api/parameters.ts';
import { hasReplacedRestore } from '#backups/storage/formats.ts';
import type { RestorePoint } from './restore-point.ts';

/** The strategy's notes, without the names of the databases, which the command states as what it overwrites. */
export function restoreNotes({ notes = '', contents, object }: RestorePoint): string {
  if (hasReplacedRestore(recordedParameters(object))) return '';
  const [only, ...others] = contents?.databases ?? [];
  const advice = others.length > 0 ? 'To restore one database alone, pass --parameter database=NAME.' : '';
  const rest = notes
    .replace(/The Backup has the databases .+? --parameter database=NAME\./, advice)
    // The note in older Backups of MongoDB.
    .replace('keeps the collections that this Backup lacks', 'drops each database first')
    .trim();
  return others.length > 0 ? rest : rest.replace(`${only}: A restore`, 'A restore');
}

/** The stored message of a success repeats the result before its warnings and notes. */
export function remarksIn(message = ''): readonly string[] {
  const parts = message.split(/; (?=warning: |note: )/);
  return parts.filter((part) => !/^(Job \S+ is complete)?$/.test(part));
}
