/** Reads a date or time as people write it, in flags and in annotations. */

import { MONTH_NAMES, weekdayName } from './civil.ts';
import { formatInstant, type Instant, instant, parseInstant } from './instant.ts';
import { DAY } from './units.ts';
import { offsetAt, openZone, type Zone } from './zone.ts';
import { zoneNameProblem } from './zone-name.ts';

export const TIME_EXAMPLES = '2026-11-29, "2026-11-29 03:00" or 2026-11-29T03:00:00Z';

const CALENDAR_DAY = /\b(\d\d?) ([A-Z][a-z]{2}) (\d{4})\b/;
/** As Git and `date` print it: `Jan 5 14:03:00 2027`, with a zone before or after the year. */
const YEAR_LAST = /\b([A-Z][a-z]{2}) {1,2}(\d\d?) ([\d:.]+(?: \S+)?) (\d{4})\b/;
const ABSOLUTE = new RegExp(
  [
    /^(?:(?<weekday>[A-Z][a-z]{2}),? )?(?<date>\d{4}-\d\d-\d\d)/,
    /(?:[Tt ](?<clock>\d\d?:\d\d)(?<seconds>:\d\d(?:\.\d+)?)?)?/,
    /(?<half>(?: \d\d?)? ?[AaPp][Mm]\b)?/,
    // After a date, -03 is more likely an hour than an offset.
    /(?: ?(?<offset>[Zz]|[+-]\d\d:\d\d|(?<=:\d\d(?:\.\d+)? ?)[+-]\d\d(?:\d\d)?))?/,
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
  return ABSOLUTE.exec(text.trim().replace(YEAR_LAST, '$2 $1 $4 $3').replace(CALENDAR_DAY, toIsoDate))
    ?.groups;
}

/** Whether the text has the form of a date or time, even of one that does not exist. */
export function looksLikeDate(text: string): boolean {
  return dateParts(text) !== undefined;
}

/** `+01` and `+0100` become `+01:00`. */
function withColon(offset: string): string {
  return offset.replace(/^([+-]\d\d)(\d\d)?$/, (_all, hours, minutes = '00') => `${hours}:${minutes}`);
}

/**
 * Reads a date, a date and time, RFC 3339, or a time as reports, PostgreSQL and Git print it.
 * @param zone applies if the text names no offset or zone (default: UTC)
 * @throws an error whose message continues a sentence about the text
 */
export function readTime(text: string, zone?: Zone, examples = TIME_EXAMPLES): Instant {
  const { weekday, date, clock = '00:00', seconds = ':00', half, offset, zoneName } = dateParts(text) ?? {};
  if (date === undefined) throw new Error(`is not a time such as ${examples}`);
  if (half !== undefined) throw new Error('has AM or PM: use the 24-hour clock, such as 14:00');
  if (parseInstant(`${date}T00:00:00Z`) === undefined) throw new Error('has a day that does not exist');
  const local = `${date}T${clock.padStart(5, '0')}${seconds}`;
  const wallClock = parseInstant(`${local}Z`);
  if (wallClock === undefined) throw new Error('has a time of day that does not exist: use 00:00 to 23:59');
  const exact = parseInstant(local + withColon(offset ?? 'Z'));
  if (exact === undefined) throw new Error('has an offset that does not exist: use one such as +01:00');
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

/** Whether the text is a date without a time of day, an offset or a zone. */
export function isPlainDate(text: string): boolean {
  const { date, clock, offset, zoneName } = dateParts(text) ?? {};
  return date !== undefined && (clock ?? offset ?? zoneName) === undefined;
}

/** Like `readTime`, but a date without a time of day stands for its last second. */
export function readRangeEnd(text: string, zone: Zone): Instant {
  const start = readTime(text, zone);
  const { date, clock, offset = '', zoneName = '' } = dateParts(text) ?? {};
  if (clock !== undefined) return start;
  // The last second itself can be repeated or skipped by a clock change.
  const nextDate = formatInstant(instant(readTime(`${date}`) + DAY)).slice(0, 10);
  return instant(readTime(`${nextDate}${offset} ${zoneName}`, zone) - 1);
}

/** Like `readTime` in UTC, but returns undefined for an invalid text. */
export function parseTime(text: string): Instant | undefined {
  try {
    return readTime(text);
  } catch {
    return undefined;
  }
}
