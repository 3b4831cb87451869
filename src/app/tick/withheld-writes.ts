/**
 * Recognizes the writes that the installation forbids on purpose, such as a Job outside the chart's
 * `workloadNamespaces`. Such a write does not fail the tick, unless that failure would be the only alarm for a
 * schedule that does not start.
 */

import type { ApplyOptions } from '#app/apply/apply.ts';
import { readOwnScheduler } from '#app/next-run/read-scheduler.ts';
import { audienceTest, toRoutable } from '#app/notify/routes.ts';
import {
  isOnlyRejected,
  isOwnFault,
  lacksJobPermission,
  lacksWorkloadPermission,
} from '#core/change/rejections.ts';
import { keyId } from '#core/object/key.ts';
import { lazy } from '#core/object/memoized.ts';
import { isMuted } from '#core/object/mute.ts';
import type { KubeObject } from '#core/object/object.ts';
import { forbidsHandover, forbidsJobsIn } from '#health/next-run/scheduler.ts';
import type { Evaluation } from './tick.ts';

/** Returns a test for whether a sink hears that a schedule does not start, or the user has chosen not to hear of it. */
function needsNoAlarmTest({ config, now }: Evaluation): (schedule: KubeObject) => boolean {
  const audienceOf = lazy(() => audienceTest(config.notifications));
  return (schedule) => isMuted(schedule.metadata, now) || audienceOf()(toRoutable(schedule)) !== 'none';
}

/**
 * Returns a test for whether all failed writes of one schedule or order were withheld.
 * @param hasHealth whether the tick checks health, without which no sink hears of the schedule
 */
export function withheldWrites(evaluation: Evaluation, hasHealth: boolean): ApplyOptions['isWithheld'] {
  const readScheduler = lazy(() => readOwnScheduler(evaluation));
  const needsNoAlarm = needsNoAlarmTest(evaluation);
  return async (owner, applied) => {
    if (!isOnlyRejected(applied, isOwnFault)) return false;
    const entry = evaluation.tick.reconciliation.entries.get(keyId(owner));
    const isTickOnlyAlarm = entry !== undefined && !(hasHealth && needsNoAlarm(entry.schedule.object));
    if (isTickOnlyAlarm) return false;
    const scheduler = await readScheduler();
    if (entry?.decision && forbidsHandover({ kind: entry.kind, object: entry.schedule.object }, scheduler))
      return true;
    // An owner without an entry is an order. A managed Job has no health, so a refused pod must still fail the tick.
    const lacksPermission = entry === undefined ? lacksJobPermission : lacksWorkloadPermission;
    return forbidsJobsIn(owner.namespace, scheduler) && isOnlyRejected(applied, lacksPermission);
  };
}
