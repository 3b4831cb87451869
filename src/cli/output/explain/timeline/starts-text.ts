import { listed, plural } from '#core/text/plural.ts';
import { minuteText } from '#explain/timeline/document.ts';
import type { StartPeak } from '#explain/timeline/starts.ts';
import type { Timeline } from '#explain/timeline/timeline.ts';
import { localText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';

/** The day on which a peak is reached first, safe to print. */
export function peakDay({ at }: StartPeak, { zone }: Timeline): string {
  return localText(at, zone).slice(0, 'Sun 2026-11-29'.length);
}

/** The schedules of a peak, safe to print. */
export function peakSchedules({ schedules }: StartPeak): string {
  return listed(schedules.map(objectText));
}

/** Describes a peak without its minute. The result is escaped. */
export function peakText(peak: StartPeak, timeline: Timeline): string {
  return `up to ${peak.most} at once, first on ${peakDay(peak, timeline)}; ${peak.total} across all days: ${peakSchedules(peak)}`;
}

/** The busiest minute in one sentence. */
export function busiestMinuteSentence(timeline: Timeline): string {
  const { starts } = timeline;
  const [first] = starts.peaks;
  const unplaced =
    starts.unplaced === 0
      ? ''
      : ` ${plural(starts.unplaced, 'slot')} of objects without a uid ${starts.unplaced === 1 ? 'is' : 'are'} not counted: the exact minute is not known yet.`;
  if (starts.total === 0) return `Nothing starts.${unplaced}`;
  const peak =
    first === undefined
      ? 'never two in the same minute.'
      : `at most ${starts.most} in the same minute, first at ${minuteText(first.minute)} on ${peakDay(first, timeline)}.`;
  return `${plural(starts.total, 'start')} in all, ${peak}${unplaced}`;
}

/** The number of non-zero heat map levels. */
export const HEAT_MAP_LEVELS = 6;

export function heatLevel(count: number, most: number): number {
  if (most <= 1) return 2;
  return 1 + Math.round((HEAT_MAP_LEVELS - 1) * Math.sqrt((count - 1) / (most - 1)));
}
