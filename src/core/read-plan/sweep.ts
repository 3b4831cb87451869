import { hash32 } from '#core/object/hash.ts';
import type { Instant } from '#core/time/instant.ts';

const MINUTES = 60;

/**
 * Whether this minute's tick reads the namespace's runs even if nothing is due. This happens about hourly.
 * The minute shifts by one each hour, so ticks every two or five minutes also reach every namespace.
 */
export function isSweepDue(namespace: string, now: Instant): boolean {
  const minute = Math.floor(now / 60);
  const own = hash32(namespace) + Math.floor(minute / MINUTES);
  return own % MINUTES === minute % MINUTES;
}
