import type { SlotRecord } from '#analysis/history/records.ts';
import type { DueSlot } from '#analysis/past/due-slots.ts';
import type { EventSummary } from '#analysis/past/events.ts';
import type { ForecastSlot } from '#core/forecast/forecast.ts';
import type { Finding, Schedule } from '#core/kind/kind.ts';
import type { KindRules } from '#core/kind/kind-rules.ts';
import type { Verdict } from '#core/model/verdict.ts';
import type { FieldPath, ObjectKey } from '#core/object/object.ts';
import type { ConcurrencyPolicy } from '#core/run/concurrency.ts';
import type { HistoryPool, RetentionRule } from '#core/run/history.ts';
import type { RunPhase } from '#core/run/phase.ts';
import type { DstRule } from '#core/slot/dialect.ts';
import type { TimingProblem } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import type { PlanExplanation } from './plan-explanation.ts';

export type ZoneOrigin =
  | { readonly from: 'field'; readonly path: FieldPath }
  | { readonly from: 'prefix' }
  /** Inherited from a referent, which `words` describes. */
  | { readonly from: 'referent'; readonly words: string }
  | { readonly from: 'default' };

export interface TimingExplanation {
  readonly expression: string;
  /** The expression with `H` resolved, if that differs. */
  readonly resolved: string | undefined;
  /** Undefined if the zone or the expression is invalid. */
  readonly zone: Zone | undefined;
  readonly zoneName: string;
  /** Set if the time zone is invalid. */
  readonly zoneProblem: string | undefined;
  readonly zoneOrigin: ZoneOrigin;
  /** Set if the schedule was rejected before its expression was parsed. */
  readonly refused: Pick<TimingProblem, 'what' | 'fix'> | undefined;
  readonly dst: DstRule;
  /** The jitter window, or 0. */
  readonly jitterSeconds: number;
  /** Describes the origin of inherited jitter. */
  readonly jitterFrom: string | undefined;
  /** The slots depend on a uid that is not assigned yet. */
  readonly provisional: boolean;
}

export interface RulesExplanation {
  readonly concurrency: ConcurrencyPolicy;
  readonly deadlineSeconds: number | undefined;
  readonly graceSeconds: number;
  readonly exactlyOnDeadline: KindRules['exactlyOnDeadline'];
  readonly suspendedSlots: KindRules['suspendedSlots'];
  readonly heldSlots: KindRules['heldSlots'];
  readonly history: readonly HistoryPool[];
}

export interface RetentionExplanation {
  /** The retention's name in the configuration. */
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly keeps: RetentionRule['keeps'];
  readonly per: string;
  /**
   * The controller that prunes. `other`: configured, or detected from managedFields. `nobody`: the policy is
   * not selected.
   */
  readonly keeper:
    | { readonly who: 'tick' | 'nobody' }
    | { readonly who: 'other'; readonly name: string; readonly since: 'configuration' | 'record' };
  /** The number of runs that a tick would delete now. */
  readonly surplus: number;
}

export interface RunSummary {
  readonly name: string;
  readonly phase: RunPhase;
  /** The phase name in the run's own API. Empty for a new run. */
  readonly phaseText: string;
  readonly terminating: boolean;
}

/** The schedule's run with the latest slot. */
export interface LastRun extends RunSummary {
  readonly slot: Instant;
  readonly finishedAt: Instant | undefined;
}

/** A run that was started manually, and so has no slot. */
export interface ManualRun extends RunSummary {
  readonly madeAt: Instant | undefined;
  readonly finishedAt: Instant | undefined;
}

export interface PreviousSlot extends ForecastSlot {
  /** The slot's existing runs, sorted by name. */
  readonly runs: readonly RunSummary[];
  readonly record: SlotRecord | undefined;
  /** Set if none of the slot's runs exists. */
  readonly absence?: MissingRunReason;
}

/**
 * Why a past slot has no run. `owed`: it is still due. `told`: an event explains it. `gap`: unexplained,
 * although an older slot has a run. `unknown`: it is older than all existing runs.
 */
export type MissingRunReason =
  | { readonly code: 'owed'; readonly fate: DueSlot['code']; readonly by?: Instant }
  | { readonly code: 'told'; readonly reason: string; readonly note: string }
  | { readonly code: 'beforeCreation' | 'gap' | 'unknown' };

/** The slots since the anchor that earlier ticks have not handled. */
export interface DueExplanation {
  readonly count: number;
  readonly oldest: Instant;
  readonly latest: Instant;
  /** At most ten, newest first. */
  readonly fates: readonly DueSlot[];
}

export interface Explanation {
  readonly apiVersion: string;
  readonly key: ObjectKey;
  readonly now: Instant;
  readonly suspended: boolean;
  /** The native scheduler, if the schedule is handed over. */
  readonly handedOverFrom?: string;
  /** Set if no tick seems to run for a handed-over schedule. */
  readonly unscheduled?: { readonly why: string; readonly handBack: string };
  /** Set for a Plan. */
  readonly backup?: PlanExplanation | undefined;
  readonly timing: TimingExplanation;
  readonly rules: RulesExplanation;
  /** Sorted by name. Empty if no retention policy applies. */
  readonly retention: readonly RetentionExplanation[];
  readonly anchor: { readonly at: Instant; readonly from: Schedule['anchorFrom'] };
  /** A slot after the anchor whose run exists but is not recorded in the status. */
  readonly proved: Instant | undefined;
  readonly lastRun: LastRun | undefined;
  readonly lastSuccess: Instant | undefined;
  /** Consecutive failed slots, if the kind counts them. */
  readonly failures: number | undefined;
  /** Manual runs, newest first. */
  readonly byHand: readonly ManualRun[];
  /** Names of unfinished scheduled and manual runs. */
  readonly active: readonly string[];
  readonly owed: DueExplanation | undefined;
  readonly verdict: Verdict;
  /** Names of the runs deleted by Replace, then by history limits or TTL. */
  readonly removed: readonly string[];
  /** Recent events, newest first. */
  readonly events: readonly EventSummary[];
  /** The last five slots, newest first. */
  readonly previous: readonly PreviousSlot[];
  /** The next five slots. */
  readonly next: readonly ForecastSlot[];
  /** Ways in which an observed schedule's controller may differ from the forecast. */
  readonly mayDiffer: readonly Finding[];
}
