/** Decides which runs a health check must read, given what the history already has. */

import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { KubeObject } from '#core/object/object.ts';
import { exceedsSuccessGap } from '#core/object/success-gap.ts';
import { enumerateSlots } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import { TICK_SECONDS } from '#core/time/units.ts';
import { hasResult, type ScheduleHistory } from './records.ts';
import { lastSuccessOf } from './summary.ts';

/** With more new slots than this, listing the namespace is preferred to getting their runs by name. */
const MAX_LOOKUPS = 3;

/**
 * Whether the schedule is unchanged since it was found healthy or suspended, no slot has been due since, and its
 * `max-success-gap` has not passed.
 */
export function isSettled(history: ScheduleHistory, { metadata }: KubeObject, now: Instant): boolean {
  return (
    history.version === metadata.resourceVersion &&
    !exceedsSuccessGap(metadata, lastSuccessOf(history), now) &&
    history.series.every(
      ({ next = Infinity, records }) => now < next && !records.some(({ names }) => names !== undefined),
    )
  );
}

/** The names of the runs whose results the history lacks. Undefined if the namespace must be listed instead. */
export function unrecordedRunNames(
  { series: [series] }: ScheduleHistory,
  { schedule, decision, isLeftToOthers }: Entry,
  now: Instant,
): readonly string[] | undefined {
  if (series === undefined) return undefined;
  const { records, through } = series;
  const active = records.flatMap(({ names = [] }) => names);
  const timing = timingOf(decision);
  if (timing === undefined) return active;
  const due = enumerateSlots(withoutLowerBound(timing), through, now, MAX_LOOKUPS + 1);
  if (due.length > MAX_LOOKUPS) return undefined;
  // The last slot may have started late.
  const last = records.findLast(({ isManual }) => !isManual)?.last;
  const slots = new Set([...due, last ?? [], schedule.anchorFrom === 'status' ? schedule.anchor : []].flat());
  for (const record of records) if (hasResult(record)) slots.delete(record.slot);
  // A controller records a slot when it starts the run. A later tick looks for the run even without that record.
  if (isLeftToOthers)
    for (const slot of due) if (slot > schedule.anchor && now - slot < TICK_SECONDS) slots.delete(slot);
  const planned = [...slots].flatMap((slot) => schedule.planRuns(slot, timing).runs.map(({ name }) => name));
  return [...new Set([...active, ...planned])];
}
