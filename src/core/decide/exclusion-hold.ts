import type { Decision } from '#core/kind/kind.ts';
import type { BlockedTarget } from '#core/run/plan.ts';
import { exclusionAt, firstOpenTime } from '#core/slot/calendar/excluded-time.ts';
import { quote } from '#core/slot/problem.ts';
import type { Timing } from '#core/slot/timing.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

/** The verdict's reason while a late run waits for the end of an exclusion. */
export const EXCLUDED = 'Excluded';

/** Returns the hold on a late run, if an exclusion covers this time. */
export function exclusionHold(timing: Timing, at: Instant): BlockedTarget | undefined {
  const exclusion = exclusionAt(timing, at);
  if (exclusion === undefined) return undefined;
  const end = firstOpenTime(timing, at);
  const until = end === undefined ? '' : ` until ${formatInstant(end)}`;
  const what = `the exclusion ${quote(exclusion.text)} holds a late run${until}`;
  return { code: 'held', target: '', reason: EXCLUDED, what };
}

export function isHeldByExclusion(decision: Decision): boolean {
  return decision.state === 'blocked' && decision.plan.blocked[0]?.reason === EXCLUDED;
}
