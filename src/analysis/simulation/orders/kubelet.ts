import type { SimulatedSchedule } from '#analysis/simulation/state.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { PartPlay, SimulatedPodExit } from '#core/run/pod-simulator.ts';
import { formatInstant, type Instant, instant, later } from '#core/time/instant.ts';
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
  readonly name: string;
  readonly uid: string | undefined;
  readonly at: Instant;
  /** `stop`: the pod is being deleted. `restart`: its failed container restarts. */
  readonly end: SimulatedPodExit | 'stop' | 'restart';
}

export interface Kubelet {
  readonly play: PartPlay;
  readonly ends: PodResultRules;
  readonly tickAt: (at: Instant) => Instant;
  /** Keyed by the first tick that sees them. */
  readonly endings: Map<Instant, Ending[]>;
  born: number;
}

export function newSimulatedKubelet(
  play: PartPlay,
  ends: PodResultRules,
  tickAt: Kubelet['tickAt'],
): Kubelet {
  return { play, ends, tickAt, endings: new Map(), born: 0 };
}

function schedule({ endings, tickAt }: Kubelet, ending: Ending): void {
  const tick = tickAt(ending.at);
  const known = endings.get(tick);
  if (known === undefined) endings.set(tick, [ending]);
  // Insert after endings with the same time.
  else known.splice(known.findLastIndex(({ at }) => at <= ending.at) + 1, 0, ending);
}

/** Returns the result of the next attempt at this index. */
function nextEnd({ ends }: Kubelet, order: SimulatedOrder, place: number | undefined): ConfiguredPodResult {
  const before = order.begun.get(place) ?? 0;
  order.begun.set(place, before + 1);
  return resultOfPod(ends, { names: order.names, place, before }, order.seconds);
}

function end(
  parts: Kubelet,
  order: SimulatedOrder,
  part: KubeObject,
  at: Instant,
  given: SimulatedPodExit,
): void {
  const { name, uid } = part.metadata;
  schedule(parts, { order, name, uid, at, end: given });
}

/** Starts a new pod immediately and schedules its end. */
export function startPod(parts: Kubelet, order: SimulatedOrder, object: KubeObject, at: Instant): void {
  const { play } = parts;
  parts.born += 1;
  const metadata = {
    ...object.metadata,
    uid: `simulated-part-${parts.born}`,
    resourceVersion: '1',
    creationTimestamp: formatInstant(at),
  };
  const part = play.begun({ ...object, metadata }, at);
  order.parts.set(metadata.name, part);
  const state = play.read(part);
  order.recorder.began(metadata.name, state, at);
  const given = nextEnd(parts, order, state.place);
  end(parts, order, part, instant(at + Math.max(1, given.seconds)), given.end);
}

/** Adds a pod that exists at the start. If it is overdue, its duration starts again. */
export function addExistingPod(parts: Kubelet, order: SimulatedOrder, part: KubeObject, from: Instant): void {
  const { play } = parts;
  const { name } = part.metadata;
  const state = play.read(part);
  const { createdAt = from, endedAt = from, restartsAt } = state;
  order.parts.set(name, part);
  order.recorder.began(name, state, createdAt);
  const isStopping = part.metadata.deletionTimestamp !== undefined;
  if (state.phase === 'running' && restartsAt !== undefined && !isStopping) {
    restartLater(parts, order, part, later(restartsAt, from));
    return;
  }
  const given = nextEnd(parts, order, state.place);
  if (state.phase !== 'running') order.recorder.ended(name, state, endedAt);
  else if (isStopping) stopLater(parts, order, part, from);
  else {
    const seconds = Math.max(1, given.seconds);
    const since = state.restarts === 0 ? createdAt : (state.runsSince ?? createdAt);
    const at = instant(since + seconds);
    end(parts, order, part, at <= from ? instant(from + seconds) : at, given.end);
  }
}

/** Schedules a terminating pod to stop one second later. */
function stopLater(parts: Kubelet, order: SimulatedOrder, part: KubeObject, at: Instant): void {
  const { name, uid } = part.metadata;
  order.recorder.stopped(name, at);
  schedule(parts, { order, name, uid, at: instant(at + 1), end: 'stop' });
}

