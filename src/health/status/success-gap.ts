/**
 * Applies the annotation `minutehand.dev/max-success-gap`. The other rules excuse a schedule that is suspended, frozen,
 * held or rescheduled, so this one runs last, and asks only when the last success was.
 */

import { createdAt } from '#core/decide/stuck-run.ts';
import { type AnyEntry, triggersOf } from '#core/forecast/entries.ts';
import type { CompiledTrigger } from '#core/forecast/triggers.ts';
import type { KubeObject } from '#core/object/object.ts';
import { exceedsSuccessGap, MAX_SUCCESS_GAP_ANNOTATION, maxSuccessGapOf } from '#core/object/success-gap.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { plainCause } from '#kubernetes/pods/cause.ts';
import { freezeText } from './freeze.ts';
import { type Diagnosis, isUnhealthyReason, type RunFacts, STATE_BY_REASON, withProblem } from './health.ts';
import type { RunSeries } from './run-series.ts';

type Health = Diagnosis & RunFacts;

/** The expressions whose runs count as the schedule's successes. A check or a prune does not stand for a backup. */
export function successTriggers(entry: AnyEntry): readonly CompiledTrigger[] {
  const all = triggersOf(entry);
  const backups = all.filter(({ name }) => name === entry.kind.backups?.trigger);
  return backups.length > 0 ? backups : all;
}

/** Whether an operator's status or its run objects show when this expression's run has succeeded. */
export function recordsSuccesses({ range, runs, progress }: CompiledTrigger): boolean {
  return range === undefined && (runs !== undefined || progress?.recordsSuccess === true);
}

/** Whether another operator's schedule may have succeeded within the gap, and left no trace of it. */
function mayHideSuccess(entry: AnyEntry, series: ReadonlyMap<string, RunSeries>, now: Instant): boolean {
  if (entry.decision !== undefined) return false;
  return successTriggers(entry).some((trigger) => {
    if (!recordsSuccesses(trigger)) return true;
    const { absence, handled } = series.get(trigger.name) ?? {};
    if (absence !== 'nothing' || trigger.progress?.recordsSuccess) return false;
    return !exceedsSuccessGap(entry.schedule.object.metadata, handled ?? now, now);
  });
}

function causeOf({ reason, message, freeze, activeRun }: Health, next: Instant | undefined): string {
  if (freeze !== undefined) return freezeText(freeze);
  if (reason === 'Suspended') return `${message}; resume it, and its next success ends this`;
  if (reason !== 'Succeeded' && reason !== 'FailingIntermittently') return message;
  if (activeRun !== undefined) {
    const { name = 'a run', since } = activeRun;
    return `${name} is still active${since === undefined ? '' : `, and started at ${formatInstant(since)}`}`;
  }
  const coming = next === undefined ? 'it has no further slot' : `its next slot is ${formatInstant(next)}`;
  return `the gap without a success is too long, and ${coming}`;
}

/** A value that cannot be read turns the guarantee off, which its owner must hear of. */
function findInvalidGap({ metadata }: KubeObject): Diagnosis | undefined {
  const isInvalid =
    metadata.annotations?.[MAX_SUCCESS_GAP_ANNOTATION] !== undefined && !maxSuccessGapOf(metadata);
  const message = `${MAX_SUCCESS_GAP_ANNOTATION} is not a duration, so its guarantee is off; use a number with a unit, such as 26h`;
  return isInvalid ? { reason: 'Misconfigured', message } : undefined;
}

/** @param series the schedule's judged series, by name */
export function withSuccessGap<T extends Health>(
  health: T,
  entry: AnyEntry,
  series: ReadonlyMap<string, RunSeries>,
  now: Instant,
  next: Instant | undefined,
): T {
  const { object } = entry.schedule;
  const { reason, lastSuccess } = health;
  if (reason === 'Deleting' || reason === 'Unreadable') return health;
  const invalid = findInvalidGap(object);
  if (invalid !== undefined) return { ...health, ...withProblem(health, invalid) };
  if (!exceedsSuccessGap(object.metadata, lastSuccess, now)) return health;
  if (mayHideSuccess(entry, series, now)) {
    const isJudged = isUnhealthyReason(health) || STATE_BY_REASON[reason] === 'unknown';
    const message = `max-success-gap cannot be checked, because the time of the last success is not recorded; ${health.message}`;
    return isJudged ? health : { ...health, reason: 'NotRecorded', message };
  }

  const seconds = maxSuccessGapOf(object.metadata) ?? 0;
  const from = lastSuccess ?? createdAt(object) ?? now;
  const start = `${lastSuccess === undefined ? 'its creation at ' : ''}${formatInstant(from)}`;
  const message = `no run has succeeded since ${start}, and max-success-gap is ${formatDuration(seconds)}`;
  // The last run of an intermittent job has succeeded, so its failures do not explain the gap.
  if (isUnhealthyReason(health) && reason !== 'FailingIntermittently')
    return { ...health, message: `${health.message}; ${message}`, isSuccessOverdue: true };
  return {
    ...health,
    reason: 'SuccessOverdue',
    message,
    since: from + seconds,
    cause: plainCause(causeOf(health, next)),
    logs: undefined,
    logTail: undefined,
    isSuccessOverdue: true,
  };
}
