/**
 * Losses are found by comparing the Backups that exist, so a deletion changes what later ticks see. This file holds back
 * each Backup whose deletion would invent a loss, make one look worse, or open one again.
 */

import { type Acceptance, COMPARISONS, type Comparison } from './comparisons.ts';
import { comparedBackups, type DataLoss } from './data-losses.ts';
import type { ReadyBackup } from './plan-backups.ts';

/** The remaining Backups that one comparison applies to, newest first. */
interface Chain {
  readonly comparison: Comparison;
  readonly backups: ReadyBackup[];
}

function bridgesAFall(backup: ReadyBackup, { comparison, backups }: Chain, accepted: Acceptance): boolean {
  const index = backups.lastIndexOf(backup);
  const [later, earlier] = [backups[index - 1], backups[index + 1]];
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

/**
 * Returns the candidates that can be deleted, in an order that is safe after each step, because a tick deletes only a few.
 * @param backups of one Plan and application, newest first, as are the candidates
 */
export function safeDeletions(
  candidates: readonly ReadyBackup[],
  backups: readonly ReadyBackup[],
  losses: readonly DataLoss[],
  accepted: Acceptance,
): readonly ReadyBackup[] {
  if (candidates.length === 0) return [];
  const compared = comparedBackups(backups);
  const chains = COMPARISONS.map((comparison) => ({
    comparison,
    backups: compared.filter(comparison.appliesTo),
  }));
  const endedBy = Map.groupBy(losses, ({ recovery }) => recovery);
  const gone = new Set<ReadyBackup>();

  function isNeeded(backup: ReadyBackup): boolean {
    if (endedBy.get(backup)?.some((loss) => isStillVisible(loss, gone))) return true;
    return chains.some((chain) => bridgesAFall(backup, chain, accepted));
  }

  function remove(backup: ReadyBackup): void {
    gone.add(backup);
    for (const chain of chains) {
      const index = chain.backups.lastIndexOf(backup);
      if (index >= 0) chain.backups.splice(index, 1);
    }
  }

  // A deletion can free an older neighbour, so the pass is repeated until it removes nothing.
  let sizeBefore: number;
  do {
    sizeBefore = gone.size;
    for (const backup of candidates.toReversed()) if (!gone.has(backup) && !isNeeded(backup)) remove(backup);
  } while (gone.size > sizeBefore);
  return [...gone];
}
