import type { KubeObject } from '#core/object/object.ts';
import { BACKUPS_GROUP } from './resources.ts';

const CLEANUP = `${BACKUPS_GROUP}/cleanup`;
/** Found on older Backups. */
const CLEANUP_VELERO = `${BACKUPS_GROUP}/cleanup-velero`;

/** Finalizers that other implementations add and the strategy's driver must remove. */
export const RESTORE_FINALIZERS: readonly string[] = [CLEANUP];
export const BACKUP_FINALIZERS: readonly string[] = [CLEANUP, CLEANUP_VELERO];

export function matchingFinalizers(object: KubeObject, known: readonly string[]): readonly string[] {
  return (object.metadata.finalizers ?? []).filter((finalizer) => known.includes(finalizer));
}
