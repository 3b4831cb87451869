import type { ApplyReport } from '#core/change/applied.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import type { Lag } from '#core/model/lag.ts';
import type { Requests } from '#core/model/requests.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleHealth } from '#health/status/health.ts';

export const TICK_PHASES = ['read', 'decide', 'apply'] as const;
export type TickPhase = (typeof TICK_PHASES)[number];

/** The duration of each phase of a tick, in milliseconds. */
export type TickDurations = Readonly<Record<TickPhase | 'total', number>>;

/** A tick's change set and the results of applying it. */
export interface TickOutcome {
  readonly changeSet: ChangeSet;
  readonly report: ApplyReport;
  /** False if a signal stopped the tick before it attempted every change. */
  readonly isWhole: boolean;
  /** By `keyId`, including finished orders. */
  readonly works: ReadonlyMap<string, PlannedOrder>;
  /** The kinds of schedules and orders that the tick evaluated. */
  readonly kinds: readonly string[];
  readonly orderKinds: readonly string[];
}

/** The result of one notification sink. `sent` and `pending` count alerts. */
export interface SinkReport {
  readonly name: string;
  readonly sent: number;
  readonly pending: number;
  readonly failing: boolean;
}

export interface TickRecord {
  readonly exitCode: number;
  /** The tick did nothing, because another one was running. */
  readonly isSkipped?: boolean;
  /** A waiting command has started the tick. */
  readonly isExtra?: boolean;
  /** Unset if the tick failed before reading the clock. */
  readonly now?: Instant;
  /** Unset if the tick failed before applying. */
  readonly outcome?: TickOutcome;
  readonly durations: TickDurations;
  /** Set for a cluster store. */
  readonly requests?: Requests;
  /** Set if health metrics are enabled. */
  readonly health?: readonly ScheduleHealth[];
  /** Set if the tick read health. If false, some schedules may be missing. */
  readonly healthComplete?: boolean;
  readonly notifications?: readonly SinkReport[];
  readonly lag?: Lag | undefined;
  readonly shard?: Shard | undefined;
}

/** Whether the tick ran to completion, even if some reads or writes failed. */
export function isTickCompleted({ exitCode, outcome }: TickRecord): boolean {
  return outcome?.isWhole === true && (exitCode === 0 || exitCode === 3);
}
