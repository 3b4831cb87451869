/** Decides whether `delete` may remove a Backup and its files. */

import type { StorageLayout } from '#app/backups/import/destinations.ts';
import { IMPORTED_ANNOTATION, PINNED_ANNOTATION } from '#backups/api/annotations.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { backupsInUse, isPinnedBackup } from '#backups/retention/protected-backups.ts';
import type { Referents } from '#core/model/referents.ts';
import { shell } from '#core/text/shell-quote.ts';

export interface BackupInventory {
  /** The Backups of the namespace, and those of others that share files with the ones to delete. */
  readonly backups: readonly RestorePoint[];
  /** The Backups, Plans, BackupJobs and RestoreJobs of the command's namespace. */
  readonly referents: Referents;
}

export function keepFilesAdvice({ key }: RestorePoint): string {
  const command = shell`kubectl delete backups.backups.cozystack.io ${key.name} -n ${key.namespace}`;
  return `to remove only that object, run: ${command}`;
}

/** A bucket parameter that ends in a slash doubles it. */
function withSingleSlashes(uri = ''): string {
  return uri.replace(/\/+/g, '/');
}

/** Equal for Backups that share their files. */
export function filesOf({ uri }: RestorePoint): string {
  return withSingleSlashes(uri);
}

/** The rule of storage/delete.sh, by which a copied Backup cannot delete the original's files. */
function isNamedAfter({ key, uri }: RestorePoint, { directory, extension }: StorageLayout): boolean {
  const stem = withSingleSlashes(directory + key.name);
  const path = withSingleSlashes(uri);
  if (!directory.includes(`/${key.namespace}/`) || !path.startsWith(stem)) return false;
  return path.slice(stem.length).replace(/^\.[0-9a-f]{8}(?=\.)/, '') === extension;
}

function whyInUse({ key, phase, verifyingSince }: RestorePoint, referents: Referents): string | undefined {
  const used = backupsInUse(referents, key.namespace);
  if (used === undefined)
    return 'it may be in use; you need the permission to list RestoreJobs and BackupJobs';
  if (used.has(key.name))
    return 'an unfinished RestoreJob or BackupJob uses it; wait until that has finished';
  if (verifyingSince !== undefined && phase === 'Ready')
    return 'a restore test uses it; wait until that has finished';
  return undefined;
}

/** Says why the Backup must stay, and what to do about it. */
export function whyNotDeletable(
  backup: RestorePoint,
  layout: StorageLayout,
  { backups, referents }: BackupInventory,
): string | undefined {
  const { object, uri } = backup;
  if (isPinnedBackup(object))
    return `it is pinned; first remove its pin, such as the annotation ${PINNED_ANNOTATION}`;
  if (uri === undefined) return `it records no artifact; ${keepFilesAdvice(backup)}`;
  if (!isNamedAfter(backup, layout))
    return `${uri} is not named after this Backup and its namespace; ${keepFilesAdvice(backup)}`;
  if (backup.imported)
    return `it is imported, so another cluster may need its files; if none does, run minutehand import backups --own, or remove its annotation ${IMPORTED_ANNOTATION}`;
  const files = filesOf(backup);
  const other = backups.find((one) => one.object !== object && filesOf(one) === files);
  if (other)
    return `Backup ${other.key.namespace}/${other.key.name} shares its files; ${keepFilesAdvice(other)}`;
  return whyInUse(backup, referents);
}
