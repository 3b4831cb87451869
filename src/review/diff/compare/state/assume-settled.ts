import { timingOf } from '#core/decide/entry-timing.ts';
import { keepsNextSlot } from '#core/decide/next-slot-change.ts';
import type { Entry } from '#core/decide/settle.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import type { Settings } from '#core/kind/kind.ts';
import { slotRulesOf } from '#core/kind/kind-rules.ts';
import { nextSlotRecord } from '#core/kind/next-slot-record.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { keyId } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';

/** The assumed state of a schedule. The status and the creation time are set only if the manifest has no status. */
export interface AssumedState {
  readonly status?: JsonObject;
  /** RFC 3339. Used if the manifest has none. */
  readonly creationTimestamp?: string;
  /** The record that ticks keep for the base. */
  readonly nextSlot?: string | undefined;
}

/**
 * Whether slots stay due while the schedule is suspended, as they do under every native scheduler. The native
 * scheduler is assumed unless the schedule is handed over or its kind is set to `manage`.
 */
function missesSlots({ kind, schedule }: Entry, settings: Settings): boolean {
  if (!schedule.suspended) return false;
  const { writers } = settingsFor(settings, schedule.object);
  const isOurs = writers[kind.id] === 'manage' || isHandedOver(kind, schedule.object);
  return (
    slotRulesOf({ kind, schedule }).suspendedSlots === 'owed' ||
    (kind.rules.handover !== undefined && !isOurs)
  );
}

/**
 * Returns the last slot that is assumed to have run. A suspension of unknown length is assumed to miss only one
 * slot.
 */
function settledSlot(timing: Timing, isMissed: boolean, now: Instant): Instant | undefined {
  if (timing.kind === 'every') return undefined;
  const latest = latestAtOrBefore(withoutLowerBound(timing), now);
  if (latest === undefined || !isMissed) return latest;
  return latestAtOrBefore(withoutLowerBound(timing), instant(latest - 1));
}

function assumedOf(
  { changes, entry }: DiffedSchedule,
  settings: Settings,
  now: Instant,
): AssumedState | undefined {
  if (entry?.decision === undefined || entry.range !== undefined) return undefined;
  const { decision, schedule } = entry;
  const timing = timingOf(decision);
  if (timing === undefined) return undefined;
  if (schedule.object.status !== undefined) {
    const nextSlot = schedule.object.metadata.annotations?.[NEXT_SLOT_ANNOTATION];
    return keepsNextSlot(entry)
      ? { nextSlot: nextSlot ?? nextSlotRecord(timing, schedule.anchor) }
      : undefined;
  }
  const isMissed = missesSlots(entry, settings);
  const slot = settledSlot(timing, isMissed, now);
  const nextSlot = keepsNextSlot(entry) ? nextSlotRecord(withoutLowerBound(timing), slot ?? now) : undefined;
  if (slot === undefined) return nextSlot === undefined ? undefined : { nextSlot };
  // Ignore the planned status if a slot was missed, because a recorded suspension would skip that slot.
  const written = isMissed ? undefined : changes.changes.find((change) => change.verb === 'apply');
  const fresh: KubeObject = {
    ...schedule.object,
    ...(written === undefined ? {} : { status: written.fields }),
  };
  const plan = schedule.planRuns(slot, timing);
  const status = schedule.moveAnchor(fresh, {
    slot,
    next: firstAfter(withoutLowerBound(timing), slot),
    plan,
  });
  return { status, creationTimestamp: formatInstant(slot), nextSlot };
}

/** Without a success, every follower would seem to wait. */
function withSuccess(assumed: AssumedState): AssumedState {
  const { status } = assumed;
  const slot = status?.lastScheduleTime;
  return slot === undefined ? assumed : { ...assumed, status: { ...status, lastSuccessfulTime: slot } };
}

/**
 * Assumes that each base schedule ran its latest slot, or missed it if suspended. Keyed by `keyId`.
 * @param predecessors the schedules that others wait for. Their runs are assumed to have succeeded.
 */
export function assumeLatestSlotsRan(
  { changeSet, entries }: Reconciliation,
  settings: Settings,
  predecessors: ReadonlySet<string> = new Set(),
): ReadonlyMap<string, AssumedState> {
  const found = new Map<string, AssumedState>();
  for (const changes of changeSet.schedules) {
    const id = keyId(changes.key);
    const assumed = assumedOf({ changes, entry: entries.get(id) }, settings, changeSet.now);
    if (assumed !== undefined) found.set(id, predecessors.has(id) ? withSuccess(assumed) : assumed);
  }
  return found;
}
