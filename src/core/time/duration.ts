import { DAY, HOUR, MINUTE, WEEK } from './units.ts';

/** The limit of Go's time.Duration. */
const MOST_SECONDS = 9_223_372_036;

const UNITS: Readonly<Record<string, number>> = { w: WEEK, d: DAY, h: HOUR, min: MINUTE, m: MINUTE, s: 1 };
const PART = /([0-9]+(?:\.[0-9]+)?) ?(min|[wdhms])/g;

/** A duration with units, as the source of a pattern without anchors. */
export const DURATION_FORM = `${PART.source}( ?${PART.source})*`;
/** The pattern of what `parseDuration` reads, which the schemas publish. */
export const DURATION_PATTERN = `^\\s*(0|${DURATION_FORM})\\s*$`;
const DURATION = new RegExp(DURATION_PATTERN);

/**
 * Parses a duration in Minutehand's flags, settings and annotations: `1h30m`, `1.5h`, `90min`, `8d`, a span as reports
 * print it (`5 h 12 min`), or 0.
 * @returns whole seconds, or undefined for other numbers without a unit, `ms`, signs and values over 292 years
 */
export function parseDuration(text: string): number | undefined {
  if (!DURATION.test(text)) return undefined;
  let seconds = 0;
  for (const [, count, unit = ''] of text.matchAll(PART)) seconds += Number(count) * (UNITS[unit] ?? 0);
  return withinReach(Math.round(seconds));
}

/** If the value is a number that needs a unit, says which ones it can have. */
export function unitAdvice(value: unknown): string | undefined {
  const count = typeof value === 'string' || typeof value === 'number' ? String(value).trim() : '';
  if (count === '0' || !/^\d{1,12}(\.\d{1,12})?$/.test(count)) return undefined;
  return `use ${count}m, ${count}h or ${count}d, or ${count}s for seconds`;
}

function withinReach(seconds: number): number | undefined {
  return seconds <= MOST_SECONDS ? seconds : undefined;
}

/** `1h30m`, `1m30s`, `0s`; hours are the largest unit. */
export function formatDuration(seconds: number): string {
  const whole = Math.floor(Math.abs(seconds));
  const parts = [
    [Math.floor(whole / HOUR), 'h'],
    [Math.floor((whole % HOUR) / MINUTE), 'm'],
    [whole % MINUTE, 's'],
  ] as const;
  const text = parts.map(([value, unit]) => (value === 0 ? '' : `${value}${unit}`)).join('');
  return `${seconds < 0 && whole > 0 ? '-' : ''}${text || '0s'}`;
}

const NANOSECONDS: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1_000n,
  '\u00b5s': 1_000n,
  '\u03bcs': 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
};
const LIMIT = 2n ** 63n;

/**
 * Parses Go's syntax into whole seconds, rounding down. A negative duration gives zero.
 * @returns undefined if the duration is invalid
 */
export function parseGoDuration(text: string): number | undefined {
  const negative = text.startsWith('-');
  const unsigned = text.replace(/^[+-]/, '');
  if (unsigned === '0') return 0;
  if (!/^(?:(?:\d+\.?\d*|\.\d+)[a-z\u00b5\u03bc]+)+$/.test(unsigned)) return undefined;
  let total = 0n;
  for (const [, whole = '', fraction = '', unit = ''] of unsigned.matchAll(
    /(\d*)\.?(\d*)([a-z\u00b5\u03bc]+)/g,
  )) {
    const scale = Object.hasOwn(NANOSECONDS, unit) ? NANOSECONDS[unit] : undefined;
    if (scale === undefined) return undefined;
    total += BigInt(whole || '0') * scale + fractionOf(fraction, scale);
  }
  if (negative) return total > LIMIT ? undefined : 0;
  return total >= LIMIT ? undefined : Number(total / 1_000_000_000n);
}

/** Digits beyond the thirtieth cannot change a nanosecond of an hour. */
function fractionOf(digits: string, scale: bigint): bigint {
  const kept = digits.slice(0, 30);
  return (BigInt(kept || '0') * scale) / 10n ** BigInt(kept.length);
}

/**
 * Parses a jitter window, whose syntax its API defines: a Go duration or a bare number of seconds.
 * Slots are whole seconds, so it rounds down.
 * @returns undefined if the duration is invalid or negative
 */
export function parseJitter(text: string): number | undefined {
  const trimmed = text.trim();
  if (trimmed.startsWith('-')) return undefined;
  return /^\d+$/.test(trimmed) ? withinReach(Number(trimmed)) : parseGoDuration(trimmed);
}
