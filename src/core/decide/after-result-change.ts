/** Keeps a follower's record of its predecessor's runs current. `#core/after/observe.ts` decides its content. */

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

function nextSlotOf(decision: Decision): Instant | undefined {
  return dueSlotsOf(decision)?.next ?? ('next' in decision ? decision.next : undefined);
}

/**
 * The predecessor's slot that the record is about. If `extract` runs at 03:00 and `load` at 04:00, that is today's
 * slot from 03:00 on. Before 03:00, it is yesterday's, as long as yesterday's slot of `load` is held.
 */
function slotToRecord(predecessor: Predecessor, decision: Decision, now: Instant): Instant | undefined {
  const nextSlot = nextSlotOf(decision);
  const neededByNext = nextSlot && predecessor.needed(nextSlot);
  if (neededByNext !== undefined && neededByNext <= now) return neededByNext;
  const due = dueSlotsOf(decision);
  if (due !== undefined) return predecessor.needed(due.slot);
  // No slot waits, perhaps because it has expired. A record that still awaits the end of an earlier run must get that
  // time now. Otherwise tomorrow's first tick would set it, and so ignore tomorrow's success.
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
  // These are the two reasons for which a tick reads the predecessor's runs. A tick that has them by chance writes
  // nothing, so the result does not depend on the size of the lists.
  const mayStart = !isIndependentOfRuns(decision);
  if (!mayStart && !watchesPredecessor(predecessor, decision, now)) return undefined;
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
