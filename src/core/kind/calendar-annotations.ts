import type { TimingSource } from '#core/model/timing-source.ts';
import { CRON_ANNOTATION, EXCEPT_ANNOTATION, NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { calendarText, hasEntries } from '#core/slot/calendar/compile-calendar.ts';
import { zoneInPrefix } from '#core/slot/prefix.ts';
import { handoverAdvice, isHandedOver, isNativelySuspended } from './handover.ts';
import type { Finding, OpenContext, Opened, Schedule, ScheduleKind } from './kind.ts';
import { stoppingKeyFindings } from './near-miss.ts';
import { lowerBoundOf } from './next-slot-record.ts';
import { settingsFor } from './settings-for.ts';
import { writerOf } from './writer.ts';

type Context = Pick<OpenContext, 'settings' | 'now'>;

const CRON_PATH = ['metadata', 'annotations', CRON_ANNOTATION];

/** The calendar annotations of an object. An empty list of exclusions, as a chart may render it, does not count. */
function calendarKeysOf({ metadata: { annotations } }: KubeObject): readonly string[] {
  const keys = annotations?.[CRON_ANNOTATION] === undefined ? [] : [CRON_ANNOTATION];
  const except = annotations?.[EXCEPT_ANNOTATION];
  return except !== undefined && hasEntries(except) ? [...keys, EXCEPT_ANNOTATION] : keys;
}

function calendarTiming(kind: ScheduleKind, { metadata }: KubeObject, spec: TimingSource): TimingSource {
  const calendar = {
    cron: metadata.annotations?.[CRON_ANNOTATION],
    except: metadata.annotations?.[EXCEPT_ANNOTATION] ?? '',
    seed: `${metadata.namespace || 'default'}/${metadata.name}`,
    // Backups must not stop quietly.
    mayEnd: kind.backups === undefined,
    specExpression: spec.expression,
    specPath: spec.expressionPath,
  };
  return {
    ...spec,
    calendar,
    expression: calendarText(spec.expression, calendar),
    expressionPath: calendar.cron === undefined ? spec.expressionPath : CRON_PATH,
    zone: zoneInPrefix(spec.expression, spec.dialect) ?? spec.zone,
  };
}

function ignoredKeyFindings(object: KubeObject, reason: string, fix: string): readonly Finding[] {
  return calendarKeysOf(object).map((key) => ({
    code: 'InvalidField',
    severity: 'warning',
    path: ['metadata', 'annotations', key],
    what: `the annotation ${key} has no effect, because ${reason}`,
    fix,
  }));
}

/** Reports the calendar annotations of a kind that has no calendars. */
export function unsupportedCalendarFindings(object: KubeObject): readonly Finding[] {
  return ignoredKeyFindings(object, 'only CronJobs and Plans have calendars', 'remove it');
}

function observedCalendarFindings(kind: ScheduleKind, object: KubeObject, actor: string): readonly Finding[] {
  const fix = `${handoverAdvice(kind) ?? 'let Minutehand schedule it'}, or remove the calendar`;
  if (!isNativelySuspended(kind, object))
    return ignoredKeyFindings(object, `${actor} runs the schedule`, fix);
  // Half a handover looks like a pause. With this code, health reports it although the schedule is suspended.
  const reason = 'the schedule is suspended but not handed over, so nothing runs it';
  return ignoredKeyFindings(object, reason, fix).map((finding) => ({ ...finding, code: 'InvalidHandover' }));
}

function withMisconfiguration(schedule: Schedule, { what, fix }: Finding): Schedule {
  return { ...schedule, misconfiguration: () => `${what}; ${fix}` };
}

function withIgnoredKeys(schedule: Schedule, ignored: readonly Finding[]): Schedule {
  if (ignored[0] === undefined) return schedule;
  return { ...withMisconfiguration(schedule, ignored[0]), findings: [...schedule.findings, ...ignored] };
}

function applyCalendar(kind: ScheduleKind, schedule: Schedule, { settings, now }: Context): Schedule {
  const { object } = schedule;
  const hasCalendar = calendarKeysOf(object).length > 0;
  const hasRecord = object.metadata.annotations?.[NEXT_SLOT_ANNOTATION] !== undefined;
  if (!hasCalendar && !hasRecord && !isHandedOver(kind, object)) return schedule;
  if (!kind.rules.hasCalendars) return withIgnoredKeys(schedule, unsupportedCalendarFindings(object));
  const writer = writerOf(kind, object, settings);
  if (writer.state === 'observed')
    return withIgnoredKeys(schedule, observedCalendarFindings(kind, object, writer.actor));
  const basesAfter = lowerBoundOf(schedule, now, settingsFor(settings, object).graceSeconds);
  const bounded = { ...schedule.timing, basesAfter };
  return { ...schedule, timing: hasCalendar ? calendarTiming(kind, object, bounded) : bounded };
}

/** A mistyped key stops a schedule, unless it takes backups: a missing backup is worse than one at the wrong time. */
function applyNearMiss(kind: ScheduleKind, schedule: Schedule, { settings }: Context): Schedule {
  const [typo] = stoppingKeyFindings(kind, schedule);
  if (!typo) return schedule;
  const reported = withMisconfiguration(schedule, typo);
  if (kind.backups !== undefined || writerOf(kind, schedule.object, settings).state === 'observed')
    return reported;
  const refused = {
    code: 'InvalidSchedule',
    path: typo.path,
    what: `no run starts: ${typo.what}; ${typo.fix}`,
    why: 'ignoring the key could start a run at the wrong time',
    fix: 'correct the key, or remove it',
  } as const;
  return { ...reported, timing: { ...schedule.timing, refused } };
}

/** Applies the annotations `cron` and `except`, or reports that they have no effect. */
export function withCalendar(
  kind: ScheduleKind,
  object: KubeObject,
  opened: Opened,
  context: Context,
): Opened {
  if (opened.state === 'invalid') {
    // The calendar's errors are reported with the object's other errors.
    const spec = kind.rules.hasCalendars && calendarKeysOf(object).length > 0 ? opened.timing : undefined;
    return spec === undefined ? opened : { ...opened, timing: calendarTiming(kind, object, spec) };
  }
  const timed = applyCalendar(kind, opened.schedule, context);
  const schedule = applyNearMiss(kind, timed, context);
  return schedule === opened.schedule ? opened : { state: 'open', schedule };
}
