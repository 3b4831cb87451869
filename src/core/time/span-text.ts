import { grouped } from '#core/text/plural.ts';
import { DAY, HOUR, MINUTE } from './units.ts';

/** Hours are omitted from durations of this many days or more. */
const MANY_DAYS = 100;

const UNITS = [
  [DAY, 'd'],
  [HOUR, 'h'],
  [MINUTE, 'min'],
  [1, 's'],
] as const;

/** Truncates a duration to its two largest units: `40 s`, `5 h 12 min`, `3 d 4 h`, `305 d`. */
export function spanText(seconds: number): string {
  const whole = Math.floor(Math.abs(seconds));
  const days = Math.floor(whole / DAY);
  if (days >= MANY_DAYS) return `${grouped(days)} d`;
  const first = UNITS.findIndex(([size]) => whole >= size);
  if (first < 0) return '0 s';
  let rest = whole;
  const parts = UNITS.slice(first, first + 2).map(([size, unit]) => {
    const count = Math.floor(rest / size);
    rest -= count * size;
    return count === 0 ? '' : `${grouped(count)} ${unit}`;
  });
  return parts.filter((part) => part !== '').join(' ');
}

/** `in 5 h 12 min`, `40 s ago`, `now`. */
export function distanceText(seconds: number): string {
  if (seconds === 0) return 'now';
  return seconds > 0 ? `in ${spanText(seconds)}` : `${spanText(seconds)} ago`;
}

const SPAN = /\d[\d,]* (?:d|h|min|s)(?: \d+ (?:h|min|s))?\b/.source;
const AGE = new RegExp(`(?<=\\bfor )${SPAN}|\\b${SPAN}(?= ago\\b)`, 'g');

/** Replaces the spans in `for 5 min` and `5 min ago`, so that a stored text does not change as time passes. */
export function withoutAges(text: string): string {
  return text.replace(AGE, 'some time');
}
