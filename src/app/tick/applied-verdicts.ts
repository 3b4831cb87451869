/**
 * Collects what a tick did with each schedule's slot, for health-after-tick.ts. The run history needs this to say why
 * a slot has no run, for example because it was skipped, or because no tick ran at that time.
 */

import { decidedEntry } from '#core/forecast/entries.ts';
import type { MinuteRange } from '#core/model/lag.ts';
import { keyId } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { MINUTE, TICK_SECONDS } from '#core/time/units.ts';
import type { AppliedVerdict } from '#health/status/series-view.ts';
import type { TickResult } from './tick-result.ts';

/** The history waits up to ten minutes for a slot's run, and the next tick then records the slot. */
const AFTER_GAP_SECONDS = 10 * MINUTE + TICK_SECONDS;

/**
 * The recent minutes in which no tick ran, if any. Suppose that ticks stop at 02:00 and resume at 05:00. The history
 * may record the slot of 04:58 only several ticks later, so the ticks up to 05:11 all report this gap. Without a
 * recent long gap, it is the minutes that were missed just before this tick.
 */
function minutesWithoutTicks({ lag, reconciliation }: TickResult): MinuteRange | undefined {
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
  // An outage also explains the slots of a schedule for which the tick writes nothing, such as a paused one.
  // The planned verdicts come first, so that in the Map a written one, which says what really happened, replaces them.
  const verdicts = withoutTicks
    ? [...reconciliation.changeSet.schedules, ...written]
    : written.filter(({ verdict }) => verdict.slot !== undefined);
  return new Map(
    verdicts.map(({ key, verdict }) => {
      const started = decidedEntry(reconciliation, key)?.runs.map(({ slot }) => slot) ?? [];
      return [keyId(key), { ...verdict, started, withoutTicks }];
    }),
  );
}
