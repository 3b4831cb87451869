import type { VerdictCode } from '#core/model/verdict.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ConcurrencyPool } from '#core/run/lifecycle.ts';
import type { Instant } from '#core/time/instant.ts';

/** A slot's last verdict, or `superseded` by a later slot, or `ran` before the simulation. */
export type OutcomeCode = VerdictCode | 'superseded' | 'ran';

/** Consecutive slots that were missed for the same reason. */
export interface MissedSlots {
  readonly fate: OutcomeCode;
  readonly first: Instant;
  readonly last: Instant;
  readonly count: number;
  /** The tick that decided the outcome. Omitted if the slot is still due at the end. */
  readonly settledAt?: Instant;
  /** The superseding slot. */
  readonly by?: Instant;
  readonly reason?: string;
  readonly detail?: string;
  /** The runs that held it. */
  readonly runs?: readonly string[];
  readonly heldSeconds?: number;
}

/** A slot for which runs were started, and when. */
export interface StartedSlot {
  readonly slot: Instant;
  readonly at: Instant;
}

/** Slots that waited, and for how long, per reason. */
export interface HeldTime {
  readonly slots: number;
  readonly seconds: number;
}

/** The time that a schedule's runs waited for one pool. */
export interface QueuedRuns {
  readonly pool: ConcurrencyPool;
  readonly runs: number;
  readonly longestSeconds: number;
}

/** An interval without a start or without a success. */
export interface TimeGap {
  readonly from: Instant;
  readonly until: Instant;
}

/** Summarizes a series of times, including the longest gap. */
export interface TimeSeriesSummary {
  readonly count: number;
  readonly first?: Instant;
  readonly last?: Instant;
  readonly longestGap?: TimeGap;
}

export const EMPTY_TIME_SERIES: TimeSeriesSummary = { count: 0 };

export function addToTimeSeries(moments: TimeSeriesSummary, at: Instant): TimeSeriesSummary {
  const { count, first = at, last, longestGap: gap } = moments;
  const isLongest = last !== undefined && (gap === undefined || at - last > gap.until - gap.from);
  const longestGap = isLongest ? { from: last, until: at } : gap;
  return omitUndefined({ count: count + 1, first, last: at, longestGap });
}
