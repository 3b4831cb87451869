import type { Calendar } from '#core/slot/timing.ts';
import { coveringExclusion, type MinuteSet, nextInSet } from './minute-set.ts';

/* Each line of a calendar has its own DST rule. */

/** The minutes of the lines that follow one rule. */
export function minutesByRule({ lines, exclusions }: Calendar, rule: 'safe' | 'clean'): MinuteSet {
  const chosen = lines.filter(({ safe }) => safe === (rule === 'safe'));
  return { patterns: chosen.map(({ fields }) => fields), exclusions };
}

/** Whether a slot moves from the skipped local minutes [from, end) to `end`. It never moves into an exclusion. */
export function movesOutOfGap(calendar: Calendar, from: number, end: number): boolean {
  const isSkipped = nextInSet(minutesByRule(calendar, 'safe'), from, end) < end;
  return isSkipped && coveringExclusion(calendar.exclusions, end) === undefined;
}
