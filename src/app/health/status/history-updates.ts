/**
 * Turns the health of the schedules into changes of the stored run history, after a tick. A change maps a schedule's
 * `keyId` to its new history, or to undefined to delete it. The histories are stored in several Leases, called pages.
 */

import type { StoredHistory } from '#app/session/history/open-history.ts';
import type { HistoryUpdates } from '#app/session/history/save-history.ts';
import type { Session } from '#app/session/load/session.ts';
import type { Tick } from '#app/tick/tick.ts';
import { incompleteReason, typeId } from '#core/model/observed.ts';
import { compareKeys, keyId } from '#core/object/key.ts';
import { goneHistory } from '#health/history/gone.ts';
import type { ScheduleHistory } from '#health/history/records.ts';
import { keyOfId } from '#health/notify/alerts.ts';
import type { ScheduleHealth } from '#health/status/health.ts';

/** Whether a complete list shows that the schedule no longer exists. */
function isDeleted(id: string, { observed }: Tick, existing: ReadonlyMap<string, unknown>): boolean {
  if (existing.has(id)) return false;
  const key = keyOfId(id);
  const listing = observed.get(typeId(key));
  // The cluster no longer has the schedule's type.
  if (listing?.state === 'absent') return true;
  if (listing?.state !== 'read') return false;
  // The schedule may be in a namespace that could not be listed, or among the objects that could not be parsed.
  const coversNamespace = incompleteReason(listing, key.namespace) === undefined;
  const hasUnreadableObjects = Boolean(listing.unreadable?.length);
  return coversNamespace && !hasUnreadableObjects;
}

/**
 * The stored histories of the schedules that no longer exist, by `keyId`. A damaged one is undefined.
 * @param existing the listed schedules, by `keyId`
 */
export function historiesOfDeleted(
  history: StoredHistory | undefined,
  tick: Tick,
  existing: ReadonlyMap<string, unknown>,
): readonly (readonly [string, ScheduleHistory | undefined])[] {
  // These schedules exist, but this tick does not handle them.
  const unselected = new Set(tick.leftOut.map(keyId));
  return [...(history?.histories ?? [])].filter(
    ([id]) => !unselected.has(id) && isDeleted(id, tick, existing),
  );
}

/** Reduces those histories to what the weekly summary needs, and later removes them. */
export function deletedHistories(
  { history, now }: Pick<Session, 'history' | 'now'>,
  tick: Tick,
  existing: ReadonlyMap<string, unknown>,
): HistoryUpdates {
  const updates = historiesOfDeleted(history, tick, existing).flatMap(([id, stored]) => {
    const left = stored && goneHistory(stored, now);
    return left !== undefined && left === stored ? [] : [[id, left] as const];
  });
  return new Map(updates);
}

/**
 * The histories that may differ from the stored ones. Sorting by key puts the schedules of a namespace on the same pages.
 */
export function changedHistories(rows: readonly ScheduleHealth[]): HistoryUpdates {
  const changed = rows.filter(({ isHistoryNew }) => isHistoryNew);
  changed.sort((a, b) => compareKeys(a.key, b.key));
  return new Map(changed.map(({ key, history }) => [keyId(key), history]));
}
