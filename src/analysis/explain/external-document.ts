import { forecast } from '#core/forecast/forecast.ts';
import { toForecastSlotDocument } from '#core/forecast/forecast-document.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatOrNull, type Instant } from '#core/time/instant.ts';

export type ForecastOnlyDocument = ReturnType<typeof toForecastOnlyDocument>;

export const EXPLAINED_SLOTS = { count: 5 };

/** The explanation of a forecast-only schedule. */
export function toForecastOnlyDocument(external: ForecastEntry, now: Instant) {
  return omitUndefined({
    forecastOnly: true,
    operator: external.kind.operator,
    suspended: external.schedule.suspended,
    expressions: external.triggers.map(({ name, written, timing, compiled, progress }) => ({
      name,
      field: timing.expressionPath.join('.'),
      expression: written,
      timeZone: compiled.zone.name,
      jitterSeconds: timing.jitterSeconds ?? 0,
      handledUntil: formatOrNull(progress?.anchor),
      lastSuccess: formatOrNull(progress?.lastSuccess),
    })),
    next: forecast(external.triggers, now, EXPLAINED_SLOTS).map(toForecastSlotDocument),
  });
}
