/**
 * Groups the incidents of a week into outages, so that the summary has one entry for a problem that hit many
 * schedules. An outage is either a gap in the ticks, or a surge: a period in which unusually many incidents began.
 */

import type { Period } from '#core/model/period.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import type { Cause } from '#kubernetes/pods/cause.ts';
import { causeKey } from '#kubernetes/pods/same-cause.ts';
import { hasLostOrStuck, type Incident } from './incidents.ts';
import type { ScheduleWeek } from './schedule-week.ts';

export interface ScheduleIncident extends Incident {
  readonly schedule: ScheduleWeek;
}

/** The period is that of the gap. For a surge, it reaches from the first to the last slot of the incidents. */
export interface Outage extends Period {
  /** True for a gap in the ticks, and false for a surge. */
  readonly isGap: boolean;
  /** One for each incident that has the main cause, which is that of at least half of them. */
  readonly mainCauses?: readonly Cause[];
  readonly incidents: readonly ScheduleIncident[];
}

const WEEK_HOURS = 168;
/** A surge that affects fewer schedules is no outage. */
const MIN_SCHEDULES = 3;
/** Some of many flaky jobs always fail together, so an outage needs this many times the incidents of an average hour. */
const SURGE_FACTOR = 10;
/** Shorter incidents are too common to begin a surge. */
const LASTING_SECONDS = 1800;

function isWithin({ first, last }: Incident, from: number, to: number): boolean {
  return first >= from && last <= to;
}

function isLasting({ first, recoveredAt }: Incident): boolean {
  return recoveredAt === undefined || recoveredAt - first >= LASTING_SECONDS;
}

function median(times: readonly Instant[]): number {
  return times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;
}

/**
 * A surge begins when enough lasting incidents begin within one hour. It ends an hour after the median of their last
 * slots, so that one job that stays broken does not extend it. For example, three incidents begin at 02:00, 02:10 and
 * 02:30, and have their last slots at 04:00, 04:10 and 23:30. The surge is from 02:00 to 05:10.
 */
function findSurges(incidents: readonly ScheduleIncident[]): readonly Period[] {
  const lasting = incidents.filter(isLasting).toSorted((a, b) => a.first - b.first);
  const neededCount = Math.max(MIN_SCHEDULES, Math.ceil((SURGE_FACTOR * lasting.length) / WEEK_HOURS));
  const surges: Period[] = [];
  for (const [index, { first }] of lasting.entries()) {
    const previousSurge = surges.at(-1);
    if (previousSurge !== undefined && first <= previousSurge.to) continue;
    // An outage reaches every hourly job within an hour. So `neededCount` incidents, counted from this one, must begin
    // within that time.
    const lastNeeded = lasting[index + neededCount - 1];
    if (lastNeeded === undefined || lastNeeded.first - first > HOUR) continue;
    const together = lasting.slice(index).filter((one) => one.first - first <= HOUR);
    const medianLastSlot = median(together.map(({ last }) => last));
    surges.push({ from: first, to: instant(medianLastSlot + HOUR) });
  }
  return surges;
}

/**
 * The incidents with the cause that at least half of them have, or none if no cause is that common. Incidents without
 * a cause count as having the same one.
 */
function incidentsWithMainCause(incidents: readonly ScheduleIncident[]): readonly ScheduleIncident[] {
  const groups = Map.groupBy(incidents, ({ cause, schedule }) => causeKey(cause, schedule.key.name));
  return [...groups.values()].find(({ length }) => 2 * length >= incidents.length) ?? [];
}

/**
 * Failed runs join the outage whatever their cause, because one outage makes different jobs fail with different
 * errors. Lost slots and stuck runs join it only if they have its main cause. Otherwise they keep their own entry,
 * which the summary ranks as more urgent than an outage.
 */
function outageOfSurge({ from, to }: Period, candidates: readonly ScheduleIncident[]): Outage | undefined {
  const within = candidates.filter((one) => isWithin(one, from, to));
  const withMainCause = new Set(incidentsWithMainCause(within));
  const incidents = within.filter((one) => withMainCause.has(one) || !hasLostOrStuck(one));
  const schedules = new Set(incidents.map(({ schedule }) => schedule));
  if (schedules.size < MIN_SCHEDULES) return undefined;
  const first = incidents.reduce((time, one) => Math.min(time, one.first), Infinity);
  const last = incidents.reduce((time, one) => Math.max(time, one.last), 0);
  return {
    from: instant(first),
    to: instant(last),
    isGap: false,
    mainCauses: [...withMainCause].flatMap(({ cause }) => (cause ? [cause] : [])),
    incidents,
  };
}

/**
 * A run can fail for its own reasons while no tick watches, so a gap explains only lost slots and stuck runs. An
 * incident may reach an hour beyond each end of the gap. For example, if ticks stop at 02:05, the slot of 02:00 may
 * still be waiting for its run, and is lost with the later ones.
 */
function outageOfGap(gap: Period, candidates: readonly ScheduleIncident[]): Outage {
  const incidents = candidates.filter(
    (one) => hasLostOrStuck(one) && isWithin(one, gap.from - HOUR, gap.to + HOUR),
  );
  return { ...gap, isGap: true, incidents };
}

/** Returns the outages, with the gaps first, and the incidents that belong to none. */
export function groupIncidents(
  schedules: readonly ScheduleWeek[],
  gaps: readonly Period[],
): { readonly outages: readonly Outage[]; readonly others: readonly ScheduleIncident[] } {
  const others = new Set(
    schedules.flatMap((schedule) => schedule.incidents.map((one) => ({ ...one, schedule }))),
  );
  const outages: Outage[] = [];
  const add = (outage: Outage | undefined): void => {
    if (outage === undefined) return;
    outages.push(outage);
    for (const incident of outage.incidents) others.delete(incident);
  };
  for (const gap of gaps) add(outageOfGap(gap, [...others]));
  for (const surge of findSurges([...others])) add(outageOfSurge(surge, [...others]));
  return { outages, others: [...others] };
}
