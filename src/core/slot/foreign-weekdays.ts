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
  // One digit for each day from Sunday on, such as `1000111`. Each run of ones becomes an element of the list.
  const flags = WEEKDAY_NAMES.map((_, weekday) => (bits >> weekday) & 1).join('');
  const runs = [...flags.matchAll(/1+/g)].map(({ index, 0: run }) =>
    run.length === 1 ? `${index}` : `${index}-${index + run.length - 1}`,
  );
  return runs.join(',');
}

/**
 * Converts one element of a list. It stays as written if it means the same here: `MON-FRI` stays, and Quartz's `2-6`
 * becomes `1-5`.
 */
function convertElement(element: string, numbering: Numbering): string | undefined {
  // In Quartz, a bare L is the last day of the week.
  if (element === 'L') return numbering === 'quartz' ? '6' : undefined;
  const [, day, suffix] = LAST_OR_NTH.exec(element) ?? [];
  if (day !== undefined) {
    const value = numberOf(day, numbering);
    if (value === undefined) return undefined;
    return /\d/.test(day) ? `${weekdayOf(value, numbering)}${suffix}` : element;
  }
  const bits = rangeBits(element, numbering);
  if (bits === undefined) return undefined;
  // The days that cron would read in the same text.
  const bitsHere = fieldBits(element, 0, element.length, WEEKDAYS_TO_6) & ~STAR_BIT;
  // A range that ends with `SUN` is always rewritten, because a calendar reads that as 7, and `spec.schedule` as 0.
  const meansSameHere = bitsHere === bits && !element.includes('-SUN');
  return meansSameHere ? element : listOf(bits);
}

/** Returns undefined if the field is invalid in the other scheduler. */
export function convertWeekdays(field: string, numbering: Numbering): string | undefined {
  const elements = field.split(',').map((element) => convertElement(element, numbering));
  return elements.includes(undefined) ? undefined : elements.join(',');
}
