import type { Entry } from '#core/decide/settle.ts';
import type { Decision } from '#core/kind/kind.ts';
import { isFinished } from '#core/run/phase.ts';
import { type DueSlots, type LatenessRule, slotDeadline } from '#core/slot/decide-slot.ts';
import { type Instant, instant } from '#core/time/instant.ts';

export function dueSlotsOf(decision: Decision): DueSlots | undefined {
  return 'owed' in decision ? decision.owed : undefined;
}

function nextOf(decision: Decision): Instant | undefined {
  switch (decision.state) {
    case 'deleting':
    case 'badTiming':
    case 'never':
      return undefined;
    case 'suspended':
    case 'waiting':
      return decision.next;
    case 'resumed':
    case 'expired':
    case 'held':
    case 'blocked':
    case 'empty':
    case 'done':
    case 'leaving':
    case 'taken':
    case 'deferred':
    case 'fire':
      return decision.owed.next;
  }
}

/** Returns the times at which due slots expire. */
function expiries(owed: DueSlots, rule: LatenessRule): readonly (Instant | undefined)[] {
  return [owed.slot, owed.oldest, owed.expired?.next].map((slot) => {
    const until = slot === undefined ? undefined : slotDeadline(slot, rule);
    return until === undefined ? undefined : instant(until + 1);
  });
}

/** Returns the next time at which an idle schedule's decision can change by itself: a slot, a deadline or a TTL. */
export function nextWakeTime(
  { kind, schedule, decision, runs }: Entry,
  graceSeconds: number,
  now: Instant,
): Instant {
  const { deadlineSeconds } = schedule;
  const { exactlyOnDeadline, expiredBacklog } = kind.rules;
  const rule: LatenessRule = { deadlineSeconds, graceSeconds, exactlyOnDeadline, expiredBacklog };
  const owed = dueSlotsOf(decision);
  const turns = [
    nextOf(decision),
    ...(owed === undefined ? [] : expiries(owed, rule)),
    ...runs.map((run) => (isFinished(run) ? run.removeAt : undefined)),
  ];
  const later = turns.filter((at): at is Instant => at !== undefined && at > now);
  return instant(Math.min(...later, Number.POSITIVE_INFINITY));
}
