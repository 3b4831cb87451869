/**
 * Finds the successes that a CronJob's status lacks. For example, a Job with `ttlSecondsAfterFinished: 0` succeeds at
 * 03:01, and is deleted before a busy CronJob controller has seen that. The slot would look like a failure, and only
 * the Job's event shows the success. `entry-health.ts` adds such runs before it judges the schedule.
 */

import type { Entry } from '#core/decide/settle.ts';
import type { Json } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { inferredRun, type Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR, MINUTE } from '#core/time/units.ts';
import { slotInJobName } from '#health/past/failed-jobs.ts';
import { eventTime } from '#kubernetes/pods/pod-cause.ts';
import type { HealthContext } from './health.ts';

/**
 * Kubernetes keeps an event for an hour, and this allows another hour for the run. Ticks read no events for an older
 * slot.
 */
const RECENT_SECONDS = 2 * HOUR;

/**
 * The slots whose Jobs have vanished without an outcome. The candidates are those that the history has as running, and
 * the anchor, which is the last slot that the CronJob's status records as started.
 */
function unexplainedSlots(
  { schedule, runs, isLeftToOthers }: Entry,
  context: HealthContext,
): readonly Instant[] {
  const { anchor, anchorFrom, recordedSuccess = 0 } = schedule;
  // A CronJob has one series of slots, whose name is empty.
  const records = context.recordsOf('').filter(({ isManual }) => !isManual);
  const running = records.filter(({ outcome }) => outcome === 'running').map(({ slot }) => slot);
  const anchorRecord = records.find((one) => one.slot <= anchor && anchor <= one.last);
  const isAnchorNew = anchorRecord === undefined && context.now - anchor <= RECENT_SECONDS;
  // If the CronJob controller starts the runs (`isLeftToOthers`), a slot can be recorded as unknown before the status
  // shows that it has started. Such a slot is checked again.
  const isAnchorRetried = anchorRecord?.outcome === 'unknown' && isLeftToOthers && !schedule.suspended;
  const lacksAnchorOutcome = anchorFrom === 'status' && (isAnchorNew || isAnchorRetried);
  const slots = lacksAnchorOutcome ? [anchor, ...running] : running;
  // `recordedSuccess` is the time of the last success in the status. Slots up to then need no event.
  return slots.filter((slot) => slot > recordedSuccess && !runs.some((run) => run.slot === slot));
}

/** Adds a successful run for each vanished Job whose completion an event shows. */
export function withCompletedJobs(entry: Entry, context: HealthContext): Entry {
  const { apiVersion, metadata } = entry.schedule.object;
  const { ttlSeconds, history } = entry.schedule;
  // `tolerance` is the allowed delay of a tick. A Job that stays for longer than that is seen by one.
  const hasShortTtl = ttlSeconds !== undefined && ttlSeconds <= context.tolerance;
  const keepsNoSuccess = history.some(({ phases, limit }) => limit === 0 && phases.includes('succeeded'));
  if (entry.kind.run.kind !== 'Job' || !(hasShortTtl || keepsNoSuccess)) return entry;
  const slots = unexplainedSlots(entry, context);
  if (slots.length === 0) return entry;
  const namespace = metadata.namespace ?? '';
  const events = context.evidence.completions?.(namespace) ?? [];
  const completed = events.flatMap((event): Run | [] => {
    // `regarding` is the object of the event, here the Job.
    const name = textMember(event['regarding'] as Json, 'name') ?? '';
    // A Job's name has its slot only to the minute.
    const minuteStart = slotInJobName(entry.schedule.object, name);
    const slot = slots.find((one) => one - (one % MINUTE) === minuteStart);
    if (slot === undefined) return [];
    const job = { apiVersion, kind: 'Job', metadata: { name, namespace } };
    return { ...inferredRun(job, 'succeeded'), slot, finishedAt: eventTime(event) ?? slot };
  });
  return { ...entry, runs: [...entry.runs, ...completed] };
}
