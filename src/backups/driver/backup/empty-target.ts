/** A server without databases cannot be backed up. Before a restore, that is no failure. */

import { NO_DATABASE, NO_DATABASE_STATUS } from '#backups/api/ready-reasons.ts';
import { ownPods, terminationsOf } from '#backups/driver/job/pod-reports.ts';
import { hasScript } from '#backups/driver/job/pod-settings.ts';
import type { Order } from '#backups/driver/order/order.ts';
import { eventOf, orderPlan } from '#backups/driver/order/order-plan.ts';
import { statusOf, statusSteps } from '#backups/driver/order/status.ts';
import type { OrderPlan } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';

/** Whether the last attempt of a shipped dump has confirmed that there is no database. */
export function foundNoDatabase(pods: readonly KubeObject[], job: KubeObject): boolean {
  const ends = ownPods(pods, job).slice(-1).flatMap(terminationsOf);
  return hasScript(job, 'contents.sh') && ends.some(({ exitCode }) => exitCode === NO_DATABASE_STATUS);
}

/** The API has no phase for a skipped run. Without `completedAt`, alerts ignore the BackupJob. */
export function planEmptyTarget(order: Order): OrderPlan {
  const message = 'the target has no database, so the restore needs no undo Backup';
  const condition = { status: 'False', reason: NO_DATABASE, message } as const;
  return orderPlan(order, 'finished', {
    reason: NO_DATABASE,
    detail: message,
    steps: statusSteps(order, statusOf(order, { phase: 'Failed', message, condition })),
    events: [eventOf(order, 'Normal', NO_DATABASE, message)],
  });
}
