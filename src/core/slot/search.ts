import type { Instant } from '#core/time/instant.ts';
import { countBaseSlots, END_OF_TIME, FIRST_INSTANT, firstBase, lastBaseSlot } from './base-slot.ts';
import { type JitterWindow, jitterSecondsOf } from './jitter.ts';
import type { Timing } from './timing.ts';

/** Whether no date can ever match the expression, such as 30 February. */
export function neverFires(timing: Timing): boolean {
  return timing.never;
}

/** The first slot strictly after an instant, jitter included; undefined if there is none within the horizon. */
export function firstAfter(timing: Timing, after: Instant): Instant | undefined {
  if (timing.never) return undefined;
  const { spread } = timing;
  const end = timing.kind === 'every' ? END_OF_TIME : Math.min(END_OF_TIME, after + timing.horizon);
  const slot =
    spread === undefined
      ? firstBase(timing, Math.max(FIRST_INSTANT, after + 1), end)
      : firstJitteredSlot(timing, spread, after, end);
  return slot < END_OF_TIME ? (slot as Instant) : undefined;
}

/**
 * The last slot in (after, at], jitter included; undefined if there is none.
 * @param after bounds the search; without it the horizon does
 */
export function latestAtOrBefore(timing: Timing, at: Instant, after?: Instant): Instant | undefined {
  if (timing.never) return undefined;
  const { spread } = timing;
  const horizon = timing.kind === 'every' ? FIRST_INSTANT : at - timing.horizon;
  const from = Math.max(FIRST_INSTANT, after === undefined ? horizon : after + 1);
  const slot =
    spread === undefined ? lastBaseSlot(timing, at, from) : lastJitteredSlot(timing, spread, at, from);
  return slot >= from ? (slot as Instant) : undefined;
}

/**
 * Counts the slots in (after, upTo]. Two base slots that jitter moves to the same second count as two.
 * @param limit counting may stop at this value
 */
export function countBetween(
  timing: Timing,
  after: Instant,
  upTo: Instant,
  limit = Number.POSITIVE_INFINITY,
): number {
  if (timing.never || upTo <= after) return 0;
  const { spread } = timing;
  const range = { from: Math.max(FIRST_INSTANT, after + 1), end: Math.min(END_OF_TIME, upTo + 1) };
  if (spread === undefined) return countBaseSlots(timing, range.from, range.end, limit);
  return countSpread(timing, spread, range, limit);
}

/** The first `limit` slots in (after, upTo], in order, jitter included. */
export function enumerateSlots(timing: Timing, after: Instant, upTo: Instant, limit: number): Instant[] {
  if (timing.never) return [];
  const { spread } = timing;
  const range = { from: Math.max(FIRST_INSTANT, after + 1), end: Math.min(END_OF_TIME, upTo + 1) };
  if (spread !== undefined) return listSpread(timing, spread, range, limit) as Instant[];
  const found: Instant[] = [];
  let slot = firstBase(timing, range.from, range.end);
  while (slot < range.end && found.length < limit) {
    found.push(slot as Instant);
    slot = firstBase(timing, slot + 1, range.end);
  }
  return found;
}

/** A slot before jitter. The actual slot is `base` plus `offsetSeconds`. */
export interface BaseSlot {
  readonly base: Instant;
  readonly offsetSeconds: number;
}

/** Returns a slot's base slot and jitter, or undefined if the instant is not a slot. The later base slot wins a tie. */
export function baseSlotOf(timing: Timing, slot: Instant): BaseSlot | undefined {
  if (timing.never) return undefined;
  const { spread } = timing;
  const base =
    spread === undefined ? lastBaseSlot(timing, slot, slot) : baseOfJitteredSlot(timing, spread, slot);
  return base > Number.NEGATIVE_INFINITY && base <= slot
    ? { base: base as Instant, offsetSeconds: slot - base }
    : undefined;
}

