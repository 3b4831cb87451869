/** The use case of `timeline`. */

import type { CheckDepth } from '#app/health/next-run/read-next-runs.ts';
import { readEvents, readHealth } from '#app/health/status/read-health.ts';
import type { Call, Loaded } from '#app/session/load/session.ts';
import { type CommonOptions, type Optional, toInstant } from '#app/session/options.ts';
import type { UseCaseResult } from '#app/session/result.ts';
import { openDisplayZone } from '#app/tick/select/display-zone.ts';
import { withAllSchedules } from '#app/tick/select/find-schedule.ts';
import { type EvaluateOptions, resultStatusOfReads } from '#app/tick/tick.ts';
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

/** The slots need no Backups, and no decision about orders or retention. */
function slotsOnly({ settings }: Loaded): EvaluateOptions {
  return { drivers: [], settings: { ...settings, retention: {} } };
}

/**
 * Lays out past and future slots on a calendar.
 * @param showsHealth without it, a row's health has the right history, but overlooks the Backups and the next run
 */
export async function timeline(call: Call<TimelineOptions>, showsHealth = false): Promise<TimelineResult> {
  const { start, windowSeconds = WEEK, timeZone = 'UTC' } = call.options;
  const zone = openDisplayZone(timeZone);
  const isLean = call.ref.kind === 'cluster' && !showsHealth;
  const depthOf = (): CheckDepth => (isLean ? 'lists' : 'job');
  return withAllSchedules(
    { ...call, readsHistory: true, ...(isLean && { overrides: slotsOnly }) },
    async (evaluation, changeSet) => {
      const { tick } = evaluation;
      const from = start === undefined ? startOfDay(zone, evaluation.now) : toInstant(start);
      const end = instant(Math.min(from + windowSeconds, END_OF_TIME));
      const { rows } = await readHealth(evaluation, tick, changeSet, {
        startsHistory: 'forecastOnly',
        depthOf,
      });
      const events = await readEvents(evaluation, changeSet.schedules);
      const health = new Map(rows.map((row) => [keyId(row.key), row]));
      const calendar = timelineOf({ ...tick.reconciliation, changeSet, events, health }, { zone, from, end });
      return {
        status: resultStatusOfReads(evaluation),
        diagnostics: changeSet.diagnostics,
        timeline: calendar,
        document: () => toTimelineDocument(calendar),
      };
    },
  );
}
