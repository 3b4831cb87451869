import type { AnyEntry } from '#core/forecast/entries.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import type { Diagnosis, RunFacts } from './health.ts';
import type { RunSeries } from './run-series.ts';

const SOON_SECONDS = HOUR;

/**
 * Returns the slot whose run may soon end a first failure. It counts from the last success, because the schedule's next
 * slot moves on as soon as that run starts. A failed backup is always urgent, so it has no such slot.
 */
export function secondSlotOf(
  { reason, lastSuccess }: Diagnosis & RunFacts,
  entry: AnyEntry | undefined,
  series: RunSeries | undefined,
): Instant | undefined {
  if (reason !== 'RunFailed' || entry?.kind.backups !== undefined) return undefined;
  const first = lastSuccess && series?.next(lastSuccess);
  const second = first && series?.next(first);
  return first && second && second - first <= SOON_SECONDS ? second : undefined;
}
