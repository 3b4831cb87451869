import { isJobBackup } from '#backups/api/backup-status.ts';
import { backupsIn, planNameOf, type ReadyBackup, readyBackups } from '#backups/api/plan-backups.ts';
import { type PlanSettings, planSettings } from '#backups/api/plan-settings.ts';
import { BACKUP, PLAN } from '#backups/api/resources.ts';
import { isManaged } from '#backups/driver/finalizers.ts';
import { isTerminating } from '#backups/driver/job/job-state.ts';
import { expiredBackups } from '#backups/retention/verdict.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { listingOf, objectsOf, typeId } from '#core/model/observed.ts';
import { coversSchedule } from '#core/model/partial-listing.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';

/** The Backups of one Plan that this tick may write to. */
export interface BackupGroup {
  readonly backups: readonly KubeObject[];
  /** Newest first. Empty unless all Backups of the Plan were read. */
  readonly ready: readonly ReadyBackup[];
  /** The Backups that retention does not keep, in the order in which to delete them. */
  readonly expired: ReadonlySet<KubeObject>;
  readonly plan: KubeObject | undefined;
  readonly isPlanGone: boolean;
  readonly settings: PlanSettings;
}

/** Yields one Plan at a time, because the parsed Backups of a whole namespace take a lot of memory. */
export function* groupBackups(input: DriverInput): Generator<BackupGroup> {
  if (!isManaged(input)) return;
  const own = objectsOf(input.observed, BACKUP)
    .map(({ object }) => object)
    .filter((one) => isJobBackup(one) && !isTerminating(one));
  const groups = Map.groupBy(own, (one) => `${one.metadata.namespace ?? ''}/${planNameOf(one) ?? ''}`);
  for (const [id, backups] of [...groups].sort(([a], [b]) => compareText(a, b))) {
    const [namespace = '', name = ''] = id.split('/');
    const found = input.referents.find(PLAN, namespace, name);
    // Without the Plan's settings, a test would skip its check and a deletion would ignore a suspension.
    if (name !== '' && found.state === 'unreadable') continue;
    const plan = found.state === 'found' ? found.object : undefined;
    const isPlanGone = name !== '' && found.state === 'missing' && input.observed.has(typeId(PLAN));
    const isComplete =
      backupsIn(input.referents, namespace) !== undefined ||
      coversSchedule(listingOf(input.observed, BACKUP), { namespace, name });
    const ready = isComplete ? readyBackups(backups, input.referents, input.now) : [];
    const expired = new Set(plan ? expiredBackups(plan, input) : []);
    yield { backups, ready, expired, plan, isPlanGone, settings: planSettings(plan, input.settings) };
  }
}
