import { HOUR } from '#core/time/units.ts';
import { segmentAt, spanAt, type ZoneSpan } from '#core/time/zone-span.ts';
import { minutesByRule, movesOutOfGap } from './calendar/clock-changes.ts';
import { countInSet, nextInSet, previousInSet } from './calendar/minute-set.ts';
import { countLocalMatches, nextLocalMatch, previousLocalMatch } from './local-time.ts';
import type { Timing } from './timing.ts';

/* The slots of `@every` are the anchor plus one or more whole periods. */

/** The first slot in [from, end), or Infinity. */
function firstIntervalSlot({ anchor, period }: Timing, from: number, end: number): number {
  const slot = anchor + Math.max(1, Math.ceil((from - anchor) / period)) * period;
  return slot < end ? slot : Number.POSITIVE_INFINITY;
}

/** The last slot in [from, upTo], or -Infinity. */
function lastIntervalSlot({ anchor, period }: Timing, upTo: number, from: number): number {
  const periods = Math.floor((upTo - anchor) / period);
  const slot = anchor + periods * period;
  return periods >= 1 && slot >= from ? slot : Number.NEGATIVE_INFINITY;
}

/** How many slots lie in [from, end). */
function countIntervalSlots({ anchor, period }: Timing, from: number, end: number): number {
  const before = (instant: number) => Math.max(0, Math.ceil((instant - anchor) / period) - 1);
  return before(end) - before(from);
}

/*
 * Instants are in seconds. Local times are minutes since 1970-01-01T00:00 on the local clock. A search walks
 * the zone's segments of constant offset and jumps from one match to the next, so a rare date needs zone data
 * only near that date. A jump could only miss a match in a repeated stretch of local time, which is within 2
 * × REACH of the jump's start.
 */

/** An Instant is within the years 1 to 9999. */
export const FIRST_INSTANT = -62_135_596_800;
export const END_OF_TIME = 253_402_300_800;

/** The largest UTC offset that any time zone has had, rounded up, in seconds. */
const REACH = 16 * HOUR;

/** The first base slot in [from, end), or Infinity. */
export function firstBase(timing: Timing, from: number, end: number): number {
  const start = Math.max(from, timing.basesAfter + 1);
  return timing.kind === 'every' ? firstIntervalSlot(timing, start, end) : firstMatch(timing, start, end);
}

function firstMatch(timing: Timing, from: number, end: number): number {
  const { zone, safe } = timing;
  const localEnd = Math.ceil((end + REACH) / 60);
  for (let at = from; at < end;) {
    const span = spanAt(zone, at);
    const index = segmentAt(span, at);
    const offset = span.offsets[index] ?? 0;
    if (safe && at === span.starts[index] && missesOne(timing, span, index)) return at;
    const local = safe ? Math.max(at + offset, span.reached[index] ?? 0) : at + offset;
    const match = nextMatch(timing, Math.ceil((at + offset) / 60), Math.ceil(local / 60), localEnd);
    const stop = span.starts[index + 1] ?? span.to;
    const slot = match * 60 - offset;
    if (slot < stop) return below(slot, end);
    at = stop - at <= 2 * REACH ? stop : Math.max(stop, match * 60 - REACH);
  }
  return Number.POSITIVE_INFINITY;
}

/** The first local match in [from, end). The minutes before `fresh` occur for the second time, which safe lines skip. */
function nextMatch({ fields, calendar }: Timing, from: number, fresh: number, end: number): number {
  if (calendar === undefined) return nextLocalMatch(fields, fresh, end);
  const repeated = from < fresh ? nextInSet(minutesByRule(calendar, 'clean'), from, fresh) : fresh;
  return repeated < fresh ? repeated : nextInSet(calendar, fresh, end);
}

function below(slot: number, end: number): number {
  return slot < end ? slot : Number.POSITIVE_INFINITY;
}

/** The last base slot in [from, upTo], or -Infinity. */
export function lastBaseSlot(timing: Timing, upTo: number, from: number): number {
  const least = Math.max(from, timing.basesAfter + 1);
  return timing.kind === 'every' ? lastIntervalSlot(timing, upTo, least) : lastMatch(timing, upTo, least);
}

