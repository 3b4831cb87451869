import { isSweepDue } from '#core/read-plan/sweep.ts';
import { type Instant, instant } from '#core/time/instant.ts';

const HOUR = 3600;
const DAY = 24 * HOUR;

/** At least eleven hours ahead, so that it is the first slot of every schedule that a test creates. */
export const SLOT: Instant = instant((Math.floor(Date.now() / 1000 / HOUR) + 12) * HOUR);
/** The time of the tick that starts `SLOT`. */
export const NOW: Instant = instant(SLOT + 10);
/** A daily schedule at the hour of `SLOT`. */
export const DAILY = `0 ${(SLOT % DAY) / HOUR} * * *`;

/**
 * A namespace name that a tick at this time does not sweep. `SLOT` follows the real date, so a test that counts
 * requests in a namespace with a fixed name fails in one hour out of sixty.
 */
export function unsweptNamespace(name: string, now: Instant = NOW): string {
  return isSweepDue(name, now) ? unsweptNamespace(`${name}x`, now) : name;
}

export function daysAfter(time: Instant, days: number): Instant {
  return instant(time + days * DAY);
}
