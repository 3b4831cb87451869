import type { Lag, MinuteRange } from '#core/model/lag.ts';
import { plural } from '#core/text/plural.ts';
import { formatInstant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { utcText } from '#render/text/moment-text.ts';

/** Omits the date if both times are on the same day. */
function minutesText({ first, last }: MinuteRange): string {
  const [begin, end] = [formatInstant(first), formatInstant(last)];
  const clock = (text: string): string => text.slice(11, 16);
  if (first === last) return `${clock(begin)} UTC`;
  const date = (text: string): string => text.slice(0, 10);
  return date(begin) === date(end)
    ? `${clock(begin)} … ${clock(end)} UTC`
    : `${date(begin)} ${clock(begin)} … ${date(end)} ${clock(end)} UTC`;
}

/** Returns an empty string if the tick is on time. */
export function lagText({ lastCompleted, missedMinutes, missed, secondsBack }: Lag): string {
  if (missed !== undefined)
    return `lag: ${plural(missedMinutes, 'minute')} without a completed tick: ${minutesText(missed)}\n`;
  if (secondsBack === 0 || lastCompleted === undefined) return '';
  return `lag: the clock is ${spanText(secondsBack)} behind the last completed tick, which was at ${utcText(lastCompleted)}\n`;
}
