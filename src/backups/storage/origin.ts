import { RECOVERED_ANNOTATION } from '#backups/api/annotations.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';

/** Whether a BackupJob of this cluster took the Backup. After a rename of its Plan, it also counts as imported. */
export function wasTakenHere(backup: RestorePoint | undefined): boolean {
  return backup?.object.metadata.annotations?.[OWNER_UID_ANNOTATION] !== undefined;
}

/** Whether an import has brought the Backup back after the loss of a cluster or namespace. */
export function isRecovered({ object }: RestorePoint): boolean {
  return object.metadata.annotations?.[RECOVERED_ANNOTATION] !== undefined;
}

/** The time of that import. */
export function recoveredAt({ object }: RestorePoint): Instant | undefined {
  return parseInstant(object.metadata.annotations?.[RECOVERED_ANNOTATION] ?? '');
}
