/** Keeps a follower's record of its predecessor's runs current. `#core/after/observe.ts` decides its content. */

import { isWatched, observeResult } from '#core/after/observe.ts';
import type { Predecessor } from '#core/after/predecessor.ts';
import { formatResult } from '#core/after/result-record.ts';
import type { Decision } from '#core/kind/kind.ts';
import { type AnnotateChange, preconditionOf } from '#core/model/change.ts';
import { AFTER_RESULT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import type { Instant } from '#core/time/instant.ts';
import { dueSlotsOf } from './entry-timing.ts';
import { isIndependentOfRuns } from './quiet.ts';
import type { Entry } from './settle.ts';

/**
 * The predecessor's slot that the record is about. If `extract` runs at 03:00 and `load` at 04:00, that is today's
 * slot from 03:00 on. Before 03:00, it is yesterday's, as long as yesterday's slot of `load` is held.
 */
function slotToRecord(predecessor: Predecessor, decision: Decision, now: Instant): Instant | undefined {
  const due = dueSlotsOf(decision);
  const next = due?.next ?? ('next' in decision ? decision.next : undefined);
  const forNext = next && predecessor.needed(next);
  if (forNext !== undefined && forNext <= now) return forNext;
  if (due !== undefined) return predecessor.needed(due.slot);
  // The follower's slot has expired. The end of the ignored run must still be recorded, or it would count against tomorrow's.
  const seen = predecessor.read()?.seen;
  return seen?.at === undefined ? seen?.slot : undefined;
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
  if (isIndependentOfRuns(decision) && !watchesPredecessor(predecessor, decision, now)) return undefined;
  const runs = predecessor.areRunsRead() ? predecessor.read() : undefined;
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
