/**
 * Recognizes withheld writes, for apply-pass.ts: those that fail because the installation withholds the permission on
 * purpose, such as a Job outside the chart's `workloadNamespaces`.
 *
 * Suppose that a user hands over a CronJob in such a namespace. If a sink gets an alert about it, the tick still
 * succeeds, so that one user's mistake does not fail every tick. If nobody would hear of it, the tick fails, as the
 * only alarm.
 */

import { readOwnScheduler } from '#app/health/next-run/read-scheduler.ts';
import { audienceTest, toRoutable } from '#app/health/notify/routes.ts';
import type { ApplyOptions } from '#app/tick/apply/apply.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import {
  isOnlyRejected,
  isOwnFault,
  lacksJobPermission,
  lacksWorkloadPermission,
} from '#core/change/rejections.ts';
import { keyId } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import { isMuted } from '#core/object/mute.ts';
import type { KubeObject } from '#core/object/object.ts';
import { forbidsHandover, forbidsJobsIn } from '#health/next-run/scheduler.ts';

/** Returns a test for whether a sink hears that a schedule does not start, or the user has chosen not to hear of it. */
function alertedOrMutedTest({ config, now }: Evaluation): (schedule: KubeObject) => boolean {
  const audienceOf = lazy(() => audienceTest(config.notifications));
  return (schedule) => isMuted(schedule.metadata, now) || audienceOf()(toRoutable(schedule)) !== 'none';
}

/**
 * Returns a test for whether all failed writes of one schedule or order were withheld.
 * @param hasHealth whether the tick checks health, without which no sink hears of the schedule
 */
export function withheldWrites(evaluation: Evaluation, hasHealth: boolean): ApplyOptions['isWithheld'] {
  const readScheduler = lazy(() => readOwnScheduler(evaluation));
  const isAlertedOrMuted = alertedOrMutedTest(evaluation);
  return async (owner, applied) => {
    // `applied` has the results of the owner's writes. Each failure must come from Minutehand's own RBAC roles or
    // admission policies, and not from a quota or an outage.
    if (!isOnlyRejected(applied, isOwnFault)) return false;
    // Only a schedule has an entry. Any other owner is an order.
    const entry = evaluation.tick.reconciliation.entries.get(keyId(owner));
    if (entry !== undefined) {
      const isCoveredByAlerts = hasHealth && isAlertedOrMuted(entry.schedule.object);
      if (!isCoveredByAlerts) return false;
    }
    // The scheduler is this installation, with the handovers and namespaces that it permits.
    const scheduler = await readScheduler();
    // First case: the schedule was handed over, but the installation permits no handover of its kind. The entry of a
    // forecast-only kind has no decision.
    if (entry?.decision && forbidsHandover({ kind: entry.kind, object: entry.schedule.object }, scheduler))
      return true;
    // Second case: the namespace is outside `workloadNamespaces`. For a schedule, a refused write of a Job, CronJob or
    // pod counts. For an order, only that of a Job does: no alert covers a managed Job, so its refused pod must fail the
    // tick.
    const lacksPermission = entry === undefined ? lacksJobPermission : lacksWorkloadPermission;
    return forbidsJobsIn(owner.namespace, scheduler) && isOnlyRejected(applied, lacksPermission);
  };
}
