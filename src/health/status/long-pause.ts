/** Finds schedules that have been paused for over a week. Their health does not change. */

import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { type AnyEntry, asDecidedEntry } from '#core/forecast/entries.ts';
import { firstOpenTime } from '#core/slot/calendar/excluded-time.ts';
import { withDroppedSlots } from '#core/slot/calendar/holidays.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, later, latestOf } from '#core/time/instant.ts';
import { hasRunIn } from '#health/history/gone.ts';
import type { ScheduleHistory } from '#health/history/records.ts';
import {
  type Diagnosis,
  type HealthContext,
  LONG_PAUSE_SECONDS,
  type Pause,
  type RunFacts,
} from './health.ts';

/** The last slot that ran or should have run. A manual backup does not end a pause. */
function lastActiveSlot({ runs }: Entry, { recordsOf }: HealthContext): Instant | undefined {
  const records = recordsOf('').filter(({ isManual }) => !isManual);
  const recorded = records.findLast(({ outcome }) => outcome !== 'skipped' && outcome !== 'unknown');
  const scheduled = runs.filter(({ manual }) => !manual);
  return latestOf([recorded?.last, ...scheduled.map(({ slot }) => slot)]);
}

/** One holiday leaves a weekly or monthly schedule without a slot for over a week, but it is no pause. */
function startOfLongExclusion(timing: Timing, after: Instant, now: Instant): Instant | undefined {
  const allSlots = withDroppedSlots(timing);
  const first = firstAfter(allSlots, later(after, latestAtOrBefore(timing, now)));
  if (first === undefined) return undefined;
  const lastExcluded = latestAtOrBefore(allSlots, now) ?? first;
  const end = Math.max(lastExcluded, firstOpenTime(timing, first) ?? Infinity);
  return end - first >= LONG_PAUSE_SECONDS ? first : undefined;
}

/** A Plan counts from its first slot without a backup, whether it is suspended or its slots are excluded. */
export function findBackupPause(
  entry: Entry,
  health: Diagnosis & RunFacts,
  context: HealthContext,
): Pause | undefined {
  const { schedule, decision } = entry;
  const timing = timingOf(decision);
  const isSuspended = health.reason === 'Suspended';
  if (schedule.backups === undefined || timing === undefined) return undefined;
  if (!isSuspended && !timing.calendar?.exclusions.length) return undefined;
  const after = later(lastActiveSlot(entry, context) ?? health.lastSuccess, createdAt(schedule.object));
  if (after === undefined) return undefined;
  const slots = withoutLowerBound(timing);
  const since = isSuspended
    ? firstAfter(withDroppedSlots(slots), after)
    : startOfLongExclusion(slots, after, context.now);
  if (since === undefined || context.now - since <= LONG_PAUSE_SECONDS) return undefined;
  return { since, isSuspended, isBackup: true };
}

/** The next value of a history's `suspension`. Any tick that finds the schedule resumed ends it, as each morning does. */
export function recordSuspension(
  stored: ScheduleHistory | undefined,
  { reason }: Diagnosis,
  now: Instant,
): ScheduleHistory['suspension'] {
  if (reason !== 'Suspended') return undefined;
  if (stored?.suspension !== undefined) return stored.suspension;
  return stored && hasRunIn(stored, { from: 0, to: Infinity }) ? now : 'parked';
}

/** Any other schedule counts from its suspension, if ticks have seen it running before. */
export function findSuspension(
  entry: AnyEntry,
  suspension: ScheduleHistory['suspension'],
  now: Instant,
): Pause | undefined {
  if (typeof suspension !== 'number' || now - suspension < LONG_PAUSE_SECONDS) return undefined;
  const own = asDecidedEntry(entry);
  if (own?.schedule.backups !== undefined) return undefined;
  return { since: suspension, isSuspended: true, isBackup: false, isForecastOnly: own === undefined };
}
