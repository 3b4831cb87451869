import { toObjectDocument } from '#core/change/change-document.ts';
import type { Unresolved } from '#core/model/unresolved.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { ObjectDocument } from '#schemas/schema-parts.ts';
import type { ForecastSlot, ScheduleForecast } from './forecast.ts';

export interface ForecastSlotDocument {
  readonly slot: string;
  readonly local: string;
  /** Seconds east of UTC. */
  readonly offset: number;
  /** The slot without its jitter. */
  readonly base?: string;
  /** If set, the slot is somewhere between `slot` and this time, depending on the object's future uid. */
  readonly until?: string;
  readonly note?: string;
  readonly expressions?: readonly string[];
}

export interface ForecastDocument {
  readonly formatVersion: 1;
  readonly now: string;
  readonly schedules: readonly (ObjectDocument & {
    readonly timeZone: string | null;
    readonly suspended: boolean;
    readonly observed: boolean;
    readonly slots: readonly ForecastSlotDocument[];
    readonly why?: string;
    readonly target?: string;
  })[];
  /** Files and objects that were not evaluated and may contain more schedules. */
  readonly unresolved?: readonly Unresolved[];
}

export function toForecastSlotDocument({ slot, base, until, ...rest }: ForecastSlot): ForecastSlotDocument {
  return {
    slot: formatInstant(slot),
    ...rest,
    ...(base === undefined ? {} : { base: formatInstant(base) }),
    ...(until === undefined ? {} : { until: formatInstant(until) }),
  };
}

export function toForecastDocument(schedules: readonly ScheduleForecast[], now: Instant): ForecastDocument {
  return {
    formatVersion: 1,
    now: formatInstant(now),
    schedules: schedules.map(({ type, key, zone, suspended, observed, slots, why, target }) => ({
      ...toObjectDocument(apiVersionOf(type), key),
      timeZone: zone?.name ?? null,
      suspended,
      observed,
      slots: slots.map(toForecastSlotDocument),
      ...(target === undefined ? {} : { target }),
      ...(why === undefined ? {} : { why }),
    })),
  };
}
