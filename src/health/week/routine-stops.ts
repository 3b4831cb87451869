/**
 * Keeps routine stops out of a schedule's problems. If a cluster sleeps from 20:00 to 06:00 every night, the slots
 * that an hourly job misses then count as skipped, and not as lost.
 */

import { type Period, sharedSeconds } from '#core/model/period.ts';
import { firstAfter } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { SlotRecord } from '#health/history/records.ts';
import { IN_ROUTINE_STOP, reasonOf, wasStuck } from '#health/history/stored-causes.ts';
import { isFarOverdue } from '#health/history/stuck-runs.ts';
import { partWithin } from './period.ts';

/** Extends a stop at both ends, because the nodes do not leave and return exactly when the ticks stop and resume. */
const MARGIN_SECONDS = 900;

/**
 * Whether a stop can be the reason for the outcome. While the nodes are gone, a run waits, and fails only if it reaches
 * its `activeDeadlineSeconds`. Any other failure is the job's own.
 */
function canStopExplain(record: SlotRecord): boolean {
  const { outcome } = record;
  if (outcome === 'failed') return reasonOf(record) === 'deadlineExceeded';
  return outcome !== 'succeeded' && outcome !== 'running';
}

/** Splits a record into its slots before, in and after the stop, and marks those in it as skipped. */
function splitAtStop(record: SlotRecord, stop: Period, timing: Timing | undefined): readonly SlotRecord[] {
  const from = instant(stop.from - MARGIN_SECONDS);
  const to = instant(stop.to + MARGIN_SECONDS);
  const inside = partWithin(record, { from, to }, timing);
  if (inside.length === 0) return [record];
  return [
    ...partWithin(record, { from: record.slot, to: from }, timing),
    ...inside.map((one): SlotRecord => ({ ...one, outcome: 'skipped', cause: IN_ROUTINE_STOP })),
    ...partWithin(record, { from: to, to: instant(record.last + 1) }, timing),
  ];
}

/** A run that has waited through a stop counts as stuck only if it was too late even without that time. */
function withoutStoppedTime(
  record: SlotRecord,
  stops: readonly Period[],
  timing: Timing | undefined,
): SlotRecord {
  const { slot, startedAt = slot, seconds = 0 } = record;
  const run = { from: startedAt, to: instant(startedAt + seconds) };
  const waited = stops.reduce((sum, stop) => sum + sharedSeconds(run, stop), 0);
  const next = (after: Instant): Instant | undefined =>
    timing && firstAfter(withoutLowerBound(timing), after);
  const isStillStuck = isFarOverdue(slot, seconds - waited, next);
  // A successful run counts as stuck only through its cause, so removing that makes it a normal success.
  return isStillStuck ? record : { ...record, cause: undefined };
}

/** Counts the slots that were lost in a routine stop as skipped. */
export function withRoutineStops(
  record: SlotRecord,
  stops: readonly Period[],
  timing: Timing | undefined,
): readonly SlotRecord[] {
  if (stops.length === 0 || record.isManual) return [record];
  if (record.outcome === 'succeeded' && wasStuck(record)) return [withoutStoppedTime(record, stops, timing)];
  if (!canStopExplain(record)) return [record];
  return stops.reduce<readonly SlotRecord[]>(
    (parts, stop) => parts.flatMap((part) => splitAtStop(part, stop, timing)),
    [record],
  );
}
