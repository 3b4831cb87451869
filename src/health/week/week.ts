/** Combines the weeks of the schedules that one sink gets into the verdict and the totals of its weekly summary. */

import { isRoutine } from '#core/model/gap.ts';
import { type Period, sharedSeconds } from '#core/model/period.ts';
import { compareKeys } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { hasHarm } from './incidents.ts';
import { weekBefore } from './period.ts';
import type { ScheduleWeek } from './schedule-week.ts';
import { noCounts, type WeekCounts } from './tally.ts';

/** If the last successful tick is older, ticks count as stopped. This allows for an upgrade or a node drain. */
const MAX_TICK_AGE_SECONDS = 15 * 60;

/** The periods without a tick that reach into the week, oldest first. Each is in one of the two lists. */
export interface WeekGaps {
  /** The routine stops, such as the nights in which the cluster sleeps. */
  readonly stops: readonly Period[];
  /** The unexpected gaps. Any of them makes the week incomplete. */
  readonly gaps: readonly Period[];
}

export function gapsOfWeek(all: readonly Period[], now: Instant): WeekGaps {
  const week = weekBefore(now);
  const ofWeek = all.filter((gap) => sharedSeconds(gap, week) > 0);
  const { stops = [], gaps = [] } = Object.groupBy(ofWeek, (gap) => (isRoutine(gap, all) ? 'stops' : 'gaps'));
  return { stops, gaps };
}

/** What is known about Minutehand itself. It names no schedule, so every sink gets it. */
export interface Monitor extends WeekGaps {
  readonly now: Instant;
  /**
   * The time of the last successful tick. With shards, it is that of the shard that is furthest behind.
   * - `none`: the Lease of the ticks records no successful tick.
   * - `unreadable`: the request for that Lease failed.
   * - `unrecorded`: the objects come from a state directory, which has no such Lease.
   */
  readonly lastTick: Instant | 'none' | 'unreadable' | 'unrecorded';
  /** The time of the first tick, if it is known. */
  readonly installedAt?: Instant | undefined;
  /** False if a list or a part of the run history could not be read. */
  readonly isReadInFull: boolean;
}

export interface Week extends Period, Monitor {
  /** `idle`: nothing is wrong, but no run succeeded either. */
  readonly verdict: 'problems' | 'incomplete' | 'idle' | 'good';
  readonly counts: WeekCounts;
  /** Worst first. */
  readonly schedules: readonly ScheduleWeek[];
  /** The schedules that ran in the week, and no longer exist. A deletion is often intended, so it is no problem. */
  readonly gone: readonly ObjectKey[];
}

export function hasProblem({ counts, problem, tests }: ScheduleWeek): boolean {
  const hasFailedTest = tests !== undefined && tests.failed > 0;
  return problem !== undefined || hasHarm(counts) || hasFailedTest;
}

/** `unrecorded` counts as complete. Such a kind never records outcomes, so it would make every week incomplete. */
export function isIncomplete({ coverage }: ScheduleWeek): boolean {
  return coverage !== 'whole' && coverage !== 'unrecorded';
}

/** The time of Minutehand's installation, if the week began before it. */
export function lateInstallTime({ from, installedAt }: Week): Instant | undefined {
  return installedAt !== undefined && installedAt > from ? installedAt : undefined;
}

export function hasRecentTick({ now, lastTick }: Monitor): boolean {
  // A state directory never has this time, so its absence does not show that ticks have stopped.
  if (lastTick === 'unrecorded') return true;
  return typeof lastTick === 'number' && now - lastTick <= MAX_TICK_AGE_SECONDS;
}

/** Open problems come before those that have ended, and muted ones last. */
function rank(schedule: ScheduleWeek): number {
  if (!hasProblem(schedule)) return 3;
  if (schedule.isMuted) return 2;
  return schedule.problem === undefined ? 1 : 0;
}

/** One lost nightly backup is worse than ten failures of a job that runs every minute. */
function badShare({ counts: { succeeded, failed, lost } }: ScheduleWeek): number {
  return (failed + lost) / Math.max(1, succeeded + failed + lost);
}

function compareWorst(a: ScheduleWeek, b: ScheduleWeek): number {
  return rank(a) - rank(b) || badShare(b) - badShare(a) || compareKeys(a.key, b.key);
}

function verdictOf(
  schedules: readonly ScheduleWeek[],
  counts: WeekCounts,
  monitor: Monitor,
): Week['verdict'] {
  if (schedules.some(hasProblem)) return 'problems';
  const wasWatched = hasRecentTick(monitor) && monitor.gaps.length === 0;
  if (!monitor.isReadInFull || !wasWatched || schedules.some(isIncomplete)) return 'incomplete';
  return counts.succeeded === 0 ? 'idle' : 'good';
}

export function judgeWeek(
  schedules: readonly ScheduleWeek[],
  monitor: Monitor,
  gone: readonly ObjectKey[] = [],
): Week {
  const counts = noCounts();
  const names = Object.keys(counts) as (keyof WeekCounts)[];
  for (const schedule of schedules) for (const name of names) counts[name] += schedule.counts[name];
  return {
    ...weekBefore(monitor.now),
    ...monitor,
    verdict: verdictOf(schedules, counts, monitor),
    counts,
    schedules: schedules.toSorted(compareWorst),
    gone: gone.toSorted(compareKeys),
  };
}
