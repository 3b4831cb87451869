/** Says what a tick did with each schedule's slot, so that the run history can give a slot without a run its cause. */

import { decidedEntry } from '#core/forecast/entries.ts';
import type { MinuteRange } from '#core/model/lag.ts';
import { keyId } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { MINUTE, TICK_SECONDS } from '#core/time/units.ts';
import type { AppliedVerdict } from '#health/status/series-view.ts';
import type { TickResult } from './tick-result.ts';

/** The history waits up to ten minutes for a slot's run, and the next tick then records the slot. */
const AFTER_GAP_SECONDS = 10 * MINUTE + TICK_SECONDS;

/** The slots of a long gap may be too many or too recent for the tick that ends it, so the next ticks explain them too. */
function minutesWithoutTicks({ lag, reconciliation }: TickResult): MinuteRange | undefined {
  const gap = lag?.gaps?.at(-1);
  const isRecent = gap !== undefined && reconciliation.changeSet.now - gap.to <= AFTER_GAP_SECONDS;
  return isRecent ? { first: gap.from, last: instant(gap.to - MINUTE) } : lag?.missed;
}

/** By `keyId`. */
export function appliedVerdicts(result: TickResult): ReadonlyMap<string, AppliedVerdict> {
  const { outcome, reconciliation } = result;
  const withoutTicks = minutesWithoutTicks(result);
  const written = outcome.report.schedules.map(({ schedule: { key }, verdict }) => ({ key, verdict }));
  // An outage also explains the slots of a schedule for which the tick writes nothing, such as a paused one.
  // A schedule that is in both lists keeps its later entry, which is what the tick really did.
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
