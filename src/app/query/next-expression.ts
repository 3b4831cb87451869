/** Forecasts a cron expression that belongs to no object. */

import { resolveNow } from '#app/load/session.ts';
import type { Ports } from '#app/ports.ts';
import { invalidOptions, notice, type UseCaseResult } from '#app/result.ts';
import { type ForecastSlot, forecast } from '#core/forecast/forecast.ts';
import { toForecastSlotDocument } from '#core/forecast/forecast-document.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import { compileTiming } from '#core/slot/timing.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { quoted } from '#kubernetes/api/shown-value.ts';
import { type NextOptions, windowOf } from './next.ts';

export interface ExpressionResult extends UseCaseResult {
  readonly slots: readonly ForecastSlot[];
  readonly zone: Zone;
  readonly now: Instant;
}

/** Kinds and names have no blanks, and none of these characters. */
export function cannotBeName(word: string): boolean {
  return /^@|[\s*]/.test(word);
}

/** Reads the expression as a CronJob's, and also accepts a `CRON_TZ=` prefix. */
export async function nextOfExpression(
  ports: Ports,
  expression: string,
  options: NextOptions & { readonly timeZone?: string | undefined },
): Promise<ExpressionResult> {
  const now = resolveNow(ports, options);
  const timing = {
    expression,
    expressionPath: ['spec', 'schedule'],
    dialect: { ...DIALECTS.kubernetes, prefix: 'honoured', trims: true },
    zone: options.timeZone ?? 'UTC',
    zonePath: ['spec', 'timeZone'],
    dst: options.dst ?? 'clean',
    every: now,
  } as const;
  const read = compileTiming(timing);
  if (!read.ok) {
    const { what, why, fix } = read.problem;
    throw invalidOptions(`${quoted(expression)} cannot be evaluated: ${what}`, [
      `why: ${why}`,
      `fix: ${fix}`,
    ]);
  }
  const { zone, notes } = read.timing;
  const triggers = [{ name: '', written: expression, timing, compiled: read.timing, range: undefined }];
  const slots = forecast(triggers, now, windowOf(options, now));
  return {
    status: 'complete',
    diagnostics: [],
    notices: notes.map(({ what }) => notice(what)),
    slots,
    zone,
    now,
    document: () => ({
      formatVersion: 1,
      now: formatInstant(now),
      expression,
      timeZone: zone.name,
      slots: slots.map(toForecastSlotDocument),
    }),
  };
}
