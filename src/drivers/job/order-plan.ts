import type { OrderEnd, OrderFact, OrderPlan, OrderState, OrderStep } from '#core/kind/driver.ts';
import type { EventDraft, Finding } from '#core/kind/kind.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import type { Order } from './order.ts';
import { readyReason, type StatusDraft, startedAt, statusOf, statusSteps } from './status.ts';

/** Seconds that a started order waits for a missing prerequisite. */
const WAIT_SECONDS = 1800;

const NO_STEPS: readonly OrderStep[] = [];
const NO_EVENTS: readonly EventDraft[] = [];
const NO_FINDINGS: readonly Finding[] = [];

interface PlanDetails {
  readonly outcome?: OrderPlan['outcome'];
  readonly reason?: string;
  readonly detail?: string;
  readonly facts?: readonly OrderFact[];
  readonly findings?: readonly Finding[];
  readonly steps?: readonly OrderStep[];
  readonly events?: readonly EventDraft[];
}

export function orderPlan(
  { kindInfo: sort, source }: Order,
  state: OrderState,
  details: PlanDetails = {},
): OrderPlan {
  const {
    outcome,
    reason,
    detail,
    facts = [],
    findings = NO_FINDINGS,
    steps = NO_STEPS,
    events = NO_EVENTS,
  } = details;
  return omitUndefined({
    type: sort.type,
    source,
    state,
    outcome,
    reason,
    detail,
    steps,
    events,
    findings,
    facts,
  });
}

export function planUnreadable(order: Order, detail: string, facts: readonly OrderFact[] = []): OrderPlan {
  return orderPlan(order, 'unreadable', { detail, facts });
}

export function eventOf(
  { kindInfo: sort }: Order,
  type: EventDraft['type'],
  reason: string,
  note: string,
): EventDraft {
  return { type, reason, action: sort.action, note, identity: sort.mode };
}

/** A missing prerequisite, as a condition reason and message. */
export interface MissingPrerequisite {
  readonly reason: string;
  readonly message: string;
  readonly facts?: readonly OrderFact[];
  readonly findings?: readonly Finding[];
}

function planMissingPrerequisite(
  order: Order,
  state: 'pending' | 'waiting',
  draft: StatusDraft,
  lack: MissingPrerequisite,
): OrderPlan {
  const { reason, message, facts, findings } = lack;
  const isNew = readyReason(order) !== reason;
  return orderPlan(
    order,
    state,
    omitUndefined({
      reason,
      detail: message,
      facts,
      findings,
      steps: statusSteps(order, statusOf(order, draft)),
      events: isNew ? [eventOf(order, 'Warning', reason, message)] : NO_EVENTS,
    }),
  );
}

/**
 * Handles an order that cannot start yet. A started order eventually times out. A pending order waits
 * indefinitely unless `since` gives the start of its timeout.
 */
export function planPending(order: Order, lack: MissingPrerequisite, since?: Instant): OrderPlan {
  const { reason, message } = lack;
  if (startedAt(order) !== undefined) return planWaiting(order, lack);
  const until = since === undefined ? undefined : instant(since + WAIT_SECONDS);
  if (until !== undefined && order.now > until) return planFailure(order, givenUp(lack), lack);
  const condition = { status: 'False', reason, message } as const;
  const draft = { phase: 'Pending', condition } as const;
  const findings = futureFindings(order, ['metadata', 'creationTimestamp'], since);
  return planMissingPrerequisite(order, 'pending', draft, {
    ...lack,
    facts: untilFacts(lack, until),
    findings,
  });
}

/** Handles a started order with a missing prerequisite. */
export function planWaiting(order: Order, lack: MissingPrerequisite): OrderPlan {
  const { reason, message } = lack;
  const start = startedAt(order) ?? order.now;
  const until = instant(start + WAIT_SECONDS);
  if (order.now > until) return planFailure(order, givenUp(lack), lack);
  const condition = { status: 'False', reason, message } as const;
  const draft = { phase: 'Running', startedAt: start, condition } as const;
  const findings = futureFindings(order, ['status', 'startedAt'], start);
  return planMissingPrerequisite(order, 'waiting', draft, {
    ...lack,
    facts: untilFacts(lack, until),
    findings,
  });
}

/** Warns about a future timestamp, which delays the timeout. */
function futureFindings(
  { now }: Order,
  path: readonly [string, string],
  at: Instant | undefined,
): readonly Finding[] {
  if (at === undefined || at <= now) return NO_FINDINGS;
  return [
    {
      code: 'AnchorInFuture',
      severity: 'warning',
      path,
      what: `${path.join('.')} is ${formatInstant(at)}, later than now (${formatInstant(now)})`,
      why: `the ${WAIT_SECONDS / 60}-minute timeout starts at that time`,
      fix: 'check the clock, and recreate the object if the time is wrong',
    },
  ];
}

function givenUp({ reason, message }: MissingPrerequisite): string {
  return `${reason}: ${message}, for more than ${WAIT_SECONDS / 60} minutes`;
}

function untilFacts(
  { reason, facts = [] }: MissingPrerequisite,
  until: Instant | undefined,
): readonly OrderFact[] {
  const text = until === undefined ? `${reason}, no timeout` : `${reason}, until ${formatInstant(until)}`;
  return [...facts, { label: 'awaits', text }];
}

function failedStatus(order: Order, message: string, at: Instant): StatusDraft {
  return {
    phase: 'Failed',
    completedAt: at,
    message,
    condition: { status: 'False', reason: order.kindInfo.failed, message },
  };
}

/**
 * Plans the status write and event that fail an order.
 * @param more the end time (default: now), facts and findings
 */
export function planFailure(
  order: Order,
  message: string,
  more: {
    readonly at?: Instant;
    readonly facts?: readonly OrderFact[];
    readonly findings?: readonly Finding[];
  } = {},
): OrderPlan {
  const { at = order.now, facts, findings } = more;
  return orderPlan(
    order,
    'failed',
    omitUndefined({
      reason: order.kindInfo.failed,
      detail: message,
      facts,
      findings,
      steps: statusSteps(order, statusOf(order, failedStatus(order, message, at))),
      events: [eventOf(order, 'Warning', order.kindInfo.failed, message)],
    }),
  );
}

/** Fails an order after a permanently rejected write or a name conflict. */
export function failedRejection(order: Order, message: string): OrderEnd {
  return {
    status: statusOf(order, failedStatus(order, message, order.now)),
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
  if (order.now > until && readyReason(order) === reason)
    return failedRejection(order, givenUp({ reason, message }));
  const detail = `${message}; retrying until ${formatInstant(until)}`;
  return {
    status: statusOf(order, { phase: 'Running', condition: { status: 'False', reason, message: detail } }),
    event: eventOf(order, 'Warning', reason, detail),
    state: 'waiting',
    reason,
    detail,
  };
}
