import type { Instant } from '#core/time/instant.ts';
import { countBaseSlots, END_OF_TIME, FIRST_INSTANT, firstBase, lastBaseSlot } from './base-slot.ts';
import {
  baseOfJitteredSlot,
  countSpread,
  firstJitteredSlot,
  lastJitteredSlot,
  listSpread,
} from './jitter-search.ts';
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
