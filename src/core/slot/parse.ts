import { skipBlanks, skipWord } from './blanks.ts';
import { canOccurIn, type ExtendedDay, type ExtendedSets } from './extended-days.ts';
import {
  DAYS,
  type FieldSpec,
  fieldBits,
  HOURS,
  INVALID_FIELD,
  MINUTES_HIGH,
  MINUTES_LOW,
  MONTHS,
  numberAt,
  STAR_BIT,
} from './field.ts';
import { ALL_DAYS, ALL_MONTHS, ALL_WEEKDAYS, type CronFields } from './fields.ts';

/**
 * Parses five fields.
 * @param extended the elements already extracted from the day fields
 * @returns undefined if the expression is invalid
 */
export function parseFields(
  text: string,
  weekdaySpec: FieldSpec,
  extended?: ExtendedSets,
  bothDays = false,
): CronFields | undefined {
  const minuteAt = skipBlanks(text, 0);
  const minuteEnd = skipWord(text, minuteAt);
  const hourAt = skipBlanks(text, minuteEnd);
  const hourEnd = skipWord(text, hourAt);
  const dayAt = skipBlanks(text, hourEnd);
  const dayEnd = skipWord(text, dayAt);
  const monthAt = skipBlanks(text, dayEnd);
  const monthEnd = skipWord(text, monthAt);
  const weekdayAt = skipBlanks(text, monthEnd);
  const weekdayEnd = skipWord(text, weekdayAt);
  if (weekdayAt === weekdayEnd || skipBlanks(text, weekdayEnd) < text.length) return undefined;

  const minutesLow = fieldBits(text, minuteAt, minuteEnd, MINUTES_LOW);
  const minutesHigh = fieldBits(text, minuteAt, minuteEnd, MINUTES_HIGH);
  const hours = fieldBits(text, hourAt, hourEnd, HOURS);
  const days = fieldBits(text, dayAt, dayEnd, DAYS);
  const months = fieldBits(text, monthAt, monthEnd, MONTHS);
  const weekdays = fieldBits(text, weekdayAt, weekdayEnd, weekdaySpec);
  if (minutesLow === INVALID_FIELD || hours === INVALID_FIELD || days === INVALID_FIELD) return undefined;
  if (months === INVALID_FIELD || weekdays === INVALID_FIELD) return undefined;
  // STAR is the sign bit. If neither day field has it, a day matches when either field does.
  const either = !bothDays && days >= 0 && weekdays >= 0;
  return {
    minutesLow: minutesLow & ~STAR_BIT,
    minutesHigh: minutesHigh & ~STAR_BIT,
    hours: hours & ~STAR_BIT,
    days: days & ~STAR_BIT,
    months: months & ~STAR_BIT,
    weekdays: weekdays & ~STAR_BIT,
    either,
    everyDay: isEveryDay(days & ~STAR_BIT, months & ~STAR_BIT, weekdays & ~STAR_BIT, either),
    fixedTime: !isWildcardAt(text, minuteAt) && !isWildcardAt(text, hourAt),
    singleTime: numberAt(text, minuteAt, minuteEnd) >= 0 && numberAt(text, hourAt, hourEnd) >= 0,
    extended,
  };
}

/** Kubernetes reads `?` as `*`. */
function isWildcardAt(text: string, at: number): boolean {
  return text[at] === '*' || text[at] === '?';
}

function isEveryDay(days: number, months: number, weekdays: number, either: boolean): boolean {
  if (months !== ALL_MONTHS) return false;
  const dates = days === ALL_DAYS;
  const week = weekdays === ALL_WEEKDAYS;
  return either ? dates || week : dates && week;
}

/** The maximum number of days in each month. */
const MONTH_LENGTHS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31] as const;

/** Whether no instant can match, whatever the year: an empty field, or a date that no chosen month has. */
export function neverMatches(fields: CronFields): boolean {
  if ((fields.minutesLow | fields.minutesHigh) === 0 || fields.hours === 0 || fields.months === 0)
    return true;
  if (fields.everyDay) return false;
  const { extended, either } = fields;
  const canOccur = (day: ExtendedDay): boolean => canOccurIn(day, fields.months);
  const week = fields.weekdays !== 0 || extended?.weekdays.some(canOccur);
  if (either && week) return false;
  const dates = hasDate(fields) || extended?.dates.some(canOccur);
  return either ? !dates : !(dates && week);
}

function hasDate(fields: CronFields): boolean {
  return MONTH_LENGTHS.some(
    (length, month) =>
      ((fields.months >> month) & 1) === 1 && (fields.days & (ALL_DAYS >>> (31 - length))) !== 0,
  );
}
