import { internalErrorFinding } from '#core/checks/internal-error.ts';
import { timingFindings } from '#core/checks/timing-findings.ts';
import { compileSchedule } from '#core/decide/decide.ts';
import type { Entry } from '#core/decide/settle.ts';
import { unsupportedCalendarFindings } from '#core/kind/calendar-annotations.ts';
import type { ForecastKind, ForecastSchedule, Trigger } from '#core/kind/forecast-kind.ts';
import { keyFindings } from '#core/kind/key-findings.ts';
import type { Finding, OpenContext } from '#core/kind/kind.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { isError } from '#core/model/diagnostic.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { possibleSlotRange } from '#core/slot/range.ts';
import { type CompiledTrigger, mergedSlots } from './triggers.ts';
/** An evaluated object of a forecast-only kind. */
export interface ForecastEntry {
  readonly kind: ForecastKind;
  readonly source: SourcedObject;
  readonly schedule: ForecastSchedule;
  readonly decision?: undefined;
  /** Empty if the object is invalid or being deleted. */
  readonly triggers: readonly CompiledTrigger[];
  readonly findings: readonly Finding[];
  /** Undefined if the object declares no schedule. */
  readonly verdict: Verdict | undefined;
  /** The schedule that the operator generated to run this one, such as a CronJob. */
  readonly delegate?: Entry | undefined;
}

function compileTrigger(
  trigger: Trigger,
  { provisional }: SourcedObject,
): { readonly usable?: CompiledTrigger; readonly findings: readonly Finding[] } {
  const result = compileSchedule(trigger);
  if (!result.ok)
    return { findings: timingFindings(trigger, { state: 'badTiming', problem: result.problem }) };
  const { timing } = result;
  if (timing.never) {
    // An impossible date is the usual way to disable an expression, and operators accept it.
    const findings = timingFindings(trigger, { state: 'never', timing });
    return { findings: findings.map((finding) => ({ ...finding, severity: 'warning' })) };
  }
  const isSeedKnown = provisional !== true && trigger.timing.seed !== undefined;
  const range = isSeedKnown ? undefined : possibleSlotRange(trigger.timing, timing);
  return {
    usable: { ...trigger, compiled: range?.first ?? timing, range },
    findings: timingFindings(trigger, { state: 'waiting', timing, next: undefined }),
  };
}

export function openForecastEntry(
  kind: ForecastKind,
  source: SourcedObject,
  context: OpenContext,
): ForecastEntry {
  try {
    return evaluate(kind, source, context);
  } catch (error) {
    const findings = [internalErrorFinding(error)];
    const schedule = { object: source.object, triggers: [], findings, suspended: false };
    return { kind, source, schedule, findings, triggers: [], verdict: { code: 'invalid' } };
  }
}

function evaluate(kind: ForecastKind, source: SourcedObject, context: OpenContext): ForecastEntry {
  const schedule = kind.open(source.object, {
    ...context,
    settings: settingsFor(context.settings, source.object),
  });
  const compiled = schedule.triggers.map((trigger) => compileTrigger(trigger, source));
  const all = [
    ...schedule.findings,
    ...compiled.flatMap((one) => one.findings),
    ...keyFindings(source.object),
    ...unsupportedCalendarFindings(source.object),
  ];
  // Triggers that share a time zone report the same problem.
  const findings = distinctBy(all, (one) => `${one.path} ${one.what}`);
  const base = { kind, source, schedule, findings, triggers: [] };
  if (findings.some(isError)) return { ...base, verdict: { code: 'invalid' } };
  if (compiled.length === 0) return { ...base, verdict: undefined };
  if (source.object.metadata.deletionTimestamp !== undefined)
    return { ...base, verdict: { code: 'deleting' } };
  const triggers = compiled.flatMap(({ usable }) => usable ?? []);
  const [next] = mergedSlots(triggers, context.now, undefined, 1);
  const foreseen: Verdict = {
    code: schedule.suspended ? 'suspended' : 'waiting',
    ...(next === undefined ? { detail: 'no date matches the schedule' } : { next: next.slot }),
    ...(next?.until === undefined ? {} : { nextUntil: next.until }),
  };
  return { ...base, triggers, verdict: { code: 'observed', actor: kind.operator, foreseen } };
}
