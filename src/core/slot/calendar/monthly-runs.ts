/**
 * Follows the one run that `B#n` (a business day) or `LW` (the last weekday) has in each month, to find the months
 * that lose or repeat it. Days and minutes are local, and are counted from the epoch.
 */

import type { ExtendedDay } from '#core/slot/extended-days.ts';
import { DAY_MINUTES } from '#core/slot/local-time.ts';
import { countBetween, firstAfter } from '#core/slot/search.ts';
import type { Calendar, Timing } from '#core/slot/timing.ts';
import { firstDayOf, monthOfDay } from '#core/time/civil.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { offsetAt } from '#core/time/zone.ts';
import { withDroppedSlots } from './holidays.ts';
import { type Exclusion, nextInSet } from './minute-set.ts';

const CHECKED_MONTHS = 24;

/** Holidays move a run by at most 14 days, so the runs of two months are further apart than this. */
const NEARBY_SECONDS = 2 * DAY;

type MonthlyKind = Extract<ExtendedDay['kind'], 'business-day' | 'last-workday'>;

/** One `B#n` or `LW` of one line, as a calendar of its own. The line `0 6 B#1,B#3 * *` has two. */
interface MonthlyRun {
  /** Equal in two calendars that have the same line. */
  readonly id: string;
  readonly timing: Timing & { readonly calendar: Calendar };
}

function monthlyRuns({ calendar }: Timing, kind: MonthlyKind): readonly MonthlyRun[] {
  if (calendar === undefined) return [];
  return calendar.lines.flatMap((line) => {
    const days = line.fields.extended?.dates.filter((day) => day.kind === kind) ?? [];
    return days.map((day, index) => {
      const fields = { ...line.fields, days: 0, extended: { dates: [day], weekdays: [] } };
      const alone = { ...line, fields };
      const timing = { ...alone, calendar: { ...calendar, lines: [alone], patterns: [fields] } };
      return { id: `${line.resolved} ${index}`, timing };
    });
  });
}

function localSeconds({ zone }: Timing, at: Instant): number {
  return at + offsetAt(zone, at);
}

function dateText(day: number): string {
  return formatInstant(instant(day * DAY)).slice(0, 10);
}

/**
 * The days on which the run is expected, but has no slot. For example, `LW` loses its run if that day is a holiday.
 */
function lostDays({ timing }: MonthlyRun, now: Instant): readonly number[] {
  const { calendar } = timing;
  const isLimit = ({ kind }: Exclusion): boolean => kind === 'limit';
  const patterns = withDroppedSlots(timing).calendar?.patterns ?? [];
  const expected = { patterns, exclusions: calendar.exclusions.filter(isLimit) };
  const nowMinute = Math.ceil(localSeconds(timing, now) / 60);
  const firstMonth = monthOfDay(Math.floor(nowMinute / DAY_MINUTES));
  const lost: number[] = [];
  for (let month = firstMonth; month < firstMonth + CHECKED_MONTHS; month++) {
    const from = firstDayOf(month) * DAY_MINUTES;
    const minute = nextInSet(expected, Math.max(from, nowMinute), firstDayOf(month + 1) * DAY_MINUTES);
    if (!Number.isFinite(minute)) continue;
    // `minute` is local time, so the slot is searched near it. That search also knows the clock changes.
    const after = instant(minute * 60 - NEARBY_SECONDS);
    const upTo = instant(minute * 60 + NEARBY_SECONDS);
    if (countBetween(timing, after, upTo, 1) === 0) lost.push(Math.floor(minute / DAY_MINUTES));
  }
  return lost;
}

/** The dates in the next 24 months whose run is dropped, other than by a first or last date. */
export function lostDates(timing: Timing, kind: MonthlyKind, now: Instant): readonly string[] {
  const days = monthlyRuns(timing, kind).flatMap((run) => lostDays(run, now));
  return [...new Set(days.map(dateText))].sort();
}

/** This month's run of a business day, which an edit of the holidays moves across the present. */
export interface CrossedRun {
  readonly effect: 'skipped' | 'repeated';
  readonly from: string;
  readonly to: string;
}

/** The first slot of a run in the current month, and its local day. */
function currentSlot({ timing }: MonthlyRun, now: Instant): { slot: Instant; day: number } | undefined {
  const dayOf = (at: Instant): number => Math.floor(localSeconds(timing, at) / DAY);
  const month = monthOfDay(dayOf(now));
  // The search starts a day early, because the local month can begin before the one in UTC.
  let slot = firstAfter(timing, instant((firstDayOf(month) - 1) * DAY));
  while (slot !== undefined && monthOfDay(dayOf(slot)) < month) slot = firstAfter(timing, slot);
  return slot !== undefined && monthOfDay(dayOf(slot)) === month ? { slot, day: dayOf(slot) } : undefined;
}

/**
 * Finds the runs that an edit moves across the present. If it is Tuesday noon, a run that moves from Monday to
 * Wednesday is repeated, and one that moves from Wednesday to Monday is skipped.
 */
export function crossedRuns(old: Timing, fresh: Timing, now: Instant): readonly CrossedRun[] {
  const earlier = new Map(monthlyRuns(old, 'business-day').map((run) => [run.id, currentSlot(run, now)]));
  return monthlyRuns(fresh, 'business-day').flatMap((run): readonly CrossedRun[] => {
    const was = earlier.get(run.id);
    const is = currentSlot(run, now);
    if (was === undefined || is === undefined || was.day === is.day) return [];
    const hadPassed = was.slot <= now;
    const hasPassed = is.slot <= now;
    if (hadPassed === hasPassed) return [];
    return [{ effect: hadPassed ? 'repeated' : 'skipped', from: dateText(was.day), to: dateText(is.day) }];
  });
}
