import { toObjectDocument } from '#core/change/change-document.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatIfSet, formatInstant } from '#core/time/instant.ts';
import type { PodSpan } from './kept-spans.ts';
import type { OrderSummary } from './order-recorder.ts';
import { orderTotals } from './order-totals.ts';

/** Maximum Jobs listed individually. The totals include all Jobs. */
const MOST_ORDERS = 200;

function podDocument({ name, place, from, until, end, exitCode, disrupted, restarts }: PodSpan) {
  return omitUndefined({
    name,
    index: place,
    from: formatInstant(from),
    until: formatIfSet(until),
    end,
    exitCode,
    /** The pod failed because of a disruption. */
    disrupted,
    restarts: restarts || undefined,
  });
}

function jobDocument(order: OrderSummary) {
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(order.type), order.key),
    schedule: order.schedule?.name,
    seenAt: formatInstant(order.seen),
    state: order.state,
    outcome: order.outcome,
    reason: order.reason,
    detail: order.detail,
    /** The tick in which the outcome was decided. Pods can end later. */
    decidedAt: formatIfSet(order.decidedAt),
    endedAt: formatIfSet(order.endedAt),
    /** Set if it was deleted, by TTL, by a history limit or before finishing. */
    deletedAt: formatIfSet(order.deletedAt),
    status: order.status,
    pods: order.parts,
    restarts: order.restarts,
    backoffWaits: order.waits,
    podList: order.spans.map(podDocument),
    /** Pods that are counted and not listed. */
    podsLeftOut: order.parts.started - order.spans.length || undefined,
  });
}

/** Managed Jobs in the JSON output of `simulate`. */
export function toJobsDocument(orders: readonly OrderSummary[]) {
  const { orders: jobs, parts, waits, succeeded, failed, deleted, notOver, restarts } = orderTotals(orders);
  return omitUndefined({
    /** `deleted` counts the Jobs that were deleted before finishing. */
    totals: { jobs, succeeded, failed, deleted, notOver, pods: parts, restarts, backoffWaits: waits },
    list: orders.slice(0, MOST_ORDERS).map(jobDocument),
    /** Jobs that are counted and not listed. */
    leftOut: orders.length > MOST_ORDERS ? orders.length - MOST_ORDERS : undefined,
  });
}
