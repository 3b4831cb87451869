import { truncateWithHash } from '#core/object/label-value.ts';
import type { Instant } from '#core/time/instant.ts';

/** Names a manual run. It never collides with a scheduled run, and two requests in the same second start one run. */
export function manualName(schedule: string, at: Instant, most: number): string {
  const suffix = `-${at}-manual`;
  return truncateWithHash(schedule, most - suffix.length) + suffix;
}
