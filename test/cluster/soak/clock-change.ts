import { IANAZone } from 'luxon';
import { type Instant, instant } from '#core/time/instant.ts';

const HOUR = 3600;
const ZONE = IANAZone.create('Europe/Berlin');

function offsetAt(at: number): number {
  return ZONE.offset(at * 1000);
}

/**
 * Returns a time a few hours before the next European clock change. It is always in the future, so every object is
 * older than every tick.
 */
export function beforeClockChange(now: number): Instant {
  let at = Math.floor(now / HOUR + 12) * HOUR;
  while (offsetAt(at) === offsetAt(at + 6 * HOUR)) at += HOUR;
  return instant(at + 10);
}
