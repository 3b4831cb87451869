/** Forecasts a cron expression that belongs to no object. */

import { resolveNow } from '#app/session/load/session.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, notice, type UseCaseResult } from '#app/session/result.ts';
import { type ForecastSlot, forecast } from '#core/forecast/forecast.ts';
import { toForecastSlotDocument } from '#core/forecast/forecast-document.ts';
import { CRON_ANNOTATION } from '#core/object/annotations.ts';
import { compileCalendar } from '#core/slot/calendar/compile-calendar.ts';
import { usesHash } from '#core/slot/calendar/hashed-fields.ts';
import { CALENDAR_DIALECT, DIALECTS } from '#core/slot/dialect.ts';
import { needsExtendedDays } from '#core/slot/extended-days.ts';
import { plainExpression } from '#core/slot/plain-expression.ts';
import { splitZonePrefix } from '#core/slot/prefix.ts';
import type { TimingProblem } from '#core/slot/problem.ts';
import { type CompiledTiming, compileTiming, type TimingInput } from '#core/slot/timing.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { quoted } from '#kubernetes/api/shown-value.ts';
import { checkListedSlots, type NextOptions, windowOf } from './next.ts';

export interface ExpressionResult extends UseCaseResult {
  readonly slots: readonly ForecastSlot[];
  /** Set if the expression can be said in words. */
  readonly plain: string | undefined;
  readonly zone: Zone;
  readonly now: Instant;
}

/** Kinds and names have no blanks, and none of these characters. */
export function cannotBeName(word: string): boolean {
  return /^@|[\s*]/.test(word);
}

const ANNOTATION_ONLY = `a spec does not accept this expression; put it in the annotation ${CRON_ANNOTATION}`;
const SEVERAL_ENTRIES = /[;\n]/;

const NEEDS_NAME: TimingProblem = {
  code: 'InvalidSchedule',
  what: '`H` has no value without an object',
  why: 'it is derived from the namespace and the name',
  fix: `put the expression in the annotation ${CRON_ANNOTATION}, and pass the manifest with -f`,
};

/** Falls back to the syntax of a calendar, if the expression uses any of it. */
function compileExpression(input: TimingInput): CompiledTiming {
  const plain = compileTiming(input);
  if (plain.ok) return plain;
  if (usesHash(input.expression)) return { ok: false, problem: NEEDS_NAME };
  const prefix = splitZonePrefix(input.expression.trim(), input.dialect, false);
  const { zone, rest: cron } = prefix.kind === 'zone' ? prefix : { zone: input.zone, rest: input.expression };
  if (!SEVERAL_ENTRIES.test(cron) && !needsExtendedDays(cron.toUpperCase(), CALENDAR_DIALECT)) return plain;
  // A calendar takes only the zone and the DST rule from this expression. Only Minutehand runs calendars.
  const spec = compileTiming({ ...input, zone, expression: '@daily', dst: 'safe' });
  return spec.ok ? compileCalendar(spec.timing, { cron, except: '', seed: '', mayEnd: false }) : spec;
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
  const read = compileExpression(timing);
  if (!read.ok) {
    const { what, why, fix } = read.problem;
    throw invalidOptions(`${quoted(expression)} cannot be evaluated: ${what}`, [
      `why: ${why}`,
      `fix: ${fix}`,
    ]);
  }
  const { zone, notes, calendar } = read.timing;
  const triggers = [{ name: '', written: expression, timing, compiled: read.timing, range: undefined }];
  const slots = forecast(triggers, now, windowOf(options, now));
  checkListedSlots(slots.length);
  return {
    status: 'complete',
    diagnostics: [],
    notices: calendar ? [notice(ANNOTATION_ONLY)] : notes.map(({ what }) => notice(what)),
    slots,
    plain: plainExpression(read.timing),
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
