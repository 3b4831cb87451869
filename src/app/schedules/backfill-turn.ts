/**
 * Decides whether `minutehand backfill` may create its runs now. Each rule throws the error `Blocked`. With `--wait`,
 * the command then tries again instead of failing.
 */

import { MinutehandError } from '#app/session/result.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { timingOf } from '#core/decide/entry-timing.ts';
import { exclusionHold } from '#core/decide/exclusion-hold.ts';
import type { Entry } from '#core/decide/settle.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import { kindAndName } from '#core/group/group.ts';
import { withoutLimits } from '#core/slot/calendar/excluded-time.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { assertGroupIsFree } from './group-conflicts.ts';

export interface Overrides {
  /** Skips all rules in this file. */
  readonly despiteRunning: boolean;
  /** Skips only the rule about exclusions. */
  readonly despiteExclusion: boolean;
}

/**
 * Blocks during an exclusion, such as a freeze. The time outside a calendar's first and last date is excluded too.
 * `withoutLimits` removes those two dates, because otherwise a backfill after the last date could never start.
 */
function assertNotExcluded({ decision }: Entry, now: Instant): void {
  const timing = timingOf(decision);
  if (timing === undefined) return;
  // A hold is a reason to wait. Its text, `what`, names the exclusion and its end.
  const hold = exclusionHold(withoutLimits(timing), now);
  if (hold !== undefined)
    throw new MinutehandError('Blocked', `${hold.what}: try again then, or use \`despiteExclusion\``);
}

function assertPredecessorHasSucceeded({ predecessor }: Entry, slots: readonly Instant[]): void {
  for (const slot of slots) {
    const hold = predecessor?.holdOf(slot);
    if (hold === undefined) continue;
    const problem = `the slot ${formatInstant(slot)} cannot start, because ${hold.what}`;
    throw new MinutehandError('Blocked', `${problem}: resolve that, or use \`despiteRunning\``);
  }
}

/**
 * Lets a due member of the concurrency group go first. Otherwise a backfill would take the group again a second after
 * each of its runs, and no tick would find it free.
 */
function assertNoMemberIsDue({ tick }: Evaluation, entry: Entry, slots: readonly Instant[]): void {
  const { group } = entry;
  if (group === undefined) return;
  for (const member of decidedEntries(tick.reconciliation)) {
    const { decision, schedule } = member;
    // `fire` means that a tick would start the member's due slot, `decision.owed.slot`, now.
    if (member.group !== group || decision.state !== 'fire') continue;
    // The backfill starts the very run that the tick would.
    if (member === entry && slots.includes(decision.owed.slot)) continue;
    const problem = `${kindAndName(schedule.object)} is due, and goes first in the concurrency group ${group.name}`;
    throw new MinutehandError('Blocked', `${problem}: try again after its run, or use \`despiteRunning\``);
  }
}

/**
 * @param entry the schedule to backfill, with what a tick would decide for it now
 * @param slots those for which the backfill is about to create runs
 */
export function assertBackfillMayStart(
  evaluation: Evaluation,
  entry: Entry,
  slots: readonly Instant[],
  { despiteRunning, despiteExclusion }: Overrides,
): void {
  if (despiteRunning || slots.length === 0) return;
  if (!despiteExclusion) assertNotExcluded(entry, evaluation.now);
  assertPredecessorHasSucceeded(entry, slots);
  assertGroupIsFree(entry);
  assertNoMemberIsDue(evaluation, entry, slots);
}
