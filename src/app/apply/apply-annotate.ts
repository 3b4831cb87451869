import type { AnnotateChange } from '#core/model/change.ts';
import { type Progress, recordChange, recordWrite } from './apply-progress.ts';

/** Writes annotations. A conflict is not retried, because the next tick plans the change again. */
export async function applyAnnotate(progress: Progress, change: AnnotateChange): Promise<void> {
  const stopped = progress.stopReason();
  if (stopped !== undefined) {
    recordChange(progress, change, 'skipped', stopped);
    return;
  }
  const { type, key, precondition, annotations } = change;
  recordWrite(progress, change, await progress.store.annotate(type, key, precondition, annotations));
}
