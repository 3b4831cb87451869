import { readyReasonOf } from '#backups/api/ready-reasons.ts';
import type { OrderEnd, OrderFact, OrderPlan, OrderState } from '#core/kind/driver.ts';
import type { EventDraft, Finding } from '#core/kind/kind.ts';
import { type PlanDetails, planOf } from '#core/kind/order-parts.ts';
import type { JsonObject } from '#core/object/object.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import type { RestoreOutcome } from '#kubernetes/pods/pod-report.ts';
import type { Order } from './order.ts';
import {
  type RestoreEnd,
  type StatusDraft,
  startedAt,
  statusOf,
  statusSteps,
  wasJobCreated,
} from './status.ts';

/** Seconds that a started order waits for a missing prerequisite. */
export const WAIT_SECONDS = 1800;

export function orderPlan(order: Order, state: OrderState, details: PlanDetails = {}): OrderPlan {
  return planOf(order.kindInfo.type, order.source, state, details);
}

export function planUnreadable(order: Order, detail: string, facts: readonly OrderFact[] = []): OrderPlan {
  return orderPlan(order, 'unreadable', { detail, facts });
}

export function eventOf(
  { kindInfo }: Order,
  type: EventDraft['type'],
  reason: string,
  note: string,
): EventDraft {
  return { type, reason, action: kindInfo.action, note, identity: kindInfo.mode };
}

/** A missing prerequisite, as a condition reason and message. */
interface MissingPrerequisite {
  readonly reason: string;
  readonly message: string;
  readonly facts?: readonly OrderFact[];
}

/** Waits for a prerequisite, and fails the order once the timeout that starts at `since` has passed. */
function planMissingPrerequisite(
  order: Order,
  state: 'pending' | 'waiting',
  lack: MissingPrerequisite,
  since: Instant | undefined,
): OrderPlan {
  const { reason, message, facts = [] } = lack;
  const until = since === undefined ? undefined : instant(since + WAIT_SECONDS);
  if (until !== undefined && order.now > until)
    return planFailure(order, givenUp(lack), { facts, restoreOutcome: outcomeWithoutJob(order) });
  const condition = { status: 'False', reason, message } as const;
  const isPending = state === 'pending';
  const draft: StatusDraft = isPending
    ? { phase: 'Pending', condition }
    : { phase: 'Running', startedAt: since, condition };
  const timeout = until === undefined ? 'no timeout' : `until ${formatInstant(until)}`;
  return orderPlan(order, state, {
    reason,
    detail: message,
    facts: [...facts, { label: 'awaits', text: `${reason}, ${timeout}` }],
    findings: futureFindings(
      order,
      isPending ? ['metadata', 'creationTimestamp'] : ['status', 'startedAt'],
      since,
    ),
    steps: statusSteps(order, statusOf(order, draft)),
    events: readyReasonOf(order) === reason ? [] : [eventOf(order, 'Warning', reason, message)],
  });
}

/**
 * Handles an order that cannot start yet. A started order eventually times out. A pending order waits
 * indefinitely unless `since` gives the start of its timeout.
 */
export function planPending(order: Order, lack: MissingPrerequisite, since?: Instant): OrderPlan {
  if (startedAt(order) !== undefined) return planWaiting(order, lack);
  return planMissingPrerequisite(order, 'pending', lack, since);
}

/** Handles a started order with a missing prerequisite. */
export function planWaiting(order: Order, lack: MissingPrerequisite): OrderPlan {
  return planMissingPrerequisite(order, 'waiting', lack, startedAt(order) ?? order.now);
}

/** Warns about a future timestamp, which delays the timeout. */
function futureFindings({ now }: Order, path: readonly string[], at: Instant | undefined): Finding[] {
  if (at === undefined || at <= now) return [];
  const what = `${path.join('.')} is ${formatInstant(at)}, later than now (${formatInstant(now)})`;
  const why = `the ${WAIT_SECONDS / 60}-minute timeout starts at that time`;
  const fix = 'check the clock, and recreate the object if the time is wrong';
  return [{ code: 'AnchorInFuture', severity: 'warning', path, what, why, fix }];
}

function givenUp({ reason, message }: MissingPrerequisite): string {
  return `${reason}: ${message}, for more than ${WAIT_SECONDS / 60} minutes`;
}

/** A restore that has started and never had a Job has changed nothing. Without a start, its status shows that already. */
function outcomeWithoutJob(order: Order): RestoreOutcome | undefined {
  const hasStarted = order.kindInfo.mode === 'restore' && startedAt(order) !== undefined;
  return hasStarted && !wasJobCreated(order) ? 'unchanged' : undefined;
}

interface FailureFields extends RestoreEnd, Pick<StatusDraft, 'startedAt'> {}

interface FailureDetails extends Pick<PlanDetails, 'facts' | 'findings'>, FailureFields {
  readonly at?: Instant;
}

function failedStatus(
  order: Order,
  message: string,
  completedAt: Instant,
  fields: FailureFields,
): JsonObject {
  const condition = { status: 'False', reason: order.kindInfo.failed, message } as const;
  return statusOf(order, { phase: 'Failed', completedAt, message, condition, ...fields });
}

/** Plans the status write and event that fail an order. `at` is its end time. */
export function planFailure(
  order: Order,
  message: string,
  { at = order.now, startedAt: start, restoreOutcome, destination, ...more }: FailureDetails,
): OrderPlan {
  return orderPlan(order, 'failed', {
    ...more,
    reason: order.kindInfo.failed,
    detail: message,
    steps: statusSteps(
      order,
      failedStatus(order, message, at, { startedAt: start, restoreOutcome, destination }),
    ),
    events: [eventOf(order, 'Warning', order.kindInfo.failed, message)],
  });
}

/** Fails an order after a permanently rejected write or a name conflict. */
export function failedRejection(order: Order, message: string): OrderEnd {
  return {
    status: failedStatus(order, message, order.now, { restoreOutcome: outcomeWithoutJob(order) }),
    event: eventOf(order, 'Warning', order.kindInfo.failed, message),
    state: 'failed',
    reason: order.kindInfo.failed,
    detail: message,
  };
}

/**
 * Handles a rejected create. An invalid object fails the order. A forbidden one (quota, RBAC, a restarting API server) is
 * retried until the deadline, and at least once.
 * @param since the time from which the deadline counts
 */
export function createRejection(
  order: Order,
  { reason, message }: MissingPrerequisite,
  kind: 'forbidden' | 'invalid',
  since: Instant,
): OrderEnd {
  if (kind === 'invalid') return failedRejection(order, message);
  const until = instant(since + WAIT_SECONDS);
  if (order.now > until && readyReasonOf(order) === reason)
    return failedRejection(order, givenUp({ reason, message }));
  return createFailure(order, { reason, message: `${message}; retrying until ${formatInstant(until)}` });
}

/** Records why a create failed. The order stays open, because the object may exist, and the next tick tries again. */
export function createFailure(order: Order, { reason, message: detail }: MissingPrerequisite): OrderEnd {
  return {
    status: statusOf(order, { phase: 'Running', condition: { status: 'False', reason, message: detail } }),
    event: eventOf(order, 'Warning', reason, detail),
    state: 'waiting',
    reason,
    detail,
  };
}
