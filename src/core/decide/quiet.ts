import { isHandedOver } from '#core/kind/handover.ts';
import type { Decision } from '#core/kind/kind.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { nativeControllerMayPrune } from '#core/kind/unrecorded.ts';
import type { Entry, Settlement } from './settle.ts';

/** Whether the decision is independent of runs. If no slot is due, a run cannot make one due. */
export function isIndependentOfRuns({ state }: Decision): boolean {
  switch (state) {
    case 'waiting':
    case 'suspended':
    case 'never':
    case 'badTiming':
      return true;
    case 'deleting':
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
      return false;
  }
}

/**
 * Whether a suspended schedule has a slot that is due on resume. That slot may have run and lost its status write,
 * which only its run shows.
 */
function isInDoubt(entry: Entry): boolean {
  const { decision } = entry;
  return (
    slotRulesOf(entry).suspendedSlots === 'owed' &&
    decision.state === 'suspended' &&
    decision.owed !== undefined
  );
}

/** Whether a run may still be marked as unrecorded, because a tick stopped right after its status write. */
function mayHideRun(entry: Entry): boolean {
  const { anchor, anchorFrom, recordedSuccess = 0, object } = entry.schedule;
  const isAwaited = anchorFrom === 'status' && recordedSuccess < anchor;
  return isAwaited && nativeControllerMayPrune(entry) && isHandedOver(entry.kind, object);
}

/** Whether a decision made without runs changes nothing. A recorded active run counts as a change. */
export function canSkipReadingRuns(entry: Entry, { status }: Settlement): boolean {
  return (
    isIndependentOfRuns(entry.decision) && status === undefined && !isInDoubt(entry) && !mayHideRun(entry)
  );
}
