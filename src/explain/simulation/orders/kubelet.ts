import type { OrderRelease } from '#core/model/change.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { PartPlay, SimulatedPodExit } from '#core/run/pod-simulator.ts';
import { formatInstant, type Instant, instant, later } from '#core/time/instant.ts';
import type { SimulatedSchedule } from '#explain/simulation/state.ts';
import type { OrderRecorder } from './order-recorder.ts';
import { type ConfiguredPodResult, type PodResultRules, resultOfPod } from './pod-results.ts';

/** A simulated order and its pods. */
export interface SimulatedOrder {
  readonly id: string;
  readonly type: ResourceType;
  readonly uid: string | undefined;
  /** The names that rules can match: the order's and its schedule's. */
  readonly names: readonly string[];
  /** The default duration of a pod. */
  readonly seconds: number;
  readonly line: SimulatedSchedule | undefined;
  readonly recorder: OrderRecorder;
  status: Json | undefined;
  /** By name. */
  readonly parts: Map<string, KubeObject>;
  /** The number of started pods per index. */
  readonly begun: Map<number | undefined, number>;
}

interface Ending {
  readonly order: SimulatedOrder;
  readonly pod: KubeObject;
  readonly at: Instant;
  /** `stop`: the pod is being deleted. `restart`: its failed container restarts. */
  readonly end: SimulatedPodExit | 'stop' | 'restart';
}

/** Starts and ends the pods of simulated orders. */
export function newSimulatedKubelet(play: PartPlay, ends: PodResultRules, tickAt: (at: Instant) => Instant) {
  /** Keyed by the first tick that sees them. */
  const endings = new Map<Instant, Ending[]>();
  let born = 0;

  function schedule(order: SimulatedOrder, pod: KubeObject, at: Instant, end: Ending['end']): void {
    const known = endings.get(tickAt(at)) ?? [];
    // Insert after endings with the same time.
    known.splice(known.findLastIndex((other) => other.at <= at) + 1, 0, { order, pod, at, end });
    endings.set(tickAt(at), known);
  }

  /** Returns the result of the next attempt at the pod's index. */
  function nextResult(order: SimulatedOrder, pod: KubeObject): ConfiguredPodResult {
    const { place } = play.read(pod);
    const before = order.begun.get(place) ?? 0;
    order.begun.set(place, before + 1);
    const { seconds, end } = resultOfPod(ends, { names: order.names, place, before }, order.seconds);
    return { seconds: Math.max(1, seconds), end };
  }

  /** Stores a pod whose container has just started, and schedules its end. */
  function run(order: SimulatedOrder, pod: KubeObject, at: Instant): void {
    order.parts.set(pod.metadata.name, pod);
    const { seconds, end } = nextResult(order, pod);
    schedule(order, pod, instant(at + seconds), end);
  }

  /** Schedules a terminating pod to stop one second later. */
  function stopLater(order: SimulatedOrder, pod: KubeObject, at: Instant): void {
    order.recorder.stopped(pod.metadata.name, at);
    schedule(order, pod, instant(at + 1), 'stop');
  }

  /** Stores the pod, or drops it if it is deleted and finished. */
  function store(order: SimulatedOrder, pod: KubeObject): void {
    const { name, deletionTimestamp, finalizers = [] } = pod.metadata;
    const isOver = play.read(pod).phase !== 'running';
    const isGone = isOver && deletionTimestamp !== undefined && finalizers.length === 0;
    if (isGone || play.isSpent(pod)) order.parts.delete(name);
    else order.parts.set(name, pod);
  }

  function exit(order: SimulatedOrder, pod: KubeObject, at: Instant, end: SimulatedPodExit): void {
    const waiting = play.failed(pod, at, end);
    if (waiting === undefined) {
      const over = play.ended(pod, at, end);
      order.recorder.ended(pod.metadata.name, play.read(over), at);
      store(order, over);
    } else {
      order.parts.set(pod.metadata.name, waiting);
      // A restart counts towards the backoff limit only when it happens.
      schedule(order, waiting, play.read(waiting).restartsAt ?? at, 'restart');
    }
  }

  function finish({ order, at, end }: Ending, pod: KubeObject): void {
    if (end === 'stop' || pod.metadata.deletionTimestamp !== undefined) store(order, play.stopped(pod, at));
    else if (end === 'restart') {
      order.recorder.restarted(pod.metadata.name);
      run(order, play.restarted(pod, at), at);
    } else exit(order, pod, at, end);
  }

  return {
    /** Starts a new pod immediately. */
    start(order: SimulatedOrder, object: KubeObject, at: Instant): void {
      born += 1;
      const assigned = {
        uid: `simulated-part-${born}`,
        resourceVersion: '1',
        creationTimestamp: formatInstant(at),
      };
      const pod = play.begun({ ...object, metadata: { ...object.metadata, ...assigned } }, at);
      order.recorder.began(object.metadata.name, play.read(pod), at);
      run(order, pod, at);
    },

    /** Adds a pod that exists at the start. If it is overdue, its duration starts again. */
    addExisting(order: SimulatedOrder, pod: KubeObject, from: Instant): void {
      const { name } = pod.metadata;
      const state = play.read(pod);
      const { createdAt = from, endedAt = from, restartsAt } = state;
      order.parts.set(name, pod);
      order.recorder.began(name, state, createdAt);
      const isStopping = pod.metadata.deletionTimestamp !== undefined;
      if (state.phase === 'running' && restartsAt !== undefined && !isStopping) {
        schedule(order, pod, later(restartsAt, from), 'restart');
        return;
      }
      const { seconds, end } = nextResult(order, pod);
      if (state.phase !== 'running') order.recorder.ended(name, state, endedAt);
      else if (isStopping) stopLater(order, pod, from);
      else {
        const since = state.restarts === 0 ? createdAt : (state.runsSince ?? createdAt);
        schedule(order, pod, instant((since + seconds <= from ? from : since) + seconds), end);
      }
    },

    /** Finishes the pods that end by this tick, and returns the affected orders. */
    finishDue(tick: Instant): ReadonlySet<SimulatedOrder> {
      const touched = new Set<SimulatedOrder>();
      const due = endings.get(tick) ?? [];
      // Take one ending at a time, because a restarted container can add another before the same tick.
      for (let ending = due.shift(); ending !== undefined; ending = due.shift()) {
        const { name, uid } = ending.pod.metadata;
        const pod = ending.order.parts.get(name);
        if (pod === undefined || pod.metadata.uid !== uid || play.read(pod).phase !== 'running') continue;
        finish(ending, pod);
        touched.add(ending.order);
      }
      endings.delete(tick);
      return touched;
    },

    /** Deletes a pod immediately, unless its finalizer shows that it still has to be counted. */
    remove(order: SimulatedOrder, name: string, at: Instant): void {
      const pod = order.parts.get(name);
      if (pod === undefined) return;
      const { finalizers = [], deletionTimestamp } = pod.metadata;
      if (finalizers.length === 0) {
        order.recorder.stopped(name, at);
        order.parts.delete(name);
      } else if (deletionTimestamp === undefined) {
        const stopping = play.stopping(pod, at);
        store(order, stopping);
        stopLater(order, stopping, at);
      }
    },

    release(order: SimulatedOrder, change: OrderRelease): void {
      const pod = order.parts.get(change.key.name);
      if (pod === undefined) return;
      const finalizers = (pod.metadata.finalizers ?? []).filter((one) => !change.finalizers.includes(one));
      store(order, { ...pod, metadata: { ...pod.metadata, finalizers } });
    },
  };
}
