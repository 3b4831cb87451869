/** A server without databases cannot be backed up. Before a restore, that is no failure. */

import { NO_DATABASE } from '#backups/ready-reasons.ts';
import type { OrderPlan } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Order } from './order.ts';
import { eventOf, orderPlan } from './order-plan.ts';
import { ownPods, terminationsOf } from './pod-reports.ts';
import { hasScript } from './pod-settings.ts';
import { statusOf, statusSteps } from './status.ts';

/** `NO_DATABASE_STATUS` in the shipped script shared/fail.sh. */
const NO_DATABASE_STATUS = 66;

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
