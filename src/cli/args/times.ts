/** The parser of every flag that takes a time. */

import { readDuration } from '#app/session/config/parsers.ts';
import { type Notice, notice } from '#app/session/result.ts';
import { lazy } from '#core/object/lazy.ts';
import { shellQuote } from '#core/text/shell-quote.ts';
import { DURATION_FORM } from '#core/time/duration.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { looksLikeDate, readRangeEnd, readTime } from '#core/time/written-time.ts';
import { openZone, type Zone } from '#core/time/zone.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { momentText } from '#render/text/moment-text.ts';

const EXAMPLES = '2026-11-29, "2026-11-29 03:00", 2026-11-29T03:00:00Z or "2h ago"';
const RELATIVE = new RegExp(`^(?<ahead>in |\\+)?(?<span>${DURATION_FORM})(?<ago> ago)?$`);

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

function readAbsolute(text: string): Resolve {
  // An invalid time is a usage error, so it is reported before the zone is known.
  readTime(text, undefined, EXAMPLES);
  return (_now, zone) => readTime(text, zone);
}

/** Whether the text has the form of a time, even of one that does not exist. */
export function looksLikeTime(text: string): boolean {
  const { ahead, ago } = RELATIVE.exec(text)?.groups ?? {};
  return (ahead ?? ago) !== undefined || looksLikeDate(text);
}

/** A duration without a direction counts back. */
export function readPastTime(text: string): GivenTime {
  if (text === 'now') return new GivenTime(text, (now) => now());
  const { ahead, span, ago } = RELATIVE.exec(text)?.groups ?? {};
  if (span === undefined || (ahead && ago)) return new GivenTime(text, readAbsolute(text));
  const seconds = readDuration(span);
  return new GivenTime(text, (now) => instant(ahead ? now() + seconds : now() - seconds));
}

/** A date includes its day. */
export function readPastRangeEnd(text: string): GivenTime {
  const time = readPastTime(text);
  return looksLikeDate(text) ? new GivenTime(text, (_now, zone) => readRangeEnd(text, zone)) : time;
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
