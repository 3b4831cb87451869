import type { Instant } from '#core/time/instant.ts';
import { parseTime } from '#core/time/written-time.ts';
import type { KubeObject } from './object.ts';

export const MUTE_ANNOTATION = 'minutehand.dev/mute';

/** Returns the time until which the annotation's value mutes a schedule, or undefined if it is invalid. */
export function mutedUntil(value = 'false'): number | undefined {
  if (value === 'true') return Number.POSITIVE_INFINITY;
  return value === 'false' ? Number.NEGATIVE_INFINITY : parseTime(value);
}

export function isMuted(metadata: KubeObject['metadata'] | undefined, now: Instant): boolean {
  return now < (mutedUntil(metadata?.annotations?.[MUTE_ANNOTATION]) ?? now);
}
