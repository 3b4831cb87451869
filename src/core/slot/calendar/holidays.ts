/**
 * Applies a calendar's holidays to the business days (`B#n`) in its lines. A line is one cron expression of the
 * calendar. If Monday 3 May is a holiday, `B#1` moves to Tuesday 4 May.
 */

import type { BusinessDay } from '#core/slot/business-day.ts';
import { countDays, DAY_MINUTES } from '#core/slot/local-time.ts';
import type { Timing } from '#core/slot/timing.ts';
import type { Exclusion } from './minute-set.ts';

/** The fields of a business day that say how holidays affect it. */
type HolidayRules = Pick<BusinessDay, 'holidaysIn' | 'keepsLostRun'>;

/**
 * Days are counted from the epoch. An exclusion is a cron pattern, or a range of local minutes from `from` to `end`.
 */
function coversDay({ from, end, pattern }: Exclusion, day: number): boolean {
  if (pattern !== undefined) return countDays(pattern, day, day + 1) > 0;
  return from <= day * DAY_MINUTES && day * DAY_MINUTES < end;
}

/** The holidays of a month as bits, day 1 at bit 0. `firstDay` is the month's first day, counted from the epoch. */
function holidayBits(holidays: readonly Exclusion[], firstDay: number, length: number): number {
  let bits = 0;
  for (let bit = 0; bit < length; bit++)
    if (holidays.some((holiday) => coversDay(holiday, firstDay + bit))) bits |= 1 << bit;
  return bits;
}

function holidayRulesOf(exclusions: readonly Exclusion[]): HolidayRules {
  // A holiday names whole days. The other exclusions, such as those with a time of day, drop a run without moving it.
  const holidays = exclusions.filter(({ kind }) => kind === 'holiday');
  const bitsByMonth = new Map<number, number>();
  return {
    holidaysIn: (firstDay, length) =>
      bitsByMonth.getOrInsertComputed(firstDay, () => holidayBits(holidays, firstDay, length)),
  };
}

/** Schedules with the same annotation share one list of exclusions, and so the holidays of each month. */
const rulesByExclusions = new WeakMap<readonly Exclusion[], HolidayRules>();

/** `extended.dates` has the special forms in a line's day of month, such as `B#1` or `LW`. */
export function hasBusinessDay({ fields }: Timing): boolean {
  return fields.extended?.dates.some(({ kind }) => kind === 'business-day') === true;
}

/** Schedules share their compiled lines, so this returns a copy. */
function withHolidayRules(line: Timing, rules: HolidayRules): Timing {
  const { extended } = line.fields;
  if (extended === undefined || !hasBusinessDay(line)) return line;
  const dates = extended.dates.map((day) => (day.kind === 'business-day' ? { ...day, ...rules } : day));
  return { ...line, fields: { ...line.fields, extended: { ...extended, dates } } };
}

/** Returns the line with business days that move around the holidays among these exclusions. */
export function withHolidays(line: Timing, exclusions: readonly Exclusion[]): Timing {
  if (exclusions.length === 0 || !hasBusinessDay(line)) return line;
  const rules = rulesByExclusions.getOrInsertComputed(exclusions, () => holidayRulesOf(exclusions));
  return withHolidayRules(line, rules);
}

/** Removes all exclusions from a calendar, and overrides how holidays affect its business days. */
function withoutExclusions(timing: Timing, rules: HolidayRules): Timing {
  if (timing.calendar === undefined) return timing;
  const lines = timing.calendar.lines.map((line) => withHolidayRules(line, rules));
  // The search for slots reads `patterns`, so they must be the fields of the new lines.
  const patterns = lines.map(({ fields }) => fields);
  return { ...timing, calendar: { ...timing.calendar, lines, patterns, exclusions: [] } };
}

/** The timing's slots, and those that its exclusions drop. A run that holidays have moved stays moved. */
export function withDroppedSlots(timing: Timing): Timing {
  return withoutExclusions(timing, { keepsLostRun: true });
}

/** The timing as it would be without the annotation `except`. */
export function withoutExcept(timing: Timing): Timing {
  return withoutExclusions(timing, { holidaysIn: undefined });
}
