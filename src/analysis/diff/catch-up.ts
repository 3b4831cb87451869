import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { type CompiledTrigger, previousSlot } from '#core/forecast/triggers.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';

/** The reason why merging makes a slot run in the next tick. */
export type FiresNowCause =
  /** `added`: a new schedule has runOnCreate or a slot that is already due. */
  'added' | 'unsuspended' | 'deadline' | 'released' | 'zone' | 'expression' | 'other';

export interface FiresNow {
  readonly slot: Instant;
  readonly lateSeconds: number;
  readonly cause: FiresNowCause;
  readonly runs: readonly ObjectKey[];
}

/** Returns the slot that a trigger runs at once because of an edit or a resume. */
function missedSlot(before: ForecastEntry, trigger: CompiledTrigger, now: Instant): Instant | undefined {
  const slot = previousSlot(trigger, now);
  const old = before.triggers.find(({ name }) => name === trigger.name);
  const recorded = trigger.progress?.anchor ?? before.delegate?.schedule.anchor;
  // Without a status, assume that a suspended schedule missed its last slot and that an active one ran it.
  const handled = latestOf([recorded, before.schedule.suspended ? undefined : old && previousSlot(old, now)]);
  return slot !== undefined && slot > (handled ?? 0) ? slot : undefined;
}

function causeOf(before: ForecastEntry, { name, compiled }: CompiledTrigger): FiresNowCause {
  if (before.schedule.suspended) return 'unsuspended';
  const old = before.triggers.find((trigger) => trigger.name === name);
  return old !== undefined && old.compiled.zone.name !== compiled.zone.name ? 'zone' : 'expression';
}

/** Forecasts whether another operator starts a run as soon as the change is applied. */
export function forecastCatchUp(
  before: ForecastEntry | undefined,
  { schedule, triggers }: ForecastEntry,
  now: Instant,
): FiresNow | undefined {
  if (schedule.suspended || triggers.length === 0) return undefined;
  if (before === undefined)
    return schedule.runsOnCreate ? { slot: now, lateSeconds: 0, cause: 'added', runs: [] } : undefined;
  const allowed = schedule.catchUp?.[before.schedule.suspended ? 'resume' : 'edit'] ?? 0;
  for (const trigger of triggers) {
    const slot = missedSlot(before, trigger, now);
    if (slot !== undefined && now - slot < allowed)
      return { slot, lateSeconds: now - slot, cause: causeOf(before, trigger), runs: [] };
  }
  return undefined;
}
