import type { ExtendedSets } from './extended-days.ts';

/** The values that an expression matches, as bit sets. */
export interface CronFields {
  /** Minutes 0 to 29, minute 0 at bit 0. */
  readonly minutesLow: number;
  /** Minutes 30 to 59, minute 30 at bit 0. */
  readonly minutesHigh: number;
  readonly hours: number;
  /** Day 1 at bit 0. */
  readonly days: number;
  /** January at bit 0. */
  readonly months: number;
  /** Sunday at bit 0. */
  readonly weekdays: number;
  /** Both day fields are restricted, so a day matches if either does. */
  readonly either: boolean;
  /** Nothing restricts the day. */
  readonly everyDay: boolean;
  /** Neither minute nor hour begins with `*`. As in Vixie cron, the safe DST rule applies only to such expressions. */
  readonly fixedTime: boolean;
  /** Minute and hour are single numbers. */
  readonly singleTime: boolean;
  readonly extended: ExtendedSets | undefined;
}

export const ALL_DAYS = 0x7fffffff;
export const ALL_MONTHS = 0xfff;
export const ALL_WEEKDAYS = 0x7f;

/** A placeholder for `@every`, which has no fields. */
export const NO_FIELDS: CronFields = {
  minutesLow: 0,
  minutesHigh: 0,
  hours: 0,
  days: 0,
  months: 0,
  weekdays: 0,
  either: false,
  everyDay: false,
  fixedTime: false,
  singleTime: false,
  extended: undefined,
};
