import { toObjectDocument } from '#core/change/change-document.ts';
import type { Json } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { ObjectDocument } from '#schemas/schema-parts.ts';
import type { PodSpan } from './kept-spans.ts';
import type { OrderSummary, SimulatedPodCounts } from './order-recorder.ts';
import { orderTotals } from './order-totals.ts';

/** Maximum Jobs listed individually. The totals include all Jobs. */
const MOST_ORDERS = 200;

interface PodDocument {
  readonly name: string;
  readonly index?: number;
  readonly from: string;
  readonly until?: string;
  readonly end: PodSpan['end'];
  readonly exitCode?: number;
  /** The pod failed because of a disruption. */
  readonly disrupted?: true;
  readonly restarts?: number;
}

interface JobCountsDocument {
  readonly pods: SimulatedPodCounts;
  readonly restarts: number;
  readonly backoffWaits: OrderSummary['waits'];
}

export type JobDocument = ObjectDocument &
  JobCountsDocument & {
    readonly schedule?: ObjectDocument['name'];
    readonly seenAt: string;
    readonly state: OrderSummary['state'];
    readonly outcome?: 'succeeded' | 'failed';
    readonly reason?: string;
    readonly detail?: string;
    /** The tick in which the outcome was decided. Pods can end later. */
    readonly decidedAt?: string;
    readonly endedAt?: string;
    /** Set if it was deleted, by TTL, by a history limit or before finishing. */
    readonly deletedAt?: string;
    readonly status?: Json;
    readonly podList: readonly PodDocument[];
    /** Pods that are counted and not listed. */
    readonly podsLeftOut?: number;
  };

/** Managed Jobs in the JSON output of `simulate`. */
export interface JobsDocument {
  readonly totals: JobCountsDocument & {
    readonly jobs: number;
    readonly succeeded: number;
    readonly failed: number;
    /** Deleted before finishing. */
    readonly deleted: number;
    readonly notOver: number;
  };
  readonly list: readonly JobDocument[];
  /** Jobs that are counted and not listed. */
  readonly leftOut?: number;
}

function timeMember<Name extends string>(
  name: Name,
  at: Instant | undefined,
): { readonly [N in Name]?: string } {
  return (at === undefined ? {} : { [name]: formatInstant(at) }) as { readonly [N in Name]?: string };
}

function podDocument(span: PodSpan): PodDocument {
  const { name, place, from, until, end, exitCode, disrupted, restarts } = span;
  return {
    name,
    ...(place === undefined ? {} : { index: place }),
    from: formatInstant(from),
    ...timeMember('until', until),
    end,
    ...(exitCode === undefined ? {} : { exitCode }),
    ...(disrupted === undefined ? {} : { disrupted }),
    ...(restarts === 0 ? {} : { restarts }),
  };
}

function jobDocument(order: OrderSummary): JobDocument {
  const { type, key, schedule, seen, parts, restarts, waits, spans } = order;
  const { state, status, outcome, reason, detail, decidedAt, endedAt, deletedAt } = order;
  const left = parts.started - spans.length;
  return {
    ...toObjectDocument(apiVersionOf(type), key),
    ...(schedule === undefined ? {} : { schedule: schedule.name }),
    seenAt: formatInstant(seen),
    state,
    ...(outcome === undefined ? {} : { outcome }),
    ...(reason === undefined ? {} : { reason }),
    ...(detail === undefined ? {} : { detail }),
    ...timeMember('decidedAt', decidedAt),
    ...timeMember('endedAt', endedAt),
    ...timeMember('deletedAt', deletedAt),
    ...(status === undefined ? {} : { status }),
    pods: parts,
    restarts,
    backoffWaits: waits,
    podList: spans.map(podDocument),
    ...(left === 0 ? {} : { podsLeftOut: left }),
  };
}

export function toJobsDocument(orders: readonly OrderSummary[]): JobsDocument {
  const { orders: jobs, parts, waits, succeeded, failed, deleted, notOver, restarts } = orderTotals(orders);
  const left = orders.length - MOST_ORDERS;
  return {
    totals: { jobs, succeeded, failed, deleted, notOver, pods: parts, restarts, backoffWaits: waits },
    list: orders.slice(0, MOST_ORDERS).map(jobDocument),
    ...(left > 0 ? { leftOut: left } : {}),
  };
}
