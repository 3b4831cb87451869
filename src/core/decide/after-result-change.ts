/**
 * Plans the write of `minutehand.dev/after-result`. In that record, a follower notes what ticks have seen of its
 * predecessor's runs, because Kubernetes may delete them before the follower is due.
 *
 * This file decides which of the predecessor's slots the record is about, and whether this tick writes it.
 * `#core/after/observe.ts` decides what it says.
 */

import { isWatched, observeResult } from '#core/after/observe.ts';
import type { Predecessor } from '#core/after/predecessor.ts';
import { awaitsEndOfEarlierRun, formatResult } from '#core/after/result-record.ts';
import type { Decision } from '#core/kind/kind.ts';
import { type AnnotateChange, preconditionOf } from '#core/model/change.ts';
import { AFTER_RESULT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import type { Instant } from '#core/time/instant.ts';
import { dueSlotsOf } from './entry-timing.ts';
import { isIndependentOfRuns } from './quiet.ts';
import type { Entry } from './settle.ts';

/** The follower's coming slot, whether or not an earlier one is due. */
function nextSlotOf(decision: Decision): Instant | undefined {
  const afterDueSlot = dueSlotsOf(decision)?.next;
  if (afterDueSlot !== undefined) return afterDueSlot;
  return 'next' in decision ? decision.next : undefined;
}

/**
 * The predecessor's slot that the record is about. Suppose that `extract` runs daily at 03:00, and `load` at 04:00:
 *
 * | Now            | `load`                     | The record is about                                      |
 * | -------------- | -------------------------- | -------------------------------------------------------- |
 * | Monday, 03:30  | Is not due yet             | Monday's 03:00, which its next slot needs                |
 * | Monday, 12:00  | Is due, and held           | Monday's 03:00, which its due slot needs                 |
 * | Monday, 12:00  | Has no due slot any more   | Nothing, unless the stored record still lacks its time   |
 * | Tuesday, 03:00 | Is still held              | Tuesday's 03:00, because its next slot takes over        |
 */
function slotToRecord(predecessor: Predecessor, decision: Decision, now: Instant): Instant | undefined {
  const nextSlot = nextSlotOf(decision);
  const neededByNext = nextSlot && predecessor.needed(nextSlot);
  if (neededByNext !== undefined && neededByNext <= now) return neededByNext;
  const due = dueSlotsOf(decision);
  if (due !== undefined) return predecessor.needed(due.slot);
  // While an earlier run is unfinished, the record ignores every success. The tick that first finds that run ended sets
  // the time up to which they stay ignored. If that were left to a tick on Tuesday, it could ignore Tuesday's success.
  const seen = predecessor.read()?.seen;
  return awaitsEndOfEarlierRun(seen) ? seen?.slot : undefined;
}

/** Whether a tick must read the predecessor's runs for the record, even if the follower cannot start now. */
export function watchesPredecessor(predecessor: Predecessor, decision: Decision, now: Instant): boolean {
  const runs = predecessor.read();
  if (runs === undefined) return false;
  const slot = slotToRecord(predecessor, decision, now);
  return slot !== undefined && isWatched(runs, slot);
}

/** Returns the write of the record, if it is not current. */
export function afterResultChange(entry: Entry, now: Instant): AnnotateChange | undefined {
  const { kind, schedule, decision, predecessor } = entry;
  if (predecessor === undefined || predecessor.problem !== undefined) return undefined;
  // In a large cluster, a tick reads the predecessor's runs only if the follower has something to do, or watches them.
  // In a small one it has all runs, but applies the same condition, so that both write the same records.
  // A follower is idle while it has no due slot, or is paused.
  const isIdle = isIndependentOfRuns(decision);
  if (isIdle && !watchesPredecessor(predecessor, decision, now)) return undefined;
  if (!predecessor.areRunsRead()) return undefined;

  const runs = predecessor.read();
  const slot = slotToRecord(predecessor, decision, now);
  if (runs === undefined || slot === undefined) return undefined;
  const result = observeResult(runs, slot, now);
  if (result === undefined) return undefined;
  const { object } = schedule;
  const record = formatResult(result, runs.schedule.object);
  if (record === object.metadata.annotations?.[AFTER_RESULT_ANNOTATION]) return undefined;
  return {
    verb: 'annotate',
    type: kind.resource,
    key: keyOf(object),
    reason: 'Recorded',
    precondition: preconditionOf(object),
    annotations: { [AFTER_RESULT_ANNOTATION]: record },
  };
}
