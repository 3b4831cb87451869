/**
 * Finds the day of a month that `B#n` names. A set of days is a number with day 1 at bit 0. In this file, `firstDay`
 * is the month's first day, counted from the epoch, and `length` is its number of days.
 */

import { weekdayOf } from '#core/time/civil.ts';
import { highestBit, lowestBit } from './bits.ts';

/** `B#n`: the nth Monday to Friday of a month that is no holiday. A negative n counts from the end. */
export interface BusinessDay {
  readonly kind: 'business-day';
  readonly nth: number;
  /** Returns the set of a month's holidays. */
  readonly holidaysIn?: ((firstDay: number, length: number) => number) | undefined;
  /**
   * If holidays would drop the run, it stays on its usual day instead. Real schedules never have this. Checks set it on
   * a copy, to see the slots that are dropped.
   */
  readonly keepsLostRun?: boolean;
}

/** Every month has this many days from Monday to Friday. */
export const MAX_BUSINESS_DAY = 20;

/** Holidays can move a run by this many days. If they would move it further, the month has no run. */
export const MAX_MOVE_DAYS = 14;

/** Monday to Friday of two weeks that begin on a Sunday. */
const TWO_WEEKS = 0b0111110_0111110;

function workdaysOf(firstDay: number, length: number): number {
  // The shift makes the week begin on the month's first weekday. Five such weeks cover any month.
  const firstWeek = (TWO_WEEKS >> weekdayOf(firstDay)) & 0b1111111;
  const fiveWeeks = firstWeek | (firstWeek << 7) | (firstWeek << 14) | (firstWeek << 21) | (firstWeek << 28);
  // The lowest `length` bits.
  const allDaysOfMonth = -1 >>> (32 - length);
  return fiveWeeks & allDaysOfMonth;
}

/**
 * Returns the bit index of the nth of these days, or undefined if there are fewer. A negative n counts from the end.
 */
function nthDay(days: number, nth: number): number | undefined {
  const outermost = nth > 0 ? lowestBit : highestBit;
  // Remove the n - 1 days nearest to that end of the month. The nearest one left is the nth.
  let left = days;
  for (let count = 1; count < Math.abs(nth) && left !== 0; count++) left &= ~(1 << outermost(left));
  return left === 0 ? undefined : outermost(left);
}

/** Returns the set with the one day of the month's run, or 0 if the month loses its run. */
export function businessDayBit(day: BusinessDay, firstDay: number, length: number): number {
  const workdays = workdaysOf(firstDay, length);
  const holidays = day.holidaysIn?.(firstDay, length) ?? 0;
  // The day without holidays. It always exists, because n is at most `MAX_BUSINESS_DAY`.
  const usual = nthDay(workdays, day.nth) ?? 0;
  const moved = nthDay(workdays & ~holidays, day.nth);
  if (moved !== undefined && Math.abs(moved - usual) <= MAX_MOVE_DAYS) return 1 << moved;
  return day.keepsLostRun ? 1 << usual : 0;
}
