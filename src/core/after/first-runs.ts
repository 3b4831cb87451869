/** Reads a first's slots and successes. Its status alone is not enough, because it does not say which run succeeded. */

import { compileSchedule } from '#core/decide/decide.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { exclusionAt } from '#core/slot/calendar/excluded-time.ts';
import { withDroppedSlots } from '#core/slot/calendar/holidays.ts';
import { latestAtOrBefore } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { FirstRuns, NeededState } from './first.ts';

/** Returns undefined if the timing is invalid. */
export function withSlots(first: Pick<FirstRuns, 'kind' | 'schedule' | 'runs'>): FirstRuns | undefined {
  const compiled = compileSchedule(first.schedule);
  if (!compiled.ok) return undefined;
  const { timing } = compiled;
  return { ...first, timing, slots: withoutLowerBound(withDroppedSlots(timing)) };
}

/** The first's latest slot at or before a follower's slot. A first without one needs a manual run from then on. */
export function neededSlot({ schedule, slots }: FirstRuns, slot: Instant): Instant {
  const latest = latestAtOrBefore(slots, slot);
  if (latest !== undefined) return latest;
  // The slots of `@every` count from its last one.
  return slots.kind === 'every' ? instant(Math.min(schedule.anchor, slot)) : slot;
}

/** The runs that count for a slot: its own, those of later slots, and the manual ones that were created since. */
function runsFrom({ runs }: FirstRuns, slot: Instant): readonly Run[] {
  return runs().filter((run) => (run.slot ?? createdAt(run.object) ?? 0) >= slot);
}

function hasHandled({ schedule }: FirstRuns, slot: Instant): boolean {
  return schedule.anchorFrom === 'status' && schedule.anchor >= slot;
}

/**
 * The success in the status, if its run is gone. A remaining run that ended at that time or later may be the one that
 * the status means, such as a backfill of an older slot.
 */
function deletedSuccess(first: FirstRuns, slot: Instant): Instant | undefined {
  const at = first.schedule.recordedSuccess;
  if (at === undefined || at < slot || !hasHandled(first, slot)) return undefined;
  const isNewest = first.runs().every((run) => isFinished(run) && (run.finishedAt ?? 0) < at);
  return isNewest ? at : undefined;
}

/** The time of the earliest success that counts for the slot. */
export function successFrom(first: FirstRuns, slot: Instant): Instant | undefined {
  const successes = runsFrom(first, slot).filter(({ phase }) => phase === 'succeeded');
  if (successes.length === 0) return deletedSuccess(first, slot);
  return instant(successes.reduce((least, run) => Math.min(least, run.finishedAt ?? slot), Infinity));
}

/** Whether the status shows that the slot's run has failed, after that run was deleted. */
function hasDeletedFailure(first: FirstRuns, slot: Instant): boolean {
  const { recordedFailures, recordedSuccess = 0 } = first.schedule;
  if (!hasHandled(first, slot) || recordedSuccess >= slot) return false;
  // If skipped slots never move the anchor, it proves that a run started.
  return slotRulesOf(first).suspendedSlots === 'owed' || Boolean(recordedFailures);
}

export function stateOf(first: FirstRuns, slot: Instant): NeededState {
  const { schedule, timing } = first;
  if (successFrom(first, slot) !== undefined) return 'succeeded';
  const runs = runsFrom(first, slot);
  if (schedule.suspended) return 'suspended';
  if (!runs.every(isFinished)) return 'running';
  if (runs.some(({ phase }) => phase === 'failed')) return 'failed';
  if (exclusionAt(timing, slot) !== undefined) return 'excluded';
  const isDue =
    slot > Math.max(schedule.anchor, timing.basesAfter) && latestAtOrBefore(timing, slot) === slot;
  if (isDue) return 'due';
  return hasDeletedFailure(first, slot) ? 'failed' : 'skipped';
}
