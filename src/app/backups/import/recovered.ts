/** Tells a recovery from other imports of Backups. */

import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { earlierBackupsOn } from '#backups/storage/earlier-backups.ts';
import { isRecovered, wasTakenHere } from '#backups/storage/origin.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseInstant } from '#core/time/instant.ts';
import type { Directory } from './directory.ts';

/**
 * Whether an artifact is from a cluster or namespace that this one replaces. An artifact whose Backup was merely
 * deleted is not, nor is one from a cluster that began to share the storage later.
 * @param planUID the uid of the Plan that took it, if its record has that
 */
export function isFromPredecessor(
  { writer, takenAt }: RestorePoint,
  planUID: string | undefined,
  { metadata: plan }: KubeObject,
  directory: Directory,
): boolean {
  if (planUID !== undefined) {
    if (planUID === plan.uid) return false;
    // The Plan was re-created or renamed, and its other Backups have stayed.
    if (directory.artifacts.some(({ stored, here }) => stored.planUID === planUID && wasTakenHere(here)))
      return false;
  }
  const isOtherWriter = writer !== undefined && writer !== directory.writer;
  // In a migration, the old cluster goes on writing after the first import.
  if (isOtherWriter && directory.backups.some((one) => one.writer === writer && isRecovered(one)))
    return true;
  const own = directory.backups.filter((one) => one.plan === plan.name && wasTakenHere(one));
  const hasUnknownPast = own.every(({ object }) => earlierBackupsOn(object));
  if (hasUnknownPast && (isOtherWriter || planUID !== undefined)) return true;
  const starts = [parseInstant(plan.creationTimestamp ?? ''), ...own.map((one) => one.takenAt)];
  return starts.every((start) => start === undefined || (takenAt ?? 0) < start);
}