function lastMatch(timing: Timing, upTo: number, from: number): number {
  const { fields, zone, calendar } = timing;
  const localEnd = Math.floor((from - REACH) / 60);
  for (let at = upTo; at >= from;) {
    const span = spanAt(zone, at);
    const index = segmentAt(span, at);
    const offset = span.offsets[index] ?? 0;
    const start = span.starts[index] ?? span.from;
    const local = Math.floor((at + offset) / 60);
    const match = calendar
      ? previousInSet(calendar, local, localEnd)
      : previousLocalMatch(fields, local, localEnd);
    if (match >= firstLocal(timing, span, index)) return atLeast(match * 60 - offset, from);
    const repeated = lastRepeatedMatch(timing, match, Math.ceil((start + offset) / 60));
    if (Number.isFinite(repeated)) return atLeast(repeated * 60 - offset, from);
    if (timing.safe && missesOne(timing, span, index)) return atLeast(start, from);
    at = at - start <= 2 * REACH ? start - 1 : Math.min(start - 1, match * 60 + REACH);
  }
  return Number.NEGATIVE_INFINITY;
}

/** The last match of a calendar's clean lines in the repeated minutes [end, from], or -Infinity. */
function lastRepeatedMatch({ calendar }: Timing, from: number, end: number): number {
  return calendar ? previousInSet(minutesByRule(calendar, 'clean'), from, end) : Number.NEGATIVE_INFINITY;
}

function atLeast(slot: number, from: number): number {
  return slot >= from ? slot : Number.NEGATIVE_INFINITY;
}

/** How many base slots lie in [from, end); the count may stop at `limit`. */
export function countBaseSlots(timing: Timing, from: number, end: number, limit: number): number {
  const first = Math.max(from, timing.basesAfter + 1);
  if (first >= end) return 0;
  if (timing.kind === 'every') return countIntervalSlots(timing, first, end);
  let count = 0;
  for (let at = first; at < end && count < limit;) {
    const span = spanAt(timing.zone, at);
    const index = segmentAt(span, at);
    const stop = Math.min(end, span.starts[index + 1] ?? span.to);
    count += countInSegment(timing, span, index, [at, stop]);
    at = stop;
  }
  return count;
}

function countInSegment(
  timing: Timing,
  span: ZoneSpan,
  index: number,
  [from, stop]: readonly [from: number, stop: number],
): number {
  const offset = span.offsets[index] ?? 0;
  const moved = timing.safe && from === span.starts[index] && missesOne(timing, span, index);
  // A time moved out of a gap can coincide with other slots. They count as one slot.
  const start = Math.ceil((from + offset + (moved ? 1 : 0)) / 60);
  const fresh = Math.max(start, firstLocal(timing, span, index));
  return (moved ? 1 : 0) + countMatches(timing, start, fresh, Math.ceil((stop + offset) / 60));
}

/** Counts the local matches in [from, end). See `nextMatch` for `fresh`. */
function countMatches({ fields, calendar }: Timing, from: number, fresh: number, end: number): number {
  if (calendar === undefined) return countLocalMatches(fields, fresh, end);
  const repeated = countInSet(minutesByRule(calendar, 'clean'), from, Math.min(fresh, end));
  return repeated + countInSet(calendar, fresh, end);
}

/** The first local minute of a segment to search. The safe rule skips minutes that already occurred. */
function firstLocal(timing: Timing, span: ZoneSpan, index: number): number {
  const local = (span.starts[index] ?? span.from) + (span.offsets[index] ?? 0);
  return Math.ceil((timing.safe ? Math.max(local, span.reached[index] ?? local) : local) / 60);
}

/** Whether a DST gap at the start of the segment skips a match. */
function missesOne({ fields, calendar }: Timing, span: ZoneSpan, index: number): boolean {
  if (index === 0) return false;
  const from = Math.ceil((span.reached[index] ?? 0) / 60);
  const end = Math.ceil(((span.starts[index] ?? 0) + (span.offsets[index] ?? 0)) / 60);
  if (from >= end) return false;
  return calendar ? movesOutOfGap(calendar, from, end) : nextLocalMatch(fields, from, end) < end;
}
