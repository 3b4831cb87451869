/** Recognizes the writes that the installation withholds on purpose. They are no failure of the tick. */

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

/** @param hasHealth without it and a sink, a failed tick is the only alarm for a schedule that does not start */
export function withheldWrites(evaluation: Evaluation, hasHealth: boolean): ApplyOptions['isWithheld'] {
  const readScheduler = lazy(() => readOwnScheduler(evaluation));
  const needsNoAlarm = needsNoAlarmTest(evaluation);
  return async (owner, applied) => {
    if (!isOnlyRejected(applied, isOwnFault)) return false;
    const entry = evaluation.tick.reconciliation.entries.get(keyId(owner));
    if (entry !== undefined && !(hasHealth && needsNoAlarm(entry.schedule.object))) return false;
    const scheduler = await readScheduler();
    if (entry?.decision && forbidsHandover({ kind: entry.kind, object: entry.schedule.object }, scheduler))
      return true;
    // A managed Job has no health, so the failed tick is the only alarm for its pods.
    const lacksPermission = entry === undefined ? lacksJobPermission : lacksWorkloadPermission;
    return forbidsJobsIn(owner.namespace, scheduler) && isOnlyRejected(applied, lacksPermission);
  };
}
