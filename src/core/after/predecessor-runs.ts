/** Reads a predecessor's slots and successes. Its status alone is not enough, because it does not say which run succeeded. */

import { compileSchedule } from '#core/decide/decide.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { withDroppedSlots } from '#core/slot/calendar/holidays.ts';
import { latestAtOrBefore } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { NeededState, PredecessorRuns } from './predecessor.ts';

/** Returns undefined if the timing is invalid. */
export function withSlots(
  predecessor: Pick<PredecessorRuns, 'kind' | 'schedule' | 'runs'>,
): PredecessorRuns | undefined {
  const compiled = compileSchedule(predecessor.schedule);
  if (!compiled.ok) return undefined;
  const { timing } = compiled;
  return { ...predecessor, timing, slots: withoutLowerBound(withDroppedSlots(timing)) };
}

/** The predecessor's latest slot at or before a follower's slot. A predecessor without one needs a manual run from then on. */
export function neededSlot({ schedule, slots }: PredecessorRuns, slot: Instant): Instant {
  const latest = latestAtOrBefore(slots, slot);
  if (latest !== undefined) return latest;
  // The slots of `@every` count from its last one.
  return slots.kind === 'every' ? instant(Math.min(schedule.anchor, slot)) : slot;
}

/** The runs that count for a slot: its own, those of later slots, and the manual ones that were created since. */
function runsFrom({ runs }: PredecessorRuns, slot: Instant): readonly Run[] {
  return runs().filter((run) => (run.slot ?? createdAt(run.object) ?? 0) >= slot);
}

function hasHandled({ schedule }: PredecessorRuns, slot: Instant): boolean {
  return schedule.anchorFrom === 'status' && schedule.anchor >= slot;
}

/**
 * The success in the status, if its run is gone. A remaining run that ended at that time or later may be the one that
 * the status means, such as a backfill of an older slot.
 */
function deletedSuccess(predecessor: PredecessorRuns, slot: Instant): Instant | undefined {
  const at = predecessor.schedule.recordedSuccess;
  if (at === undefined || at < slot || !hasHandled(predecessor, slot)) return undefined;
  const isNewest = predecessor.runs().every((run) => isFinished(run) && (run.finishedAt ?? 0) < at);
  return isNewest ? at : undefined;
}

/** The time of the earliest success that counts for the slot. */
export function successFrom(predecessor: PredecessorRuns, slot: Instant): Instant | undefined {
  const successes = runsFrom(predecessor, slot).filter(({ phase }) => phase === 'succeeded');
  if (successes.length === 0) return deletedSuccess(predecessor, slot);
  return instant(successes.reduce((least, run) => Math.min(least, run.finishedAt ?? slot), Infinity));
}

/** Whether the status shows that the slot's run has failed, after that run was deleted. */
function hasDeletedFailure(predecessor: PredecessorRuns, slot: Instant): boolean {
  const { recordedFailures, recordedSuccess = 0 } = predecessor.schedule;
  if (!hasHandled(predecessor, slot) || recordedSuccess >= slot) return false;
  // If skipped slots never move the anchor, it proves that a run started.
  return slotRulesOf(predecessor).suspendedSlots === 'owed' || Boolean(recordedFailures);
}

export function stateOf(predecessor: PredecessorRuns, slot: Instant): NeededState {
  const { schedule, timing } = predecessor;
  if (successFrom(predecessor, slot) !== undefined) return 'succeeded';
  const runs = runsFrom(predecessor, slot);
  if (schedule.suspended) return 'suspended';
  if (!runs.every(isFinished)) return 'running';
  if (runs.some(({ phase }) => phase === 'failed')) return 'failed';
  if (exclusionAt(timing, slot) !== undefined) return 'excluded';
  const isDue =
    slot > Math.max(schedule.anchor, timing.basesAfter) && latestAtOrBefore(timing, slot) === slot;
  if (isDue) return 'due';
  return hasDeletedFailure(predecessor, slot) ? 'failed' : 'skipped';
}
