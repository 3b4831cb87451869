/**
 * Writes the advice in the syntax error for a cron expression that does not have five fields. Such an expression
 * usually comes from another scheduler:
 * - AWS: five fields and a year, as in `0 3 ? * 2 *`. Sunday is 1.
 * - Quartz: seconds, five fields and an optional year, as in `0 0 3 ? * 2`. Sunday is 1.
 * - Spring: seconds and five fields, as in `0 0 3 * * 1`. Monday is 1, as in cron.
 *
 * An advised expression is valid, and has the same times as the original, unless the advice states the difference.
 */

import { CRON_ANNOTATION, EXCEPT_ANNOTATION } from '#core/object/annotations.ts';
import { plural } from '#core/text/plural.ts';
import { splitWords } from './blanks.ts';
import { CALENDAR_DIALECT, type Dialect } from './dialect.ts';
import { convertWeekdays, type Numbering } from './foreign-weekdays.ts';

type Fields = readonly string[];

/**
 * The place where the expression is written: its cron dialect, and a test for whether fields are valid in a dialect.
 */
interface Target {
  readonly dialect: Dialect;
  readonly accepts: (fields: Fields, dialect: Dialect) => boolean;
}

const FIVE_FIELDS = 'use exactly five fields';
const BY_HAND = 'write the five fields from the minute to the day of week, and name the weekdays';
/** Continues "if the first field means seconds, ", for an expression that restricts both day fields. */
const ONE_DAY_FIELD =
  'remove it, and note that a day here matches if either day field does, while Spring needs both';
const NO_SECONDS = 'a schedule has at most one slot in a minute, so repeat the work in the container';

/**
 * Advises the fields, as in "use `0 3 * * *`". Returns undefined unless they are valid in the target or in a calendar.
 */
function adviceToUse(fields: Fields | undefined, { dialect, accepts }: Target): string | undefined {
  if (fields === undefined) return undefined;
  const advice = `use \`${fields.join(' ')}\``;
  if (accepts(fields, dialect)) return advice;
  if (!accepts(fields, CALENDAR_DIALECT)) return undefined;
  return `${advice} in the annotation ${CRON_ANNOTATION} of a Plan or a handed-over CronJob`;
}

