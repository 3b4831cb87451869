import { backupsOfPlan } from '#backups/plan-backups.ts';
import { orphanWarning } from '#backups/retention.ts';
import { sizeCollapses } from '#backups/size-collapse.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { BackupGroup } from '#drivers/job/backup-groups.ts';

/**
 * Warns about Backups that retention keeps until a user acts: those of a deleted Plan, and those before a size
 * collapse.
 */
export function retentionWarnings(
  { backups, plan, isPlanGone, settings }: BackupGroup,
  { referents, now }: DriverInput,
): readonly (readonly [KubeObject, Finding])[] {
  if (plan === undefined) return isPlanGone ? orphanWarning(backups) : [];
  const collapses = sizeCollapses(backupsOfPlan(plan, referents, now) ?? [], settings.acceptSize);
  return [...collapses].map(([{ object }, finding]) => [object, finding]);
}
