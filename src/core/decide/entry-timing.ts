import type { Decision } from '#core/kind/kind.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import type { DueSlots, LatenessRule } from '#core/slot/decide-slot.ts';
import { type DueWindow, dueWindowOf } from '#core/slot/due-window.ts';
import type { Timing } from '#core/slot/timing.ts';
import type { Entry } from './settle.ts';

/** Returns undefined if the schedule is terminating or its timing is invalid. */
export function timingOf(decision: Decision | undefined): Timing | undefined {
  return decision !== undefined && 'timing' in decision ? decision.timing : undefined;
}

/** Returns the inputs from which the decision computed its due slots. */
export function dueWindowOfEntry(
  { schedule: { anchor, pin }, proved }: Pick<Entry, 'schedule' | 'proved'>,
  timing: Timing,
): DueWindow {
  return dueWindowOf(timing, { anchor, pin, proved });
}

export function dueSlotsOf(decision: Decision): DueSlots | undefined {
  return 'owed' in decision ? decision.owed : undefined;
}

export function latenessOf(
  { kind, schedule }: Pick<Entry, 'kind' | 'schedule'>,
  graceSeconds: number,
): LatenessRule {
  const { exactlyOnDeadline } = slotRulesOf({ kind, schedule });
  const { expiredBacklog } = kind.rules;
  return { deadlineSeconds: schedule.deadlineSeconds, graceSeconds, exactlyOnDeadline, expiredBacklog };
}
