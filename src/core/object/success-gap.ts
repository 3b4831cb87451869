import { parseDuration } from '#core/time/duration.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import type { KubeObject } from './object.ts';

/** The longest time that a schedule may be without a success, for whatever reason. */
export const MAX_SUCCESS_GAP_ANNOTATION = 'minutehand.dev/max-success-gap';

/** In seconds. Undefined if the annotation is missing, invalid or zero. */
export function maxSuccessGapOf({ annotations }: KubeObject['metadata']): number | undefined {
  const text = annotations?.[MAX_SUCCESS_GAP_ANNOTATION];
  return (text !== undefined && parseDuration(text)) || undefined;
}

/** Whether the annotation's time has passed since the last success, or else since the creation. */
export function exceedsSuccessGap(
  metadata: KubeObject['metadata'],
  lastSuccess: Instant | undefined,
  now: Instant,
): boolean {
  const seconds = maxSuccessGapOf(metadata);
  if (seconds === undefined) return false;
  return now - (lastSuccess ?? parseInstant(metadata.creationTimestamp ?? '') ?? now) >= seconds;
}
