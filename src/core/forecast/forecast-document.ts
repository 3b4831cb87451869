import { toObjectDocument } from '#core/change/change-document.ts';
import type { Unresolved } from '#core/model/unresolved.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatIfSet, formatInstant, type Instant } from '#core/time/instant.ts';
import type { ForecastSlot, ScheduleForecast } from './forecast.ts';

export interface ForecastDocument {
  readonly formatVersion: 1;
  readonly now: string;
  readonly schedules: readonly ReturnType<typeof toSchedule>[];
  /** Files and objects that were not evaluated and may contain more schedules. */
  readonly unresolved?: readonly Unresolved[];
}

/** `ForecastSlot` describes the fields. */
export function toForecastSlotDocument(forecast: ForecastSlot) {
  const { slot, local, offset, note, expressions, base, until } = forecast;
  const times = { base: formatIfSet(base), until: formatIfSet(until) };
  return omitUndefined({ slot: formatInstant(slot), local, offset, note, expressions, ...times });
}

function toSchedule({ type, key, zone, suspended, observed, slots, why, target }: ScheduleForecast) {
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(type), key),
    timeZone: zone?.name ?? null,
    suspended,
    observed,
    slots: slots.map(toForecastSlotDocument),
    target,
    why,
  });
}

export function toForecastDocument(schedules: readonly ScheduleForecast[], now: Instant): ForecastDocument {
  return { formatVersion: 1, now: formatInstant(now), schedules: schedules.map(toSchedule) };
}
