/**
 * Finds a loss of data across a rename of a Plan's application. For example, a chart upgrade renames the StatefulSet
 * `db` to `db-postgresql`, which gets a new, empty volume. The new application's Backups are all equally small, so only
 * a comparison with those of `db` shows the loss. The verdicts on the Backups use the result.
 */

import {
  isOfSameApplication,
  knownBackupsOf,
  type ReadyBackup,
  readyBackups,
} from '#backups/api/plan-backups.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { compareRestorePoints } from '#backups/restore/restore-point.ts';
import { isOfSameEngine } from '#backups/restore/same-engine.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { COMPARISONS_ACROSS_RENAMES } from './comparisons.ts';
import { comparedBackups, type DataLoss, type LossContext, lossesBy } from './data-losses.ts';

/**
 * Returns the Plan's earlier Backups of other applications, newest first. The newest alone would not be enough: if
 * `db` became the empty `db-2` and then `db-3`, the loss is between the Backups of `db` and `db-2`.
 * @param backups of one Plan and application, newest first
 */
export function backupsBeforeRename(
  backups: readonly ReadyBackup[],
  { referents, now }: Pick<DriverInput, 'referents' | 'now'>,
): readonly ReadyBackup[] {
  const [newest] = backups;
  if (newest?.plan === undefined) return [];
  // The set is only for speed: most Plans were never renamed, and a lookup is cheaper than comparing applications.
  const own = new Set(backups.map(({ object }) => object));
  const allOfPlan = knownBackupsOf(referents, newest.key.namespace, newest.plan);
  const others = allOfPlan.filter((one) => !own.has(one) && !isOfSameApplication(one, newest.object));
  const ready = readyBackups(others, referents, now);
  return ready.filter((one) => one.takenAt < newest.takenAt && isOfSameEngine(one, newest));
}

/**
 * The Backups that are compared across renames, newest first. `comparedBackups` leaves out those that were taken
 * to undo a restore, and those of another cluster that wrote to the bucket at the same time.
 */
export function seriesAcrossRenames(
  backups: readonly ReadyBackup[],
  beforeRename: readonly ReadyBackup[],
): readonly ReadyBackup[] {
  return comparedBackups([...backups, ...beforeRename].sort(compareRestorePoints));
}

/**
 * Returns the losses of an earlier application's data that affect these Backups.
 * @param backups of one Plan and application, newest first
 */
export function lossesAcrossRenames(
  backups: readonly ReadyBackup[],
  beforeRename: readonly ReadyBackup[],
  context: LossContext,
): readonly DataLoss[] {
  const [newest] = backups;
  if (newest === undefined || beforeRename.length === 0) return [];
  const own = new Set(backups);
  const renamedTo = applicationIn(newest.object);
  const series = seriesAcrossRenames(backups, beforeRename);
  const losses = COMPARISONS_ACROSS_RENAMES.flatMap((comparison) => lossesBy(comparison, series, context));
  // `last` is the last Backup before the loss, and `affected` has the Backups that lack the data.
  const crossesRename = ({ last, affected }: DataLoss): boolean =>
    !own.has(last) && affected.some((one) => own.has(one));
  return losses.filter(crossesRename).map((loss) => ({ ...loss, renamedTo }));
}
