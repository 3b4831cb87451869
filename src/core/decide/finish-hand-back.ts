import { leftoverUnrecordedRuns, markRecordedChange } from '#core/kind/unrecorded.ts';
import type { Change } from '#core/model/change.ts';
import type { Instant } from '#core/time/instant.ts';
import { type Entry, plannedOutcomes, settle } from './settle.ts';

/**
 * Plans the status write and marker removals that were still pending when a schedule was handed back to its native
 * controller. A controller with an `activeField` stalls on a run that it did not create until the status records
 * it.
 */
export function finishHandBack(entry: Entry, now: Instant): readonly Change[] {
  const { kind, decision, runs, proved } = entry;
  const { handover } = kind.rules;
  if (handover === undefined) return [];
  const isStalled = decision.state === 'done' && proved !== undefined && handover.activeField !== undefined;
  const status = isStalled ? settle(entry, plannedOutcomes(entry), now).status : undefined;
  const left = leftoverUnrecordedRuns(runs, status === undefined ? proved : undefined);
  return [...(status === undefined ? [] : [status]), ...left.map((run) => markRecordedChange(kind, run))];
}
