import type { OrderPlan, OrderState } from '#core/kind/driver.ts';
import type { Json, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { SimulatedPodState } from '#core/run/pod-simulator.ts';
import type { Instant } from '#core/time/instant.ts';
import { newPodSpanStore, type OpenSpan, type PodSpan, type PodSpanBudget } from './kept-spans.ts';

export interface SimulatedPodCounts {
  /** Includes pods that existed at the start. */
  readonly started: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly stopped: number;
  readonly running: number;
}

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

export interface OrderRecorder {
  readonly began: (name: string, state: SimulatedPodState, at: Instant) => void;
  readonly ended: (name: string, state: SimulatedPodState, at: Instant) => void;
  readonly restarted: (name: string) => void;
  readonly stopped: (name: string, at: Instant) => void;
  readonly decided: (at: Instant, work: OrderPlan) => void;
  readonly gone: (at: Instant) => void;
  readonly close: (until: Instant) => Omit<OrderSummary, 'status'>;
}

type Ending = Pick<OrderSummary, 'state' | 'outcome' | 'reason' | 'detail'>;

function endingOf({ state, outcome: recorded, reason, detail }: OrderPlan): Ending {
  const outcome = recorded ?? (state === 'succeeded' || state === 'failed' ? state : undefined);
  return {
    state,
    ...(outcome === undefined ? {} : { outcome }),
    ...(reason === undefined ? {} : { reason }),
    ...(detail === undefined ? {} : { detail }),
  };
}

/** Whether the outcome is decided but some pods are still stopping. */
function isStopping({ state, reason }: OrderPlan): boolean {
  return state === 'running' && reason !== undefined;
}

export function newOrderRecorder(
  subject: Pick<OrderSummary, 'type' | 'key' | 'schedule' | 'made' | 'seen'>,
  budget: PodSpanBudget,
): OrderRecorder {
  const counts = { started: 0, succeeded: 0, failed: 0, stopped: 0 };
  const spans = newPodSpanStore(budget);
  const places = new Set<number>();
  const open = new Map<string, OpenSpan>();
  const waits = { count: 0, seconds: 0 };
  let restarts = 0;
  let waitsSince: Instant | undefined;
  let latestState: Ending = { state: 'pending' };
  let decidedAt: Instant | undefined;
  let endedAt: Instant | undefined;
  let deletedAt: Instant | undefined;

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
    deletedAt ??= at;
    if (latestState.outcome === undefined) latestState = { state: 'deleted' };
  }

  return {
    began(name, state, at) {
      const { place } = state;
      const span: OpenSpan = {
        name,
        from: at,
        end: 'running',
        restarts: 0,
        ...(place === undefined ? {} : { place }),
      };
      counts.started += 1;
      open.set(name, span);
      if (place !== undefined) places.add(place);
      spans.add(span);
    },
    ended,
    restarted(name) {
      restarts += 1;
      const span = open.get(name);
      if (span !== undefined) span.restarts += 1;
    },
    stopped: (name, at) => {
      end(name, 'stopped', at);
    },
    decided(at, work) {
      wait(at, work.turns?.some(({ reason }) => reason === 'backoff') === true);
      if (latestState.outcome !== undefined) return;
      latestState = endingOf(work);
      // An order that was finished at the start has no decision time.
      if (work.state === 'finished') return;
      if (latestState.outcome !== undefined) endedAt = at;
      if (endedAt !== undefined || isStopping(work)) decidedAt ??= at;
    },
    gone,
    close(until) {
      wait(until, false);
      return {
        ...subject,
        parts: { ...counts, running: open.size },
        ...(places.size === 0 ? {} : { places: places.size }),
        restarts,
        waits,
        ...latestState,
        ...(decidedAt === undefined ? {} : { decidedAt }),
        ...(endedAt === undefined ? {} : { endedAt }),
        ...(deletedAt === undefined ? {} : { deletedAt }),
        spans: spans.all(),
      };
    },
  };
}
