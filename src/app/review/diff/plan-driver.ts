/** Tells `diff` which driver takes a Plan's backups. */

import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';

/** The API group of the driver that takes a Plan's backups. Undefined if its class is unknown. */
export function driverOfPlan(plan: KubeObject, referents: Referents): string | undefined {
  const backupClass = referents.find(BACKUP_CLASS, '', textAt(plan.spec, 'backupClassName') ?? '');
  const resolved = resolveBackupClass(backupClass, applicationIn(plan));
  return resolved.state === 'matched' ? resolved.strategyRef.apiGroup : undefined;
}
