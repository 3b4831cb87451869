import type { Finding } from '#core/kind/kind.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { ReadyBackup } from './plan-backups.ts';

/** Smaller artifacts are not compared by size, because they consist mostly of headers. */
const MIN_COMPARED_BYTES = 1024;

/**
 * Returns the Backups that are over twice as large as every later one, with a warning for each.
 * @param backups of one application, newest first
 * @param accepted a collapse after a Backup up to this time is intended
 */
export function sizeCollapses(
  backups: readonly ReadyBackup[],
  accepted: Instant | undefined,
): ReadonlyMap<ReadyBackup, Finding> {
  const found = new Map<ReadyBackup, Finding>();
  let largest = 0;
  let hasLater = false;
  for (const backup of backups) {
    const { sizeBytes, takenAt, key, plan } = backup;
    if (sizeBytes === undefined || takenAt <= (accepted ?? 0)) continue;
    if (hasLater && sizeBytes > 2 * largest && sizeBytes >= MIN_COMPARED_BYTES)
      found.set(backup, {
        code: 'BackupShrank',
        severity: 'warning',
        path: ['metadata', 'name'],
        what: `Backup ${key.name} has ${sizeBytes} bytes, and no later one has more than ${largest}`,
        why: 'the application may have lost data, so retention keeps this Backup',
        fix: `restore it, or accept the new size: kubectl annotate plans.backups.cozystack.io ${plan} -n ${key.namespace} --field-manager=flux-client-side-apply --overwrite minutehand.dev/accept-size=${formatInstant(takenAt)}`,
      });
    largest = Math.max(largest, sizeBytes);
    hasLater = true;
  }
  return found;
}
