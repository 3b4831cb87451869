/**
 * Finds the months in which a monthly run is dropped, so that `validate` and `diff` can warn of it. Two forms
 * of the day of month name such a run: `B#n` is the nth business day, and moves around holidays. `LW` is the last day
 * from Monday to Friday, and does not move.
 *
 * A `Timing` is a compiled schedule, and a line is one cron expression of its calendar. An `Instant` is in UTC. Plain
 * numbers for a month, day or minute are in the schedule's time zone, and are counted from 1970.
 */

import type { ExtendedDay } from '#core/slot/extended-days.ts';
import { DAY_MINUTES } from '#core/slot/local-time.ts';
import { countBetween } from '#core/slot/search.ts';
import type { Calendar, Timing } from '#core/slot/timing.ts';
import { firstDayOf, monthOfDay } from '#core/time/civil.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DAY, MINUTE } from '#core/time/units.ts';
import { offsetAt } from '#core/time/zone.ts';
import { withDroppedSlots } from './holidays.ts';
import { nextInSet } from './minute-set.ts';

/** The messages in calendar-findings.ts state this number. */
const CHECKED_MONTHS = 24;

/**
 * How far from its expected time a run is searched. This is more than the offset of any time zone. It cannot reach the
 * run of another month, because holidays move a run by at most 14 days.
 */
const NEARBY_SECONDS = 2 * DAY;

type MonthlyKind = Extract<ExtendedDay['kind'], 'business-day' | 'last-workday'>;

/** One `B#n` or `LW` of one line, as a calendar of its own. The line `0 6 B#1,B#3 * *` has two. */
interface MonthlyRun {
  readonly timing: Timing & { readonly calendar: Calendar };
}

/**
 * Splits a calendar into one calendar for each `B#n` or `LW`, so that the slots of other days cannot hide a lost run.
 */
function monthlyRuns({ calendar }: Timing, kind: MonthlyKind): readonly MonthlyRun[] {
  if (calendar === undefined) return [];
  return calendar.lines.flatMap((line) => {
    // `days` has the plain days of month as bits, and `extended` has the special forms such as `B#1`.
    const monthlyDays = line.fields.extended?.dates.filter((day) => day.kind === kind) ?? [];
    return monthlyDays.map((day) => {
      const fields = { ...line.fields, days: 0, extended: { dates: [day], weekdays: [] } };
      const lineOfDay = { ...line, fields };
      const timing = { ...lineOfDay, calendar: { ...calendar, lines: [lineOfDay], patterns: [fields] } };
      return { timing };
    });
  });
}

function localSeconds({ zone }: Timing, at: Instant): number {
  return at + offsetAt(zone, at);
}

function dateText(day: number): string {
  return formatInstant(instant(day * DAY)).slice(0, 10);
}

/** The minute at which the run is expected in each of the next months, if no holiday or freeze drops it. */
function expectedMinutes({ timing }: MonthlyRun, now: Instant): readonly number[] {
  const patterns = withDroppedSlots(timing).calendar?.patterns ?? [];
  // A limit is the calendar's first or last date. No run is expected beyond it.
  const limits = timing.calendar.exclusions.filter(({ kind }) => kind === 'limit');
  const expected = { patterns, exclusions: limits };
  const nowMinute = Math.ceil(localSeconds(timing, now) / MINUTE);
  const thisMonth = monthOfDay(Math.floor(nowMinute / DAY_MINUTES));
  const minutes: number[] = [];
  for (let month = thisMonth; month < thisMonth + CHECKED_MONTHS; month++) {
    const monthStart = firstDayOf(month) * DAY_MINUTES;
    const monthEnd = firstDayOf(month + 1) * DAY_MINUTES;
    const minute = nextInSet(expected, Math.max(monthStart, nowMinute), monthEnd);
    // The result is infinite if the rest of the month has no match.
    if (Number.isFinite(minute)) minutes.push(minute);
  }
  return minutes;
}

/**
 * Whether the run really has a slot at about this local minute. The search for real slots applies the exclusions and
 * the clock changes, but works in UTC. So the minute is read as UTC, with a margin that covers the difference.
 */
function hasSlotNear({ timing }: MonthlyRun, minute: number): boolean {
  const after = instant(minute * MINUTE - NEARBY_SECONDS);
  const upTo = instant(minute * MINUTE + NEARBY_SECONDS);
  const countLimit = 1;
  return countBetween(timing, after, upTo, countLimit) > 0;
}

/** The days on which the run is expected, but has no slot. */
function lostDays(run: MonthlyRun, now: Instant): readonly number[] {
  const lostMinutes = expectedMinutes(run, now).filter((minute) => !hasSlotNear(run, minute));
  return lostMinutes.map((minute) => Math.floor(minute / DAY_MINUTES));
}

/**
 * The dates in the next 24 months whose run is dropped. For example, if Friday 2027-12-31 is a holiday, `0 6 LW * *`
 * has no run in December, and the result has `2027-12-31`.
 */
export function lostDates(timing: Timing, kind: MonthlyKind, now: Instant): readonly string[] {
  const days = monthlyRuns(timing, kind).flatMap((run) => lostDays(run, now));
  return [...new Set(days.map(dateText))].sort();
}
