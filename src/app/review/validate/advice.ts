/** The notes of `validate` on valid but risky settings. */

import { hashNamespaceNotes } from '#core/checks/hash-namespace.ts';
import { compileSchedule } from '#core/decide/decide.ts';
import { type CompiledTrigger, triggerDstNotes } from '#core/forecast/triggers.ts';
import type { Finding, Schedule } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { DST_ANNOTATION } from '#core/object/annotations.ts';
import { keyText } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import { countBits } from '#core/slot/bits.ts';
import { listed, plural } from '#core/text/plural.ts';
import { instant } from '#core/time/instant.ts';
import { LEAP_YEAR } from '#core/time/units.ts';
import { lostRunNotes, mixedDayNotes } from './calendar-findings.ts';
import { type CheckContext, forecastEntryOf, kindOf } from './check-object.ts';

const MAX_NAMED = 5;

function clockFix({ timing, compiled }: CompiledTrigger): string {
  if (compiled.fields.fixedTime && timing.readsDstAnnotation)
    return `set the annotation ${DST_ANNOTATION}: safe`;
  return 'choose a time outside the hour in which the clocks change, or use UTC';
}

/** Gives each line of a calendar its own trigger, with the calendar's exclusions. */
function splitLines(trigger: CompiledTrigger): readonly CompiledTrigger[] {
  const { calendar } = trigger.compiled;
  if (calendar === undefined) return [trigger];
  return calendar.lines.map((line) => {
    const alone = { ...calendar, lines: [line], patterns: [line.fields] };
    return { ...trigger, compiled: { ...line, calendar: alone } };
  });
}

/** Reports the first slot within a year that a clock change skips or doubles. Hourly schedules are exempt. */
function clockAdvice(triggers: readonly CompiledTrigger[], { now }: CheckContext): readonly Finding[] {
  return triggers
    .flatMap(splitLines)
    .filter(({ compiled }) => countBits(compiled.fields.hours) < 24)
    .flatMap((trigger) =>
      triggerDstNotes([trigger], now, instant(now + LEAP_YEAR))
        .filter(({ effect }) => effect === 'skipped' || effect === 'doubled')
        .map(
          ({ what, effect }): Finding => ({
            code: 'ClockChange',
            severity: 'note',
            path: trigger.timing.expressionPath,
            what: `a clock change ${effect === 'skipped' ? 'skips' : 'doubles'} a run`,
            why: what,
            fix: clockFix(trigger),
          }),
        ),
    )
    .slice(0, 1);
}

function triggersOf(schedule: Schedule): readonly CompiledTrigger[] {
  const { timing } = schedule;
  const result = compileSchedule(schedule);
  return result.ok
    ? [{ name: '', written: timing.expression, timing, compiled: result.timing, range: undefined }]
    : [];
}

function findingsOf(source: SourcedObject, context: CheckContext): readonly Finding[] {
  const kind = kindOf(source, context.kinds);
  if (kind === undefined) {
    const entry = forecastEntryOf(source, context);
    return entry === undefined || entry.schedule.suspended ? [] : clockAdvice(entry.triggers, context);
  }
  const opened = openSchedule(kind, source, context);
  if (opened.state !== 'open' || opened.schedule.suspended) return [];
  const triggers = triggersOf(opened.schedule);
  return triggers.length === 0
    ? []
    : [
        ...(kind.advice?.(opened.schedule) ?? []),
        ...clockAdvice(triggers, context),
        ...lostRunNotes(opened.schedule, context.now),
        ...mixedDayNotes(opened.schedule),
        ...(opened.schedule.timing.calendar ? hashNamespaceNotes(source.object) : []),
      ];
}

/** Finds risky settings of a valid, active schedule. */
export function riskySettingNotes(source: SourcedObject, context: CheckContext): readonly Diagnostic[] {
  return findingsOf(source, context).map((finding) => diagnosticOf(source, finding));
}

/** Keeps the first note of each code and fix, and names the other objects in it. */
export function mergeNotesByCode(notes: readonly Diagnostic[]): readonly Diagnostic[] {
  return [...Map.groupBy(notes, ({ code, fix }) => `${code} ${fix}`).values()].flatMap((same) => {
    const [, ...others] = new Set(same.flatMap(({ object }) => (object ? keyText(object) : [])));
    const also = `; this note also applies to ${plural(others.length, 'other schedule')}: ${listed(others, MAX_NAMED)}`;
    const more = others.length > MAX_NAMED ? ' (--verbose lists all)' : '';
    return same
      .slice(0, 1)
      .map((first) => (others.length === 0 ? first : { ...first, what: first.what + also + more }));
  });
}
