import { HOUR } from '#core/time/units.ts';
import type { Firing } from './firings.ts';

/** Indexes into two lists sorted by time. */
export interface FiringPair {
  readonly from: number;
  readonly to: number;
}

/** Firings further apart than this do not count as one moved firing. */
const FARTHEST = 12 * HOUR;
/** The larger limit for two firings on the same UTC day. */
const FARTHEST_ON_A_DAY = 18 * HOUR;
/** The number of candidates considered on each side of the nearest one. */
const REACH = 16;

type Times = readonly number[];

function dayOf(time: number): number {
  return Math.floor(time / (24 * HOUR));
}

function mayPair(one: number, other: number): boolean {
  const distance = Math.abs(one - other);
  return distance <= FARTHEST || (distance <= FARTHEST_ON_A_DAY && dayOf(one) === dayOf(other));
}

/** Finds a maximum matching, greedily from the start (`step` 1) or the end (-1). */
function mostPairs(from: Times, to: Times, step: 1 | -1): readonly FiringPair[] {
  const pairs: FiringPair[] = [];
  let i = step === 1 ? 0 : from.length - 1;
  let j = step === 1 ? 0 : to.length - 1;
  for (;;) {
    const [one, other] = [from[i], to[j]];
    if (one === undefined || other === undefined) break;
    const isPair = mayPair(one, other);
    if (isPair) pairs.push({ from: i, to: j });
    if (isPair || (other - one) * step > 0) i += step;
    if (isPair || (other - one) * step < 0) j += step;
  }
  return step === 1 ? pairs : pairs.reverse();
}

interface Choice {
  /** The index in `many` chosen for the latest item of `few`. */
  readonly at: number;
  readonly sum: number;
  readonly before: Choice | undefined;
}

/** Narrows each item's candidate range to within `REACH` of its nearest candidate. */
function nearby(few: Times, many: Times, windows: readonly FiringPair[]): readonly FiringPair[] {
  let near = 0;
  let taken = -1;
  return windows.map(({ from, to }, index) => {
    const own = few[index] ?? 0;
    const distance = (at: number): number => Math.abs((many[at] ?? Number.POSITIVE_INFINITY) - own);
    while (distance(near + 1) < distance(near)) near += 1;
    taken = Math.min(to, Math.max(from, near, taken + 1));
    return { from: Math.max(from, taken - REACH), to: Math.min(to, taken + REACH) };
  });
}

/** One dynamic programming step: the lowest total distance for each candidate of an item. */
function choicesFor(
  own: number,
  many: Times,
  { from, to }: FiringPair,
  row: readonly Choice[] | undefined,
): readonly Choice[] {
  const choices: Choice[] = [];
  let before: Choice | undefined;
  let seen = 0;
  for (let at = from; at <= to; at += 1) {
    for (let one = row?.[seen]; one !== undefined && one.at < at; one = row?.[seen]) {
      if (before === undefined || one.sum < before.sum) before = one;
      seen += 1;
    }
    if (row !== undefined && before === undefined) continue;
    choices.push({ at, sum: (before?.sum ?? 0) + Math.abs((many[at] ?? 0) - own), before });
  }
  return choices;
}

/** Assigns each item of `few` to an item of `many`, preserving order and minimizing the total distance. */
function nearest(few: Times, many: Times, windows: readonly FiringPair[]): readonly number[] {
  let row: readonly Choice[] | undefined;
  for (const [index, window] of nearby(few, many, windows).entries())
    row = choicesFor(few[index] ?? 0, many, window, row);
  const chosen: number[] = [];
  let last = row?.reduce((best, one) => (one.sum < best.sum ? one : best));
  for (; last !== undefined; last = last.before) chosen.push(last.at);
  return chosen.reverse();
}

interface Span {
  readonly early: FiringPair;
  readonly late: FiringPair;
}

/** Resolves pairs in which one index is fixed and the other is a range. */
function settle(spans: readonly Span[], from: Times, to: Times): readonly FiringPair[] {
  const isFree = spans.some(({ early, late }) => early.from !== late.from);
  const windows = spans.map(({ early, late }) =>
    isFree ? { from: early.from, to: late.from } : { from: early.to, to: late.to },
  );
  const settled = spans.map(({ early }) => (isFree ? early.to : early.from));
  const times = settled.map((at) => (isFree ? to : from)[at] ?? 0);
  return nearest(times, isFree ? from : to, windows).map((at, index) => {
    const own = settled[index] ?? 0;
    return isFree ? { from: at, to: own } : { from: own, to: at };
  });
}

/**
 * Pairs removed firings with added ones to detect moves. It maximizes the number of pairs, then minimizes
 * their total distance, preserving order. In any maximum matching, the nth pair lies between the nth pairs of
 * the earliest and latest matchings, and only one of its indexes can vary. Only nearby candidates are tried,
 * so the cost is linear.
 */
export function pairFirings(gone: readonly Firing[], fresh: readonly Firing[]): readonly FiringPair[] {
  const from = gone.map(({ slot }) => slot);
  const to = fresh.map(({ slot }) => slot);
  const late = mostPairs(from, to, -1);
  const parts: Span[][] = [];
  let wasFree: boolean | undefined;
  for (const [index, early] of mostPairs(from, to, 1).entries()) {
    const span = { early, late: late[index] ?? early };
    const isFree = span.early.from !== span.late.from;
    if (isFree === wasFree) parts.at(-1)?.push(span);
    else parts.push([span]);
    wasFree = isFree;
  }
  return parts.flatMap((spans) => settle(spans, from, to));
}

/**
 * Corrects pairs that are off by one. If the window starts between a firing's old and new time, each firing is
 * paired with the wrong neighbour. Shifting the pairs is preferred if it brings them closer, and leaves one
 * unpaired firing at each end.
 */
export function realignPairsAtEdges(
  pairs: readonly FiringPair[],
  gone: readonly Firing[],
  fresh: readonly Firing[],
): readonly FiringPair[] {
  if (pairs.length < 3 || pairs.length < Math.max(gone.length, fresh.length)) return pairs;
  const apart = (some: readonly FiringPair[], unit: number): number => {
    const index = (firing: Firing | undefined): number => Math.floor((firing?.slot ?? 0) / unit);
    return some.reduce((sum, { from, to }) => sum + Math.abs(index(gone[from]) - index(fresh[to])), 0);
  };
  const rest = pairs.slice(1);
  const isBetter = (shifted: readonly FiringPair[]): boolean =>
    apart(shifted, 1) < apart(rest, 1) &&
    [HOUR, 24 * HOUR].every((unit) => apart(shifted, unit) <= apart(rest, unit));
  const shifts = [
    rest.map(({ from, to }) => ({ from: from - 1, to })),
    rest.map(({ from, to }) => ({ from, to: to - 1 })),
  ];
  return shifts.find(isBetter) ?? pairs;
}
