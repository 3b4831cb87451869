/** The least size of a work volume's claim, for the pods whose request comes from no reliable size. */

import type { Parameters } from '#backups/api/parameters.ts';
import { planNameOf } from '#backups/api/plan-backups.ts';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { capacityOf } from '#backups/database/capacity.ts';
import { bytesAt } from '#backups/database/sizes.ts';
import type { TargetSource } from '#backups/database/target.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { FULL_DISK } from '#kubernetes/pods/disk-advice.ts';
import { UNKNOWN_SIZE } from './work-volume.ts';

function statedCapacity({ capacity }: Parameters): number | undefined {
  return bytesAt(capacity?.replace(/B$/, ''));
}

/** The size of the server's volume, which no dump exceeds. */
export function serverCapacity({ application, parameters, claims = [] }: TargetSource): number | undefined {
  return statedCapacity(parameters) ?? capacityOf(application, claims).data;
}

function hasSize(backup: KubeObject): boolean {
  return restorePointOf(backup).sizeBytes !== undefined;
}

/** Whether a later backup of the Plan has run out of space. Its size would otherwise fail every following one too. */
function isOutgrown(previous: KubeObject, referents: Referents): boolean {
  const { takenAt = 0 } = restorePointOf(previous);
  const runs = referents.known(BACKUP_JOB, previous.metadata.namespace ?? '');
  return runs
    .filter((run) => planNameOf(run) === planNameOf(previous) && (createdAt(run) ?? 0) > takenAt)
    .some(({ status }) => FULL_DISK.test(textMember(status, 'message') ?? ''));
}

/** @param previous the newest Backup of the Plan */
export function floorForBackup(
  target: TargetSource,
  previous: KubeObject | undefined,
  referents: Referents,
): number | undefined {
  if (previous && hasSize(previous) && !isOutgrown(previous, referents)) return undefined;
  return serverCapacity(target) ?? UNKNOWN_SIZE;
}

/** For a restore or a restore test. */
export function floorForDownload(backup: KubeObject): number | undefined {
  return hasSize(backup) ? undefined : UNKNOWN_SIZE;
}