/** Converts five fields. Returns undefined if they are invalid, or if schedulers read them in several ways. */
function convert(fields: Fields, numbering: Numbering): Fields | undefined {
  // `?` becomes `*`, and a step without a start, such as `/5`, becomes `*/5`.
  const plain = fields.map((field) => (field === '?' ? '*' : field.toUpperCase().replace(/^\//, '*/')));
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = plain;
  // Quartz ignores a step after a name.
  if (numbering === 'quartz' && /[A-Z]\//.test(`${month} ${weekday}`)) return undefined;
  const weekdays = convertWeekdays(weekday, numbering);
  return weekdays === undefined ? undefined : [minute, hour, day, month, weekdays];
}

/** Adds what dropping the seconds changes. If they are not one number, as in `0,30`, no five fields are equivalent. */
function withSecondsNote(advice: string, seconds: string): string {
  if (!/^[0-5]?\d$/.test(seconds)) return NO_SECONDS;
  return Number(seconds) === 0
    ? advice
    : `${advice}; runs then start ${plural(Number(seconds), 'second')} earlier`;
}

function withYearNote(advice: string, year: string): string {
  return year === '*'
    ? advice
    : `${advice}, and exclude the other years in the annotation ${EXCEPT_ANNOTATION}`;
}

function awsFix(fields: Fields, target: Target): string {
  const advice = adviceToUse(convert(fields.slice(0, 5), 'quartz'), target) ?? BY_HAND;
  return `this is the syntax of AWS, which adds a year and counts Sunday as 1; ${withYearNote(advice, fields[5] ?? '*')}`;
}

/** Six fields with a `?` may also come from Spring, so the advice gives both readings if they differ. */
function quartzFix([seconds = '', ...rest]: Fields, target: Target): string {
  const five = rest.slice(0, 5);
  const year = rest[5];
  const quartz = adviceToUse(convert(five, 'quartz'), target);
  const spring = year === undefined ? adviceToUse(convert(five, 'spring'), target) : undefined;
  if (spring !== undefined && spring === quartz)
    return `there is no field for seconds; ${withSecondsNote(spring, seconds)}`;
  const ifSpring = spring === undefined ? '' : `; if it comes from Spring, ${spring}`;
  const advice = `${quartz ?? BY_HAND}${ifSpring}`;
  const adviceWithNotes = withSecondsNote(withYearNote(advice, year ?? '*'), seconds);
  return `this is the syntax of Quartz, which adds seconds and counts Sunday as 1; ${adviceWithNotes}`;
}

/**
 * Six fields without a `?` come from an unknown scheduler: either the first is the seconds, or the last is extra. Such
 * schedulers count weekdays like cron. But they differ in where a step of weekdays begins, and in how two day fields
 * combine, so these cases are not converted.
 */
function sixFieldsFix(fields: Fields, target: Target): string {
  const [seconds = '', ...rest] = fields;
  const [, , day, , weekday = ''] = rest;
  const hasBothDays = day !== '*' && weekday !== '*';
  const isAmbiguous = hasBothDays || weekday.includes('/');
  const adviceWithoutFirst = isAmbiguous ? undefined : adviceToUse(convert(rest, 'spring'), target);
  // A leading 0 before five valid fields is taken for the seconds, so only that reading is given.
  if (seconds === '0' && adviceWithoutFirst !== undefined)
    return `there is no field for seconds; ${adviceWithoutFirst}`;
  const adviceWithoutLast = adviceToUse(fields.slice(0, 5), target);
  const fallback = hasBothDays ? ONE_DAY_FIELD : BY_HAND;
  const ifSeconds = `if the first field means seconds, ${withSecondsNote(adviceWithoutFirst ?? fallback, seconds)}`;
  return adviceWithoutLast === undefined
    ? ifSeconds
    : `${ifSeconds}; if the last field is extra, ${adviceWithoutLast}`;
}

/** For `0 3, 15 * * *`, in which the space splits a list into two fields. */
function spacedListFix(joined: Fields, target: Target): string {
  const advice = joined.length === 5 ? adviceToUse(joined, target) : undefined;
  return `a list has no space before or after a comma; ${advice ?? 'remove the spaces'}`;
}

/** Returns the advice for the words of an expression, which are more or fewer than five. */
export function fieldCountFix(written: Fields, target: Target): string {
  const { zoneField } = target.dialect;
  // A zone prefix that was not accepted counts as a field. `zoneField` is empty if the kind has no field for the zone.
  if (/^(?:cron_)?tz=/i.test(written[0] ?? ''))
    return zoneField === '' ? 'use an upper-case prefix: `CRON_TZ=`' : `set the zone in ${zoneField}`;
  if (written.length < 5) return 'use `*` for a field that may have any value, as in `0 3 * * *`';
  // AWS wraps its expressions in `cron(...)`.
  const text = written.join(' ').replace(/^cron\((.*)\)$/, '$1');
  const fields = splitWords(text);
  const joined = splitWords(text.replace(/ ?, ?/g, ','));
  if (joined.length < fields.length) return spacedListFix(joined, target);
  // AWS and Quartz need a `?` in one day field. Quartz has it one field later, after the seconds.
  const isAws = fields.length === 6 && (fields[2] === '?' || fields[4] === '?');
  if (isAws) return awsFix(fields, target);
  const isQuartz = [6, 7].includes(fields.length) && (fields[3] === '?' || fields[5] === '?');
  if (isQuartz) return quartzFix(fields, target);
  if (fields.length === 6) return sixFieldsFix(fields, target);
  return fields.length === 7 ? `there are no fields for seconds and years; ${BY_HAND}` : FIVE_FIELDS;
}
