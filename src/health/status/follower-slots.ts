/**
 * Decides whose fault it is that a follower's slot has no run. If the predecessor had not succeeded in time, the slot
 * is skipped, and the follower is not to blame. If it had, the follower should have started.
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
 * The time at which a slot can no longer start, or infinity. For Monday's slot at 04:00 with a predecessor at 03:00,
 * that is its deadline, or else Tuesday at 03:00, when the next slot takes over.
 */
function lastChanceOf({ entry, predecessor, series }: FollowerFacts, slot: Instant): number {
  const next = series.next(slot);
  const hold = predecessor.holdOf(slot, next);
  const takeover = hold?.isOutdated ? hold.needed?.slot : next;
  const { deadlineSeconds = Infinity } = entry.schedule;
  return Math.min(takeover ?? Infinity, slot + deadlineSeconds);
}

/**
 * Whether the predecessor succeeded in time for a tick to start the slot. For a slot at 04:00 with a deadline at 05:00,
 * a success at 04:30 is in time. One at 04:59:30 is not, because the next tick comes after the deadline.
 */
export function wasReleased(facts: FollowerFacts, slot: Instant): boolean {
  const { predecessor, series, context } = facts;
  const releasedAt = predecessor.releasedAt(slot);
  if (releasedAt === undefined) return false;
  if (releasedAt <= slot) return true;
  const lastChance = lastChanceOf(facts, slot);
  if (releasedAt + TICK_SECONDS > lastChance) return false;
  // A slot that can still start may be held for another reason, such as runs that cannot be read.
  return lastChance <= context.now || predecessor.holdOf(slot, series.next(slot)) === undefined;
}

/**
 * Returns the cause for the run history, if the predecessor kept a slot from starting. A stored cause stays: by
 * Wednesday, the Jobs that explain Monday's slot may be gone.
 */
function lostToPredecessor(facts: FollowerFacts, slot: Instant): string | undefined {
  const { predecessor, series, context } = facts;
  const record = context.recordsOf(series.name).find((one) => one.slot <= slot && slot <= one.last);
  const isRecorded = record !== undefined && reasonOf(record) === 'behindPredecessor';
  const isLost = isRecorded || !wasReleased(facts, slot);
  return isLost ? behindPredecessorCause(predecessor.label) : undefined;
}

/**
 * The time from which a released follower is late. If `load` is due at 04:00 and `extract` succeeds at 06:00, `load`
 * is late from 06:00, because the wait is no delay. If its Jobs cannot be created anyway, it is late from 04:00.
 */
function lateSince({ predecessor, series, context }: FollowerFacts, dueSlot: Instant): Instant | undefined {
  const { missed, createError } = series;
  if (missed === undefined) return undefined;
  if (createError !== undefined || context.startError !== undefined) return missed;
  const releasedAt = predecessor.releasedAt(missed);
  const hasWaited = releasedAt === undefined || releasedAt > missed;
  if (!hasWaited) return missed;
  // After a failed Monday, Tuesday's success at 03:10 can only start a slot from 04:00 on.
  const needed = predecessor.needed(dueSlot);
  const earliestSlot = needed && series.next(instant(needed - 1));
  return latestOf([missed, earliestSlot, predecessor.releasedAt(dueSlot)]);
}

/** Adds to the series of a follower the causes of its lost slots, and takes the wait out of its delay. */
export function withPredecessorWaits(entry: Entry, series: RunSeries, context: HealthContext): RunSeries {
  const { predecessor, decision } = entry;
  if (predecessor === undefined) return series;
  const facts = { entry, predecessor, series, context };
  const lostTurn = (slot: Instant): string | undefined =>
    lostToPredecessor(facts, slot) ?? series.lostTurn?.(slot);
  const due = dueSlotsOf(decision);
  const isReleased = due !== undefined && predecessor.holdOf(due.slot, due.next) === undefined;
  if (!isReleased) return { ...series, lostTurn };
  const whyExpired = (): string | undefined =>
    decision.state === 'expired' ? lostTurn(due.slot) : undefined;
  const obstacle = (): string | undefined => series.obstacle?.() ?? whyExpired();
  return { ...series, lostTurn, obstacle, missed: lateSince(facts, due.slot) };
}
