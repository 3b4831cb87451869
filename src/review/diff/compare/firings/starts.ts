import { timingOf } from '#core/decide/entry-timing.ts';
import { type AnyEntry, asDecidedEntry } from '#core/forecast/entries.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';
import { countDays } from './firing-changes.ts';
import type { Firing, FiringsFinder, Window } from './firings.ts';
import { newStartCounts, type StartCounts } from './peaks.ts';

export interface StartTotals {
  readonly counts: StartCounts;
  readonly days: ReadonlyMap<string, number>;
  readonly total: number;
}

/** Counts the runs of the next firing. Later firings are assumed to have the same number. */
export function runsPerFiring(entry: AnyEntry | undefined, firings: readonly Firing[]): number {
  const [first] = firings;
  const timing = timingOf(entry?.decision);
  if (first === undefined) return 0;
  if (entry?.decision === undefined || timing === undefined) return 1;
  return entry.schedule.planRuns(first.slot, timing).runs.length;
}

export function totalStarts(
  sides: Iterable<DiffedSchedule>,
  firingsOf: FiringsFinder,
  window: Window,
): StartTotals {
  const counts = newStartCounts(window);
  const days = new Map<string, number>();
  const perList = new Map<readonly Firing[], number>();
  let total = 0;
  for (const side of sides) {
    const { entry } = side;
    const firings = firingsOf(side);
    if (firings.length === 0) continue;
    const runs = runsPerFiring(entry, firings);
    total += firings.length * runs;
    counts.add(firings, runs, asDecidedEntry(entry)?.schedule.lanes() ?? []);
    perList.set(firings, (perList.get(firings) ?? 0) + runs);
  }
  // Schedules with the same timing share a list, which is processed once.
  for (const [firings, times] of perList)
    for (const [day, count] of countDays(firings)) days.set(day, (days.get(day) ?? 0) + count * times);
  return { counts, days, total };
}
