import type { Instant } from '#core/time/instant.ts';

/** The outcome of a slot, as used in plans, logs, metrics and `explain`. `empty`: the slot had no targets. */
export const VERDICT_CODES = [
  'fired',
  'empty',
  'held',
  'expired',
  'suspended',
  'waiting',
  'invalid',
  'observed',
  'unreadable',
  'conflict',
  'failed',
  'deferred',
  'deleting',
] as const;
export type VerdictCode = (typeof VERDICT_CODES)[number];

/** Due slots before the latest one. */
export interface SkippedSlots {
  readonly count: number;
  readonly oldest: Instant;
}

export interface Verdict {
  readonly code: VerdictCode;
  /** Omitted if no slot is due. */
  readonly slot?: Instant;
  readonly lateSeconds?: number;
  /** Older slots that the latest one replaces. */
  readonly superseded?: SkippedSlots;
  /** Older slots past their deadline, if the kind reports them separately. */
  readonly expired?: SkippedSlots;
  readonly next?: Instant;
  /** The end of the next slot's range. The exact time is known once the object has a uid. */
  readonly nextUntil?: Instant;
  /** The reason used in the kind's conditions and events. */
  readonly reason?: string;
  /** The slot's runs, or the runs that hold it. */
  readonly runs?: readonly string[];
  /** The controller that manages an observed object. */
  readonly actor?: string;
  /** The forecast verdict for an observed object. */
  readonly foreseen?: Verdict;
  /** A human-readable addition to the code and reason. */
  readonly detail?: string;
}

/** Returns the forecast for an observed schedule, or else the verdict itself. */
export function effectiveVerdict(verdict: Verdict): Verdict {
  return verdict.foreseen ?? verdict;
}

/** Returns the verdict's next slot, or undefined if the schedule is suspended. */
export function nextSlotOfVerdict(verdict: Verdict | undefined): Instant | undefined {
  if (verdict === undefined) return undefined;
  const { code, next } = effectiveVerdict(verdict);
  return code === 'suspended' ? undefined : next;
}
