import type { Entry } from '#core/decide/settle.ts';
import { readManualRuns, readOthers } from '#core/kind/read-runs.ts';
import type { Observed } from '#core/model/observed.ts';
import { manualRunBlockers } from '#core/run/concurrency.ts';
import type { Run } from '#core/run/phase.ts';
import type { RunPlan } from '#core/run/plan.ts';
import type { Instant } from '#core/time/instant.ts';

export type ManualRunDecision =
  /** These runs block a new one under `concurrencyPolicy`. */
  | { readonly state: 'held'; readonly by: readonly Run[] }
  /** `runs` is empty if every target is blocked or omitted. */
  | ({ readonly state: 'start' } & RunPlan);

/** Returns the runs that block a manual run. This includes manual runs that would not block a slot. */
export function runsBlockingManualRun(
  { kind, schedule, runs, group }: Entry,
  observed: Observed,
): readonly Run[] {
  // The runs of a group include the member's own.
  if (group !== undefined) return group.holders().map(({ run }) => run);
  const handMade = readManualRuns(kind, schedule, observed);
  const known = new Set(handMade.map(({ object }) => object));
  return manualRunBlockers({
    policy: schedule.concurrency,
    runs: [...runs, ...handMade],
    others: readOthers(kind, schedule, observed).filter(({ object }) => !known.has(object)),
    terminatingRuns: kind.rules.terminatingRuns,
  });
}

/**
 * Decides a manual run. It has no slot, moves no anchor and uses no budget. Under both Forbid and Replace an
 * unfinished run blocks it, because the user did not ask to cancel a run.
 */
export function decideManualRun(
  entry: Entry,
  observed: Observed,
  { now, despiteRunning }: { readonly now: Instant; readonly despiteRunning: boolean },
): ManualRunDecision {
  const by = despiteRunning ? [] : runsBlockingManualRun(entry, observed);
  if (by.length > 0) return { state: 'held', by };
  return { state: 'start', ...entry.schedule.manualRuns(now) };
}
