import { type Notice, notice } from '#app/session/result.ts';
import { isFilesClass, SWITCH_TO_FILES } from '#backups/storage/formats.ts';
import { textMembers, valueAt } from '#core/object/value-at.ts';
import type { Manifest } from './manifest.ts';

/** Up to 0.11.0, the manual had users add a class of this name, and their values now hide the built-in one. */
export function ownFilesClassNotices({ objects }: Manifest): readonly Notice[] {
  const own = objects.find(({ kind, metadata }) => kind === 'BackupClass' && metadata.name === 'files');
  if (own === undefined || isFilesClass(textMembers(valueAt(own.spec, ['strategies', 0, 'parameters']))))
    return [];
  const what =
    'your class files hides the built-in one, which copies SQLite files consistently and restores exactly';
  return [notice(`${what}; to switch, ${SWITCH_TO_FILES}`, 'warning')];
}