/** Schedules a container restart. It counts towards the backoff limit only when it happens. */
function restartLater(parts: Kubelet, order: SimulatedOrder, part: KubeObject, at: Instant): void {
  const { name, uid } = part.metadata;
  schedule(parts, { order, name, uid, at, end: 'restart' });
}

function restartPod(parts: Kubelet, order: SimulatedOrder, part: KubeObject, at: Instant): void {
  const { play } = parts;
  const again = play.restarted(part, at);
  order.recorder.restarted(part.metadata.name);
  order.parts.set(part.metadata.name, again);
  const { seconds, end: next } = nextEnd(parts, order, play.read(part).place);
  end(parts, order, again, instant(at + Math.max(1, seconds)), next);
}

/** Stores the pod, or drops it if it is deleted and finished. */
function storePod({ play }: Kubelet, order: SimulatedOrder, part: KubeObject): void {
  const { name, deletionTimestamp, finalizers = [] } = part.metadata;
  const isOver = play.read(part).phase !== 'running';
  const isGone = isOver && deletionTimestamp !== undefined && finalizers.length === 0;
  if (isGone || play.isSpent(part)) order.parts.delete(name);
  else order.parts.set(name, part);
}

function finishPod(parts: Kubelet, { order, name, at, end: given }: Ending, part: KubeObject): void {
  const { play } = parts;
  const isDeleted = part.metadata.deletionTimestamp !== undefined;
  if (given === 'stop' || isDeleted) {
    storePod(parts, order, play.stopped(part, at));
    return;
  }
  if (given === 'restart') {
    restartPod(parts, order, part, at);
    return;
  }
  const waiting = play.failed(part, at, given);
  if (waiting !== undefined) {
    order.parts.set(name, waiting);
    restartLater(parts, order, waiting, play.read(waiting).restartsAt ?? at);
    return;
  }
  const over = play.ended(part, at, given);
  order.recorder.ended(name, play.read(over), at);
  storePod(parts, order, over);
}

/** Takes one ending at a time, because a restarted container can add another before the same tick. */
function nextEnding({ endings }: Kubelet, tick: Instant): Ending | undefined {
  const due = endings.get(tick) ?? [];
  if (due.length === 0) endings.delete(tick);
  return due.shift();
}

/** Finishes the pods that end by this tick, and returns the affected orders. */
export function finishDuePods(parts: Kubelet, tick: Instant): ReadonlySet<SimulatedOrder> {
  const touched = new Set<SimulatedOrder>();
  for (let ending = nextEnding(parts, tick); ending !== undefined; ending = nextEnding(parts, tick)) {
    const part = ending.order.parts.get(ending.name);
    if (part === undefined || part.metadata.uid !== ending.uid) continue;
    if (parts.play.read(part).phase !== 'running') continue;
    finishPod(parts, ending, part);
    touched.add(ending.order);
  }
  return touched;
}

/** Deletes a pod immediately, unless its finalizer shows that it still has to be counted. */
export function deletePod(parts: Kubelet, order: SimulatedOrder, name: string, at: Instant): void {
  const part = order.parts.get(name);
  if (part === undefined) return;
  const { finalizers = [], deletionTimestamp } = part.metadata;
  if (finalizers.length === 0) {
    order.recorder.stopped(name, at);
    order.parts.delete(name);
  } else if (deletionTimestamp === undefined) {
    const stopping = parts.play.stopping(part, at);
    storePod(parts, order, stopping);
    stopLater(parts, order, stopping, at);
  }
}

export function removePodFinalizers(
  parts: Kubelet,
  order: SimulatedOrder,
  name: string,
  freed: readonly string[],
): void {
  const part = order.parts.get(name);
  if (part === undefined) return;
  const finalizers = (part.metadata.finalizers ?? []).filter((one) => !freed.includes(one));
  storePod(parts, order, { ...part, metadata: { ...part.metadata, finalizers } });
}
