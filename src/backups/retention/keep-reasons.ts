/** Finds the reasons for which each Backup of one application stays. A Backup without a reason has expired. */

import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { isScheduledBackup } from '#backups/api/scheduled-slot.ts';
import { COMPARISONS } from '#backups/data-loss/comparisons.ts';
import {
  type DataLoss,
  isProtecting,
  type LossContext,
  markersOfOrigin,
} from '#backups/data-loss/data-losses.ts';
import { seriesAcrossRenames } from '#backups/data-loss/earlier-applications.ts';
import { isUndoBackup } from '#backups/restore/undo-backup.ts';
import { isBeingChecked } from '#backups/storage/artifact-state.ts';
import { type GfsRule, keptByGfs } from '#core/run/gfs.ts';
import { WEEK } from '#core/time/units.ts';
import { isPinnedBackup, isUnderRetention, isUsableBackup, replacementsOf } from './protected-backups.ts';
import { safeDeletions } from './thinning.ts';
import { type BackupTrust, type KeepReason, VERDICTS } from './verdict-codes.ts';

export interface KeepContext extends LossContext {
  readonly rule: GfsRule | undefined;
  /** The Plan's Backups of its earlier applications, newest first. */
  readonly beforeRename: readonly ReadyBackup[];
  readonly isPaused: boolean;
  readonly hasScheduledTests: boolean;
  /** The Backups of unfinished orders. Undefined if those could not be read. */
  readonly inUse: ReadonlySet<string> | undefined;
  /** The number of Backups in the namespace that refer to each artifact. */
  readonly uriUses: ReadonlyMap<string | undefined, number> | undefined;
}

/** All groups of Backups in this file are newest first. */
type Backups = readonly ReadyBackup[];
type KeptBackups = readonly [reason: KeepReason, backups: readonly (ReadyBackup | undefined)[]];

/**
 * Returns the groups to which the rule applies separately, so that a worse Backup never displaces a better one. For
 * example, a week of failed restore tests must not expire the last good Backups.
 *
 * Each Backup's group has those that are at least as good: their verdict is no worse, and they are scheduled if it is.
 * A Plan with only good, scheduled Backups has one group.
 */
function retentionGroups(verdicts: ReadonlyMap<ReadyBackup, BackupTrust>): readonly Backups[] {
  const ranked = Array.from(verdicts, ([backup, verdict]) => ({
    backup,
    rank: VERDICTS.indexOf(verdict),
    isScheduled: isScheduledBackup(backup),
  }));
  const levels = new Map(ranked.map((one) => [`${one.rank} ${one.isScheduled}`, one]));
  return Array.from(levels.values(), ({ rank, isScheduled }) =>
    ranked.filter((one) => one.rank >= rank && (one.isScheduled || !isScheduled)).map(({ backup }) => backup),
  );
}

function keptByRule(group: Backups, rule: GfsRule): readonly KeptBackups[] {
  // A tie goes to the lowest ID.
  const items = group.map(({ takenAt }, rank) => ({ id: String(rank).padStart(9, '0'), endedAt: takenAt }));
  return [...keptByGfs(rule, items)].flatMap(([id, buckets]) =>
    buckets.map((bucket): KeptBackups => [bucket === 'annual' ? 'yearly' : bucket, [group[Number(id)]]]),
  );
}

/**
 * A backup of damaged data must not replace the one from before that day's release. So the recent manual Backups
 * expire by the rule's largest count, and not by its periods.
 */
function keptAsManual(group: Backups, rule: GfsRule, { now }: KeepContext): KeptBackups {
  /* v8 ignore next -- a rule leaves out the counts that it lacks */
  const count = Math.max(...Object.values(rule).map((one) => one ?? 0));
  const recent = group.filter((one) => now - one.takenAt < WEEK);
  const manual = recent.filter((one) => !isScheduledBackup(one) && !isUndoBackup(one));
  return ['manual', manual.slice(0, count)];
}

/** The Backup of each recent restore, and those that can undo it. */
function keptForRestores(group: Backups, { restores, now }: KeepContext): KeptBackups {
  const recent = restores.filter(({ startedAt }) => now - startedAt < WEEK);
  const used = recent.map(({ backup }) => group.find(({ key }) => key.name === backup));
  const overwritten = recent.map(({ startedAt }) => group.find(({ takenAt }) => takenAt <= startedAt));
  const undo = group.filter((one) => now - one.takenAt < WEEK && isUndoBackup(one));
  return ['restore', [...used, ...overwritten, ...undo]];
}

/** The newest Backup with each quality that later ones may lack. */
function keptAsNewest(group: Backups, { hasScheduledTests }: KeepContext): readonly KeptBackups[] {
  const passed = group.find(({ verification }) => verification?.result === 'Passed');
  // The next test is scheduled from the latest result.
  const tested = hasScheduledTests ? group.find(({ verification }) => verification) : undefined;
  return [
    ['tested', [passed, tested]],
    // Later Backups with a warning, such as those from a stale standby, may have older or less data.
    // If all have some warning, that still leaves the last one from before a database was damaged.
    [
      'no-warning',
      [group.find(({ warnings }) => !warnings), group.find(({ contents }) => !contents?.missing?.length)],
    ],
    ['comparison', COMPARISONS.map(({ appliesTo }) => group.find(appliesTo))],
  ];
}

