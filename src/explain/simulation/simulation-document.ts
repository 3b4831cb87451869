import { toObjectDocument } from '#core/change/change-document.ts';
import { compareText } from '#core/object/key.ts';
import { omitUndefined, unlessEmpty } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { RunEnd } from '#core/run/lifecycle.ts';
import { formatIfSet, formatInstant } from '#core/time/instant.ts';
import type { PodSpan } from './orders/kept-spans.ts';
import { type OrderSummary, orderTotals } from './orders/order-recorder.ts';
import type { ScheduleSimulation, Simulation } from './simulate.ts';
import type { MissedSlots, TimeSeriesSummary } from './tally.ts';
import { type SimulationTotals, simulationTotals } from './totals.ts';

export type SimulationDocument = ReturnType<typeof toSimulationDocument>;

/** Caveats for a schedule's results. */
export interface SimulationRemarks {
  /** The controller that manages it outside the simulation. */
  readonly actor?: string;
  /** The slots are examples, because they depend on a uid that is not assigned yet. */
  readonly example?: true;
}

function gapDocument({ from, until }: NonNullable<TimeSeriesSummary['longestGap']>) {
  return { seconds: until - from, from: formatInstant(from), until: formatInstant(until) } as const;
}

function momentsDocument({ count, first, last, longestGap }: TimeSeriesSummary) {
  return omitUndefined({
    count,
    first: formatIfSet(first),
    last: formatIfSet(last),
    longestGap: longestGap && gapDocument(longestGap),
  });
}

function missedDocument(missed: MissedSlots) {
  return omitUndefined({
    fate: missed.fate,
    first: formatInstant(missed.first),
    last: formatInstant(missed.last),
    count: missed.count,
    settledAt: formatIfSet(missed.settledAt),
    by: formatIfSet(missed.by),
    reason: missed.reason,
    detail: missed.detail,
    runs: missed.runs,
    heldSeconds: missed.heldSeconds,
  });
}

/** Sorts the keys for deterministic output. */
function inOrder<T>(record: Readonly<Partial<Record<string, T>>>): Readonly<Record<string, T>> {
  const entries = Object.entries(record).filter((entry): entry is [string, T] => entry[1] !== undefined);
  return Object.fromEntries(entries.sort(([a], [b]) => compareText(a, b)));
}

type Counted = Pick<SimulationTotals, 'fates' | 'held' | 'heldBy' | 'runs' | 'replaced'>;

function countsDocument({ fates, held, heldBy, runs, replaced }: Counted, pending: number) {
  /** Counts by outcome. They sum to the number of due slots. */
  const slots: Readonly<Record<string, number>> = { ...inOrder(fates), ...(pending > 0 && { pending }) };
  return { slots, held: { ...held, reasons: inOrder(heldBy) }, runs, replaced } as const;
}

function queueDocument({ pool, runs, longestSeconds }: ScheduleSimulation['queued'][number]) {
  const { key, limit } = pool;
  const { kind, name } = key;
  return omitUndefined({ kind, namespace: key.namespace || undefined, name, limit, runs, longestSeconds });
}

function scheduleDocument(
  { type, key, zone, duration, account, idle, retention, queued, droppedByLimit }: ScheduleSimulation,
  remarks: SimulationRemarks,
) {
  const { pending, missed, starts, successes } = account;
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(type), key),
    timeZone: zone?.name ?? null,
    ...remarks,
    duration,
    ...countsDocument(account, pending === undefined ? 0 : 1),
    starts: momentsDocument(starts),
    successes: momentsDocument(successes),
    /** Runs that waited for the concurrency limit of a repository, or for `budgets.maxRunningBackups`. */
    queued: unlessEmpty(queued)?.map(queueDocument),
    /** The expired slots that would have fired without that limit. */
    droppedByLimit,
    retention: retention && {
      ...retention,
      deletedExisting: retention.deletedExisting.map(({ name }) => name),
    },
    missed: missed.map(missedDocument),
    pending: pending && missedDocument(pending),
    /** Why the schedule starts no runs. */
    why: idle?.detail ?? idle?.code,
  });
}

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
function toJobsDocument(orders: readonly OrderSummary[]) {
  const { orders: jobs, parts, waits, succeeded, failed, deleted, notOver, restarts } = orderTotals(orders);
  return omitUndefined({
    /** `deleted` counts the Jobs that were deleted before finishing. */
    totals: { jobs, succeeded, failed, deleted, notOver, pods: parts, restarts, backoffWaits: waits },
    list: orders.slice(0, MOST_ORDERS).map(jobDocument),
    /** Jobs that are counted and not listed. */
    leftOut: orders.length > MOST_ORDERS ? orders.length - MOST_ORDERS : undefined,
  });
}

interface SimulationDocumentOptions {
  readonly tickOffsetSeconds: number;
  readonly outcome: RunEnd;
  readonly remarksOf: (schedule: ScheduleSimulation) => SimulationRemarks;
}

export function toSimulationDocument(
  { from, until, schedules, orders }: Simulation,
  { tickOffsetSeconds, outcome, remarksOf }: SimulationDocumentOptions,
) {
  const totals = simulationTotals(schedules);
  const longest = totals.longestGap;
  const gap = longest?.account.starts.longestGap;
  return omitUndefined({
    formatVersion: 1,
    from: formatInstant(from),
    until: formatInstant(until),
    tickOffsetSeconds,
    outcome,
    totals: omitUndefined({
      schedules: totals.schedules,
      ...countsDocument(totals, totals.pending),
      longestGap: gap && {
        ...gapDocument(gap),
        object: toObjectDocument(apiVersionOf(longest.type), longest.key),
      },
    }),
    schedules: schedules.map((schedule) => scheduleDocument(schedule, remarksOf(schedule))),
    /** Jobs with `spec.managedBy: minutehand.dev/job`, where there are any. */
    jobs: orders.length > 0 ? toJobsDocument(orders) : undefined,
  });
}
