import { createdAt, STUCK_SECONDS } from '#core/decide/stuck-run.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import type { CompiledTrigger } from '#core/forecast/triggers.ts';
import { nextSlot, previousSlot } from '#core/forecast/triggers.ts';
import { spanText } from '#core/text/span-text.ts';
import { latestOf } from '#core/time/instant.ts';
import { entryHealth } from './entry-health.ts';
import type { Diagnosis, HealthClock, RunFacts } from './health.ts';
import { futureAnchor, NO_OUTCOME, overdue, SUCCEEDED, SUSPENDED } from './health.ts';

function findProblem(
  { schedule }: ForecastEntry,
  trigger: CompiledTrigger,
  { now, tolerance }: HealthClock,
): Diagnosis | undefined {
  if (trigger.progress === undefined || trigger.range !== undefined) return undefined;
  const { anchor, active, recordsStarts } = trigger.progress;
  if (anchor !== undefined && anchor > now + tolerance) return futureAnchor(anchor);
  const since = active?.since ?? anchor ?? createdAt(schedule.object);
  const slot = since && nextSlot(trigger, since);
  if (since === undefined || slot === undefined || schedule.conditional) return undefined;
  if (active !== undefined) {
    const message = `a run has been unfinished for ${spanText(now - since)}`;
    return now - slot > STUCK_SECONDS ? { reason: 'RunTooLong', message, since } : undefined;
  }
  // If starts are not recorded, the slot's run may be active. It gets as long as any other run.
  const limit = recordsStarts ? slot + tolerance : (nextSlot(trigger, slot) ?? now) + STUCK_SECONDS;
  return now > limit ? overdue(slot, now) : undefined;
}

function diagnose(external: ForecastEntry, clock: HealthClock): Diagnosis {
  const { kind, schedule, triggers } = external;
  if (schedule.suspended) return SUSPENDED;
  if (triggers.length === 0) return { ...SUSPENDED, message: 'no date matches the schedule' };
  const [problem] = triggers.flatMap((trigger) => findProblem(external, trigger, clock) ?? []);
  if (problem !== undefined) return problem;
  if (schedule.lastRunFailed) return { reason: 'RunFailed', message: 'the last run failed' };
  if (!triggers.every(({ progress, range }) => progress?.recordsSuccess && range === undefined))
    return { reason: 'NotRecorded', message: `${kind.operator} records no outcome on this object` };
  const lastSuccess = latestOf(triggers.map(({ progress }) => progress?.lastSuccess));
  const isCovered = (trigger: CompiledTrigger): boolean => {
    const { anchor, active } = trigger.progress ?? {};
    const handled = anchor && previousSlot(trigger, anchor);
    return lastSuccess !== undefined && (active !== undefined || lastSuccess >= (handled ?? 0));
  };
  return triggers.every(isCovered)
    ? SUCCEEDED
    : { ...NO_OUTCOME, message: 'no outcome is recorded for the last slot' };
}

/** The health of a valid forecast-only schedule, from its status alone. */
export function externalHealth(external: ForecastEntry, clock: HealthClock): Diagnosis & RunFacts {
  if (external.delegate !== undefined) return entryHealth(external.delegate, clock);
  const records = external.triggers.flatMap(({ progress }) => progress ?? []);
  return {
    ...diagnose(external, clock),
    lastSuccess: latestOf(records.map(({ lastSuccess }) => lastSuccess)),
    activeRun: records.find(({ active }) => active !== undefined)?.active,
  };
}
