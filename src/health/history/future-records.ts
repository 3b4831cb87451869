/** Removes what a tick with a wrong clock has recorded. Otherwise the history would ignore all slots until that time. */

import { isInFuture } from '#core/decide/future-anchor.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { ScheduleHistory, SeriesHistory } from './records.ts';

function rewound(series: SeriesHistory, now: Instant): SeriesHistory {
  if (!isInFuture(series.through, now)) return series;
  // The slots of a record that spans the present are recorded again.
  const next = series.records.find(({ slot, last }) => slot <= now && last > now)?.slot;
  const through = next === undefined ? now : instant(next - 1);
  return {
    ...series,
    records: series.records.filter(({ last }) => last <= now),
    since: instant(Math.min(series.since, through + 1)),
    through,
    next,
    success: isInFuture(series.success, now) ? undefined : series.success,
  };
}

export function withoutFutureRecords(history: ScheduleHistory, now: Instant): ScheduleHistory {
  if (!history.series.some(({ through }) => isInFuture(through, now))) return history;
  const series = history.series.map((one) => rewound(one, now));
  return { ...history, version: '', unknownSince: undefined, series };
}
