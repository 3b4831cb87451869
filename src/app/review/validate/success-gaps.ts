/** Finds values of `minutehand.dev/max-success-gap` that cannot be checked, or that would alert on a healthy schedule. */

import { compileSchedule } from '#core/decide/decide.ts';
import type { CompiledTrigger } from '#core/forecast/triggers.ts';
import type { Finding } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { MAX_SUCCESS_GAP_ANNOTATION, maxSuccessGapOf } from '#core/object/success-gap.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import { formatDuration } from '#core/time/duration.ts';
import { spanText } from '#core/time/span-text.ts';
import { recordsSuccesses, successTriggers } from '#health/status/success-gap.ts';
import { type GapMeter, longestGapFinder } from '#review/coverage/longest-gap.ts';
import { type CheckContext, forecastEntryOf, kindOf } from './check-object.ts';

const WARNING = {
  code: 'SuccessGapUnusable',
  severity: 'warning',
  path: ['metadata', 'annotations', MAX_SUCCESS_GAP_ANNOTATION],
} as const;

/** The expression of a kind that Minutehand can run, unless it is invalid. */
function ownTriggers(source: SourcedObject, context: CheckContext): readonly CompiledTrigger[] {
  const kind = kindOf(source, context.kinds);
  const opened = kind && openSchedule(kind, source, context);
  if (opened?.state !== 'open') return [];
  const { timing } = opened.schedule;
  const compiled = compileSchedule(opened.schedule);
  return compiled.ok
    ? [{ name: '', written: timing.expression, timing, compiled: compiled.timing, range: undefined }]
    : [];
}

function findingOf(source: SourcedObject, context: CheckContext, gapOf: GapMeter): Finding | undefined {
  const seconds = maxSuccessGapOf(source.object.metadata);
  if (seconds === undefined) return undefined;
  const forecast = forecastEntryOf(source, context);
  const triggers = forecast ? successTriggers(forecast) : ownTriggers(source, context);
  if (forecast && !triggers.every(recordsSuccesses))
    return {
      ...WARNING,
      what: `max-success-gap cannot be checked, because no field is known in which ${forecast.kind.operator} records this schedule's successes`,
      why: 'its health stays unknown, and no alert is sent',
      fix: 'remove the annotation, and watch the result in another way',
    };
  const longest = gapOf(triggers);
  if (longest === undefined || longest < seconds) return undefined;
  return {
    ...WARNING,
    what: `two slots are up to ${spanText(longest)} apart, but max-success-gap is ${formatDuration(seconds)}`,
    why: 'the schedule will be overdue although every run succeeds; weekends, exclusions, jitter and clock changes count',
    fix: `use more than ${formatDuration(longest)}, and add the time by which a run's duration can vary`,
  };
}

export function successGapWarnings(
  objects: readonly SourcedObject[],
  context: CheckContext,
): readonly Diagnostic[] {
  const gapOf = longestGapFinder(context.now);
  return objects.flatMap((source) => {
    const finding = findingOf(source, context, gapOf);
    return finding === undefined ? [] : diagnosticOf(source, finding);
  });
}