/** The newest of these Backups, and the newest without a defect. */
function newestIntact(backups: Backups, verdicts: ReadonlyMap<ReadyBackup, BackupTrust>): KeptBackups[1] {
  const usable = backups.filter(isUsableBackup);
  return [backups[0], usable[0], usable.find((one) => verdicts.get(one) !== 'half-restored')];
}

function keptForLoss(loss: DataLoss, verdicts: ReadonlyMap<ReadyBackup, BackupTrust>): KeptBackups {
  const { kind, last, first, affected, isSevere } = loss;
  const earlier = [...verdicts.keys()].filter((one) => one.takenAt < last.takenAt && !isUndoBackup(one));
  const withData = newestIntact([last, ...earlier], verdicts);
  if (kind === 'rebuild') return ['loss', withData];
  if (!isSevere) return ['dip', [...withData, first]];
  // The newest Backup without the data has what was written since the loss.
  return ['loss', [...withData, first, ...newestIntact(affected, verdicts)]];
}

/** The earlier application keeps the Backup with the data by its own rule, or for its own loss. */
function keptForRename({ first, isSevere }: DataLoss): KeptBackups {
  return [isSevere ? 'loss' : 'dip', [first]];
}

/**
 * Holds back the deletions that would change the comparison with an earlier application. Its last Backup never expires,
 * so data that slowly shrinks from 100 to 45 MB would otherwise look like a loss once the sizes between them are gone.
 */
function safeAcrossRenames(
  expiring: Backups,
  backups: Backups,
  losses: readonly DataLoss[],
  context: KeepContext,
): Backups {
  if (context.beforeRename.length === 0) return expiring;
  const candidates = backups.filter((one) => expiring.includes(one));
  return safeDeletions(
    candidates,
    backups,
    losses,
    context,
    seriesAcrossRenames(backups, context.beforeRename),
  );
}

function isInUse(backup: ReadyBackup, { inUse }: KeepContext): boolean {
  return (
    inUse?.has(backup.key.name) !== false || backup.verifyingSince !== undefined || isBeingChecked(backup)
  );
}

/** A strategy with a fixed key gives several Backups the same artifact. */
function sharingFiles(expiring: Backups, { uriUses }: KeepContext): Backups {
  const byUri = Map.groupBy(expiring, ({ uri }) => uri);
  return expiring.filter(({ uri }) => uri !== undefined && byUri.get(uri)?.length !== uriUses?.get(uri));
}

export interface RetentionResult {
  readonly reasons: ReadonlyMap<ReadyBackup, ReadonlySet<KeepReason>>;
  /** The Backups without a reason, in the order in which to delete them. */
  readonly expired: Backups;
}

/**
 * @param verdicts newest first
 * @param renameLosses those of an earlier application's data. They can only add to the Backups that stay.
 */
export function reasonsToKeep(
  verdicts: ReadonlyMap<ReadyBackup, BackupTrust>,
  losses: readonly DataLoss[],
  renameLosses: readonly DataLoss[],
  context: KeepContext,
): RetentionResult {
  const { rule, now } = context;
  const backups = [...verdicts.keys()];
  const reasons = new Map<ReadyBackup, Set<KeepReason>>();
  const hasNoReason = (backup: ReadyBackup | undefined): boolean =>
    backup !== undefined && !reasons.has(backup);
  function keep(...[reason, kept]: KeptBackups): void {
    for (const one of kept) if (one) reasons.set(one, new Set(reasons.get(one)).add(reason));
  }
  /** Gives a reason only to Backups that have none, because it would say nothing new about the others. */
  function keepOthers(...[reason, kept]: KeptBackups): void {
    keep(reason, kept.filter(hasNoReason));
  }

  const pinned = backups.filter(({ object }) => isPinnedBackup(object));
  const imported = backups.filter((one) => one.imported);
  keep('pinned', pinned);
  keep('imported', imported);
  if (rule === undefined) {
    keepOthers('no-rule', backups);
    return { reasons, expired: [] };
  }

  const groups = retentionGroups(new Map([...verdicts].filter(([one]) => isUnderRetention(one))));
  const selections = [
    ...groups.flatMap((group) => keptByRule(group, rule)),
    ...groups.map((group) => keptAsManual(group, rule, context)),
    ...groups.map((group) => keptForRestores(group, context)),
    ...losses.filter((loss) => isProtecting(loss, now)).map((loss) => keptForLoss(loss, verdicts)),
  ];
  for (const selection of selections) keep(...selection);
  for (const selection of groups.flatMap((group) => keptAsNewest(group, context))) keepOthers(...selection);
  keepOthers('comparison', markersOfOrigin(backups, context));
  const busy = backups.filter((one) => isInUse(one, context));
  keepOthers('in-use', busy);

  const staying = backups.filter((one) => reasons.has(one));
  const defective = backups.filter((one) => hasNoReason(one) && !isUsableBackup(one));
  const irreplaceable = defective.filter((one) => replacementsOf(one, staying).length === 0);
  keep('no-replacement', irreplaceable);

  const safe = safeDeletions(backups.filter(hasNoReason), backups, losses, context);
  for (const loss of renameLosses) if (loss.isOpen) keep(...keptForRename(loss));
  const expiring = new Set(
    safeAcrossRenames(safe.filter(hasNoReason), backups, [...losses, ...renameLosses], context),
  );
  const heldBack = backups.filter((one) => !expiring.has(one));
  keepOthers('comparison', heldBack);
  keep('shared-files', sharingFiles([...expiring], context));
  if (context.isPaused) keepOthers('paused', backups);
  return { reasons, expired: [...expiring].filter(hasNoReason) };
}
