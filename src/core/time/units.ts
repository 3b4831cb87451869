/** Lengths of time, in seconds. They ignore time zones: a local day on which the clocks change is not one `DAY` long. */

export const MINUTE = 60;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;
export const WEEK = 7 * DAY;
export const YEAR = 365 * DAY;
/** A search that covers this span meets each yearly slot. */
export const LEAP_YEAR = 366 * DAY;

/** The time from one tick to the next. */
export const TICK_SECONDS = 60;
