/** Finds what a wrong clock has left in a Plan's Backups. */

import {
  STORAGE_CHECK_ANNOTATION,
  VERIFICATION_ANNOTATION,
  VERIFY_REQUEST_ANNOTATION,
} from '#backups/api/annotations.ts';
import { isJobBackup, isMarkedDeleting } from '#backups/api/backup-status.ts';
import { MAX_BACKUP_JOB_NAME } from '#backups/api/name-limits.ts';
import { planNameOf } from '#backups/api/plan-backups.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { isInFuture } from '#core/decide/future-anchor.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { slotFromMinuteName } from '#core/kind/run-fields.ts';
import type { KubeObject } from '#core/object/object.ts';
import { manualName } from '#core/run/manual-name.ts';
import { type Instant, instant, later, latestOf } from '#core/time/instant.ts';

export interface BackupCorrection {
  readonly backup: KubeObject;
  /** Records of tests and checks that would put off the next ones. */
  readonly annotations: readonly string[];
  /** Ticks ignore a Backup with a future date, and a slot fails if its name is taken. Neither can be edited. */
  readonly replacement: { readonly name: string; readonly takenAt: Instant } | undefined;
}

function futureRecords({ verification, verifyingSince, storageCheck }: RestorePoint, now: Instant): string[] {
  const tested = latestOf([verifyingSince, verification?.requestedAt, verification?.completedAt]);
  const checked = later(storageCheck?.requestedAt, storageCheck?.completedAt);
  return [
    ...(isInFuture(tested, now) ? [VERIFY_REQUEST_ANNOTATION, VERIFICATION_ANNOTATION] : []),
    ...(isInFuture(checked, now) ? [STORAGE_CHECK_ANNOTATION] : []),
  ];
}

/** @param backups those of the Plan's namespace */
export function backupCorrections(
  plan: KubeObject,
  backups: readonly KubeObject[],
  now: Instant,
): readonly BackupCorrection[] {
  const { name: planName } = plan.metadata;
  const own = backups.filter((one) => isJobBackup(one) && planNameOf(one) === planName);
  const kept = own.filter((one) => !isMarkedDeleting(one) && one.metadata.deletionTimestamp === undefined);
  const points = kept.map(restorePointOf).sort((a, b) => (a.takenAt ?? 0) - (b.takenAt ?? 0));
  const slotOf = ({ key }: RestorePoint): Instant | undefined => slotFromMinuteName(key.name, planName);
  const misdated = points.filter(({ takenAt }) => isInFuture(takenAt, now));
  const lastCorrect = points.findLast((one) => slotOf(one) !== undefined && !isInFuture(one.takenAt, now));
  const earliest = Math.min(now, lastCorrect?.takenAt ?? createdAt(plan) ?? now);

  /** If the API server's clock was wrong too, the earliest possible time keeps the data from looking too fresh. */
  function realTimeOf(point: RestorePoint): Instant {
    const created = createdAt(point.object);
    return created !== undefined && created <= now
      ? created
      : instant(earliest + 1 + misdated.indexOf(point));
  }

  function replacementOf(point: RestorePoint): BackupCorrection['replacement'] {
    const { takenAt = now } = point;
    const slot = slotOf(point);
    if (!isInFuture(later(takenAt, slot), now)) return undefined;
    // The added second keeps a manual Backup from getting its own name again.
    const name = manualName(planName, slot ?? instant(takenAt + 1), MAX_BACKUP_JOB_NAME);
    return { name, takenAt: isInFuture(takenAt, now) ? realTimeOf(point) : takenAt };
  }

  return points.map((point) => ({
    backup: point.object,
    annotations: futureRecords(point, now),
    replacement: replacementOf(point),
  }));
}
