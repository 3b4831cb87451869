import { compareText, keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { MINUTE } from '#core/time/units.ts';
import type { Firing, Window } from './firings.ts';

/** The first minute in the window with the most starts. */
export interface PeakMinute {
  readonly at: Instant;
  readonly starts: number;
}

export interface PeakChange {
  /** Omitted for the overall peak. */
  readonly lane?: ObjectKey;
  readonly before: PeakMinute | undefined;
  readonly after: PeakMinute | undefined;
}

/** Starts per minute. A firing with a range is spread evenly over its possible minutes. */
export interface StartCounts {
  /** @param runs how many runs each firing starts */
  readonly add: (firings: readonly Firing[], runs: number, lanes: readonly ObjectKey[]) => void;
  readonly peak: (lane?: string) => PeakMinute | undefined;
  readonly lanes: () => ReadonlyMap<string, ObjectKey>;
}

/** Absorbs rounding errors in sums of fractions. */
const EPSILON = 1e-6;

/** @param steps for each minute, the difference from the starts of the previous minute */
function countMinutes(steps: Float64Array, first: number, firings: readonly Firing[], runs: number): void {
  const add = (minute: number, starts: number): void => {
    const at = Math.max(0, minute - first);
    if (at < steps.length) steps[at] = (steps[at] ?? 0) + starts;
  };
  for (const { slot, until = slot, bases = { first: slot, step: 0, count: 1 } } of firings) {
    const { step, count } = bases;
    for (let index = 0; index < count; index += 1) {
      const from = Math.floor((bases.first + index * step) / MINUTE);
      const end = Math.floor((until - (count - 1 - index) * step) / MINUTE) + 1;
      const share = runs / count / (end - from);
      add(from, share);
      add(end, -share);
    }
  }
}

function highest(steps: Float64Array | undefined, first: number): PeakMinute | undefined {
  let peak: PeakMinute | undefined;
  let expected = 0;
  steps?.forEach((step, index) => {
    expected += step;
    const starts = expected < EPSILON ? 0 : Math.max(1, Math.round(expected + EPSILON));
    if (starts > (peak?.starts ?? 0)) peak = { at: instant((first + index) * MINUTE), starts };
  });
  return peak;
}

export function newStartCounts({ now, until }: Window): StartCounts {
  const first = Math.floor(now / MINUTE);
  const size = Math.floor(until / MINUTE) - first + 1;
  const all = new Float64Array(size);
  const byLane = new Map<string, Float64Array>();
  const lanes = new Map<string, ObjectKey>();
  function minutesOf(lane: ObjectKey): Float64Array {
    const id = keyId(lane);
    const known = byLane.get(id) ?? new Float64Array(size);
    byLane.set(id, known);
    lanes.set(id, lane);
    return known;
  }
  return {
    add: (firings, runs, wanted) => {
      countMinutes(all, first, firings, runs);
      for (const lane of wanted) countMinutes(minutesOf(lane), first, firings, runs);
    },
    peak: (lane) => highest(lane === undefined ? all : byLane.get(lane), first),
    lanes: () => lanes,
  };
}

export function peakChanges(before: StartCounts, after: StartCounts): readonly PeakChange[] {
  const lanes = new Map([...before.lanes(), ...after.lanes()]);
  const changed = [...lanes]
    .sort(([a], [b]) => compareText(a, b))
    .map(([id, lane]): PeakChange => ({ lane, before: before.peak(id), after: after.peak(id) }))
    .filter((one) => one.before?.starts !== one.after?.starts);
  return [{ before: before.peak(), after: after.peak() }, ...changed];
}
