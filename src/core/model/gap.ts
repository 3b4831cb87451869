/**
 * A gap is a period without a completed tick. These rules keep the long gaps, and find the routine stops of a cluster
 * that sleeps at night or at weekends.
 */

import type { Instant } from '#core/time/instant.ts';
import { DAY, HOUR } from '#core/time/units.ts';
import { type Period, secondsOf } from './period.ts';

/** How far apart a gap and its repetition may be. A weekend's stop repeats after seven days. */
const REPEAT_SECONDS = 8 * DAY;
/** Two gaps end at about the same time of day if they are this close, such as 06:00 on Monday and 07:30 on Tuesday. */
const SAME_TIME_SECONDS = 2 * HOUR;
/** The summary's week begins up to eight days ago, and its gaps are compared with those of the eight days before. */
const KEEP_SECONDS = 2 * REPEAT_SECONDS;
/** Bounds the annotation in which the gaps are stored. */
const MAX_GAPS = 100;

/**
 * Returns the gaps to store, oldest first. It adds the one that this tick ends if that lasted at least an hour, and
 * drops those that are old or in the future.
 */
export function withLatestGap(stored: readonly Period[], latest: Period | undefined, now: Instant): Period[] {
  const kept = stored.filter(({ to }) => to <= now && now - to <= KEEP_SECONDS);
  if (latest === undefined || secondsOf(latest) < HOUR) return kept;
  return [...kept, latest].slice(-MAX_GAPS);
}

/** Whether `other` ended within eight days of the gap, at about the same time of day, and was at least half as long. */
function resembles(other: Period, gap: Period): boolean {
  const distance = Math.abs(other.to - gap.to);
  const days = Math.round(distance / DAY);
  const isSameTime = Math.abs(distance - days * DAY) <= SAME_TIME_SECONDS;
  return isSameTime && distance <= REPEAT_SECONDS && 2 * secondsOf(other) >= secondsOf(gap);
}

/** Whether the gap repeats an earlier one. */
export function isRepetition(gap: Period, all: readonly Period[]): boolean {
  return all.some((other) => other.to < gap.to && resembles(other, gap));
}

/**
 * Whether the gap is a routine stop. Unlike `isRepetition`, this also looks at later gaps, so the first night of a
 * series counts once two more have followed. One later gap can be chance, unless it came exactly a week later.
 */
export function isRoutine(gap: Period, all: readonly Period[]): boolean {
  const repetitions = all.filter((other) => other.to > gap.to && resembles(other, gap));
  const isWeekly = repetitions.some(({ to }) => Math.round((to - gap.to) / DAY) === 7);
  return isRepetition(gap, all) || repetitions.length >= 2 || isWeekly;
}

/** Joins the gaps that overlap, such as those of several shards. Oldest first. */
export function joinGaps(gaps: readonly Period[]): readonly Period[] {
  const joined: Period[] = [];
  for (const gap of gaps.toSorted((a, b) => a.from - b.from)) {
    const previous = joined.at(-1);
    if (previous === undefined || previous.to < gap.from) joined.push(gap);
    else if (previous.to < gap.to) joined[joined.length - 1] = { from: previous.from, to: gap.to };
  }
  return joined;
}
