import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { JOB_BACKUP_STRATEGY } from '#backups/api/resources.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import type { Referents } from '#core/model/referents.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import { isLost, type StorageCheck } from './artifact-state.ts';
import { artifactStore } from './artifact-uri.ts';

/** Checks are due after 20 hours, which leaves time within a day for retries and hourly sweeps. */
const CHECK_AFTER = 20 * HOUR;
const RETRY_AFTER = HOUR;

/** Backups with the same key are in the same storage and use the same Secrets, so one pod can read them all. */
export function storageKey({ strategy, object, uri }: RestorePoint): string {
  return canonicalJson([strategy.name, artifactStore(uri), memberAt(object.spec, 'driverMetadata') ?? {}]);
}

export function hasCheckTemplate({ strategy }: RestorePoint, referents: Referents): boolean {
  const found = referents.find(JOB_BACKUP_STRATEGY, '', strategy.name);
  return found.state === 'found' && Boolean(memberAt(found.object.spec, 'checkTemplate'));
}

export interface CheckHistory {
  /** The latest time at which the artifact was uploaded or checked. */
  readonly checkedAt: Instant;
  /** The latest check, if it is unfinished or has failed. */
  readonly unsuccessful: StorageCheck | undefined;
}

/** The checks that these Backups record. A check is stored only on the newest and the oldest Backup that it covers. */
export function checksOn(backups: readonly ReadyBackup[]): readonly StorageCheck[] {
  return backups
    .flatMap(({ storageCheck }) => storageCheck ?? [])
    .sort((a, b) => b.requestedAt - a.requestedAt);
}

/**
 * Returns when the Backup was last checked, and any unsuccessful check since.
 * @param checks the checks of the Backups with the same `storageKey`, latest first
 */
export function checkHistory({ takenAt }: ReadyBackup, checks: readonly StorageCheck[]): CheckHistory {
  const own = checks.filter(({ from, to }) => from <= takenAt && takenAt <= to);
  const success = own.find(({ completedAt, message }) => completedAt !== undefined && message === undefined);
  return {
    checkedAt: success?.requestedAt ?? takenAt,
    unsuccessful: own[0]?.requestedAt === success?.requestedAt ? undefined : own[0],
  };
}

/**
 * Whether a storage check is due. A loss that another Job found makes it due at once, as other Backups may be
 * affected.
 */
export function isCheckDue(backup: ReadyBackup, checks: readonly StorageCheck[], now: Instant): boolean {
  const { checkedAt, unsuccessful } = checkHistory(backup, checks);
  if (unsuccessful !== undefined) return now >= (unsuccessful.completedAt ?? Infinity) + RETRY_AFTER;
  return now >= checkedAt + CHECK_AFTER || (isLost(backup) && (backup.observation?.at ?? 0) > checkedAt);
}
