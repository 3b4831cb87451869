import { MONTH_NAMES, weekdayName } from '#core/time/civil.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import type { CalendarDay } from '#explain/timeline/days.ts';

/** `date` has the form `2026-11-30`. */
export function dayParts({ number }: Pick<CalendarDay, 'number'>) {
  const date = formatInstant(instant(number * DAY)).slice(0, 10);
  return {
    date,
    weekday: weekdayName(number),
    day: Number(date.slice(8)),
    month: MONTH_NAMES[Number(date.slice(5, 7)) - 1] ?? '',
    year: date.slice(0, 4),
  };
}

/** `Mon 30 Nov 2026` */
export function dayText(of: Pick<CalendarDay, 'number'>): string {
  const { weekday, day, month, year } = dayParts(of);
  return `${weekday} ${day} ${month} ${year}`;
}

/** `Mon 30 Nov 2026 to Sun 6 Dec 2026`, or the one day. */
export function dayRangeText(days: readonly Pick<CalendarDay, 'number'>[]): string {
  const first = days[0];
  const last = days.at(-1);
  if (first === undefined || last === undefined) return 'empty window';
  return first === last ? dayText(first) : `${dayText(first)} to ${dayText(last)}`;
}
