import type { Instant } from '#core/time/instant.ts';
import { isFinished, type Run } from './phase.ts';

export type ConcurrencyPolicy = 'Allow' | 'Forbid' | 'Replace';

/**
 * Why a due slot waits. `UnknownPhase`: a run may be active. `OtherRun`: another owner's run uses the same
 * target. `Parked`: a run is waiting for capacity, so replacing it would not help. `RunActive`: a run is
 * active.
 */
export type HoldReason = 'UnknownPhase' | 'OtherRun' | 'Parked' | 'RunActive';

/** Whether a due slot may fire, and which runs must be deleted first. */
export type ConcurrencyDecision =
  | { readonly state: 'open'; readonly victims: readonly Run[] }
  | { readonly state: 'held'; readonly by: readonly Run[]; readonly reason: HoldReason };

export interface ConcurrencyInput {
  readonly policy: ConcurrencyPolicy;
  readonly slot: Instant;
  /** The schedule's own runs. */
  readonly runs: readonly Run[];
  /** Other owners' unfinished runs on the same targets. They are never replaced. */
  readonly others: readonly Run[];
  readonly terminatingRuns: 'hold' | 'ignored';
  readonly replaces: 'any' | 'earlierSlots';
}

const OPEN: ConcurrencyDecision = { state: 'open', victims: [] };

/** The kind determines whether terminating runs count. */
function unfinished(runs: readonly Run[], terminating: 'hold' | 'ignored'): readonly Run[] {
  return runs.filter((run) => !isFinished(run) && !(run.terminating && terminating === 'ignored'));
}

/** Returns the unfinished scheduled runs. */
export function activeRuns(runs: readonly Run[], terminating: 'hold' | 'ignored' = 'hold'): readonly Run[] {
  return unfinished(runs, terminating).filter(({ manual }) => !manual);
}

/** Compares by slot, or by creation time if the run has no slot. */
function isEarlier(run: Run, slot: Instant): boolean {
  const at = run.slot ?? run.createdAt;
  return at !== undefined && at < slot;
}

/** Applies the concurrency policy. A slot's own runs never hold it, so it can resume after a lost status write. */
export function decideConcurrency(input: ConcurrencyInput): ConcurrencyDecision {
  const { policy, slot, runs, others, terminatingRuns, replaces } = input;
  if (policy === 'Allow') return OPEN;
  const active = activeRuns(runs, terminatingRuns).filter((run) => run.slot !== slot);
  if (policy === 'Forbid') return forbid(active, others);
  return replace(replaces === 'any' ? active : active.filter((run) => isEarlier(run, slot)), others);
}

/** Applies the concurrency policy to a manual run. Other manual runs also block it. */
export function manualRunBlockers({
  policy,
  runs,
  others,
  terminatingRuns,
}: Omit<ConcurrencyInput, 'slot' | 'replaces'>): readonly Run[] {
  if (policy === 'Allow') return [];
  return [...unfinished(runs, terminatingRuns), ...others];
}

function forbid(active: readonly Run[], others: readonly Run[]): ConcurrencyDecision {
  if (active.some(({ phase }) => phase === 'unknown'))
    return { state: 'held', by: active, reason: 'UnknownPhase' };
  if (others.length > 0) return { state: 'held', by: others, reason: 'OtherRun' };
  return active.length > 0 ? { state: 'held', by: active, reason: 'RunActive' } : OPEN;
}

/** Hold reasons take precedence in this order: unknown phase, another owner's run, parked. */
function replace(active: readonly Run[], others: readonly Run[]): ConcurrencyDecision {
  const unknown = active.filter(({ phase }) => phase === 'unknown');
  if (unknown.length > 0) return { state: 'held', by: unknown, reason: 'UnknownPhase' };
  if (others.length > 0) return { state: 'held', by: others, reason: 'OtherRun' };
  const parked = active.filter((run) => run.parked === true);
  if (parked.length > 0) return { state: 'held', by: parked, reason: 'Parked' };
  return { state: 'open', victims: active.filter((run) => !run.terminating) };
}
