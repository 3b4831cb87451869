import { type Instant, instant } from '#core/time/instant.ts';
import { MINUTE } from '#core/time/units.ts';
import { withLatestGap } from './gap.ts';
import type { Period } from './period.ts';

/** A range of minutes, identified by their start times. */
export interface MinuteRange {
  readonly first: Instant;
  readonly last: Instant;
}

/** The gap between this tick and the last completed one. */
export interface Lag {
  /** Undefined in the first tick. */
  readonly lastCompleted?: Instant;
  /** The number of minutes without a completed tick. */
  readonly missedMinutes: number;
  /** Set if `missedMinutes` is above 0. */
  readonly missed?: MinuteRange;
  /** Above 0 if the clock is earlier than `lastCompleted`. */
  readonly secondsBack: number;
  /** The recent long gaps, including one that this tick ends. Oldest first. */
  readonly gaps?: readonly Period[];
}

/**
 * Measures the gap since the last completed tick.
 * @param lastCompleted that tick's time as recorded in the Lease, if any
 */
export function lagOf(lastCompleted: Instant | undefined, now: Instant): Lag {
  if (lastCompleted === undefined) return { missedMinutes: 0, secondsBack: 0 };
  const first = Math.floor(lastCompleted / MINUTE) + 1;
  const last = Math.floor(now / MINUTE) - 1;
  const missedMinutes = Math.max(0, last - first + 1);
  const secondsBack = Math.max(0, lastCompleted - now);
  if (missedMinutes === 0) return { lastCompleted, missedMinutes, secondsBack };
  const missed = { first: instant(first * MINUTE), last: instant(last * MINUTE) };
  return { lastCompleted, missedMinutes, missed, secondsBack };
}

/** @param stored the long gaps that earlier ticks have recorded */
export function withGaps(lag: Lag, stored: readonly Period[], now: Instant): Lag {
  const latest = lag.missed && { from: lag.missed.first, to: instant(lag.missed.last + MINUTE) };
  return { ...lag, gaps: withLatestGap(stored, latest, now) };
}
