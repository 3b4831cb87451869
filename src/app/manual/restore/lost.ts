/** Decides which Plans `restore --lost` leaves alone. */

import { backupsOfPlan, knownBackupsOf } from '#backups/api/plan-backups.ts';
import { applicationIn, isService } from '#backups/api/reference.ts';
import { openRestoresInto } from '#backups/restore/open-restores.ts';
import { pastRestores } from '#backups/restore/past-restores.ts';
import { unresolvedLosses } from '#backups/restore/restore-choice.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { unknownEarlierBackups } from '#backups/storage/earlier-backups.ts';
import { isRecovered } from '#backups/storage/origin.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';

export interface Skip {
  readonly reason: string;
  /** The RestoreJob that is already restoring the lost application. */
  readonly running?: KubeObject;
}

/** A restore of the rebuilt cluster's own Backup leaves the loss open, but the user has chosen that data. */
function hasRestoredOwnBackup(plan: KubeObject, { referents, now }: Omit<DriverInput, 'observed'>): boolean {
  const backups = backupsOfPlan(plan, referents, now) ?? [];
  const own = new Set(backups.filter((one) => !isRecovered(one)).map(({ key }) => key.name));
  return pastRestores(backups, referents).some(({ backup, hasFailed }) => !hasFailed && own.has(backup));
}

/** The input must have all Backups and RestoreJobs of the Plan's namespace. */
export function whyNotLost(plan: KubeObject, input: Omit<DriverInput, 'observed'>): Skip | undefined {
  const { namespace = '', name } = plan.metadata;
  const application = applicationIn(plan);
  if (isService(application))
    return {
      reason: `the database behind Service ${application.name} has probably survived; if it has not, restore plan/${name}`,
    };
  const backups = knownBackupsOf(input.referents, namespace, name);
  // A forgotten import is an error, which the choice of the Backup reports.
  if (unknownEarlierBackups(plan, backups)) return undefined;
  if (backups.length === 0) return { reason: 'it has no Backup; minutehand import backups looks for some' };
  if (!backups.map(restorePointOf).some(isRecovered))
    return {
      reason: `none of its Backups was imported after a rebuild; if it has lost data, restore plan/${name}`,
    };
  const isLost = unresolvedLosses(plan, input).some(
    ({ kind, last }) => kind === 'rebuild' && isRecovered(last),
  );
  if (!isLost) return { reason: 'it was already restored, or its loss was accepted' };
  if (hasRestoredOwnBackup(plan, input))
    return { reason: `it was restored from a Backup of this cluster; to go back, restore plan/${name}` };
  const [running] = objectsIfRead(openRestoresInto(input.referents, namespace, application));
  return running && { reason: `RestoreJob ${running.metadata.name} is already restoring it`, running };
}
