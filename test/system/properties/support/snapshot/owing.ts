import { basesFrom } from './bases.ts';
import { jitterOf, withoutH } from './fnv.ts';

/** When a schedule fires, with everything resolved but `H`. */
export interface When {
  readonly expression: string;
  readonly zone: string;
  /** The uid of the schedule. */
  readonly seed: string;
  /** The jitter window in seconds; 0 is none. */
  readonly window: number;
  /** The cutoff that the pin records: base slots up to it do not run. */
  readonly cutoff?: number | undefined;
}

export interface Slot {
  readonly base: number;
  readonly at: number;
}

/** The longest gap between slots of any test expression. */
const HORIZON = 40 * 86_400;

function slotOf({ seed, window }: When, base: number): Slot {
  return { base, at: base + jitterOf(seed, window, base) };
}

function basesOf(when: When, from: number, to: number): Generator<number> {
  return basesFrom(
    withoutH(when.expression, when.seed),
    when.zone,
    Math.max(from, (when.cutoff ?? 0) + 1),
    to,
  );
}

/** Every slot in [from, to] in time order. Jitter can reorder them, but each base slot keeps its own. */
export function slotsIn(when: When, from: number, to: number): readonly Slot[] {
  return [...basesOf(when, from - when.window, to)]
    .map((base) => slotOf(when, base))
    .filter(({ at }) => at >= from && at <= to)
    .sort((a, b) => a.at - b.at || a.base - b.base);
}

/** The first slot after `after` whose base slot is after `basesAfter`. */
export function nextSlot(when: When, after: number, basesAfter = Number.NEGATIVE_INFINITY): Slot | undefined {
  let best: Slot | undefined;
  const from = Math.max(after - when.window, basesAfter + 1);
  for (const base of basesOf(when, from, Math.max(after, from) + HORIZON)) {
    if (best !== undefined && base >= best.at) break;
    const slot = slotOf(when, base);
    if (slot.at > after && (best === undefined || slot.at < best.at)) best = slot;
  }
  return best;
}

/** The base slot that lands on an instant, the later one if there are two. */
export function baseAt(when: When, at: number): number | undefined {
  return slotsIn(when, at, at).at(-1)?.base;
}

export interface DueWindow {
  /** From the oldest to the latest. */
  readonly owed: readonly number[];
  readonly next: number | undefined;
}

/**
 * The due slots from `first` up to now, and the next slot. `first` is due even if the expression does not produce
 * it. Only slots with a later base slot then follow, so that none runs twice. With `alone`, only `first` is due.
 */
export function dueSlotsFrom(when: When, first: number, alone: boolean, now: number): DueWindow {
  if (first > now) return { owed: [], next: first };
  const named = !alone && baseAt(when, first) !== undefined;
  if (named) {
    const owed = slotsIn(when, first, now).map(({ at }) => at);
    return { owed, next: nextSlot(when, now)?.at };
  }
  const rest = alone ? [] : slotsIn(when, first + 1, now).filter(({ base }) => base > first);
  return { owed: [first, ...rest.map(({ at }) => at)], next: nextSlot(when, now, first)?.at };
}

/** The due slots after an instant that is already recorded. */
export function dueSlotsAfter(when: When, settled: number, now: number): DueWindow {
  const { owed, next } = dueSlotsFrom(when, Math.min(settled, now), false, now);
  if (settled <= now) return { owed: owed.filter((at) => at > settled), next };
  const named = baseAt(when, settled) !== undefined;
  return { owed: [], next: nextSlot(when, settled, named ? undefined : settled)?.at };
}

/** Whether a future pin lies on a base slot, although the window puts no slot there. */
export function isUnspreadPin(when: When, pin: number | undefined, now: number): boolean {
  if (pin === undefined || pin <= now) return false;
  const hasSlot = (window: number) => slotsIn({ ...when, window, cutoff: undefined }, pin, pin).length > 0;
  return hasSlot(0) && !hasSlot(when.window);
}
