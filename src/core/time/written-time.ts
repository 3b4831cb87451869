/** Reads a date or time as people write it, in flags and in annotations. */

import { MONTH_NAMES, weekdayName } from './civil.ts';
import { type Instant, instant, parseInstant } from './instant.ts';
import { DAY } from './units.ts';
import { offsetAt, openZone, type Zone } from './zone.ts';
import { zoneNameProblem } from './zone-name.ts';

export const TIME_EXAMPLES = '2026-11-29, "2026-11-29 03:00" or 2026-11-29T03:00:00Z';

const CALENDAR_DAY = /\b(\d\d?) ([A-Z][a-z]{2}) (\d{4})\b/;
const ABSOLUTE = new RegExp(
  [
    /^(?:(?<weekday>[A-Z][a-z]{2}) )?(?<date>\d{4}-\d\d-\d\d)/,
    /(?:[Tt ](?<clock>\d\d?:\d\d)(?<seconds>:\d\d(?:\.\d+)?)?)?/,
    /(?: ?(?<offset>[Zz]|[+-]\d\d:\d\d))?/,
    /(?: (?<zoneName>[A-Za-z][\w/+-]*))?/,
    // Reports repeat a time in UTC, or as an age.
    /(?: \([^()]+ UTC\))?(?:, [\w ]+ ago)?$/,
  ]
    .map(({ source }) => source)
    .join(''),
);

/** A time that a clock change repeats or skips has the offset from before the change. */
function inZone(wallClock: Instant, zone: Zone): Instant {
  const before = offsetAt(zone, instant(wallClock - DAY));
  const after = offsetAt(zone, instant(wallClock + DAY));
  const offset = [before, after].find((one) => offsetAt(zone, instant(wallClock - one)) === one);
  return instant(wallClock - (offset ?? before));
}

function toIsoDate(_match: string, day: string, month: string, year: string): string {
  const number = String(MONTH_NAMES.indexOf(month) + 1);
  return `${year}-${number.padStart(2, '0')}-${day.padStart(2, '0')}`;
}

function dateParts(text: string): Partial<Record<string, string>> | undefined {
  return ABSOLUTE.exec(text.trim().replace(CALENDAR_DAY, toIsoDate))?.groups;
}

/** Whether the text has the form of a date or time, even of one that does not exist. */
export function looksLikeDate(text: string): boolean {
  return dateParts(text) !== undefined;
}

/**
 * Reads a date, a date and time, RFC 3339, or a time as reports print it.
 * @param zone applies if the text names no offset or zone (default: UTC)
 * @throws an error whose message continues a sentence about the text
 */
export function readTime(text: string, zone?: Zone, examples = TIME_EXAMPLES): Instant {
  const { weekday, date, clock = '00:00', seconds = ':00', offset, zoneName } = dateParts(text) ?? {};
  const local = `${date}T${clock.padStart(5, '0')}${seconds}`;
  const wallClock = parseInstant(`${local}Z`);
  const exact = parseInstant(local + (offset ?? 'Z'));
  if (wallClock === undefined || exact === undefined) throw new Error(`is not a time such as ${examples}`);
  const actual = weekdayName(Math.floor(wallClock / DAY));
  if (weekday !== undefined && weekday !== actual)
    throw new Error(`has the wrong weekday: ${date} is a ${actual}`);
  if (zoneName !== undefined && zoneNameProblem(zoneName))
    throw new Error(
      'has an unknown time zone: use UTC, an offset such as +01:00, or a name such as Europe/Berlin',
    );
  const clockZone = zoneName === undefined ? zone : openZone(zoneName);
  return offset !== undefined || clockZone === undefined ? exact : inZone(wallClock, clockZone);
}

/** Like `readTime` in UTC, but returns undefined for an invalid text. */
export function parseTime(text: string): Instant | undefined {
  try {
    return readTime(text);
  } catch {
    return undefined;
  }
}
