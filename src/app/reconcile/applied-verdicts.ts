/**
 * Collects what a tick did with each schedule's slot, for health-after-tick.ts. The run history needs this to say why
 * a slot has no run, for example because it was skipped, or because no tick ran at that time.
 */

import type { TickResult } from '#app/tick/tick-result.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { MinuteRange } from '#core/model/lag.ts';
import { keyId } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { MINUTE, TICK_SECONDS } from '#core/time/units.ts';
import type { AppliedVerdict } from '#health/status/series-view.ts';

/** The history waits up to ten minutes for a slot's run, and the next tick then records the slot. */
const AFTER_GAP_SECONDS = 10 * MINUTE + TICK_SECONDS;

/**
 * The recent minutes in which no tick ran, if any. Suppose that ticks stop at 02:00 and resume at 05:00. The history
 * may record the slot of 04:58 only several ticks later, so the ticks up to 05:11 all report this gap. Without a
 * recent long gap, it is the minutes that were missed just before this tick.
 */
function minutesWithoutTicks({ lag, reconciliation }: TickResult): MinuteRange | undefined {
  // `lag` is what the ticks' Lease shows of the earlier ticks. A gap's `to` is the minute in which they resumed.
  const gap = lag?.gaps?.at(-1);
  const isRecent = gap !== undefined && reconciliation.changeSet.now - gap.to <= AFTER_GAP_SECONDS;
  return isRecent ? { first: gap.from, last: instant(gap.to - MINUTE) } : lag?.missed;
}

/**
 * Returns the verdicts by the schedule's `keyId`, each with the slots that have a run and the minutes without ticks.
 */
export function appliedVerdicts(result: TickResult): ReadonlyMap<string, AppliedVerdict> {
  const { outcome, reconciliation } = result;
  const withoutTicks = minutesWithoutTicks(result);
  const written = outcome.report.schedules.map(({ schedule: { key }, verdict }) => ({ key, verdict }));
  const planned = reconciliation.changeSet.schedules;
  const writtenWithSlot = written.filter(({ verdict }) => verdict.slot !== undefined);
  // Usually only a verdict about a slot matters. After minutes without ticks, all schedules are included, because the
  // outage also explains the slots of one for which the tick writes nothing, such as a paused one. The written verdicts
  // say what really happened, so they come last and replace the planned ones in the Map.
  const verdicts = withoutTicks ? [...planned, ...written] : writtenWithSlot;
  return new Map(
    verdicts.map(({ key, verdict }) => {
      const started = decidedEntry(reconciliation, key)?.runs.map(({ slot }) => slot) ?? [];
      return [keyId(key), { ...verdict, started, withoutTicks }];
    }),
  );
}
