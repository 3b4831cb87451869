import type { KubeObject } from '#core/object/object.ts';
import { isTerminating, isUnfinished, phaseOf, slotOf } from './scene.ts';

/** The results of finished slots that the status records. */
export interface Score {
  readonly success: number | undefined;
  readonly failures: number;
}

/** The result of one run of a slot. */
type End = 'open' | 'ok' | 'failed' | 'none';

/** The model's record of one schedule's slot results. */
export interface Tally {
  /** The slots and results of the runs that ticks deleted. */
  readonly trimmed: Map<string, { readonly slot: number; readonly end: End }>;
  /** The counted failed slots after the newest success. */
  counted: readonly number[];
  /** The newest slot that was ever counted. */
  newest: number;
  success: number | undefined;
}

export function newTally(): Tally {
  return {
    trimmed: new Map(),
    counted: [],
    newest: Number.NEGATIVE_INFINITY,
    success: undefined,
  };
}

export function endOfRun(run: KubeObject): End {
  const phase = phaseOf(run);
  if (phase === 'ok' || phase === 'failed') return phase;
  // A run that is deleted before it finishes never has a result.
  return isUnfinished(run) && !isTerminating(run) ? 'open' : 'none';
}

function endsBySlot(tally: Tally, runs: readonly KubeObject[]): ReadonlyMap<number, readonly End[]> {
  const seen = [
    ...tally.trimmed.values(),
    ...runs.flatMap((run) => {
      const slot = slotOf(run);
      return slot === undefined ? [] : [{ slot, end: endOfRun(run) }];
    }),
  ];
  const ends = new Map<number, End[]>();
  for (const { slot, end } of seen) ends.set(slot, [...(ends.get(slot) ?? []), end]);
  return ends;
}

/** A slot fails if any run fails. It succeeds only when no run is unfinished or missing. */
function outcomeOf(ends: readonly End[], owed: boolean): End {
  if (ends.includes('failed')) return 'failed';
  if (owed || ends.includes('open')) return 'open';
  return ends.includes('ok') ? 'ok' : 'none';
}

export interface SlotResults extends Score {
  readonly counted: readonly number[];
  readonly newest: number;
}

interface Outcome {
  readonly slot: number;
  readonly outcome: End;
}

/** Up to this many failures wait for an older open slot. Beyond that, the open slot counts as hung. */
const MOST_WAITING = 3;

function countable(slots: readonly Outcome[]): readonly number[] {
  const failedIn = (some: readonly Outcome[]): readonly number[] =>
    some.flatMap(({ slot, outcome }) => (outcome === 'failed' ? [slot] : []));
  const open = slots.findIndex(({ outcome }) => outcome === 'open');
  if (open < 0 || failedIn(slots.slice(open)).length > MOST_WAITING) return failedIn(slots);
  return failedIn(slots.slice(0, open));
}

/**
 * Counts the failed slots after the newest success, in order and up to the first open slot. Counted slots are
 * never reconsidered. `owed` is the slot whose runs are not all created yet.
 */
export function countResults(
  tally: Tally,
  runs: readonly KubeObject[],
  owed: number | undefined,
): SlotResults {
  const slots = [...endsBySlot(tally, runs)]
    .map(([slot, ends]): Outcome => ({ slot, outcome: outcomeOf(ends, slot === owed) }))
    .filter(({ slot }) => slot > tally.newest)
    .sort((a, b) => a.slot - b.slot);
  const best = slots.findLast(({ outcome }) => outcome === 'ok')?.slot ?? Number.NEGATIVE_INFINITY;
  const success = Math.max(best, tally.success ?? Number.NEGATIVE_INFINITY);
  const fresh = countable(slots.filter(({ slot }) => slot > success));
  const all = [...tally.counted, ...fresh].filter((slot) => slot > success);
  return {
    success: Number.isFinite(success) ? success : undefined,
    failures: all.length,
    counted: all,
    newest: all.at(-1) ?? tally.newest,
  };
}

/** Stores the result once a status has recorded it. */
export function recordResults(tally: Tally, { success, counted, newest }: SlotResults): void {
  tally.success = success;
  tally.counted = counted;
  tally.newest = newest;
}
