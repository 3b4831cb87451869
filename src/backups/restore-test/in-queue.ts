import { restoreTestMark } from '#backups/api/queue-mark.ts';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';

/** Whether the object is an unfinished BackupJob, or a Backup with an unfinished restore test. */
export function isInQueue(object: KubeObject): boolean {
  if (isOfType(object, BACKUP_JOB)) return isOpenOrder(object);
  if (!isOfType(object, BACKUP)) return false;
  return (verificationOf(object).verifyingSince ?? restoreTestMark(object).wait) !== undefined;
}
