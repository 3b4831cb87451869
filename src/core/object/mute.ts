import { formatInstant, type Instant } from '#core/time/instant.ts';
import { parseTime } from '#core/time/written-time.ts';
import type { KubeObject } from './object.ts';

export const MUTE_ANNOTATION = 'minutehand.dev/mute';

/** Returns the time until which the annotation's value mutes a schedule, or undefined if it is invalid. */
export function mutedUntil(value = 'false'): number | undefined {
  if (value === 'true') return Number.POSITIVE_INFINITY;
  return value === 'false' ? Number.NEGATIVE_INFINITY : parseTime(value);
}

/** Such as `muted until 2027-03-01T08:00:00Z`. Undefined unless the schedule is muted now. */
export function muteText(metadata: KubeObject['metadata'] | undefined, now: Instant): string | undefined {
  if (!isMuted(metadata, now)) return undefined;
  const end = muteEnd(metadata);
  return end === undefined ? 'muted without an end' : `muted until ${formatInstant(end)}`;
}

export function muteEnd(metadata: KubeObject['metadata'] | undefined): Instant | undefined {
  return parseTime(metadata?.annotations?.[MUTE_ANNOTATION] ?? '');
}

export function isMuted(metadata: KubeObject['metadata'] | undefined, now: Instant): boolean {
  return now < (mutedUntil(metadata?.annotations?.[MUTE_ANNOTATION]) ?? now);
}
