import type { CronFields } from '#core/slot/fields.ts';
import { countDays, DAY_MINUTES, nextLocalMatch, previousLocalMatch } from '#core/slot/local-time.ts';

/* Times are local minutes, as in local-time.ts. The bits of a day have 00:00 at bit 0. */

/** The minutes in [from, end). With a pattern, only those that match it. */
export interface Exclusion {
  readonly text: string;
  /** A holiday names whole days, a freeze has a time of day, and a limit is a first or last date. */
  readonly kind: 'holiday' | 'freeze' | 'limit';
  readonly from: number;
  readonly end: number;
  readonly pattern: CronFields | undefined;
}

/** The minutes that match one of the patterns and none of the exclusions. */
export interface MinuteSet {
  readonly patterns: readonly CronFields[];
  readonly exclusions: readonly Exclusion[];
}

const timesOfDay = new WeakMap<CronFields, bigint>();

function midnightOf(minute: number): number {
  return Math.floor(minute / DAY_MINUTES) * DAY_MINUTES;
}

function patternBits(pattern: CronFields, midnight: number): bigint {
  const day = midnight / DAY_MINUTES;
  if (countDays(pattern, day, day + 1) === 0) return 0n;
  const known = timesOfDay.get(pattern);
  if (known !== undefined) return known;
  const ofHour = BigInt(pattern.minutesLow) | (BigInt(pattern.minutesHigh) << 30n);
  let bits = 0n;
  for (let hour = 0; hour < 24; hour++) if ((pattern.hours >> hour) & 1) bits |= ofHour << BigInt(60 * hour);
  timesOfDay.set(pattern, bits);
  return bits;
}

function rangeBits(from: number, end: number, midnight: number): bigint {
  const low = Math.max(0, from - midnight);
  const high = Math.min(DAY_MINUTES, end - midnight);
  return low < high ? (1n << BigInt(high)) - (1n << BigInt(low)) : 0n;
}

/** The set's minutes of one day that are in [from, end). */
function dayBits({ patterns, exclusions }: MinuteSet, midnight: number, from: number, end: number): bigint {
  let bits = 0n;
  for (const pattern of patterns) bits |= patternBits(pattern, midnight);
  for (const one of exclusions) {
    if (bits === 0n) return bits;
    const excluded = one.pattern
      ? patternBits(one.pattern, midnight)
      : rangeBits(one.from, one.end, midnight);
    if (excluded !== 0n) bits &= ~excluded;
  }
  return bits & rangeBits(from, end, midnight);
}

function highestBitOf(bits: bigint): number {
  return bits.toString(2).length - 1;
}

/** Returns an exclusion that covers the minute. */
export function coveringExclusion(exclusions: readonly Exclusion[], minute: number): Exclusion | undefined {
  return exclusions.find(({ from, end, pattern }) =>
    pattern ? nextLocalMatch(pattern, minute, minute + 1) === minute : from <= minute && minute < end,
  );
}

/**
 * Returns the set's first minute in [from, end), or Infinity. Most candidates are not excluded and need no bits. After
 * an excluded one, the search passes a whole range or a whole day.
 */
export function nextInSet(set: MinuteSet, from: number, end: number): number {
  for (let at = from; at < end;) {
    let match = end;
    for (const pattern of set.patterns) match = Math.min(match, nextLocalMatch(pattern, at, match));
    if (match >= end) break;
    const exclusion = coveringExclusion(set.exclusions, match);
    if (exclusion === undefined) return match;
    if (exclusion.pattern === undefined) {
      at = exclusion.end;
      continue;
    }
    const midnight = midnightOf(match);
    const bits = dayBits(set, midnight, match, end);
    if (bits !== 0n) return midnight + highestBitOf(bits & -bits);
    at = midnight + DAY_MINUTES;
  }
  return Number.POSITIVE_INFINITY;
}

/** Returns the set's last minute in [end, from], or -Infinity. */
export function previousInSet(set: MinuteSet, from: number, end: number): number {
  for (let at = from; at >= end;) {
    let match = end - 1;
    for (const pattern of set.patterns) match = Math.max(match, previousLocalMatch(pattern, at, end));
    if (match < end) break;
    const exclusion = coveringExclusion(set.exclusions, match);
    if (exclusion === undefined) return match;
    if (exclusion.pattern === undefined) {
      at = exclusion.from - 1;
      continue;
    }
    const midnight = midnightOf(match);
    const bits = dayBits(set, midnight, end, match);
    if (bits !== 0n) return midnight + highestBitOf(bits);
    at = midnight - 1;
  }
  return Number.NEGATIVE_INFINITY;
}

/** Counts the set's minutes in [from, end). */
export function countInSet(set: MinuteSet, from: number, end: number): number {
  let count = 0;
  // Most days repeat the day before, and comparing bits is cheaper than counting them.
  let last = { bits: 0n, count: 0 };
  for (let midnight = midnightOf(from); midnight < end; midnight += DAY_MINUTES) {
    const bits = dayBits(set, midnight, from, end);
    if (bits === 0n) continue;
    if (bits !== last.bits) last = { bits, count: bits.toString(2).replaceAll('0', '').length };
    count += last.count;
  }
  return count;
}
