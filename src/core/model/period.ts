import type { Instant } from '#core/time/instant.ts';

/** From `from` up to, but not including, `to`. */
export interface Period {
  readonly from: Instant;
  readonly to: Instant;
}

export function secondsOf({ from, to }: Period): number {
  return to - from;
}

export function totalSeconds(periods: readonly Period[]): number {
  return periods.reduce((sum, period) => sum + secondsOf(period), 0);
}

/** The length of the overlap, or 0 if there is none. */
export function sharedSeconds(a: Period, b: Period): number {
  return Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from));
}
