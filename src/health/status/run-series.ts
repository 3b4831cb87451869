import { startOfRun } from '#core/decide/stuck-run.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isFinished, type PodSelector, type Run } from '#core/run/phase.ts';
import { type Instant, later, latestOf } from '#core/time/instant.ts';
import type { RunTotals } from '#health/history/records.ts';

export type SlotSearch = (at: Instant) => Instant | undefined;

/** The fields of a spec that decide whether a due slot starts. */
export const START_FIELDS = ['startingDeadlineSeconds', 'concurrencyPolicy'];

/** The state of the queue in which a due slot waits for a create budget. */
export interface Deferral {
  readonly isMoving: boolean;
  readonly cause: string;
}

/** A series of slots and its runs, in the form that health checks use for every kind. */
export interface RunSeries {
  /** Distinguishes the series of one schedule. */
  readonly name: string;
  readonly object: KubeObject;
  readonly runs: readonly Run[];
  /** Runs of other schedules that hold the due slot. */
  readonly holders?: readonly Run[];
  /** The first slot after a time, and the last one at or before it. */
  readonly next: SlotSearch;
  readonly previous: SlotSearch;
  /** The zone of the slots. Undefined if `handled` is not the time of a start. */
  readonly zone: string | undefined;
  readonly recordedSuccess?: Instant | undefined;
  readonly recordedFailures?: number | undefined;
  /** The duration of the last success, if the status has it. */
  readonly recordedSeconds?: number | undefined;
  readonly totals?: RunTotals | undefined;
  /** The scheduler has handled the slots up to this time. */
  readonly handled: Instant | undefined;
  /**
   * How to interpret a handled slot that has no run and no recorded success. `failure`: its run failed. `streak`:
   * two such slots are a failure. `warning`: it is a failure if an event says so. `nothing`: it proves nothing,
   * because successful runs are deleted without a trace.
   */
  readonly absence: 'failure' | 'streak' | 'warning' | 'nothing';
  /** An edit may have left no trace, so that `next` and `previous` can return past slots that never existed. */
  readonly mayInventSlots?: boolean;
  /** Each slot deletes the unfinished run of the one before. */
  readonly replaces?: boolean;
  /** An unfinished run keeps later slots from starting. */
  readonly forbidsOverlap?: boolean;
  /** The controller that executes a run, for messages. */
  readonly executor: string;
  /** That controller writes a status at once, also while a run is queued. */
  readonly reportsQueuedRuns?: boolean;
  /** The first slot that should have a run and has none. */
  readonly missed?: Instant | undefined;
  /** That slot, if `missed` is the later time at which its predecessor has released it. */
  readonly heldSlot?: Instant | undefined;
  /** The top-level fields of the spec that determine which slots run. */
  readonly timingFields: readonly unknown[];
  /** The scheduler starts a missed slot right after an edit or a resume. */
  readonly catchesUp: boolean;
  /** Why the scheduler starts no run, if that is known. */
  readonly obstacle?: () => string | undefined;
  /** The error of the last create, if the status has it. */
  readonly createError?: string | undefined;
  /** Set if the missed slot waits for a create budget. */
  readonly deferral?: Deferral | undefined;
  /** Set if its slots wait for a predecessor or a concurrency group. Names the schedule that kept a slot from starting, if one did. */
  readonly lostTurn?: (slot: Instant) => string | undefined;
  /** Whether one run of another member proves that the slot never had a chance to start. */
  readonly hadNoTurn?: (slot: Instant) => boolean;
  readonly podsOf: (run: Run) => PodSelector | undefined;
  readonly messageOf: (run: Run) => string;
}

/** The runs of one slot are one attempt. It fails if any of them fails. */
interface Attempt {
  readonly slot: Instant;
  readonly at: Instant;
  readonly failed: Run | undefined;
}

export interface RunOutcomes {
  readonly lastSuccess: Instant | undefined;
  readonly activeRun: { readonly name: string; readonly since: Instant | undefined } | undefined;
  readonly consecutiveFailures: number;
  /** The failed attempts since the last success, oldest first. */
  readonly failures: readonly Attempt[];
  /** Oldest first. */
  readonly active: readonly Run[];
  /** Unfinished runs that are older than a successful slot. */
  readonly leftovers: readonly Run[];
}

function finishedAttempts(runs: readonly Run[]): readonly Attempt[] {
  const counted = runs.filter(({ stray, phase }) => !stray && phase !== 'inert');
  return [...Map.groupBy(counted, (run) => run.slot ?? startOfRun(run))]
    .flatMap(([slot, members]) => {
      const failed = members.find(({ phase }) => phase === 'failed');
      if (slot === undefined || !(failed || members.every(isFinished))) return [];
      return [{ failed, slot, at: later(slot, latestOf(members.map(({ finishedAt }) => finishedAt))) }];
    })
    .sort((a, b) => a.slot - b.slot);
}

export function byStart(a: Run, b: Run): number {
  return (startOfRun(a) ?? 0) - (startOfRun(b) ?? 0);
}

export function hasLaterSuccess({ slot = Infinity as Instant }: Run, runs: readonly Run[]): boolean {
  return runs.some((other) => other.phase === 'succeeded' && (other.slot ?? 0) > slot);
}

/** Combines the runs that still exist with the status, which may lag behind them. */
export function outcomesOf({ runs, recordedSuccess, recordedFailures = 0 }: RunSeries): RunOutcomes {
  const attempts = finishedAttempts(runs);
  const index = attempts.findLastIndex(({ failed }) => !failed);
  const success = attempts[index];
  // A slow run that succeeds does not make up for a later slot that failed meanwhile.
  const unseenSuccess = (recordedSuccess ?? 0) > (success?.at ?? 0) ? (recordedSuccess ?? 0) : 0;
  const failures = attempts.slice(index + 1).filter(({ at }) => at > unseenSuccess);
  const isStatusStale = success !== undefined && success.slot > (recordedSuccess ?? 0);
  const unfinished = runs.filter((run) => !isFinished(run)).sort(byStart);
  const { active = [], leftovers = [] } = Object.groupBy(unfinished, (run) =>
    hasLaterSuccess(run, runs) ? 'leftovers' : 'active',
  );
  const [oldest] = unfinished;
  return {
    lastSuccess: later(success?.at, recordedSuccess),
    consecutiveFailures: Math.max(failures.length, isStatusStale ? 0 : recordedFailures),
    activeRun: oldest && { name: oldest.object.metadata.name, since: startOfRun(oldest) },
    failures,
    active,
    leftovers,
  };
}
