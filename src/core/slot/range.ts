import { type Instant, instant } from '#core/time/instant.ts';
import { replaceHWithBound } from './jitter.ts';
import { firstAfter, latestAtOrBefore } from './search.ts';
import { compileTiming, type Timing, type TimingInput, withoutLowerBound } from './timing.ts';

/** Bounds each slot: no earlier than a slot of `first`, no later than a slot of `last` plus `reach`. */
export interface SlotRange {
  readonly first: Timing;
  readonly last: Timing;
  /** The base slots for all possible uids. */
  readonly all: Timing;
  /** The maximum jitter in seconds. */
  readonly reach: number;
}

/**
 * `H` and jitter depend on the uid. Returns the possible slots of an object without one, or undefined if it
 * uses neither.
 */
export function possibleSlotRange(input: TimingInput, timing: Timing): SlotRange | undefined {
  if (!timing.seeded) return undefined;
  const { jitterSeconds = 0, ...plain } = input;
  const bounds = (['first', 'last', 'all'] as const).map((bound) => {
    const compiled = compileTiming({ ...plain, expression: replaceHWithBound(input.expression, bound) });
    return compiled.ok ? compiled.timing : undefined;
  });
  const [first, last, all] = bounds;
  if (first === undefined || last === undefined || all === undefined) return undefined;
  return { first, last, all, reach: Math.max(0, Math.floor(jitterSeconds) - 1) };
}

/** The earliest and latest possible time of one slot. */
export interface SlotSpan {
  readonly from: Instant;
  readonly until: Instant;
}

/**
 * Returns the spans of the next slots. If the instant is inside a span, that slot may have passed, and the
 * next one is then in the following span.
 */
export function spansAfter(
  { first, last, all, reach }: SlotRange,
  now: Instant,
  count: number,
): readonly SlotSpan[] {
  const windows: { readonly low: Instant; readonly high: Instant }[] = [];
  for (let high = firstAfter(last, now); high !== undefined; high = firstAfter(last, high)) {
    windows.push({ low: latestAtOrBefore(withoutLowerBound(first), high) ?? high, high });
    if (windows.length > count) break;
  }
  const begun = windows[0] !== undefined && windows[0].low <= now;
  const passed = begun ? latestAtOrBefore(withoutLowerBound(all), now) : undefined;
  const shift = passed === undefined || windows[0] === undefined ? undefined : passed - windows[0].low;
  return windows.slice(0, count).map(({ low, high }, index): SlotSpan => {
    const following = windows[index + 1];
    if (shift === undefined || following === undefined) {
      return { from: instant(Math.max(low, now + 1)), until: instant(high + reach) };
    }
    const from = firstAfter(withoutLowerBound(all), instant(low + shift)) ?? low;
    return { from, until: instant(Math.min(following.low + shift, following.high) + reach) };
  });
}
