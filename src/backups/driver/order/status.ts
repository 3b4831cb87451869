import { readyMessageOf } from '#backups/api/order-message.ts';
import { BACKUP_REJECTED, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { outcomeCondition } from '#backups/restore/restore-outcome.ts';
import type { OrderStep } from '#core/kind/driver.ts';
import { orderApply } from '#core/kind/order-parts.ts';
import { sameValue } from '#core/object/canonical.ts';
import { type ConditionDraft, conditionOf, withCondition } from '#core/object/condition.ts';
import type { JsonObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatTimeField, readTime, timeOf } from '#core/object/time-field.ts';
import { storedFields } from '#core/object/value-at.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { RestoreOutcome } from '#kubernetes/pods/pod-report.ts';
import type { Order } from './order.ts';

const READY = 'Ready';

/** The result of a finished restore. A backup has neither field. */
export interface RestoreEnd {
  readonly restoreOutcome?: RestoreOutcome | undefined;
  readonly destination?: string | undefined;
}

export interface StatusDraft extends RestoreEnd {
  readonly phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed';
  /** Defaults to the recorded value. */
  readonly startedAt?: Instant | undefined;
  readonly completedAt?: Instant;
  readonly message?: string;
  readonly backup?: string | undefined;
  readonly condition: Pick<ConditionDraft, 'status' | 'reason' | 'message'>;
}

/** Returns undefined if the start time is missing or invalid. */
export function startedAt({ status }: Order): Instant | undefined {
  return timeOf(readTime(status, 'startedAt'));
}

/** Returns the stored status fields, with the current time on the Ready condition. */
export function renewedStatus({ status, kindInfo, now }: Order): JsonObject {
  const ready = conditionOf(status, READY);
  const renewed = { ...ready, lastTransitionTime: formatInstant(now) };
  const stored = Array.isArray(status.conditions) ? status.conditions : [];
  const conditions = stored.map((one) => (one === ready ? renewed : one));
  return { ...storedFields(status, kindInfo.statusFields), conditions };
}

/** Returns all status fields that this driver owns. */
export function statusOf(order: Order, draft: StatusDraft): JsonObject {
  const { status, object, now } = order;
  const { generation } = object.metadata;
  const observed = generation === undefined ? {} : { observedGeneration: generation };
  const condition = { type: READY, ...draft.condition, ...observed };
  // Health measures the rejection of a Backup from the transition time, which would otherwise be the dump's start.
  const isNewRejection = condition.reason === BACKUP_REJECTED && readyReasonOf(order) !== BACKUP_REJECTED;
  const before = isNewRejection ? renewedStatus(order) : status;
  const conditions = withCondition(before, condition, now);
  const outcome = draft.restoreOutcome && {
    ...outcomeCondition(draft.restoreOutcome, draft.destination),
    ...observed,
  };
  return omitUndefined({
    phase: draft.phase,
    startedAt: formatTimeField(draft.startedAt ?? startedAt(order), readTime(status, 'startedAt')),
    completedAt: formatTimeField(draft.completedAt, readTime(status, 'completedAt')),
    message: draft.message,
    backupRef: draft.backup === undefined ? undefined : { name: draft.backup },
    conditions: outcome ? withCondition({ conditions }, outcome, now) : conditions,
  });
}

export function orderWithStatus(order: Order, fields: JsonObject): Order {
  const kept = Object.entries(order.status).filter(([field]) => !order.kindInfo.statusFields.includes(field));
  return { ...order, status: { ...Object.fromEntries(kept), ...fields } };
}

/** Returns no steps if the status is unchanged. */
export function statusSteps({ kindInfo, object, status }: Order, fields: JsonObject): readonly OrderStep[] {
  const before = storedFields(status, kindInfo.statusFields);
  if (sameValue(before, fields)) return [];
  return [{ verb: 'apply', change: orderApply(kindInfo.type, object, fields, before) }];
}

/** This condition reason records that the Job existed. */
export const JOB_CREATED = 'JobCreated';
export const JOB_SUSPENDED = 'JobSuspended';

/** The cause that an earlier tick stored with `createdMessage`. */
export function storedCause(order: Order): string | undefined {
  const { jobName, cause } = readyMessageOf(order);
  return jobName === order.jobName ? cause : undefined;
}

/** Whether the status records that the Job existed. If so, it is never recreated. */
export function wasJobCreated(order: Order): boolean {
  const reason = readyReasonOf(order);
  if (reason === BACKUP_REJECTED) return true;
  return (
    (reason === JOB_CREATED || reason === JOB_SUSPENDED) && readyMessageOf(order).jobName === order.jobName
  );
}
