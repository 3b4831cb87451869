/** Spares a tick from deciding and judging a schedule again if nothing that its health depends on has changed. */

import type { StoredHistory } from '#app/session/history/open-history.ts';
import type { TickResult } from '#app/tick/tick-result.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { incompleteReason, listingOf, type Observed, objectsOf } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { lastSuccessOf } from '#health/history/summary.ts';
import { isSettled } from '#health/history/unrecorded-runs.ts';
import type { OpenSchedule } from '#health/next-run/next-run.ts';
import { type ScheduleHealth, SUCCEEDED } from '#health/status/health.ts';

/** Returns a test for whether none of the runs that were read has one of the keys. */
function runlessTest(
  kind: ScheduleKind,
  observed: Observed,
): (keys: readonly string[], namespace: string) => boolean {
  const listing = listingOf(observed, kind.run);
  const used = new Set(objectsOf(observed, kind.run).flatMap(({ object }) => kind.runKeys(object)));
  return (keys, namespace) =>
    listing.state === 'read' && !incompleteReason(listing, namespace) && !keys.some((key) => used.has(key));
}

/** Whether the health of the kind needs no list but that of its runs. */
export function dependsOnlyOnRuns({ referents, healthTypes, backups }: ScheduleKind): boolean {
  return referents.length === 0 && !healthTypes && !backups?.storage;
}

/**
 * Finds the schedules that an earlier tick judged healthy, that are unchanged and not due, and of which no run was
 * read. Kinds whose health depends on other objects are left out.
 * @param observed what the health check has read
 */
export function findStillHealthy(
  { reconciliation }: TickResult,
  history: StoredHistory,
  observed: Observed,
  hasProblem: (entry: OpenSchedule) => boolean,
): ReadonlyMap<KubeObject, ScheduleHealth> {
  const rows = new Map<KubeObject, ScheduleHealth>();
  for (const [kind, entries] of Map.groupBy(decidedEntries(reconciliation), (entry) => entry.kind)) {
    if (!dependsOnlyOnRuns(kind)) continue;
    const isRunless = runlessTest(kind, observed);
    const current = new Map(
      objectsOf(observed, kind.resource).map(({ object }) => [object.metadata.uid, object]),
    );
    for (const { schedule, decision } of entries) {
      const object = current.get(schedule.object.metadata.uid);
      if (object === undefined || decision.state !== 'waiting' || hasProblem({ kind, schedule })) continue;
      const key = keyOf(object);
      const stored = history.get(keyId(key), object.metadata.uid);
      const { next } = decision;
      // The configuration can move the next slot.
      const isSame =
        stored && isSettled(stored, object, reconciliation.changeSet.now) && stored.series[0]?.next === next;
      if (!isSame || !isRunless(schedule.ownKeys, key.namespace)) continue;
      const { reason, message } = SUCCEEDED;
      const [type, lastSuccess, { metadata }] = [kind.resource, lastSuccessOf(stored), object];
      const row = { type, key, reason, message, next, lastSuccess, metadata };
      rows.set(object, { ...row, state: 'healthy', consecutiveFailures: 0, history: stored });
    }
  }
  return rows;
}
