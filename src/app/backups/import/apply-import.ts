/** Makes the writes that `import` has decided on. */

import type { Session } from '#app/session/load/session.ts';
import { notice } from '#app/session/result.ts';
import { EARLIER_BACKUPS_ANNOTATION, IMPORTED_ANNOTATION } from '#backups/api/annotations.ts';
import { planNameOf } from '#backups/api/plan-backups.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { earlierBackupsOn } from '#backups/storage/earlier-backups.ts';
import { preconditionOf } from '#core/model/change.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { WriteResult } from '#store/port.ts';
import type { ImportStep } from './decide-import.ts';
import { removeBackup, replaceBackup, temporaryCopy } from './replace-backup.ts';

function removeAnnotation({ store }: Session, backup: KubeObject, name: string): Promise<WriteResult> {
  return store.annotate(BACKUP, keyOf(backup), preconditionOf(backup), { [name]: null });
}

async function send(
  session: Session,
  { state, old, duplicate }: ImportStep,
  backup: KubeObject,
): Promise<WriteResult> {
  const { store, options, now } = session;
  if (state === 'owned') return removeAnnotation(session, backup, IMPORTED_ANNOTATION);
  // A tick writes the status from the artifact annotation.
  if (old === undefined) return store.create(BACKUP, backup);
  if (options.dryRun === 'server') return store.create(BACKUP, temporaryCopy(backup, now));
  const result = await replaceBackup(store, old, backup, now);
  return result.ok && duplicate ? removeBackup(store, duplicate) : result;
}

export function changesBackup(step: ImportStep): step is ImportStep & { readonly backup: KubeObject } {
  return step.backup !== undefined && ['imported', 'owned', 'moved'].includes(step.state);
}

/** Returns the step as it has ended. */
export async function applyStep(session: Session, step: ImportStep): Promise<ImportStep> {
  if (!changesBackup(step) || session.options.dryRun === 'client') return step;
  const result = await send(session, step, step.backup);
  if (result.ok) return step;
  const backup = step.old ?? step.artifact.here?.object ?? step.backup;
  const advice = step.old ? '; import again to finish the move' : '';
  return { ...step, backup, state: 'failed', message: result.failure.message + advice };
}

/** Removes the reports of earlier Backups from the Plans that now have one. They would count again after its expiry. */
export async function clearEarlierBackups(session: Session, backups: readonly KubeObject[]): Promise<void> {
  const known = new Set(backups.filter((one) => !earlierBackupsOn(one)).map(planNameOf));
  for (const backup of backups.filter((one) => earlierBackupsOn(one) && known.has(planNameOf(one)))) {
    const result = await removeAnnotation(session, backup, EARLIER_BACKUPS_ANNOTATION);
    if (!result.ok)
      session.notices.push(
        notice(`cannot update Backup ${backup.metadata.name}: ${result.failure.message}`, 'warning'),
      );
  }
}
