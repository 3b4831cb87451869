/** Finds the slot that a chat's alert waits for after one failed run, because the next run may succeed soon. */

import type { AnyEntry } from '#core/forecast/entries.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import type { Diagnosis, RunFacts } from './health.ts';
import type { RunSeries } from './run-series.ts';

const SOON_SECONDS = HOUR;

/**
 * Returns the second slot after the last success, if it follows the failed one within an hour. If a job succeeds at
 * 10:00 and fails at 10:30, that is 11:00. It counts from the last success, because the schedule's next slot moves on
 * to 11:30 as soon as that run starts. A failed backup is always urgent, so it has no such slot.
 */
export function secondSlotOf(
  { reason, lastSuccess }: Diagnosis & RunFacts,
  entry: AnyEntry | undefined,
  series: RunSeries | undefined,
): Instant | undefined {
  const isBackup = entry?.kind.backups !== undefined;
  if (reason !== 'RunFailed' || isBackup) return undefined;
  // `next` returns the first slot after a time.
  const failedSlot = lastSuccess && series?.next(lastSuccess);
  const secondSlot = failedSlot && series?.next(failedSlot);
  if (!failedSlot || !secondSlot) return undefined;
  return secondSlot - failedSlot <= SOON_SECONDS ? secondSlot : undefined;
}
