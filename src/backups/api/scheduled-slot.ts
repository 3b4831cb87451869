import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { slotFromMinuteName } from '#core/kind/run-fields.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { YEAR } from '#core/time/units.ts';
import { BACKFILL_ANNOTATION } from './annotations.ts';
import { PLAN } from './resources.ts';

/** The slot of a BackupJob that a Plan's scheduler created. Undefined if a user asked for the BackupJob. */
export function scheduledSlotOf(backupJob: KubeObject): Instant | undefined {
  const { name, annotations } = backupJob.metadata;
  const owner = controllerOf(backupJob);
  if (owner?.kind !== PLAN.kind || annotations?.[BACKFILL_ANNOTATION] !== undefined) return undefined;
  return slotFromMinuteName(name, owner.name);
}

/**
 * The slot after which the Backup is named, in minutes since 1970. Only its name survives an import, which may add
 * the start of a uid. A date such as 20261231 would be a slot many years ago.
 */
export function slotOfBackup({ key, takenAt }: RestorePoint): Instant | undefined {
  const minutes = /-(\d{8})(\.[0-9a-f]{8})?$/.exec(key.name)?.[1];
  if (minutes === undefined || takenAt === undefined) return undefined;
  const slot = instant(Number(minutes) * 60);
  return takenAt - slot < 5 * YEAR ? slot : undefined;
}

export function isScheduledBackup(backup: RestorePoint): boolean {
  return slotOfBackup(backup) !== undefined;
}
