/** The steps that delete one Backup: the mark, the files, and then the object. Each can be repeated. */

import { removeBackup } from '#app/backups/import/replace-backup.ts';
import type { Session } from '#app/session/load/session.ts';
import { ACTIVE_LABEL, DELETING_ANNOTATION, MANUAL_DELETE_ANNOTATION } from '#backups/api/annotations.ts';
import { isMarkedDeleting } from '#backups/api/backup-status.ts';
import { BACKUP } from '#backups/api/resources.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { preconditionOf } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { StorageDirectory } from '#source/backup-storage.ts';
import type { WriteResult } from '#store/port.ts';
import { keepFilesAdvice } from './delete-rules.ts';
import { causeOf, type LocatedArtifact } from './locate.ts';

/** The dump goes first, so that no import takes the rest for a Backup. */
const SUFFIXES = ['', '.roles', '.sha256', '.json'];
/** How often a write is tried while ticks change the Backup. */
export const WRITE_ATTEMPTS = 3;

function filesIn({ sizes }: StorageDirectory, file: string): readonly string[] {
  return SUFFIXES.map((suffix) => file + suffix).filter((name) => sizes.has(name));
}

/** Returns the Backup's files that exist. Two clusters can have written the same key if it has no uid. */
export async function ownFiles(
  backup: RestorePoint,
  { uri, file, layout }: LocatedArtifact,
  directory: StorageDirectory,
): Promise<readonly string[]> {
  const mayBeOverwritten =
    backup.checksum && file === backup.key.name + layout.extension && directory.sizes.has(file);
  const sum = mayBeOverwritten ? await directory.readText(`${file}.sha256`) : undefined;
  if (sum !== undefined && `sha256:${sum.trim()}` !== backup.checksum)
    throw new Error(`another Backup has overwritten ${uri}; ${keepFilesAdvice(backup)}`);
  return filesIn(directory, file);
}

/** Fails if the Backup has changed since it was read, as it does when it is pinned or a restore starts. */
export function markBackup({ store, now }: Session, { key, object }: RestorePoint): Promise<WriteResult> {
  const at = formatInstant(now);
  const marks = { [DELETING_ANNOTATION]: at, [MANUAL_DELETE_ANNOTATION]: at };
  return store.annotate(BACKUP, key, preconditionOf(object), marks, { [ACTIVE_LABEL]: 'true' });
}

async function removeObject({ store }: Session, { key, object }: RestorePoint): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    const read = await store.get(BACKUP, key);
    if (read.state === 'failed') throw new Error(read.message);
    if (read.state === 'missing' || read.object.metadata.uid !== object.metadata.uid) return;
    const result = await removeBackup(store, read.object);
    if (result.ok || result.failure.kind === 'gone') return;
    if (result.failure.kind !== 'conflict' || attempt === WRITE_ATTEMPTS)
      throw new Error(result.failure.message);
  }
}

/** Credentials that may only read, or a locked bucket, must not cost an intact Backup. Returns whether it is unmarked. */
async function unmarkIfIntact(
  { store, ports }: Session,
  { key, object }: RestorePoint,
  marked: KubeObject,
  { file, open }: LocatedArtifact,
): Promise<boolean> {
  // The request of an interrupted rclone may still arrive.
  if (isMarkedDeleting(object) || ports.isStopped()) return false;
  const before = await open();
  const after = await before.listAgain();
  if (!after.sizes.has(file) || filesIn(after, file).length < filesIn(before, file).length) return false;
  const marks = { [DELETING_ANNOTATION]: null, [MANUAL_DELETE_ANNOTATION]: null };
  const result = await store.annotate(BACKUP, key, preconditionOf(marked), marks);
  return result.ok;
}

async function removeFiles(
  { ports }: Session,
  backup: RestorePoint,
  artifact: LocatedArtifact,
): Promise<void> {
  const directory = await artifact.open();
  for (const name of await ownFiles(backup, artifact, directory)) {
    if (ports.isStopped()) throw new Error('the command was interrupted');
    await directory.remove(name);
  }
  const [left] = filesIn(await directory.listAgain(), artifact.file);
  if (left !== undefined)
    throw new Error(
      `${left} still exists after its deletion; check the storage's locks and the rclone settings`,
    );
}

/**
 * Removes the files and then the object. Throws an error that gives the cause and the Backup's state.
 * @param backup as it was before the mark
 */
export async function eraseBackup(
  session: Session,
  backup: RestorePoint,
  marked: KubeObject,
  artifact: LocatedArtifact,
): Promise<void> {
  try {
    await removeFiles(session, backup, artifact);
    await removeObject(session, backup);
  } catch (error) {
    const isUnmarked = await unmarkIfIntact(session, backup, marked, artifact).catch(() => false);
    const cause = session.ports.isStopped() ? 'the command was interrupted' : causeOf(error);
    const state = isUnmarked
      ? 'none of its files was deleted'
      : 'it keeps the phase Deleting until you repeat the command';
    throw new Error(`${cause}; ${state}`);
  }
}
