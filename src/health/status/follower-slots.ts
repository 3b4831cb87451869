/**
 * Decides whose fault it is that a follower's slot has no run. If the predecessor had not succeeded in time, the slot
 * is skipped, and the follower is not to blame. If it had, the follower should have started.
 *
 * The general health rules know nothing of predecessors. They judge a `RunSeries`, which `withPredecessorWaits` adjusts:
 *
 * - `lostTurn(slot)` gives the reason why a slot was skipped through no fault of the schedule.
 * - `missed` is the time from which the schedule counts as late. It is normally its oldest slot without a run.
 * - `obstacle()` gives the cause that an alert about an overdue schedule names.
 *
 * In the examples, `extract` runs daily at 03:00, and its follower `load` at 04:00.
 */

import type { Predecessor } from '#core/after/predecessor.ts';
import { dueSlotsOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { type Instant, instant, latestOf } from '#core/time/instant.ts';
import { TICK_SECONDS } from '#core/time/units.ts';
import { behindPredecessorCause, reasonOf } from '#health/history/stored-causes.ts';
import type { HealthContext } from './health.ts';
import type { RunSeries } from './run-series.ts';

export interface FollowerFacts {
  readonly entry: Entry;
  readonly predecessor: Predecessor;
  /** The follower's slots and runs. */
  readonly series: RunSeries;
  readonly context: HealthContext;
}

/**
 * The time from which a slot can no longer start, or infinity. Monday's slot ends at its deadline, or when Tuesday's
 * slot takes over, whichever comes first. The takeover is on Tuesday at 03:00, when the next `extract` is due. A hold
 * reports it only once it has happened, so until then Tuesday's 04:00 stands in for it.
 */
function endOfSlot({ entry, predecessor, series }: FollowerFacts, slot: Instant): number {
  const nextSlot = series.next(slot);
  const takeover = predecessor.holdOf(slot, nextSlot)?.takenOverAt ?? nextSlot;
  const { deadlineSeconds } = entry.schedule;
  const deadline = deadlineSeconds === undefined ? undefined : slot + deadlineSeconds;
  return Math.min(takeover ?? Infinity, deadline ?? Infinity);
}

/**
 * Whether the predecessor's success gave a tick the chance to start the slot. With a deadline at 05:00:
 *
 * - A success at 03:10 did, because the slot never had to wait.
 * - A success at 04:30 did too, unless the slot is still open and something holds it, such as unreadable runs.
 * - A success at 04:59:30 did not, because the next tick came after the deadline.
 */
export function hadChanceToStart(facts: FollowerFacts, slot: Instant): boolean {
  const { predecessor, series, context } = facts;
  const successAt = predecessor.releasedAt(slot);
  if (successAt === undefined) return false;
  if (successAt <= slot) return true;

  const end = endOfSlot(facts, slot);
  if (successAt + TICK_SECONDS > end) return false;

  const isStillOpen = end > context.now;
  const isHeldNow = predecessor.holdOf(slot, series.next(slot)) !== undefined;
  if (isStillOpen && isHeldNow) return false;
  return true;
}

/**
 * Returns the cause for the run history, if the predecessor kept a slot from starting. A stored cause stays: by
 * Wednesday, the Jobs that explain Monday's slot may be gone.
 */
function lostToPredecessor(facts: FollowerFacts, slot: Instant): string | undefined {
  const { predecessor, series, context } = facts;
  // One record of the history can cover a range of slots.
  const record = context.recordsOf(series.name).find((one) => one.slot <= slot && slot <= one.last);
  const isRecorded = record !== undefined && reasonOf(record) === 'behindPredecessor';
  const isLost = isRecorded || !hadChanceToStart(facts, slot);
  return isLost ? behindPredecessorCause(predecessor.label) : undefined;
}

/**
 * The earliest time at which a tick could have started a run, if the due slot had to wait for its predecessor.
 *
 * | `extract`                                         | `load` could start | Because of       |
 * | ------------------------------------------------- | ------------------ | ---------------- |
 * | Succeeds on Monday at 06:00                       | Monday, 06:00      | `successAt`      |
 * | Fails on Monday, and succeeds on Tuesday at 03:10 | Tuesday, 04:00     | `firstServedSlot` |
 */
function startableSince({ predecessor, series }: FollowerFacts, dueSlot: Instant): Instant | undefined {
  const successAt = predecessor.releasedAt(dueSlot);
  const needed = predecessor.needed(dueSlot);
  // The follower's first slot at or after the needed one. An hourly follower has many slots that need the same run.
  const firstServedSlot = needed && series.next(instant(needed - 1));
  return latestOf([successAt, firstServedSlot]);
}

/**
 * The time from which a released follower counts as late. If `extract` succeeds at 06:00 and `load` has no run at 06:01,
 * `load` is one minute late, and not two hours.
 */
function lateSince(facts: FollowerFacts, dueSlot: Instant): Instant | undefined {
  const { predecessor, series, context } = facts;
  const oldestUnstartedSlot = series.missed;
  if (oldestUnstartedSlot === undefined) return undefined;
  // If its Jobs are rejected, it would not have started without the wait either.
  const cannotCreate = series.createError !== undefined || context.startError !== undefined;
  const successAt = predecessor.releasedAt(oldestUnstartedSlot);
  const neverWaited = successAt !== undefined && successAt <= oldestUnstartedSlot;
  if (cannotCreate || neverWaited) return oldestUnstartedSlot;
  // The oldest slot without a run is the lower bound: no follower is late before a slot of its own.
  return latestOf([oldestUnstartedSlot, startableSince(facts, dueSlot)]);
}

/** Adds to the series of a follower the causes of its lost slots, and takes the wait out of its delay. */
export function withPredecessorWaits(entry: Entry, series: RunSeries, context: HealthContext): RunSeries {
  const { predecessor, decision } = entry;
  if (predecessor === undefined) return series;
  const facts = { entry, predecessor, series, context };
  const lostTurn = (slot: Instant): string | undefined =>
    lostToPredecessor(facts, slot) ?? series.lostTurn?.(slot);

  // `diagnosePredecessorWait` judges a slot that is still held. Only a released one reaches the general rules.
  const due = dueSlotsOf(decision);
  const isReleasedNow = due !== undefined && predecessor.holdOf(due.slot, due.next) === undefined;
  if (!isReleasedNow) return { ...series, lostTurn };

  // If the success came after the deadline, the alert about the overdue follower names the predecessor.
  const whyExpired = (): string | undefined =>
    decision.state === 'expired' ? lostTurn(due.slot) : undefined;
  const obstacle = (): string | undefined => series.obstacle?.() ?? whyExpired();
  const missed = lateSince(facts, due.slot);
  return { ...series, lostTurn, obstacle, missed, heldSlot: missed === series.missed ? undefined : due.slot };
}