/*
 * Each base slot has its own jitter offset, so slots can be out of order. A search checks every base slot
 * whose window could contain the answer.
 */

/** The half-open range [from, end). */
interface Range {
  readonly from: number;
  readonly end: number;
}

/** Returns the first jittered slot after `after` whose base slot is before `end`, or Infinity. */
function firstJitteredSlot(timing: Timing, spread: JitterWindow, after: number, end: number): number {
  let best = Number.POSITIVE_INFINITY;
  let base = firstBase(timing, Math.max(FIRST_INSTANT, after - spread.window + 2), end);
  while (base < best) {
    const slot = base + jitterSecondsOf(spread, base);
    if (slot > after && slot < best) best = slot;
    base = firstBase(timing, base + 1, Math.min(end, best));
  }
  return best;
}

/** The last slot in [from, at], or -Infinity. */
function lastJitteredSlot(timing: Timing, spread: JitterWindow, at: number, from: number): number {
  let best = Number.NEGATIVE_INFINITY;
  let least = Math.max(FIRST_INSTANT, from - spread.window + 1);
  let base = lastBaseSlot(timing, at, least);
  while (base >= least) {
    const slot = base + jitterSecondsOf(spread, base);
    if (slot <= at && slot >= from && slot > best) {
      best = slot;
      least = Math.max(least, best - spread.window + 2);
    }
    base = lastBaseSlot(timing, base - 1, least);
  }
  return best;
}

/** Counts the jittered slots in a range. Only base slots near its ends need their jitter computed. */
function countSpread(timing: Timing, spread: JitterWindow, range: Range, limit: number): number {
  const sureEnd = Math.max(range.from, range.end - spread.window + 1);
  let count = countBaseSlots(timing, range.from, sureEnd, limit);
  if (count < limit)
    count += countHashed(timing, spread, range, { from: range.from - spread.window + 1, end: range.from });
  if (count < limit) count += countHashed(timing, spread, range, { from: sureEnd, end: range.end });
  return count;
}

function countHashed(timing: Timing, spread: JitterWindow, range: Range, bases: Range): number {
  let count = 0;
  let base = firstBase(timing, Math.max(FIRST_INSTANT, bases.from), bases.end);
  while (base < bases.end) {
    const slot = base + jitterSecondsOf(spread, base);
    if (slot >= range.from && slot < range.end) count++;
    base = firstBase(timing, base + 1, bases.end);
  }
  return count;
}

/** The first `limit` slots of a range in order. */
function listSpread(timing: Timing, spread: JitterWindow, range: Range, limit: number): number[] {
  const end = Math.min(range.end, END_OF_TIME);
  const found: number[] = [];
  let pending: number[] = [];
  let base = firstBase(timing, Math.max(FIRST_INSTANT, range.from - spread.window + 1), end);
  while (found.length < limit && (base < end || pending.length > 0)) {
    for (const enough = 2 * pending.length + 64; base < end && pending.length < enough;) {
      const slot = base + jitterSecondsOf(spread, base);
      if (slot >= range.from && slot < end) pending.push(slot);
      base = firstBase(timing, base + 1, end);
    }
    pending.sort((a, b) => a - b);
    // All remaining slots are at or after `base`, so the pending ones up to it are final.
    const settled = base < end ? pending.findLastIndex((slot) => slot <= base) + 1 : pending.length;
    found.push(...pending.slice(0, Math.min(settled, limit - found.length)));
    pending = pending.slice(settled);
  }
  return found;
}

/** Returns the latest base slot that jitter moves to `slot`, or -Infinity. */
function baseOfJitteredSlot(timing: Timing, spread: JitterWindow, slot: number): number {
  const least = Math.max(FIRST_INSTANT, slot - spread.window + 1);
  let base = lastBaseSlot(timing, slot, least);
  while (base >= least && base + jitterSecondsOf(spread, base) !== slot)
    base = lastBaseSlot(timing, base - 1, least);
  return base;
}
