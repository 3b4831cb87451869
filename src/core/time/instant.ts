import { firstDayOf, monthOfDay } from './civil.ts';
import { DAY, HOUR, MINUTE } from './units.ts';

declare const instantBrand: unique symbol;

/** Whole seconds since 1970-01-01T00:00:00Z. */
export type Instant = number & { readonly [instantBrand]: 'Instant' };

/** RFC 3339 covers the years 1 to 9999. */
const MIN_SECONDS = -62_135_596_800;
const MAX_SECONDS = 253_402_300_799;

/** @param seconds whole or fractional seconds since the epoch; a fraction is dropped towards the past */
export function instant(seconds: number): Instant {
  return Math.floor(seconds) as Instant;
}

export function later(a: Instant, b: Instant | undefined): Instant;
export function later(a: Instant | undefined, b: Instant | undefined): Instant | undefined;
export function later(a: Instant | undefined, b: Instant | undefined): Instant | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return a > b ? a : b;
}

const RFC3339 = /^\d{4}-\d{2}-\d{2}[Tt ]\d{2}:\d{2}:\d{2}(?:\.\d+)?(?:[Zz]|[+-]\d{2}:\d{2})$/;
const ZERO = '0'.charCodeAt(0);

/** Capture groups are much slower. A tick parses several timestamps per object. */
function twoDigits(text: string, at: number): number {
  return (text.charCodeAt(at) - ZERO) * 10 + text.charCodeAt(at + 1) - ZERO;
}

/** Days since the epoch, or NaN if there is no such date. */
function epochDay(year: number, month: number, day: number): number {
  const months = year * 12 + month - 1;
  const found = firstDayOf(months) + day - 1;
  return month >= 1 && month <= 12 && monthOfDay(found) === months ? found : Number.NaN;
}

/** Seconds since midnight, or NaN if there is no such time. */
function secondOfDay(hour: number, minute: number, second: number): number {
  return hour <= 23 && minute <= 59 && second <= 59 ? hour * HOUR + minute * MINUTE + second : Number.NaN;
}

function offsetSeconds(text: string): number {
  if (text.endsWith('Z') || text.endsWith('z')) return 0;
  const zone = text.slice(-6);
  const seconds = secondOfDay(twoDigits(zone, 1), twoDigits(zone, 4), 0);
  return zone.startsWith('-') ? -seconds : seconds;
}

/**
 * Reads every RFC 3339 form; a fraction of a second is dropped towards the past.
 * @returns undefined for anything else: other shapes, dates that do not exist, years outside 1 to 9999
 */
export function parseInstant(text: string): Instant | undefined {
  if (!RFC3339.test(text)) return undefined;
  const day = epochDay(twoDigits(text, 0) * 100 + twoDigits(text, 2), twoDigits(text, 5), twoDigits(text, 8));
  const time = secondOfDay(twoDigits(text, 11), twoDigits(text, 14), twoDigits(text, 17));
  const seconds = day * DAY + time - offsetSeconds(text);
  return seconds >= MIN_SECONDS && seconds <= MAX_SECONDS ? (seconds as Instant) : undefined;
}

function pad(value: number, width: number): string {
  return String(value).padStart(width, '0');
}

/** RFC 3339 in UTC with whole seconds, for example `2026-11-29T03:00:00Z`. */
export function formatInstant(at: Instant): string {
  const days = Math.floor(at / DAY);
  const rest = at - days * DAY;
  const months = monthOfDay(days);
  const date = `${pad(Math.floor(months / 12), 4)}-${pad((months % 12) + 1, 2)}-${pad(days - firstDayOf(months) + 1, 2)}`;
  const clock = `${pad(Math.floor(rest / HOUR), 2)}:${pad(Math.floor((rest % HOUR) / MINUTE), 2)}:${pad(rest % MINUTE, 2)}`;
  return `${date}T${clock}Z`;
}

export function formatIfSet(at: Instant | undefined): string | undefined {
  return at === undefined ? undefined : formatInstant(at);
}

export function formatOrNull(at: Instant | undefined): string | null {
  return at === undefined ? null : formatInstant(at);
}

export function latestOf(times: readonly (Instant | undefined)[]): Instant | undefined {
  return times.reduce((a, b) => later(a, b), undefined);
}
