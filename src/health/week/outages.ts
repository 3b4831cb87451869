/** Groups the incidents that many schedules had together. */

import type { Period } from '#core/model/period.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import { normalizedCause } from '#kubernetes/pods/pod-cause.ts';
import { hasLostSlots, type Incident } from './incidents.ts';
import type { ScheduleWeek } from './schedule-week.ts';

export interface ScheduleIncident extends Incident {
  readonly schedule: ScheduleWeek;
}

export interface Outage extends Period {
  /** No tick ran in this period. Otherwise it reaches from the first to the last slot of its incidents. */
  readonly isGap: boolean;
  /** The cause of at least half of the incidents. */
  readonly cause?: string | undefined;
  readonly incidents: readonly ScheduleIncident[];
}

const WEEK_HOURS = 168;
const MIN_SCHEDULES = 3;
/** Some of many flaky jobs always fail together, so an outage needs this many times the incidents of an average hour. */
const SURGE = 10;
/** Shorter incidents are too common to show an outage. */
const LASTING_SECONDS = 1800;

function isWithin({ first, last }: Incident, from: number, to: number): boolean {
  return first >= from && last <= to;
}

function isLasting({ first, recoveredAt }: Incident): boolean {
  return (recoveredAt ?? Infinity) - first >= LASTING_SECONDS;
}

function median(times: readonly Instant[]): number {
  return times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;
}

/** The periods that begin with an hour in which unusually many incidents began, and last as long as half of those. */
function findSurges(incidents: readonly ScheduleIncident[]): readonly Period[] {
  const lasting = incidents.filter(isLasting).toSorted((a, b) => a.first - b.first);
  const needed = Math.max(MIN_SCHEDULES, Math.ceil((SURGE * lasting.length) / WEEK_HOURS));
  const surges: Period[] = [];
  for (const [index, { first }] of lasting.entries()) {
    // An outage reaches every hourly job within an hour.
    const isSurge = (lasting[index + needed - 1]?.first ?? Infinity) - first <= HOUR;
    if (!isSurge || first <= (surges.at(-1)?.to ?? 0)) continue;
    const together = lasting.slice(index).filter((one) => one.first - first <= HOUR);
    const end = median(together.map(({ last }) => last));
    surges.push({ from: first, to: instant(end + HOUR) });
  }
  return surges;
}

function sharingCause(incidents: readonly ScheduleIncident[]): readonly ScheduleIncident[] {
  const groups = Map.groupBy(incidents, ({ cause }) => cause && normalizedCause(cause));
  return [...groups.values()].find(({ length }) => 2 * length >= incidents.length) ?? [];
}

/** Lost slots that have a cause of their own keep their own entry. */
function outageIn({ from, to }: Period, candidates: readonly ScheduleIncident[]): Outage | undefined {
  const within = candidates.filter((one) => isWithin(one, from, to));
  const alike = new Set(sharingCause(within));
  const incidents = within.filter((one) => alike.has(one) || !hasLostSlots(one));
  if (new Set(incidents.map(({ schedule }) => schedule)).size < MIN_SCHEDULES) return undefined;
  const first = incidents.reduce((time, one) => Math.min(time, one.first), Infinity);
  const last = incidents.reduce((time, one) => Math.max(time, one.last), 0);
  return { from: instant(first), to: instant(last), isGap: false, cause: [...alike][0]?.cause, incidents };
}

/** A run can fail for its own reasons while no tick watches, so a gap explains only lost slots and stuck runs. */
function outageOfGap(gap: Period, candidates: readonly ScheduleIncident[]): Outage {
  const incidents = candidates.filter(
    (one) => hasLostSlots(one) && isWithin(one, gap.from - HOUR, gap.to + HOUR),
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
  for (const surge of findSurges([...others])) add(outageIn(surge, [...others]));
  return { outages, others: [...others] };
}
