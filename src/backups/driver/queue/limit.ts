/** Turns the starts that exceed `budgets.maxRunningBackups` into waits. */

import { hasUnconfirmedCreate, QUEUE_BLOCKED, QUEUED } from '#backups/api/ready-reasons.ts';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { evaluateBackupJob } from '#backups/driver/backup/backup-order.ts';
import { BACKUP_ORDER, orderOf } from '#backups/driver/order/order.ts';
import { orderPlan } from '#backups/driver/order/order-plan.ts';
import { planStart } from '#backups/driver/order/start.ts';
import { orderWithStatus, renewedStatus, statusOf, statusSteps } from '#backups/driver/order/status.ts';
import type { BackupDecision } from '#backups/driver/stored/artifact-job.ts';
import { groupBackups } from '#backups/driver/stored/backup-groups.ts';
import { decideRestoreTest, restoreTestsOf, waitSteps } from '#backups/driver/stored/restore-test.ts';
import type { OrderInput, OrderPlan } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type Postponement, postponeOverLimit } from './admission.ts';

interface LimitedStarts {
  readonly orders: readonly OrderPlan[];
  /** The decision about each Backup's restore test. Empty without a limit. */
  readonly tests: ReadonlyMap<KubeObject, BackupDecision>;
}

function summaryOf({ wait, position }: Postponement): { readonly reason: string; readonly detail: string } {
  const reason = wait.isBlocked ? QUEUE_BLOCKED : QUEUED;
  return { reason, detail: `${wait.message}; it is number ${position} in the queue` };
}

function planQueued(start: OrderPlan, postponement: Postponement, input: OrderInput): OrderPlan {
  const order = orderOf(BACKUP_ORDER, start.source, input);
  const summary = summaryOf(postponement);
  const condition = { status: 'False', reason: summary.reason, message: postponement.wait.message } as const;
  const renewed = orderWithStatus(order, renewedStatus(order));
  // The timeouts that count from `startedAt` must not run in the queue.
  const { startedAt: _startedAt, ...status } = statusOf(renewed, { phase: 'Pending', condition });
  return orderPlan(order, 'pending', {
    ...summary,
    replacesStart: true,
    facts: start.facts.filter(({ label }) => label !== 'job'),
    steps: postponement.needsWrite ? statusSteps(order, status) : [],
  });
}

/** Stores the time of a retry before the create, so that the next tick gives the place to another run. */
function withRetryTime(start: OrderPlan, input: OrderInput): OrderPlan {
  if (!hasUnconfirmedCreate(start.source.object)) return start;
  const evaluation = evaluateBackupJob(start.source, input);
  if (evaluation.state !== 'startable') return start;
  const { order } = evaluation;
  const status = renewedStatus(order);
  const retry = planStart({ ...evaluation, order: orderWithStatus(order, status) }, input);
  return { ...retry, steps: [...statusSteps(order, status), ...retry.steps] };
}

function startsBackup({ type, state }: OrderPlan): boolean {
  return type === BACKUP_JOB && state === 'started';
}

export function limitStarts(plans: readonly OrderPlan[], input: OrderInput): LimitedStarts {
  const limit = input.settings.maxRunningBackups;
  if (limit === undefined) return { orders: plans, tests: new Map() };
  const openTests = Array.from(groupBackups(input), (group) => restoreTestsOf(group, input)).flat();
  const tests = new Map(openTests.map((test) => [test.backup, decideRestoreTest(test, input)]));
  const readyTests = openTests
    .map(({ backup }) => backup)
    .filter((one) => tests.get(one)?.state === 'started');
  const readyBackups = plans.filter(startsBackup).map(({ source }) => source.object);
  const postponed = postponeOverLimit([...readyBackups, ...readyTests], limit, input);

  for (const test of openTests) {
    const postponement = postponed.get(test.backup);
    if (postponement === undefined) continue;
    const steps = postponement.needsWrite ? waitSteps(test, postponement.wait) : [];
    const { reason, detail } = summaryOf(postponement);
    tests.set(test.backup, { state: 'pending', reason, detail: `the restore test is ${detail}`, steps });
  }
  const orders = plans.map((plan) => {
    if (!startsBackup(plan)) return plan;
    const postponement = postponed.get(plan.source.object);
    return postponement ? planQueued(plan, postponement, input) : withRetryTime(plan, input);
  });
  return { orders, tests };
}
