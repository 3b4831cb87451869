import { countDays, nextDay, previousDay } from './days.ts';
import type { CronFields } from './fields.ts';
import { DAY_MINUTES, nextTime, previousTime, timesBefore } from './times.ts';

/* Local times are minutes since 1970-01-01T00:00. This module ignores time zones and DST. */

/** Returns the first matching minute in [from, end), or a value >= `end`. */
export function nextLocalMatch(fields: CronFields, from: number, end: number): number {
  const day = Math.floor(from / DAY_MINUTES);
  const endDay = Math.floor(end / DAY_MINUTES) + 1;
  let next = nextDay(fields, day, endDay);
  if (next === day) {
    const time = nextTime(fields, from - day * DAY_MINUTES);
    if (time < DAY_MINUTES) return day * DAY_MINUTES + time;
    next = nextDay(fields, day + 1, endDay);
  }
  return next * DAY_MINUTES + nextTime(fields, 0);
}

/** Returns the last matching minute in [end, from], or a value < `end`. */
export function previousLocalMatch(fields: CronFields, from: number, end: number): number {
  const day = Math.floor(from / DAY_MINUTES);
  const endDay = Math.floor(end / DAY_MINUTES);
  let previous = previousDay(fields, day, endDay);
  if (previous === day) {
    const time = previousTime(fields, from - day * DAY_MINUTES);
    if (time >= 0) return day * DAY_MINUTES + time;
    previous = previousDay(fields, day - 1, endDay);
  }
  return previous * DAY_MINUTES + previousTime(fields, DAY_MINUTES - 1);
}

/** Counts the matching minutes in [from, end). */
export function countLocalMatches(fields: CronFields, from: number, end: number): number {
  if (end <= from) return 0;
  const firstDay = Math.floor(from / DAY_MINUTES);
  const lastDay = Math.floor(end / DAY_MINUTES);
  const whole = countDays(fields, firstDay, lastDay) * timesBefore(fields, DAY_MINUTES);
  const cut = countDays(fields, firstDay, firstDay + 1) * timesBefore(fields, from - firstDay * DAY_MINUTES);
  const rest = countDays(fields, lastDay, lastDay + 1) * timesBefore(fields, end - lastDay * DAY_MINUTES);
  return whole - cut + rest;
}
