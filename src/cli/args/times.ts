/** The parser of every flag that takes a time. */

import { readDuration } from '#app/config/parsers.ts';
import { type Notice, notice } from '#app/result.ts';
import { lazy } from '#core/object/memoized.ts';
import { shellQuote } from '#core/text/shell-quote.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { offsetAt, openZone, type Zone } from '#core/time/zone.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { MONTHS, momentText, weekdayOf } from '#render/text/moment-text.ts';

const EXAMPLES = '2026-11-29, "2026-11-29 03:00", 2026-11-29T03:00:00Z or "2h ago"';
const RELATIVE = /^(?<ahead>in |\+)?(?<span>(?:\d+ ?(?:min|[wdhms]) ?)+?)(?<ago> ago)?$/;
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

type Resolve = (now: () => Instant, zone: Zone) => Instant;
type Flags = Readonly<Record<string, unknown>>;

/** A flag's time, which may depend on `--now` and `--timezone`. */
export class GivenTime {
  readonly text: string;
  readonly resolve: Resolve;

  constructor(text: string, resolve: Resolve) {
    this.text = text;
    this.resolve = resolve;
  }
}

/** A time that a clock change repeats or skips has the offset from before the change. */
function inZone(wallClock: Instant, zone: Zone): Instant {
  const before = offsetAt(zone, instant(wallClock - DAY));
  const after = offsetAt(zone, instant(wallClock + DAY));
  const offset = [before, after].find((one) => offsetAt(zone, instant(wallClock - one)) === one);
  return instant(wallClock - (offset ?? before));
}

function toIsoDate(_match: string, day: string, month: string, year: string): string {
  const number = String(MONTHS.indexOf(month) + 1);
  return `${year}-${number.padStart(2, '0')}-${day.padStart(2, '0')}`;
}

function dateParts(text: string): Partial<Record<string, string>> | undefined {
  return ABSOLUTE.exec(text.replace(CALENDAR_DAY, toIsoDate))?.groups;
}

function readAbsolute(text: string): Resolve {
  const { weekday, date, clock = '00:00', seconds = ':00', offset, zoneName } = dateParts(text) ?? {};
  const local = `${date}T${clock.padStart(5, '0')}${seconds}`;
  const wallClock = parseInstant(`${local}Z`);
  const exact = parseInstant(local + (offset ?? 'Z'));
  if (wallClock === undefined || exact === undefined) throw new Error(`is not a time such as ${EXAMPLES}`);
  const actual = weekdayOf(Math.floor(wallClock / DAY));
  if (weekday !== undefined && weekday !== actual)
    throw new Error(`has the wrong weekday: ${date} is a ${actual}`);
  if (zoneName !== undefined && zoneNameProblem(zoneName))
    throw new Error(
      'has an unknown time zone: use UTC, an offset such as +01:00, or a name such as Europe/Berlin',
    );
  if (offset !== undefined) return () => exact;
  return (_now, zone) => inZone(wallClock, zoneName === undefined ? zone : openZone(zoneName));
}

/** Whether the text has the form of a time, even of one that does not exist. */
export function looksLikeTime(text: string): boolean {
  const { ahead, ago } = RELATIVE.exec(text)?.groups ?? {};
  return (ahead ?? ago ?? dateParts(text)) !== undefined;
}

/** A duration without a direction counts back. */
export function readPastTime(text: string): GivenTime {
  if (text === 'now') return new GivenTime(text, (now) => now());
  const { ahead, span, ago } = RELATIVE.exec(text)?.groups ?? {};
  if (span === undefined || (ahead && ago)) return new GivenTime(text, readAbsolute(text));
  const seconds = readDuration(span.replaceAll('min', 'm').replaceAll(' ', ''));
  return new GivenTime(text, (now) => instant(ahead ? now() + seconds : now() - seconds));
}

/** For a time that is as likely to be in the future as in the past. */
export function readAnyTime(text: string): GivenTime {
  if (RELATIVE.test(text) && !looksLikeTime(text))
    throw new Error(`has no direction: use "${text} ago" or "in ${text}"`);
  return readPastTime(text);
}

/** Replaces each given time with its instant. The notices state those that were not in RFC 3339. */
export function resolveTimes(
  given: Flags,
  clock: () => number,
): { flags: Flags; notices: readonly Notice[] } {
  const times = Object.entries(given).filter(
    (entry): entry is [string, GivenTime] => entry[1] instanceof GivenTime,
  );
  if (times.length === 0) return { flags: given, notices: [] };
  const { timezone, now: givenNow } = given;
  // The command reports an invalid zone.
  const zone = openZone(typeof timezone === 'string' && !zoneNameProblem(timezone) ? timezone : 'UTC');
  const current = lazy(() => instant(clock() / 1000));
  const now = givenNow instanceof GivenTime ? () => givenNow.resolve(current, zone) : current;
  const flags = { ...given };
  const notices: Notice[] = [];
  for (const [name, { text, resolve }] of times) {
    const at = name === 'now' ? now() : resolve(now, zone);
    flags[name] = at;
    if (parseInstant(text) === undefined)
      notices.push(notice(`--${name} ${shellQuote(text)} means ${momentText(at, zone)}`));
  }
  return { flags, notices };
}
