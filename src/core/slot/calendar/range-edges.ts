import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { offsetAt } from '#core/time/zone.ts';

/** The times at which excluded dates begin and end. Near a clock change, they can be off by its size. */
export function rangeEdges({ calendar, zone }: Timing): readonly Instant[] {
  const minutes = calendar?.exclusions.flatMap(({ from, end }) => [from, end]) ?? [];
  const wallTimes = minutes.filter(Number.isFinite).map((minute) => instant(minute * 60));
  return wallTimes.map((wall) => instant(wall - offsetAt(zone, wall)));
}
