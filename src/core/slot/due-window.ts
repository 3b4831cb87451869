import { type Instant, instant } from '#core/time/instant.ts';
import { firstBase } from './base-slot.ts';
import { jitterSecondsOf } from './jitter.ts';
import { baseSlotOf, countBetween, firstAfter, latestAtOrBefore } from './search.ts';
import { type Timing, withoutLowerBound } from './timing.ts';

/** The next slot, as recorded in the status. */
export interface Pin {
  readonly at: Instant;
  /** No later slot becomes due until the pinned slot is recorded as done. */
  readonly alone: boolean;
  /** The schedule's own unfinished runs do not block this slot. */
  readonly besideOwn?: true;
}

/** The recorded progress of a schedule, which determines its due slots. */
export interface SlotProgress {
  /** Slots up to this time are done. */
  readonly anchor: Instant;
  readonly pin?: Pin | undefined;
  /** A later slot whose run exists. It is decided again, so that the status records it. */
  readonly proved?: Instant | undefined;
}

/** The sequence of slots after the anchor, or from the pin. */
export interface DueWindow {
  /** Base slots up to this time are excluded. */
  readonly basesAfter: number;
  /** The first slot, or undefined if the expression has no more. */
  readonly first: Instant | undefined;
  /** Returns the last slot at or before `upTo`. */
  readonly latest: (upTo: Instant) => Instant | undefined;
  /** Counts the slots at or before `upTo`. */
  readonly count: (upTo: Instant, limit: number) => number;
  /** Returns the first slot after `after`. */
  readonly next: (after: Instant) => Instant | undefined;
}

function fromAnchor(timing: Timing, anchor: Instant): DueWindow {
  return {
    basesAfter: timing.basesAfter,
    first: firstAfter(timing, anchor),
    latest: (upTo) => latestAtOrBefore(timing, upTo, anchor),
    count: (upTo, limit) => countBetween(timing, anchor, upTo, limit),
    next: (after) => firstAfter(timing, after > anchor ? after : anchor),
  };
}

/** Restricts the timing to base slots after an instant. */
function basesAfterInstant(timing: Timing, at: Instant): Timing {
  return { ...timing, basesAfter: Math.max(timing.basesAfter, at) };
}

/** Whether the instant is a slot of this timing. */
export function isSlotOf(timing: Timing, at: Instant): boolean {
  return baseSlotOf(timing, at) !== undefined;
}

/**
 * A pin that the expression does not produce is still due: it was written with a different jitter or by
 * another controller. Only base slots after it follow, so that none runs twice.
 */
function fromForeignPin(timing: Timing, { at, alone }: Pin): DueWindow {
  const rest = basesAfterInstant(timing, at);
  const later = (upTo: Instant): Instant | undefined =>
    alone ? undefined : latestAtOrBefore(rest, upTo, at);
  return {
    basesAfter: rest.basesAfter,
    first: at,
    latest: (upTo) => (upTo < at ? undefined : (later(upTo) ?? at)),
    count: (upTo, limit) => (upTo < at ? 0 : 1 + (alone ? 0 : countBetween(rest, at, upTo, limit))),
    next: (after) => (after < at ? at : firstAfter(rest, after)),
  };
}

function fromPin(timing: Timing, pin: Pin): DueWindow {
  const named = !pin.alone && isSlotOf(timing, pin.at);
  return named ? fromAnchor(timing, instant(pin.at - 1)) : fromForeignPin(timing, pin);
}

/** If `at` is not a slot of this timing, it came from an earlier one, so all base slots up to it count as done. */
function basesAfterForeignSlot(timing: Timing, at: Instant): Timing {
  return isSlotOf(timing, at) ? timing : basesAfterInstant(timing, at);
}

/** The time up to which slots are done, for a schedule without a pin. */
export function handledUpTo({ anchor, proved }: SlotProgress): Instant {
  return proved === undefined ? anchor : instant(proved - 1);
}

/** Excludes the base slots that the pin and the anchor stand for, once the pinned slot has been passed. */
function withoutHandledBases(timing: Timing, anchor: Instant, pin: Pin): Timing {
  const afterPin = pin.alone ? basesAfterInstant(timing, pin.at) : basesAfterForeignSlot(timing, pin.at);
  return anchor < pin.at ? afterPin : basesAfterForeignSlot(afterPin, anchor);
}

export function dueWindowOf(timing: Timing, progress: SlotProgress): DueWindow {
  const { anchor, pin, proved } = progress;
  if (pin === undefined) return fromAnchor(timing, handledUpTo(progress));
  if (proved === undefined && anchor < pin.at) return fromPin(timing, pin);

  const rest = withoutHandledBases(timing, anchor, pin);
  if (proved === undefined) return fromAnchor(rest, anchor);
  // A slot that already has a run is treated as a pin, because the timing may have changed since it ran.
  return fromPin(rest, { at: proved, alone: pin.at === proved && pin.alone });
}

/**
 * The cutoff to store with a pin. If the jitter window is longer than the period, a base slot that was handled under
 * an earlier window can land after the pin, and would run again.
 * @returns undefined if no excluded base slot lands at or after the pin
 */
export function baseCutoff(
  timing: Timing | undefined,
  progress: SlotProgress,
  pin: Instant | undefined,
): Instant | undefined {
  if (timing?.spread === undefined || pin === undefined) return undefined;
  const { basesAfter } = dueWindowOf(timing, progress);
  const all = withoutLowerBound(timing);
  for (let from = pin - timing.spread.window + 1; from <= basesAfter;) {
    const base = firstBase(all, from, basesAfter + 1);
    if (base <= basesAfter && base + jitterSecondsOf(timing.spread, base) >= pin) return instant(basesAfter);
    from = base + 1;
  }
  return undefined;
}
