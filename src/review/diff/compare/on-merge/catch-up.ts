import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { type CompiledTrigger, previousSlot } from '#core/forecast/triggers.ts';
import { nextSlotOfVerdict } from '#core/model/verdict.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';
import { type FiresNow, type FiresNowCause, firesNowOf } from './fires-now.ts';

/** Without a status, a run is assumed to take less than this. */
const ASSUMED_RUN_SECONDS = 300;

function recordedAnchor(before: ForecastEntry, trigger: CompiledTrigger): Instant | undefined {
  return trigger.progress?.anchor ?? before.delegate?.schedule.anchor;
}

/** Returns the slot that becomes due because of an edit or a resume. */
function missedSlot(before: ForecastEntry, trigger: CompiledTrigger, now: Instant): Instant | undefined {
  const slot = previousSlot(trigger, now);
  const old = before.triggers.find(({ name }) => name === trigger.name);
  // Without a status, assume that a suspended schedule missed its last slot and that an active one ran it.
  const assumed = before.schedule.suspended ? undefined : old && previousSlot(old, now);
  const handled = latestOf([recordedAnchor(before, trigger), assumed]);
  return slot !== undefined && slot > (handled ?? 0) ? slot : undefined;
}

/**
 * Whether the last run of the old expression may already count for the slot. Its time is not exact if it has `H`
 * or jitter, or if the operator counts from the end of a run.
 */
function mayBeCovered(old: CompiledTrigger, slot: Instant, now: Instant): boolean {
  const { range, progress } = old;
  const earliest = previousSlot(old, now) ?? 0;
  const latest = range ? (previousSlot({ ...old, compiled: range.last }, now) ?? 0) : earliest;
  const duration = progress?.recordsSuccess ? ASSUMED_RUN_SECONDS : 0;
  return latest < earliest || slot < latest + (range?.reach ?? 0) + duration;
}

function causeOf(
  before: ForecastEntry,
  old: CompiledTrigger | undefined,
  fresh: CompiledTrigger,
): FiresNowCause {
  if (before.schedule.suspended) return 'unsuspended';
  return old !== undefined && old.compiled.zone.name !== fresh.compiled.zone.name ? 'zone' : 'expression';
}

function triggerCatchUp(
  before: ForecastEntry,
  after: ForecastEntry,
  trigger: CompiledTrigger,
  now: Instant,
): FiresNow | undefined {
  const { catchUp } = after.schedule;
  const { suspended } = before.schedule;
  const slot = missedSlot(before, trigger, now);
  if (slot === undefined || now - slot >= (catchUp?.[suspended ? 'resume' : 'edit'] ?? 0)) return undefined;
  const old = before.triggers.find(({ name }) => name === trigger.name);
  const isKnown = suspended || recordedAnchor(before, trigger) !== undefined;
  const isEdited = old?.written !== trigger.written || old.timing.zone !== trigger.timing.zone;
  const due = { slot, lateSeconds: now - slot, cause: causeOf(before, old, trigger), runs: [] };
  return firesNowOf(due, {
    isAdditional: old !== undefined && (isKnown || !mayBeCovered(old, slot, now)),
    timer: isEdited ? catchUp?.timer : undefined,
    oldNext: nextSlotOfVerdict(before.verdict),
    newNext: nextSlotOfVerdict(after.verdict),
    prevention: catchUp?.prevention,
  });
}

/** Forecasts whether another operator runs a past slot, or a new object, because of the change. */
export function forecastCatchUp(
  before: ForecastEntry | undefined,
  after: ForecastEntry,
  now: Instant,
): FiresNow | undefined {
  const { schedule, triggers } = after;
  if (schedule.suspended || triggers.length === 0 || before?.schedule.forgetsSlots) return undefined;
  if (before === undefined)
    return schedule.runsOnCreate
      ? { slot: now, lateSeconds: 0, cause: 'added', runs: [], extra: false }
      : undefined;
  const found = triggers.flatMap((trigger) => triggerCatchUp(before, after, trigger, now) ?? []);
  return found.find(({ extra }) => extra) ?? found[0];
}
