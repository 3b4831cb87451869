import { isFinished, type Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';

export interface RecordedSlotResults {
  readonly success: Instant | undefined;
  /** The newest failed slot that was counted. */
  readonly failure: Instant | undefined;
  readonly failures: number;
}

type Outcome = 'success' | 'failure' | 'open';

interface SlotOutcome {
  readonly slot: Instant;
  readonly outcome: Outcome;
}

/** A slot fails if any run fails. It succeeds once all its runs exist and have succeeded. */
function outcomeOf(
  slot: Instant,
  members: readonly Run[],
  unsettled: Instant | undefined,
): Outcome | undefined {
  // A cancelled run never produces a result.
  const runs = members.filter((run) => !run.terminating || isFinished(run));
  if (runs.some(({ phase }) => phase === 'failed')) return 'failure';
  if (slot === unsettled || runs.some((run) => !isFinished(run)))
    return runs.length === 0 ? undefined : 'open';
  return runs.some(({ phase }) => phase === 'succeeded') ? 'success' : undefined;
}

function outcomes(runs: readonly Run[], unsettled: Instant | undefined): readonly SlotOutcome[] {
  return [...Map.groupBy(runs, ({ slot }) => slot)]
    .filter((entry): entry is [Instant, Run[]] => entry[0] !== undefined)
    .sort(([a], [b]) => a - b)
    .flatMap(([slot, members]) => {
      const outcome = outcomeOf(slot, members, unsettled);
      return outcome === undefined ? [] : [{ slot, outcome }];
    });
}

function latest(a: Instant | undefined, b: Instant | undefined): number {
  return Math.max(a ?? Number.NEGATIVE_INFINITY, b ?? Number.NEGATIVE_INFINITY);
}

/**
 * Counts slot results in order, starting after the last counted slot, so that each counts once despite
 * pruning or crashes. A failure waits for older unfinished slots and is not pruned meanwhile. A newer
 * success, or more than `MOST_WAITING` failures, ends the wait.
 * @param unsettled a slot whose runs are not all created yet
 */
export function countSlotResults(
  runs: readonly Run[],
  before: RecordedSlotResults,
  unsettled: Instant | undefined,
): RecordedSlotResults {
  const slots = outcomes(runs, unsettled);
  const best = slots.findLast(({ outcome }) => outcome === 'success');
  // A failed slot stays failed after its failed run is pruned.
  const isNewer = best !== undefined && best.slot > latest(before.success, before.failure);
  const success = isNewer ? best.slot : before.success;
  const known = latest(success, before.failure);
  const counted = countable(slots.filter(({ slot }) => slot > known));
  return {
    success,
    failure: counted.at(-1)?.slot ?? before.failure,
    failures: isNewer ? counted.length : failuresAfter(before, counted.length),
  };
}

/** If the CRD drops `lastFailedSchedule`, every tick sees the same failures again and must not add them twice. */
function failuresAfter({ failure, failures }: RecordedSlotResults, more: number): number {
  return failure === undefined ? Math.max(failures, more) : failures + more;
}

/**
 * If more failures than this wait for an older slot, it is considered stuck and they are counted so that
 * alerts fire.
 */
const MOST_WAITING = 3;

function countable(slots: readonly SlotOutcome[]): readonly SlotOutcome[] {
  const open = slots.findIndex(({ outcome }) => outcome === 'open');
  const failed = slots.filter(({ outcome }) => outcome === 'failure');
  if (open < 0) return failed;
  const waiting = slots.slice(open).filter(({ outcome }) => outcome === 'failure');
  return waiting.length > MOST_WAITING ? failed : failed.slice(0, failed.length - waiting.length);
}

/** Whether a failed run has been counted and can be pruned. */
export function isResultCounted({ slot }: Run, { success, failure }: RecordedSlotResults): boolean {
  return slot === undefined || slot <= latest(success, failure);
}
