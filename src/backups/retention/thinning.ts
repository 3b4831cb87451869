/**
 * Each tick finds data losses by comparing each Backup with the next one, so a deletion changes what later ticks find.
 * This file keeps an expired Backup if its deletion would show a loss that never happened, or prolong one that has ended.
 */

import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import {
  type Acceptance,
  COMPARISONS,
  COMPARISONS_ACROSS_RENAMES,
  type Comparison,
  type Shortfall,
} from '#backups/data-loss/comparisons.ts';
import {
  comparedBackups,
  type DataLoss,
  hasLapsed,
  type LossContext,
} from '#backups/data-loss/data-losses.ts';

/** The Backups that one comparison applies to, such as those with a known size. */
interface ComparedSeries {
  readonly comparison: Comparison;
  readonly backups: ReadyBackup[];
}

/** The history as a tick would see it after the deletions so far. Its lists of Backups are newest first. */
interface History {
  readonly remaining: ReadyBackup[];
  readonly series: readonly ComparedSeries[];
  /** Each loss, under the first remaining Backup that has the data again. */
  readonly lossesByRecovery: Map<ReadyBackup | undefined, readonly DataLoss[]>;
  /** In the order of deletion. */
  readonly deleted: Set<ReadyBackup>;
}

interface Neighbours {
  readonly later?: ReadyBackup | undefined;
  readonly earlier?: ReadyBackup | undefined;
}

function seriesOf(
  comparisons: readonly Comparison[],
  backups: readonly ReadyBackup[],
): readonly ComparedSeries[] {
  return comparisons.map((comparison) => ({ comparison, backups: backups.filter(comparison.appliesTo) }));
}

function historyOf(
  backups: readonly ReadyBackup[],
  losses: readonly DataLoss[],
  acrossRenames: readonly ReadyBackup[],
): History {
  const remaining = [...comparedBackups(backups)];
  const series = [
    ...seriesOf(COMPARISONS, remaining),
    ...seriesOf(COMPARISONS_ACROSS_RENAMES, acrossRenames),
  ];
  const lossesByRecovery = Map.groupBy(losses, ({ recovery }) => recovery);
  return { remaining, series, lossesByRecovery, deleted: new Set() };
}

function neighboursOf(backup: ReadyBackup, backups: readonly ReadyBackup[]): Neighbours {
  const index = backups.lastIndexOf(backup);
  if (index < 0) return {};
  return { later: backups[index - 1], earlier: backups[index + 1] };
}

/**
 * With sizes of 100, 70 and 45 MB, no step halves. Without the middle Backup, 100 to 45 looks like a loss.
 * With 100, 40 and 9 MB, the deletion would likewise turn a halving into a severe loss.
 */
function deletionWouldShowFalseLoss(
  backup: ReadyBackup,
  { comparison, backups }: ComparedSeries,
  accepted: Acceptance,
): boolean {
  const { later, earlier } = neighboursOf(backup, backups);
  if (later === undefined || earlier === undefined) return false;
  const shownBefore = comparison.compare(earlier, backup, accepted);
  const shownAfter = comparison.compare(earlier, later, accepted);
  return shownAfter.some((after) => !shownBefore.some((before) => isSameShortfall(before, after)));
}

function isSameShortfall(a: Shortfall, b: Shortfall): boolean {
  return a.database === b.database && a.isSevere === b.isSevere;
}

/** A tick finds a loss only while the last Backup with the data remains, and at least one without it. */
function isStillVisible({ last, affected }: DataLoss, { deleted }: History): boolean {
  return !deleted.has(last) && affected.some((one) => !deleted.has(one));
}

/** Returns the visible losses after which this Backup is the first to have the data again. */
function lossesEndedBy(backup: ReadyBackup, history: History): readonly DataLoss[] {
  const losses = history.lossesByRecovery.get(backup) ?? [];
  return losses.filter((loss) => isStillVisible(loss, history));
}

/** Whether the next Backup can show that the loss has ended, in place of the one that shows it now. */
function canReplaceRecovery(loss: DataLoss, next: ReadyBackup | undefined, { now }: LossContext): boolean {
  if (next === undefined || !loss.isRegainedBy?.(next)) return false;
  // A severe loss never lapses, so the time of its recovery does not matter.
  if (loss.isSevere) return true;
  // The Backups around a halving stay for 30 days after its recovery. A later recovery would extend that time,
  // unless its own 30 days are over too.
  return hasLapsed({ ...loss, recovery: next }, now);
}

function isSafeToDelete(backup: ReadyBackup, history: History, context: LossContext): boolean {
  const { later } = neighboursOf(backup, history.remaining);
  const endedLosses = lossesEndedBy(backup, history);
  if (!endedLosses.every((loss) => canReplaceRecovery(loss, later, context))) return false;
  return !history.series.some((series) => deletionWouldShowFalseLoss(backup, series, context));
}

function removeFrom(backups: ReadyBackup[], backup: ReadyBackup): void {
  const index = backups.lastIndexOf(backup);
  if (index >= 0) backups.splice(index, 1);
}

function recordDeletion(backup: ReadyBackup, history: History): void {
  // The next Backup now ends the losses that this one has ended.
  const { later } = neighboursOf(backup, history.remaining);
  const endedLosses = lossesEndedBy(backup, history);
  const endedByLater = history.lossesByRecovery.get(later) ?? [];
  history.lossesByRecovery.set(later, [...endedLosses, ...endedByLater]);

  history.deleted.add(backup);
  removeFrom(history.remaining, backup);
  for (const { backups } of history.series) removeFrom(backups, backup);
}

/**
 * Returns the candidates that can be deleted. A tick deletes only the first few, so the order is safe after each step.
 * @param candidates the Backups that have no other reason to stay, newest first
 * @param backups all Backups of one Plan and application, newest first
 * @param acrossRenames a further series that is compared, newest first
 */
export function safeDeletions(
  candidates: readonly ReadyBackup[],
  backups: readonly ReadyBackup[],
  losses: readonly DataLoss[],
  context: LossContext,
  acrossRenames: readonly ReadyBackup[] = [],
): readonly ReadyBackup[] {
  if (candidates.length === 0) return [];
  const history = historyOf(backups, losses, acrossRenames);
  const oldestFirst = candidates.toReversed();

  // A deletion can make that of an older neighbour safe, so the pass is repeated until it deletes nothing.
  let deletedBefore: number;
  do {
    deletedBefore = history.deleted.size;
    for (const backup of oldestFirst) {
      if (history.deleted.has(backup)) continue;
      if (isSafeToDelete(backup, history, context)) recordDeletion(backup, history);
    }
  } while (history.deleted.size > deletedBefore);
  return [...history.deleted];
}
