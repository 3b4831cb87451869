/**
 * Decides whether a slot between the last run and the recorded next slot is due. Only an edit can have put it there.
 * In the examples, a daily job is edited at noon.
 *
 * | Edit           | The tick at | Starts  | Because                                         |
 * | -------------- | ----------- | ------- | ----------------------------------------------- |
 * | 15:00 to 09:00 | 12:01       | 09:00   | It stands for the removed slot of 15:00.        |
 * | 03:00 to 06:45 | 12:01       | Nothing | It is nearer to the last run. A Plan starts it. |
 * | 09:00 to 15:00 | 16:00       | 15:00   | It was still to come at the time of the edit.   |
 */

import { unseenEditAt } from '#core/kind/edited-at.ts';
import type { Schedule } from '#core/kind/kind.ts';
import { isMovedAway, standsForRemoved } from '#core/slot/moved-slot.ts';
import { latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { compileSchedule } from './decide.ts';
import type { Entry } from './settle.ts';
import { createdAt } from './stuck-run.ts';

type Subject = Pick<Entry, 'kind' | 'schedule' | 'proved'>;

/** The slot of the last scheduled run. A schedule that has never run has only its creation time as the anchor. */
export function lastHandledSlot({ anchor, anchorFrom }: Schedule): Instant | undefined {
  return anchorFrom === 'status' ? anchor : undefined;
}

function startsAfterMove(subject: Subject, timing: Timing, past: Instant, recorded: number): boolean {
  const { kind, schedule, proved = past } = subject;
  // If the slot has its run already, it is decided again, so that the status records it.
  const last = proved < past ? proved : lastHandledSlot(schedule);
  const removed = Number.isFinite(recorded) ? instant(recorded) : undefined;
  const isRemoved = removed !== undefined && isMovedAway(timing, removed);
  // An extra backup is harmless, so any move starts one.
  if (kind.backups !== undefined) return isRemoved || (last !== undefined && isMovedAway(timing, last));
  return isRemoved && standsForRemoved(timing, { last, past, removed });
}

/** @param recorded the next slot before the edit, or Infinity if there was none */
export function withSlotDueAfterMove(subject: Subject, recorded: number, now: Instant): Schedule {
  const { schedule, proved } = subject;
  const { object, anchor } = schedule;
  const compiled = compileSchedule(schedule);
  if (!compiled.ok) return schedule;
  const timing = withoutLowerBound(compiled.timing);
  const after = later(anchor, createdAt(object));
  const past = latestAtOrBefore(timing, now, after);
  if (past === undefined || past >= recorded || past < (proved ?? past)) return schedule;
  const dueAfter = (basesAfter: number): Schedule => ({
    ...schedule,
    timing: { ...schedule.timing, basesAfter: instant(Math.min(basesAfter, compiled.timing.basesAfter)) },
  });
  const editedAt = unseenEditAt(object, now);
  if (editedAt !== undefined && editedAt > after && past > editedAt) return dueAfter(editedAt);
  // The pin becomes the record, so the slot stays due if something holds it.
  return startsAfterMove(subject, timing, past, recorded)
    ? { ...dueAfter(past - 1), pin: { at: past, alone: false } }
    : schedule;
}
