/**
 * Converts the day of week in an expression of Quartz, AWS or Spring, so that it names the same days in cron, where
 * Sunday is 0. For example, Quartz's `2-6` becomes `1-5`. `field-count.ts` uses this to advise a valid expression.
 */

import { fieldBits, STAR_BIT, WEEKDAY_NAMES, WEEKDAYS_TO_6 } from './field.ts';

/** Quartz and AWS count from 1 for Sunday. Spring counts from 1 for Monday, and also reads 0 as Sunday. */
export type Numbering = 'quartz' | 'spring';

/** Such as `6L` or `FRI#3`. It captures the weekday and the suffix. */
const LAST_OR_NTH = /^([0-7]|[A-Z]{3})(L|#[1-5])$/;
/** Such as `MON`, `2-6` or `2-6/2`. It captures the first value, the last value and the step. */
const RANGE = /^(\*|\w+)(?:-(\w+))?(?:\/([1-9]))?$/;

/** A name or a digit as a number of the other scheduler. */
function numberOf(text: string, numbering: Numbering): number | undefined {
  const named = WEEKDAY_NAMES.indexOf(text.toLowerCase());
  if (numbering === 'quartz') {
    if (named >= 0) return named + 1;
    return /^[1-7]$/.test(text) ? Number(text) : undefined;
  }
  // `WEEKDAY_NAMES` begins with Sunday, and Spring reads `SUN` as 7.
  if (named >= 0) return named === 0 ? 7 : named;
  return /^[0-7]$/.test(text) ? Number(text) : undefined;
}

/** Converts a number of the other scheduler to cron's, in which Sunday is 0. */
function weekdayOf(value: number, numbering: Numbering): number {
  return (numbering === 'quartz' ? value - 1 : value) % 7;
}

/** The weekdays of a value, a range or a step as bits, Sunday at bit 0. */
function rangeBits(element: string, numbering: Numbering): number | undefined {
  const [, low = '', high, step] = RANGE.exec(element) ?? [];
  const reachesEndOfWeek = low === '*' || step !== undefined;
  const first = low === '*' ? 1 : numberOf(low, numbering);
  const impliedLast = reachesEndOfWeek ? 7 : first;
  const last = high === undefined ? impliedLast : numberOf(high, numbering);
  if (first === undefined || last === undefined) return undefined;
  // Any range of Quartz can wrap. In Spring, a range wraps only if it begins with Sunday.
  const wraps = numbering === 'quartz' ? last < first : first === 7 && high !== undefined;
  const end = wraps ? last + 7 : last;
  if (end < first) return undefined;
  let bits = 0;
  for (let value = first; value <= end; value += Number(step ?? 1)) bits |= 1 << weekdayOf(value, numbering);
  return bits;
}

/** Writes weekdays as ranges and single days, such as `0,4-6`. */
function listOf(bits: number): string {
  // One digit for each day from Sunday on, such as `1000111`. Consecutive ones become an element of the list.
  const flags = WEEKDAY_NAMES.map((_, weekday) => (bits >> weekday) & 1).join('');
  const elements = [...flags.matchAll(/1+/g)].map((match) => {
    const first = match.index;
    const last = first + match[0].length - 1;
    return first === last ? `${first}` : `${first}-${last}`;
  });
  return elements.join(',');
}

/**
 * Converts one element of a list. It stays as written if it means the same in cron: `MON-FRI` stays, and Quartz's `2-6`
 * becomes `1-5`.
 */
function convertElement(element: string, numbering: Numbering): string | undefined {
  // In Quartz, a bare L is the last day of the week.
  if (element === 'L') return numbering === 'quartz' ? '6' : undefined;
  const [, day, suffix] = LAST_OR_NTH.exec(element) ?? [];
  if (day !== undefined) {
    const value = numberOf(day, numbering);
    if (value === undefined) return undefined;
    // A name, as in `FRI#3`, means the same everywhere.
    return /\d/.test(day) ? `${weekdayOf(value, numbering)}${suffix}` : element;
  }
  const bits = rangeBits(element, numbering);
  if (bits === undefined) return undefined;
  // The days that cron would read in the same text. `STAR_BIT` is no day: it only marks a `*`.
  const bitsInCron = fieldBits(element, 0, element.length, WEEKDAYS_TO_6) & ~STAR_BIT;
  // A range that ends with `SUN` is always rewritten, because a calendar reads that as 7, and `spec.schedule` as 0.
  const meansSameInCron = bitsInCron === bits && !element.includes('-SUN');
  return meansSameInCron ? element : listOf(bits);
}

/** Returns undefined if the field is invalid in the other scheduler. */
export function convertWeekdays(field: string, numbering: Numbering): string | undefined {
  const elements = field.split(',').map((element) => convertElement(element, numbering));
  return elements.includes(undefined) ? undefined : elements.join(',');
}
