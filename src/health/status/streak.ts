/** Counts the failures since the last success. History limits delete most failed runs, so it counts slots. */

import { createdAt, startOfRun } from '#core/decide/stuck-run.ts';
import { editedAt } from '#core/kind/edited-at.ts';
import { lazy } from '#core/object/lazy.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { SlotRecord } from '#health/history/records.ts';
import { failedJobsIn, slotInJobName } from '#health/past/failed-jobs.ts';
import type { HealthContext, RunFacts } from './health.ts';
import { outcomesOf, type RunOutcomes, type RunSeries } from './run-series.ts';

const MAX_SLOTS = 1000;

export type Streak = Pick<
  RunFacts,
  'consecutiveFailures' | 'isFailureCountLowerBound' | 'slotsWithoutSuccess'
>;

/** The slots in (after, upTo], newest first. */
function slotsBetween({ previous }: RunSeries, after: Instant, upTo: Instant): readonly Instant[] {
  const slots: Instant[] = [];
  let slot = previous(upTo);
  while (slot !== undefined && slot > after && slots.length < MAX_SLOTS) {
    slots.push(slot);
    slot = previous(instant(slot - 1));
  }
  return slots;
}

/** Whether the last two successes had consecutive slots of the current expression, which has then not changed. */
function hasSameExpression({ runs, next, previous }: RunSeries): boolean {
  const successes = runs.filter(({ phase, manual }) => phase === 'succeeded' && !manual);
  const [last, before] = successes.flatMap(({ slot }) => slot ?? []).sort((a, b) => b - a);
  return before !== undefined && previous(before) === before && next(before) === last;
}

/** Whether a failing run may have lasted beyond the next slot, and have kept that slot from starting. */
function mayHoldSlots({ forbidsOverlap, next }: RunSeries, { failures }: RunOutcomes): boolean {
  if (!forbidsOverlap) return false;
  const endsInTime = ({ slot, at, failed }: RunOutcomes['failures'][number]): boolean => {
    const started = (failed && startOfRun(failed)) ?? slot;
    return at - started < (next(slot) ?? Infinity) - slot;
  };
  return failures.length === 0 || !failures.every(endsInTime);
}

function recordedOutcome(
  { next }: RunSeries,
  records: readonly SlotRecord[],
  slot: Instant,
): SlotRecord['outcome'] | undefined {
  const following = next(slot) ?? Infinity;
  return records.findLast((one) => !one.isManual && one.slot < following && one.last >= slot)?.outcome;
}

/** The minutes of the slots whose Jobs have failed, according to events. */
function minutesWithFailureEvent({ object }: RunSeries, { evidence }: HealthContext): ReadonlySet<number> {
  const jobs = failedJobsIn(evidence.warnings(object.metadata.namespace ?? ''));
  const slots = jobs.flatMap(({ name }) => slotInJobName(object, name) ?? []);
  return new Set(slots.map((slot) => slot / 60));
}

/** The slots among `slots` for which no failed or active run is left. */
function slotsWithoutRun(
  { previous }: RunSeries,
  { failures, active }: RunOutcomes,
  slots: readonly Instant[],
): readonly Instant[] {
  const starts = [...failures, ...active].flatMap(({ slot }) => slot ?? []);
  const withRun = new Set(starts.map(previous));
  return slots.filter((slot) => !withRun.has(slot));
}

type Fate = 'failed' | 'idle' | 'unknown';

/** Says what happened in each of the slots since the last success that have no run. */
function fatesOf(
  slots: readonly Instant[],
  series: RunSeries,
  outcomes: RunOutcomes,
  context: HealthContext,
  needsProof = false,
): readonly Fate[] {
  if (slots.length === 0) return [];
  const records = context.recordsOf(series.name);
  const withEvent = lazy(() => minutesWithFailureEvent(series, context));
  // Before an edit, the schedule may have been suspended, or have had other slots.
  const edited = editedAt(series.object, context.now, series.timingFields) ?? 0;
  const mayLackRun = needsProof || mayHoldSlots(series, outcomes);
  return slots.map((slot): Fate => {
    const recorded = recordedOutcome(series, records, slot);
    if (recorded === 'skipped' || recorded === 'missed') return 'idle';
    if (recorded === 'failed' || withEvent().has(Math.floor(slot / 60))) return 'failed';
    if (series.absence !== 'failure') return 'unknown';
    const hasStarted = slot === series.handled || (slot > edited && !mayLackRun);
    return hasStarted ? 'failed' : 'unknown';
  });
}

/** The number of `slots` that the schedule certainly had, and in which it certainly did not succeed. */
function certainCount(slots: readonly Instant[], series: RunSeries, now: Instant): number {
  if (series.absence === 'nothing') return 0;
  if (hasSameExpression(series)) return slots.length;
  const edited = editedAt(series.object, now, series.timingFields) ?? 0;
  return slots.filter((slot) => slot > edited).length;
}

function slotsSinceSuccess(series: RunSeries, { lastSuccess }: RunOutcomes): readonly Instant[] {
  const from = lastSuccess ?? createdAt(series.object);
  if (from === undefined || series.handled === undefined) return [];
  return slotsBetween(series, from, series.handled);
}

/**
 * The slots of an unhealthy series whose runs have failed and are gone, newest first.
 * @param isManaged ticks start its runs. They may have been stopped before the history began, so each slot needs proof.
 */
export function deletedFailureSlots(
  series: RunSeries,
  context: HealthContext,
  isManaged: boolean,
): readonly Instant[] {
  const outcomes = outcomesOf(series);
  const slots = slotsWithoutRun(series, outcomes, slotsSinceSuccess(series, outcomes));
  const fates = fatesOf(slots, series, outcomes, context, isManaged);
  return slots.filter((_, index) => fates[index] === 'failed');
}

/** Counts the streak of a series that has a failed run or is unhealthy. */
export function streakOf(series: RunSeries, outcomes: RunOutcomes, context: HealthContext): Streak {
  // Some kinds count their failures in the status.
  if (series.recordedFailures) return {};
  const slots = slotsSinceSuccess(series, outcomes);
  const fates = fatesOf(slotsWithoutRun(series, outcomes, slots), series, outcomes, context);
  const failures = outcomes.consecutiveFailures + fates.filter((fate) => fate === 'failed').length;
  const isLowerBound = fates.includes('unknown') || slots.length === MAX_SLOTS;
  const slotsWithoutSuccess = certainCount(slots, series, context.now);
  return {
    consecutiveFailures: failures,
    ...(isLowerBound && failures > 0 && { isFailureCountLowerBound: true }),
    ...(slotsWithoutSuccess > 0 && { slotsWithoutSuccess }),
  };
}

/** Says how long the streak is, if the runs that are left say less. */
export function streakText({ slotsWithoutSuccess = 0 }: Streak, failedRuns: number): string | undefined {
  if (slotsWithoutSuccess <= Math.max(1, failedRuns)) return undefined;
  const count = slotsWithoutSuccess === MAX_SLOTS ? `${MAX_SLOTS} or more` : slotsWithoutSuccess;
  return `no run has succeeded in the last ${count} slots`;
}
