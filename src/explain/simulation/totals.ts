import type { ScheduleSimulation } from './simulate.ts';
import type { HeldTime } from './tally.ts';

export type SimulationTotals = ReturnType<typeof simulationTotals>;

function gapSeconds({ account: { starts } }: ScheduleSimulation): number {
  return starts.longestGap === undefined ? 0 : starts.longestGap.until - starts.longestGap.from;
}

function addHeld(a: HeldTime | undefined, b: HeldTime): HeldTime {
  return { slots: (a?.slots ?? 0) + b.slots, seconds: (a?.seconds ?? 0) + b.seconds };
}

export function simulationTotals(schedules: readonly ScheduleSimulation[]) {
  const accounts = schedules.map(({ account }) => account);
  const fates: Partial<Record<string, number>> = {};
  const heldBy: Record<string, HeldTime> = {};
  for (const account of accounts) {
    for (const [fate, count] of Object.entries(account.fates)) fates[fate] = (fates[fate] ?? 0) + count;
    for (const [why, held] of Object.entries(account.heldBy)) heldBy[why] = addHeld(heldBy[why], held);
  }
  const longest = schedules.reduce<ScheduleSimulation | undefined>(
    (best, one) => (gapSeconds(one) > (best === undefined ? 0 : gapSeconds(best)) ? one : best),
    undefined,
  );
  return {
    schedules: schedules.length,
    fates,
    /** Slots that wait at the end. */
    pending: accounts.filter(({ pending }) => pending !== undefined).length,
    held: accounts.reduce<HeldTime>((total, { held }) => addHeld(total, held), { slots: 0, seconds: 0 }),
    heldBy,
    runs: accounts.reduce((sum, { runs }) => sum + runs, 0),
    replaced: accounts.reduce((sum, { replaced }) => sum + replaced, 0),
    /** The schedule with the longest gap between starts. */
    longestGap: longest,
  };
}
