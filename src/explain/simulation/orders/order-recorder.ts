import type { OrderPlan, OrderState } from '#core/kind/driver.ts';
import type { Json, ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { SimulatedPodState } from '#core/run/pod-simulator.ts';
import type { Instant } from '#core/time/instant.ts';
import { newPodSpanStore, type OpenSpan, type PodSpan, type PodSpanBudget } from './kept-spans.ts';

/** `started` includes pods that existed at the start. */
type SimulatedPodCounts = Readonly<Record<'started' | PodSpan['end'], number>>;

/** The simulation results of one order and its pods. */
export interface OrderSummary {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly schedule?: ObjectKey;
  /** The creation time, if known. */
  readonly made?: Instant;
  /** The first tick that saw it. */
  readonly seen: Instant;
  readonly parts: SimulatedPodCounts;
  /** The number of indexes that started, if the order is indexed. */
  readonly places?: number;
  readonly restarts: number;
  /** Delays caused by failure back-off. */
  readonly waits: { readonly count: number; readonly seconds: number };
  readonly state: OrderState | 'deleted';
  readonly status: Json | undefined;
  readonly outcome?: 'succeeded' | 'failed';
  readonly reason?: string;
  readonly detail?: string;
  /** The tick in which the outcome was decided. Pods can end later. */
  readonly decidedAt?: Instant;
  readonly endedAt?: Instant;
  /** Set if it was deleted, by TTL, by a history limit or before finishing. */
  readonly deletedAt?: Instant;
  /** The lifetimes of the first pods, or of all pods of the lowest indexes. The rest are only counted. */
  readonly spans: readonly PodSpan[];
}

export type OrderRecorder = ReturnType<typeof newOrderRecorder>;

type Ending = Pick<OrderSummary, 'state' | 'outcome' | 'reason' | 'detail'>;

function endingOf({ state, outcome: recorded, reason, detail }: OrderPlan): Ending {
  const outcome = recorded ?? (state === 'succeeded' || state === 'failed' ? state : undefined);
  return omitUndefined({ state, outcome, reason, detail });
}

/** Whether the outcome is decided but some pods are still stopping. */
function isStopping({ state, reason }: OrderPlan): boolean {
  return state === 'running' && reason !== undefined;
}

export function newOrderRecorder(
  subject: Pick<OrderSummary, 'type' | 'key' | 'schedule' | 'made' | 'seen'>,
  budget: PodSpanBudget,
) {
  const counts = { started: 0, succeeded: 0, failed: 0, stopped: 0 };
  const spans = newPodSpanStore(budget);
  const places = new Set<number>();
  const open = new Map<string, OpenSpan>();
  const waits = { count: 0, seconds: 0 };
  let restarts = 0;
  let waitsSince: Instant | undefined;
  let latestState: Ending = { state: 'pending' };
  const times: { decidedAt?: Instant; endedAt?: Instant; deletedAt?: Instant } = {};

  function end(name: string, how: 'succeeded' | 'failed' | 'stopped', at: Instant): OpenSpan | undefined {
    const span = open.get(name);
    // A stopped pod also ends later, but counts only once.
    if (span === undefined) return undefined;
    open.delete(name);
    counts[how] += 1;
    span.end = how;
    span.until = at;
    return span;
  }

  function wait(at: Instant, isWaiting: boolean): void {
    if (isWaiting && waitsSince === undefined) {
      waitsSince = at;
      waits.count += 1;
    }
    if (isWaiting || waitsSince === undefined) return;
    waits.seconds += at - waitsSince;
    waitsSince = undefined;
  }

  function ended(name: string, { phase, exitCode, disrupted }: SimulatedPodState, at: Instant): void {
    if (phase === 'running') return;
    const span = end(name, phase, at);
    if (span === undefined) return;
    if (exitCode !== undefined) span.exitCode = exitCode;
    if (disrupted === true) span.disrupted = true;
  }

  function gone(at: Instant): void {
    for (const name of [...open.keys()]) end(name, 'stopped', at);
    wait(at, false);
    times.deletedAt ??= at;
    if (latestState.outcome === undefined) latestState = { state: 'deleted' };
  }

  return {
    began(name: string, { place }: SimulatedPodState, at: Instant): void {
      const span: OpenSpan = omitUndefined({ name, from: at, end: 'running', restarts: 0, place });
      counts.started += 1;
      open.set(name, span);
      if (place !== undefined) places.add(place);
      spans.add(span);
    },
    ended,
    restarted(name: string): void {
      restarts += 1;
      const span = open.get(name);
      if (span !== undefined) span.restarts += 1;
    },
    stopped: (name: string, at: Instant) => end(name, 'stopped', at),
    decided(at: Instant, work: OrderPlan): void {
      wait(at, work.turns?.some(({ reason }) => reason === 'backoff') === true);
      if (latestState.outcome !== undefined) return;
      latestState = endingOf(work);
      // An order that was finished at the start has no decision time.
      if (work.state === 'finished') return;
      if (latestState.outcome !== undefined) times.endedAt = at;
      if (times.endedAt !== undefined || isStopping(work)) times.decidedAt ??= at;
    },
    gone,
    close(until: Instant): Omit<OrderSummary, 'status'> {
      wait(until, false);
      const parts = { ...counts, running: open.size };
      const totals = omitUndefined({ parts, places: places.size || undefined, restarts, waits });
      return { ...subject, ...totals, ...latestState, ...times, spans: spans.all() };
    },
  };
}

export function orderTotals(orders: readonly OrderSummary[]) {
  const parts = { started: 0, succeeded: 0, failed: 0, stopped: 0, running: 0 };
  const waits = { count: 0, seconds: 0 };
  /** `deleted` counts the orders that were deleted before finishing. */
  const ends = { succeeded: 0, failed: 0, deleted: 0, notOver: 0 };
  let restarts = 0;
  for (const one of orders) {
    for (const how of Object.keys(parts) as (keyof SimulatedPodCounts)[]) parts[how] += one.parts[how];
    waits.count += one.waits.count;
    waits.seconds += one.waits.seconds;
    restarts += one.restarts;
    ends[one.outcome ?? (one.state === 'deleted' ? 'deleted' : 'notOver')] += 1;
  }
  return { orders: orders.length, ...ends, parts, restarts, waits };
}
