/**
 * Labels the Backups that every tick needs, so that a tick finds them without listing all. A Backup is active while it
 * has an unfinished test, check or deletion, and while its Plan's next backup or test depends on it.
 */

import { ACTIVE_LABEL, COPIED_AT_ANNOTATION } from '#backups/api/annotations.ts';
import { isMarkedDeleting } from '#backups/api/backup-status.ts';
import {
  backupsOfPlan,
  isOfSameApplication,
  knownBackupsOf,
  type ReadyBackup,
  readyBackups,
} from '#backups/api/plan-backups.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { FLOOR_SECONDS } from '#backups/data-loss/floors.ts';
import { recordedRestores } from '#backups/restore/past-restores.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { withoutUndo } from '#backups/restore/undo-backup.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { isBeingChecked, storageStateOf } from '#backups/storage/artifact-state.ts';
import type { DriverInput, OrderPlan } from '#core/kind/driver.ts';
import { preconditionOf } from '#core/model/change.ts';
import { listingOf } from '#core/model/observed.ts';
import { isPartialListing } from '#core/model/partial-listing.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { latestOf } from '#core/time/instant.ts';
import type { BackupGroup } from './backup-groups.ts';

/** A tick that lists all Backups needs no labels, and saves their writes. */
export function usesActiveLabel({ observed }: DriverInput): boolean {
  const listing = listingOf(observed, BACKUP);
  return isPartialListing(listing) || (listing.state === 'read' && listing.isNearLimit === true);
}

function isActive({ metadata }: KubeObject): boolean {
  return metadata.labels?.[ACTIVE_LABEL] === 'true';
}

export function hasUnfinishedTask(backup: KubeObject): boolean {
  return (
    isMarkedDeleting(backup) ||
    verificationOf(backup).verifyingSince !== undefined ||
    isBeingChecked(storageStateOf(backup))
  );
}

/**
 * The Backups from which a Plan's next test is scheduled, newest first. The active ones give the same result as all.
 * Another Backup that the tick happened to read would look like the newest.
 */
export function backupsForTests(plan: KubeObject, { referents, now }: DriverInput): readonly ReadyBackup[] {
  const all = backupsOfPlan(plan, referents, now);
  if (all !== undefined) return withoutUndo(all);
  const { namespace = '', name } = plan.metadata;
  const active = knownBackupsOf(referents, namespace, name).filter(isActive);
  const own = active.filter((one) => isOfSameApplication(one, plan));
  return withoutUndo(readyBackups(own, referents, now));
}

/** The newest Backup of a Plan, the one with its latest test, and those whose restores change the floors. */
function latestBackups({ plan, ready, backups }: BackupGroup, input: DriverInput): readonly KubeObject[] {
  if (plan === undefined) return [];
  const active = backups.filter(isActive);
  const candidates = withoutUndo(ready.length > 0 ? ready : readyBackups(active, input.referents, input.now));
  const lastRequest = latestOf(candidates.map(({ verification }) => verification?.requestedAt));
  const tested = candidates.find(
    ({ verification }) => verification && verification.requestedAt === lastRequest,
  );
  // A Backup that was taken after this tick began is not Ready for it yet.
  const future = active.filter((one) => (restorePointOf(one).takenAt ?? 0) > input.now);
  const restored = backups.filter((one) =>
    [...recordedRestores(one), ...recordedRestores(one, COPIED_AT_ANNOTATION)].some(
      ({ startedAt }) => input.now - startedAt < FLOOR_SECONDS,
    ),
  );
  return [...future, ...restored, ...[candidates[0], tested].flatMap((one) => one?.object ?? [])];
}

/**
 * Returns whether each Backup should be active, for those whose label says otherwise.
 * @param working the Backups to which this tick writes
 */
export function labelChanges(
  group: BackupGroup,
  working: ReadonlySet<KubeObject>,
  input: DriverInput,
): readonly (readonly [backup: KubeObject, isWanted: boolean])[] {
  if (!usesActiveLabel(input)) return [];
  const latest = latestBackups(group, input);
  return group.backups.flatMap((backup) => {
    const isWanted = working.has(backup) || latest.includes(backup) || hasUnfinishedTask(backup);
    return isWanted === isActive(backup) ? [] : [[backup, isWanted] as const];
  });
}

/** Writes the label with or before the first step, so that a killed tick leaves no task that later ticks miss. */
export function withActiveLabel(work: OrderPlan, isWanted: boolean): OrderPlan {
  const { object } = work.source;
  const labels = { [ACTIVE_LABEL]: isWanted ? 'true' : null };
  const [first, ...others] = work.steps;
  if (first?.verb === 'delete') return work;
  if (first?.verb === 'annotate')
    return { ...work, steps: [{ ...first, change: { ...first.change, labels } }, ...others] };
  const target = { type: BACKUP, key: keyOf(object), precondition: preconditionOf(object) };
  const change = { verb: 'annotate', reason: 'Recorded', ...target, annotations: {}, labels } as const;
  return { ...work, steps: [{ verb: 'annotate', change, optional: true }, ...work.steps] };
}
