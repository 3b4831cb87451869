import type { OrderState } from '#core/kind/driver.ts';
import type { Change, OrderChange } from '#core/model/change.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Verdict } from '#core/model/verdict.ts';
import type { OrderChanges, RetentionChanges, ScheduleChanges } from './change-set.ts';

export const CHANGE_STATES = ['done', 'unnecessary', 'failed', 'skipped'] as const;

/** The outcome of a change. `unnecessary` means that it was already made or no longer applied. */
export interface AppliedChange {
  readonly change: Change | OrderChange;
  readonly state: (typeof CHANGE_STATES)[number];
  readonly message?: string;
  /**
   * Set if a rule depends on why the change was not made.
   * - `nameTaken`: another object has the name.
   * - `abandoned`: the tick stopped waiting for the response.
   * - `slowNamespace`: earlier writes in the namespace have used up the time.
   * - `cleanupTime`: the time for cleanup is used up.
   */
  readonly cause?: 'nameTaken' | 'abandoned' | 'slowNamespace' | 'cleanupTime';
}

export interface AppliedSchedule {
  readonly schedule: ScheduleChanges;
  /** Reflects the outcomes of the writes. */
  readonly verdict: Verdict;
  readonly applied: readonly AppliedChange[];
}

export interface AppliedRetention {
  readonly owner: RetentionChanges;
  readonly applied: readonly AppliedChange[];
}

export interface AppliedOrder {
  readonly work: OrderChanges;
  /** Reflects the outcomes of the writes. */
  readonly state: OrderState;
  readonly reason?: string;
  readonly applied: readonly AppliedChange[];
}

/** The result of applying a change set. Schedules without changes are omitted. */
export interface ApplyReport {
  readonly schedules: readonly AppliedSchedule[];
  readonly retention: readonly AppliedRetention[];
  readonly works: readonly AppliedOrder[];
  readonly diagnostics: readonly Diagnostic[];
  /** Some writes failed. Events are best effort and do not count. */
  readonly partial: boolean;
}
