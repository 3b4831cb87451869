/** The use case of `timeline`. */

import { readEvents, readHealth } from '#app/health/status/read-health.ts';
import type { Call } from '#app/session/load/session.ts';
import { type CommonOptions, type Optional, toInstant } from '#app/session/options.ts';
import type { UseCaseResult } from '#app/session/result.ts';
import { openDisplayZone } from '#app/tick/select/display-zone.ts';
import { withAllSchedules } from '#app/tick/select/find-schedule.ts';
import { resultStatusOfReads } from '#app/tick/tick.ts';
import { keyId } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { WEEK } from '#core/time/units.ts';
import { startOfDay } from '#explain/timeline/days.ts';
import { toTimelineDocument } from '#explain/timeline/document.ts';
import { type Timeline, timelineOf } from '#explain/timeline/timeline.ts';

/** The first instant after the year 9999. */
const END_OF_TIME = 253_402_300_800;

export type TimelineOptions = CommonOptions &
  Optional<{
    /** `KIND/NAME`. Default: all schedules. */
    schedule: string;
    /** Default: the start of today. */
    start: Date;
    /** Default: 7 days. */
    windowSeconds: number;
    /** Default: UTC. */
    timeZone: string;
  }>;

export interface TimelineResult extends UseCaseResult<ReturnType<typeof toTimelineDocument>> {
  readonly timeline: Timeline;
}

/** Lays out past and future slots on a calendar. */
export async function timeline(call: Call<TimelineOptions>): Promise<TimelineResult> {
  const { start, windowSeconds = WEEK, timeZone = 'UTC' } = call.options;
  const zone = openDisplayZone(timeZone);
  return withAllSchedules({ ...call, readsHistory: true }, async (evaluation, changeSet) => {
    const { tick } = evaluation;
    const from = start === undefined ? startOfDay(zone, evaluation.now) : toInstant(start);
    const end = instant(Math.min(from + windowSeconds, END_OF_TIME));
    const { rows } = await readHealth(evaluation, tick, changeSet, { startsHistory: 'forecastOnly' });
    const events = await readEvents(evaluation, changeSet.schedules);
    const health = new Map(rows.map((row) => [keyId(row.key), row]));
    const calendar = timelineOf({ ...tick.reconciliation, changeSet, events, health }, { zone, from, end });
    return {
      status: resultStatusOfReads(evaluation),
      diagnostics: changeSet.diagnostics,
      timeline: calendar,
      document: () => toTimelineDocument(calendar),
    };
  });
}
