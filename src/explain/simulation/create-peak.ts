/** Tells from the slots alone whether the budget of creates is large enough for every tick. */

import { isFinished } from '#core/run/phase.ts';
import { enumerateSlots } from '#core/slot/search.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { TICK_SECONDS } from '#core/time/units.ts';
import type { LinkedSchedule } from './links.ts';
import type { SimState } from './state.ts';

type Period = Pick<SimState, 'input' | 'schedules' | 'tickAt'>;

/** A schedule with more slots counts in every tick, which is cheaper than listing them. */
const SHORTEST_LISTED_INTERVAL = 20 * TICK_SECONDS;

/** The ticks in which the schedule starts runs, or undefined if only a simulation can tell. */
function startTicks(
  one: LinkedSchedule,
  { input, schedules, tickAt }: Period,
): readonly Instant[] | undefined {
  const { schedule, decision, runs } = one.entry;
  if (decision.state === 'suspended') return [];
  if (!('timing' in decision) || one.mayWaitForOthers || one.hasManagedJobs) return undefined;
  // These slots depend on the status, which each run changes.
  if (decision.timing.kind === 'every' || schedule.pin !== undefined) return undefined;
  const first = tickAt(input.from);
  const limit = Math.ceil((input.until - first) / SHORTEST_LISTED_INTERVAL) + 1;
  const slots = enumerateSlots(decision.timing, first, instant(input.until - 1), limit);
  if (slots.length >= limit || !['waiting', 'expired', 'fire'].includes(decision.state)) return undefined;
  const ticks = [...(decision.state === 'fire' ? [first] : []), ...slots.map((slot) => tickAt(slot))];
  if (schedule.concurrency === 'Allow') return ticks;
  const seconds = schedules.get(one.id)?.duration?.seconds ?? 0;
  const overlaps = ticks.some(
    (tick, index) => tick + seconds > (ticks[index + 1] ?? Number.POSITIVE_INFINITY),
  );
  return overlaps || !runs.every(isFinished) ? undefined : ticks;
}

/** If this is false, `maxCreates` never defers a run. */
export function mayExceedMaxCreates(all: readonly LinkedSchedule[], period: Period): boolean {
  const { maxCreates = Number.POSITIVE_INFINITY } = period.input.settings;
  if (all.reduce((sum, { runsPerSlot }) => sum + runsPerSlot, 0) <= maxCreates) return false;
  const byTick = new Map<Instant, number>();
  let inAnyTick = 0;
  let peak = 0;
  for (const one of all) {
    const ticks = startTicks(one, period);
    if (ticks === undefined) inAnyTick += one.runsPerSlot;
    for (const tick of ticks ?? []) {
      const creates = (byTick.get(tick) ?? 0) + one.runsPerSlot;
      byTick.set(tick, creates);
      peak = Math.max(peak, creates);
    }
    if (inAnyTick + peak > maxCreates) return true;
  }
  return false;
}
