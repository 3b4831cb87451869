/** Decides which Plans `restore --lost` leaves alone, and at which it stops. */

import { backupsOfPlan, knownBackupsOf } from '#backups/api/plan-backups.ts';
import { applicationIn, isService } from '#backups/api/reference.ts';
import { openRestoresInto } from '#backups/restore/open-restores.ts';
import { firstCompleteRestore, pastRestores } from '#backups/restore/past-restores.ts';
import { type ChoiceFilter, type RestoreChoice, unresolvedLosses } from '#backups/restore/restore-choice.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { backupsOfTwins, newestImport } from '#backups/restore/twin-plans.ts';
import { unknownEarlierBackups } from '#backups/storage/earlier-backups.ts';
import { isRecovered } from '#backups/storage/origin.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { shell } from '#core/text/shell-quote.ts';
import {
  type Doubt,
  importedSinceRestore,
  latestUndoBackup,
  newerImportDoubt,
  otherApplicationDoubt,
  ownBackupDoubt,
  survivalDoubt,
} from './lost-doubts.ts';
import { importOfOtherApplication, isRestoredOrAccepted } from './renamed.ts';

export interface Skip {
  readonly reason: string;
  /** The RestoreJob that is already restoring the lost application. */
  readonly running?: KubeObject;
}

const RESTORED_OR_ACCEPTED: Skip = { reason: 'it was already restored, or its current data was accepted' };

/** A restore of the rebuilt cluster's own Backup leaves the loss open, but the user has chosen that data. */
function hasRestoredOwnBackup(plan: KubeObject, { referents, now }: Omit<DriverInput, 'observed'>): boolean {
  const backups = backupsOfPlan(plan, referents, now) ?? [];
  const own = new Set(backups.filter((one) => !isRecovered(one)).map(({ key }) => key.name));
  return pastRestores(backups, referents).some(({ backup, hasFailed }) => !hasFailed && own.has(backup));
}

/**
 * Returns the Backup of a twin Plan that was restored. A tick records that on this Plan's import too, but not if that
 * was imported later, or if there are too many Backups to list.
 */
function restoredTwinBackup(
  plan: KubeObject,
  { referents, now }: Omit<DriverInput, 'observed'>,
): string | undefined {
  const imported = newestImport(backupsOfPlan(plan, referents, now) ?? []);
  if (imported === undefined) return undefined;
  const restores = backupsOfTwins(imported, referents, now)
    .flatMap((backups) => pastRestores(backups, referents))
    .filter(({ startedAt, isOfOtherData }) => startedAt >= imported.takenAt && !isOfOtherData);
  return firstCompleteRestore(restores, imported.contents?.databases)?.backup;
}

function runningRestore(plan: KubeObject, { referents }: Omit<DriverInput, 'observed'>): Skip | undefined {
  const open = openRestoresInto(referents, plan.metadata.namespace ?? '', applicationIn(plan));
  const [running] = objectsIfRead(open);
  return running && { reason: `RestoreJob ${running.metadata.name} is already restoring it`, running };
}

function whyNotLost(plan: KubeObject, input: Omit<DriverInput, 'observed'>): Skip | undefined {
  const { namespace = '', name } = plan.metadata;
  const application = applicationIn(plan);
  const byName = `run ${shell`minutehand restore plan/${name} -n ${namespace}`}`;
  if (isService(application))
    return {
      reason: `the database behind Service ${application.name} has probably survived; if it has not, ${byName}`,
    };
  const backups = knownBackupsOf(input.referents, namespace, name);
  // A forgotten import is an error, which the choice of the Backup reports.
  if (unknownEarlierBackups(plan, backups)) return undefined;
  if (backups.length === 0) return { reason: 'it has no Backup; minutehand import backups looks for some' };
  if (!backups.map(restorePointOf).some(isRecovered))
    return {
      reason: `none of its Backups was imported after a rebuild; if it has lost data, ${byName}`,
    };
  const isLost = unresolvedLosses(plan, input).some(
    ({ kind, last }) => kind === 'rebuild' && isRecovered(last),
  );
  if (!isLost) return RESTORED_OR_ACCEPTED;
  if (hasRestoredOwnBackup(plan, input))
    return { reason: `it was restored from a Backup of this cluster; to go back, ${byName}` };
  const twinBackup = restoredTwinBackup(plan, input);
  if (twinBackup !== undefined)
    return {
      reason: `it was restored from Backup ${twinBackup} of another Plan; to replace that data, ${byName}`,
    };
  return runningRestore(plan, input);
}

/** Without `skip` or `doubt`, the restore goes on. */
interface LostDecision {
  readonly skip?: Skip | undefined;
  readonly doubt?: Doubt | undefined;
  /** From the undo Backup of an earlier command. It counts only if no new one is taken. */
  readonly earlierDoubt?: Doubt | undefined;
}

/** The input must have all Backups and RestoreJobs of the Plan's namespace. */
export function decideLost(
  plan: KubeObject,
  { backup, candidates = [], isNamed }: Partial<RestoreChoice> & { readonly isNamed?: boolean },
  input: Omit<DriverInput, 'observed'>,
  filter: ChoiceFilter,
): LostDecision {
  const renamed = importOfOtherApplication(plan, input, filter);
  if (renamed !== undefined) {
    const skip = isRestoredOrAccepted(plan, renamed, input)
      ? RESTORED_OR_ACCEPTED
      : runningRestore(plan, input);
    return skip ? { skip } : { doubt: otherApplicationDoubt(plan, renamed) };
  }
  const skip = whyNotLost(plan, input);
  if (skip === undefined) {
    if (backup === undefined) return { doubt: ownBackupDoubt(candidates) };
    // A named Backup is checked only against a new undo Backup.
    if (isNamed) return {};
    return { earlierDoubt: survivalDoubt(backup, latestUndoBackup(plan, input)) };
  }
  const imported = importedSinceRestore(plan, input, filter);
  const [newest] = imported;
  if (newest === undefined) return { skip };
  const running = runningRestore(plan, input);
  if (running) return { skip: running };
  const isAnswered = isNamed && imported.some(({ key }) => key.name === backup?.key.name);
  return isAnswered ? {} : { doubt: newerImportDoubt(newest) };
}
