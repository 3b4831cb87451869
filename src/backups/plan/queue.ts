/** Describes the Job driver's queue to the simulation. */

import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { LIMIT_SETTING } from '#backups/api/queue-mark.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { BACKUP_CLASS, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { scheduledSlotOf } from '#backups/api/scheduled-slot.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { textMember } from '#core/object/value-at.ts';
import type { RunQueue } from '#core/run/lifecycle.ts';

/** A class that is not in the manifests is assumed to use the Job driver. */
function hasOtherDriver(run: KubeObject, referents: Referents): boolean {
  const backupClass = referents.find(BACKUP_CLASS, '', textMember(run.spec, 'backupClassName') ?? '');
  const resolved = resolveBackupClass(backupClass, applicationIn(run));
  return 'strategyRef' in resolved && resolved.strategyRef.apiGroup !== JOB_DRIVER_GROUP;
}

export const BACKUP_QUEUE: RunQueue = {
  poolOf: (run, referents, { maxRunningBackups: limit }) => {
    if (limit === undefined || hasOtherDriver(run, referents)) return undefined;
    const key = { group: JOB_DRIVER_GROUP, kind: 'Queue', namespace: '', name: 'backups' };
    return { key, setting: LIMIT_SETTING, limit };
  },
  parked: (run) => ({ ...run, status: { phase: 'Pending' } }),
  startedAt: (run) => timeOf(readTime(run.status, 'startedAt')),
  collapsibleSlot: scheduledSlotOf,
};
