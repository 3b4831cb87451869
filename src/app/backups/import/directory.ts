/** Pairs the artifacts of a directory with the Backups of a namespace. */

import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { artifactDirectory, artifactFile } from '#backups/storage/artifact-uri.ts';
import type { Instant } from '#core/time/instant.ts';
import type { StoredFiles } from '#source/backup-storage.ts';
import type { Destination } from './destinations.ts';
import { type StoredBackup, storedBackups } from './stored-backups.ts';

export interface Artifact {
  readonly stored: StoredBackup;
  /** The Backup with this URI. */
  readonly here: RestorePoint | undefined;
  /** A Backup of the same artifact in another storage. */
  readonly elsewhere: RestorePoint | undefined;
  /** The Backup as the record describes it, or else as the cluster does. */
  readonly point: RestorePoint | undefined;
}

/** What an import has read about one directory and the namespace whose Plans use it. */
export interface Directory {
  readonly destinations: readonly Destination[];
  readonly artifacts: readonly Artifact[];
  readonly backups: readonly RestorePoint[];
  /** The names of all Plans of the namespace. */
  readonly plans: ReadonlySet<string>;
  /** The unfinished BackupJobs. */
  readonly running: readonly string[];
  /** The Backups of unfinished RestoreJobs. Undefined if those could not be read. */
  readonly restoring: ReadonlySet<string> | undefined;
  /** The URIs of the Backups before the storage was listed. */
  readonly before: ReadonlySet<string | undefined>;
  /** This cluster's ID. */
  readonly writer: string | undefined;
  readonly now: Instant;
}

const WITH_UID = /\.[0-9a-f]{8}\.[a-z]+$/;

/** The file name has the BackupJob's uid, which is enough for a Backup whose pod never reported a checksum. */
function isSameArtifact(
  { checksum, sizeBytes }: RestorePoint,
  stored: StoredBackup,
  files: StoredFiles,
): boolean {
  if (checksum === undefined) return stored.state === 'complete' && WITH_UID.test(stored.uri);
  const size = files.get(artifactFile(stored.uri))?.sizeBytes;
  return checksum === stored.checksum && (sizeBytes ?? size) === size;
}

/** Includes the Backups in this directory whose files are all gone. */
export function artifactsIn(
  files: StoredFiles,
  { destinations, backups, now }: Pick<Directory, 'destinations' | 'backups' | 'now'>,
): readonly Artifact[] {
  const byUri = new Map(storedBackups(files, destinations, now).map((one) => [one.uri, one]));
  for (const { uri = '' } of backups)
    if (artifactDirectory(uri) === destinations[0]?.directory && !files.has(artifactFile(uri)))
      byUri.set(uri, {
        uri,
        state: 'no-artifact',
        message:
          'its files are gone, but a versioned bucket may still have them; otherwise delete the Backup',
      });
  const byFile = Map.groupBy(backups, ({ uri }) => artifactFile(uri));
  return [...byUri.values()].map((stored) => {
    const namesakes = byFile.get(artifactFile(stored.uri)) ?? [];
    const here = namesakes.find(({ uri }) => uri === stored.uri);
    const elsewhere = namesakes.find((one) => one.uri !== stored.uri && isSameArtifact(one, stored, files));
    const point = stored.state === 'complete' ? restorePointOf(stored.backup) : (here ?? elsewhere);
    return { stored, here, elsewhere, point };
  });
}
