import { createdAt } from '#core/decide/stuck-run.ts';
import type { OrderPlan, OrderStep } from '#core/kind/driver.ts';
import type { OrderApply, OrderDelete } from '#core/model/change.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { compareText, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { controllerOf } from '#core/object/owner.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import type { Instant } from '#core/time/instant.ts';
import { annotated } from '#explain/simulation/cluster.ts';
import {
  type OrderSimulator,
  type OrderToSimulate,
  type SimState,
  type SimulatedOrders,
  type SimulatedSchedule,
  wakeWatchers,
} from '#explain/simulation/state.ts';
import { newWakeQueue } from '#explain/simulation/wake-queue.ts';
import type { PodSpanBudget } from './kept-spans.ts';
import { newSimulatedKubelet, type SimulatedOrder } from './kubelet.ts';
import { newOrderRecorder } from './order-recorder.ts';

/** The maximum number of pod lifetimes stored across all orders. */
const MOST_SPANS = 5000;

/** Sorts pods by creation time, the order in which they receive the configured results. */
function sortByCreation(parts: readonly KubeObject[]): readonly KubeObject[] {
  const made = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp ?? ''} ${metadata.name}`;
  return [...parts].sort((a, b) => compareText(made(a), made(b)));
}

export function newOrderSimulator(sim: Omit<SimState, 'orders'>, played: SimulatedOrders): OrderSimulator {
  const { cluster, input, tickAt, tickAfter } = sim;
  const { driver, play, ends } = played;
  const agenda = newWakeQueue();
  const spanBudget: PodSpanBudget = { left: MOST_SPANS };
  const all: SimulatedOrder[] = [];
  const open = new Map<string, SimulatedOrder>();
  const kubelet = newSimulatedKubelet(play, ends, tickAt);
  const found = Map.groupBy(played.parts, (part) => controllerOf(part)?.uid);

  function add(
    { object, type, over }: OrderToSimulate,
    line: SimulatedSchedule | undefined,
    at: Instant,
  ): void {
    const key = keyOf(object);
    const id = keyId(key);
    const schedule = line?.changes.key;
    const made = createdAt(object);
    const subject = omitUndefined({ type, key, seen: at, made, schedule });
    const owner = controllerOf(object)?.name;
    const order: SimulatedOrder = {
      id,
      type,
      uid: object.metadata.uid,
      names: [key.name, ...(owner === undefined ? [] : [owner])],
      seconds: line?.duration?.seconds ?? ends.seconds,
      line,
      recorder: newOrderRecorder(subject, spanBudget),
      status: object.status,
      parts: new Map(),
      begun: new Map(),
    };
    if (over !== undefined) order.recorder.decided(at, over);
    open.get(id)?.recorder.gone(at);
    all.push(order);
    open.set(id, order);
    for (const part of sortByCreation(found.get(order.uid) ?? [])) kubelet.addExisting(order, part, at);
    agenda.wake(id, tickAt(at));
  }

  /** Returns the current object, or undefined if it was deleted or replaced. */
  function currentObject({ id, type, uid }: SimulatedOrder): KubeObject | undefined {
    const object = cluster.run(typeId(type), id);
    return object?.metadata.uid === uid ? object : undefined;
  }

  function leave(order: SimulatedOrder, at: Instant): void {
    order.recorder.gone(at);
    order.parts.clear();
    if (open.get(order.id) === order) open.delete(order.id);
  }

  function planOrders(due: readonly SimulatedOrder[], now: Instant): readonly OrderPlan[] {
    const byType = Map.groupBy(due, ({ type }) => typeId(type));
    const observed: Observed = new Map(
      [...byType].map(([type, orders]) => {
        const objects = orders.flatMap((order) => currentObject(order) ?? []).map((object) => ({ object }));
        return [type, { state: 'read', objects }];
      }),
    );
    const objects = due.flatMap((order) => [...order.parts.values()]);
    const live = { ...NO_LIVE_READS, labelled: () => ({ state: 'read', objects }) as const };
    const referents = referentsOf(observed);
    return driver.works({ observed, referents, settings: input.settings, now, live });
  }

  /** Schedules the order's next evaluation. */
  function lookAhead(order: SimulatedOrder, { state, turns = [] }: OrderPlan, tick: Instant): void {
    // Keep the order itself, because its schedule may delete it later.
    if (state === 'finished' && turns.length === 0) order.parts.clear();
    for (const { at } of turns) agenda.wake(order.id, at > tick ? tickAt(at) : tickAfter(tick));
  }

  /** Applies a step, assuming that its write succeeds. Managed Jobs use no other steps than these. */
  function write(order: SimulatedOrder, step: OrderStep, tick: Instant): void {
    if (step.verb === 'add') kubelet.start(order, step.change.object, tick);
    if (step.verb === 'remove') kubelet.remove(order, step.change.key.name, tick);
    if (step.verb === 'free' && step.change.verb === 'release') kubelet.release(order, step.change);
    if (step.verb === 'apply' || step.verb === 'delete') replaceOrder(order, step.change, tick);
  }

  function replaceOrder(order: SimulatedOrder, change: OrderApply | OrderDelete, tick: Instant): void {
    const before = currentObject(order);
    if (before === undefined) return;
    const after =
      change.verb === 'apply'
        ? { ...annotated(before, change.annotations), status: change.fields }
        : undefined;
    order.status = (after ?? before).status;
    wakeWatchers(sim, cluster.replace(typeId(order.type), before, after), tickAfter(tick));
  }

  function settle(order: SimulatedOrder, work: OrderPlan, tick: Instant): void {
    const { steps, state } = work;
    order.recorder.decided(tick, work);
    if (state === 'succeeded' || state === 'failed') order.line?.recorder.ended(tick, state === 'succeeded');
    for (const step of steps) write(order, step, tick);
    if (steps.some(({ verb }) => verb === 'delete')) leave(order, tick);
    else if (steps.length > 0) agenda.wake(order.id, tickAfter(tick));
    else lookAhead(order, work, tick);
  }

  return {
    simulates: play.isPlayed,
    add,
    wake: (id, tick) => {
      if (open.has(id)) agenda.wake(id, tick);
    },
    finishPods: (tick) => {
      for (const order of kubelet.finishDue(tick)) agenda.wake(order.id, tick);
    },
    decide(tick) {
      const due: SimulatedOrder[] = [];
      for (const id of agenda.take(tick)) {
        const order = open.get(id);
        if (order === undefined) continue;
        if (currentObject(order) === undefined) leave(order, tick);
        else due.push(order);
      }
      if (due.length === 0) return false;
      for (const work of planOrders(due, tick)) {
        const order = open.get(keyId(keyOf(work.source.object)));
        if (order !== undefined) settle(order, work, tick);
      }
      return true;
    },
    close: (until) => all.map(({ recorder, status }) => ({ ...recorder.close(until), status })),
  };
}
