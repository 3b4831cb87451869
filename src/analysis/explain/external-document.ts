import { forecast } from '#core/forecast/forecast.ts';
import { type ForecastSlotDocument, toForecastSlotDocument } from '#core/forecast/forecast-document.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { formatOrNull, type Instant } from '#core/time/instant.ts';
/** The explanation of a forecast-only schedule. */
export interface ForecastOnlyDocument {
  readonly forecastOnly: true;
  readonly operator: string;
  readonly suspended: boolean;
  readonly expressions: readonly {
    readonly name: string;
    readonly field: string;
    readonly expression: string;
    readonly timeZone: string;
    readonly jitterSeconds: number;
    readonly handledUntil: string | null;
    readonly lastSuccess: string | null;
  }[];
  readonly next: readonly ForecastSlotDocument[];
}

export const EXPLAINED_SLOTS = { count: 5 };

export function toForecastOnlyDocument(external: ForecastEntry, now: Instant): ForecastOnlyDocument {
  return {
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
  };
}
