/** Computes a schedule's status without the times that a wrong clock has left in it. */

import { timingOf } from '#core/decide/entry-timing.ts';
import { futureAnchorOf, isInFuture, nextRealSlot } from '#core/decide/future-anchor.ts';
import type { Entry } from '#core/decide/settle.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { asObject, memberAt } from '#core/object/value-at.ts';
import { latestAtOrBefore } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { formatIfSet, formatInstant, type Instant, instant } from '#core/time/instant.ts';

/** The status fields that date a result, in any kind. */
const RESULT_FIELDS = [
  'lastSuccessfulTime',
  'lastFailureTime',
  'lastSuccessfulSchedule',
  'lastFailedSchedule',
];

/**
 * The latest slot. Before the first one, it is the creation time, because the API server rejects an apply that empties
 * a custom resource's status. A kind whose anchor would prove a run gets none.
 */
function presentAnchor(entry: Entry, now: Instant): Instant | undefined {
  const timing = timingOf(entry.decision);
  const slot = timing ? latestAtOrBefore(withoutLowerBound(timing), now) : now;
  const created = createdAt(entry.schedule.object);
  if (slot !== undefined && slot > (created ?? 0)) return slot;
  return slotRulesOf(entry).suspendedSlots === 'consumed'
    ? instant(Math.min(created ?? now, now))
    : undefined;
}

/**
 * Returns the status fields to replace. Undefined removes one. The true anchor is lost, so all past slots count as
 * handled, and none runs twice.
 */
export function futureStatusEdits(
  entry: Entry,
  status: JsonObject,
  now: Instant,
): Readonly<Record<string, Json | undefined>> {
  const edits: Record<string, Json | undefined> = {};
  const isWrong = (field: string): boolean => {
    const value = status[field];
    return isInFuture(timeOf(readTimeValue(memberAt(value, 'at') ?? value)), now);
  };
  for (const field of [...RESULT_FIELDS, 'lastSchedule'].filter(isWrong)) edits[field] = undefined;
  // Ticks count the remaining failures again.
  if (RESULT_FIELDS.some(isWrong) && 'consecutiveFailures' in status) edits.consecutiveFailures = undefined;
  const timing = timingOf(entry.decision);
  const losesResult = isWrong('lastSuccessfulTime') || isWrong('lastFailureTime');
  if (isWrong('lastScheduleTime') || (losesResult && status.lastScheduleTime === undefined))
    edits.lastScheduleTime = formatIfSet(presentAnchor(entry, now));
  const pin = status.nextSchedule;
  // The pin is moved and not removed, because a schedule without any slot in its status repeats runOnCreate.
  if (timing && (isObject(pin) || isWrong('lastSchedule')) && futureAnchorOf(entry, now) !== undefined) {
    const at = formatIfSet(nextRealSlot(timing, now));
    const basesAfter = timing.spread && formatInstant(now);
    edits.nextSchedule = omitUndefined({ ...asObject(pin), at, basesAfter });
  }
  return edits;
}
