import { type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { offsetAt, transitionsBetween, type Zone } from '#core/time/zone.ts';

/** A local calendar day, clipped to a window. */
export interface CalendarDay {
  /** Days since 1970-01-01 on the local calendar. */
  readonly number: number;
  readonly from: Instant;
  /** The exclusive end. */
  readonly end: Instant;
}

/** Seconds since local midnight on the clock of the zone. */
export function secondOfDay(zone: Zone, at: Instant): number {
  const local = at + offsetAt(zone, at);
  return local - Math.floor(local / DAY) * DAY;
}

function dayNumber(zone: Zone, at: Instant): number {
  return Math.floor((at + offsetAt(zone, at)) / DAY);
}

/** Returns local midnight, or the end of the gap if a clock change skips midnight. */
function beginningOf(zone: Zone, day: number): Instant {
  const nominal = day * DAY;
  const from = instant(nominal - 2 * DAY);
  const changes = transitionsBetween(zone, from, instant(nominal + 2 * DAY));
  const segments = [
    { start: from, offset: offsetAt(zone, from) },
    ...changes.map(({ at, after }) => ({ start: at, offset: after })),
  ];
  for (const [index, { start, offset }] of segments.entries()) {
    const at = instant(Math.max(start, nominal - offset));
    const next = segments[index + 1];
    if (next === undefined || at < next.start) return at;
  }
  return instant(nominal);
}

export function startOfDay(zone: Zone, at: Instant): Instant {
  return beginningOf(zone, dayNumber(zone, at));
}

/** Returns the days in [from, end), clipped to it. Days that the zone skips are omitted. */
export function daysOf(zone: Zone, from: Instant, end: Instant): readonly CalendarDay[] {
  const days: CalendarDay[] = [];
  for (let at = from, number = dayNumber(zone, from); at < end; number += 1) {
    const next = beginningOf(zone, number + 1);
    const until = next < end ? next : end;
    if (until > at) {
      days.push({ number, from: at, end: until });
      at = until;
    }
  }
  return days;
}
