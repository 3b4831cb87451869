/**
 * Losses are found by comparing the Backups that exist, so a deletion changes what later ticks see. This file holds back
 * each Backup whose deletion would invent a loss, make one look worse, or open one again.
 */

import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { type Acceptance, COMPARISONS, type Comparison } from '#backups/data-loss/comparisons.ts';
import {
  comparedBackups,
  type DataLoss,
  hasLapsed,
  type LossContext,
} from '#backups/data-loss/data-losses.ts';

/** The remaining Backups that one comparison applies to, newest first. */
interface Chain {
  readonly comparison: Comparison;
  readonly backups: ReadyBackup[];
}

type Neighbours = Partial<Record<'later' | 'earlier', ReadyBackup | undefined>>;

function neighboursOf(backup: ReadyBackup, backups: readonly ReadyBackup[]): Neighbours {
  const index = backups.lastIndexOf(backup);
  return index < 0 ? {} : { later: backups[index - 1], earlier: backups[index + 1] };
}

function bridgesAFall(backup: ReadyBackup, { comparison, backups }: Chain, accepted: Acceptance): boolean {
  const { later, earlier } = neighboursOf(backup, backups);
  if (later === undefined || earlier === undefined) return false;
  const known = comparison.compare(earlier, backup, accepted);
  const afterwards = comparison.compare(earlier, later, accepted);
  return afterwards.some(
    ({ database, isSevere }) => !known.some((one) => one.database === database && one.isSevere === isSevere),
  );
}

function isStillVisible({ last, affected }: DataLoss, gone: ReadonlySet<ReadyBackup>): boolean {
  return !gone.has(last) && affected.some((one) => !gone.has(one));
}

/** Whether a later Backup can show the end of the loss instead. The 30 days of a halving must not start again. */
function canEnd(loss: DataLoss, later: ReadyBackup | undefined, { now }: LossContext): boolean {
  if (later === undefined || !loss.isRegainedBy?.(later)) return false;
  return loss.isSevere || hasLapsed({ ...loss, recovery: later }, now);
}

/**
 * Returns the candidates that can be deleted, in an order that is safe after each step, because a tick deletes only a few.
 * @param backups of one Plan and application, newest first, as are the candidates
 */
export function safeDeletions(
  candidates: readonly ReadyBackup[],
  backups: readonly ReadyBackup[],
  losses: readonly DataLoss[],
  context: LossContext,
): readonly ReadyBackup[] {
  if (candidates.length === 0) return [];
  const remaining = [...comparedBackups(backups)];
  const chains = COMPARISONS.map((comparison) => ({
    comparison,
    backups: remaining.filter(comparison.appliesTo),
  }));
  const endedBy = Map.groupBy(losses, ({ recovery }) => recovery);
  const gone = new Set<ReadyBackup>();

  function removeIfSafe(backup: ReadyBackup): void {
    const { later } = neighboursOf(backup, remaining);
    const ended = (endedBy.get(backup) ?? []).filter((loss) => isStillVisible(loss, gone));
    if (!ended.every((loss) => canEnd(loss, later, context))) return;
    if (chains.some((chain) => bridgesAFall(backup, chain, context))) return;
    gone.add(backup);
    endedBy.set(later, [...ended, ...(endedBy.get(later) ?? [])]);
    for (const list of [remaining, ...chains.map((chain) => chain.backups)]) {
      const index = list.lastIndexOf(backup);
      if (index >= 0) list.splice(index, 1);
    }
  }

  // A deletion can free an older neighbour, so the pass is repeated until it removes nothing.
  let sizeBefore: number;
  do {
    sizeBefore = gone.size;
    for (const backup of candidates.toReversed()) if (!gone.has(backup)) removeIfSafe(backup);
  } while (gone.size > sizeBefore);
  return [...gone];
}
