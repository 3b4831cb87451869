import { openAgenda } from '#analysis/simulation/agenda.ts';
import type { Course, GivenOrder, Line, Orders, PlayedOrders } from '#analysis/simulation/course.ts';
import type { OrderPlan } from '#core/kind/driver.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { compareText, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import { NOTHING_LIVE } from '#core/reconcile/orders.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { openDiary } from './diary.ts';
import type { SpanRoom } from './kept-spans.ts';
import { endParts, meetPart, openParts, type Parts, type PlayedOrder } from './parts.ts';
import { writeOrder } from './write-order.ts';

/** The maximum number of pod lifetimes stored across all orders. */
const MOST_SPANS = 5000;

/** Sorts pods by creation time, the order in which they receive the configured results. */
function sortByCreation(parts: readonly KubeObject[]): readonly KubeObject[] {
  const made = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp ?? ''} ${metadata.name}`;
  return [...parts].sort((a, b) => compareText(made(a), made(b)));
}

export function openOrders(sim: Omit<Course, 'orders'>, played: PlayedOrders): Orders {
  const { world, input, tickAt } = sim;
  const { driver, play, ends } = played;
  const agenda = openAgenda();
  const spanBudget: SpanRoom = { left: MOST_SPANS };
  const all: PlayedOrder[] = [];
  const open = new Map<string, PlayedOrder>();
  const parts: Parts = openParts(play, ends, tickAt);
  const found = Map.groupBy(played.parts, (part) => controllerOf(part)?.uid);

  function add({ object, type, over }: GivenOrder, line: Line | undefined, at: Instant): void {
    const key: ObjectKey = keyOf(object);
    const id = keyId(key);
    const schedule = line?.changes.key;
    const made = timeOf(readTimeValue(object.metadata.creationTimestamp));
    const subject = {
      type,
      key,
      seen: at,
      ...(made === undefined ? {} : { made }),
      ...(schedule === undefined ? {} : { schedule }),
    };
    const owner = controllerOf(object)?.name;
    const order: PlayedOrder = {
      id,
      type,
      uid: object.metadata.uid,
      names: [key.name, ...(owner === undefined ? [] : [owner])],
      seconds: line?.duration?.seconds ?? ends.seconds,
      line,
      diary: openDiary(subject, spanBudget),
      status: object.status,
      parts: new Map(),
      begun: new Map(),
    };
    if (over !== undefined) order.diary.decided(at, over);
    open.get(id)?.diary.gone(at);
    all.push(order);
    open.set(id, order);
    for (const part of sortByCreation(found.get(order.uid) ?? [])) meetPart(parts, order, part, at);
    agenda.wake(id, tickAt(at));
  }

  /** Returns the current object, or undefined if it was deleted or replaced. */
  function currentObject({ id, type, uid }: PlayedOrder): KubeObject | undefined {
    const object = world.run(typeId(type), id);
    return object?.metadata.uid === uid ? object : undefined;
  }

  function leave(order: PlayedOrder, at: Instant): void {
    order.diary.gone(at);
    order.parts.clear();
    if (open.get(order.id) === order) open.delete(order.id);
  }

  function planOrders(due: readonly PlayedOrder[], now: Instant): readonly OrderPlan[] {
    const byType = Map.groupBy(due, ({ type }) => typeId(type));
    const observed: Observed = new Map(
      [...byType].map(([type, orders]) => {
        const objects = orders.flatMap((order) => currentObject(order) ?? []).map((object) => ({ object }));
        return [type, { state: 'read', objects }];
      }),
    );
    const objects = due.flatMap((order) => [...order.parts.values()]);
    const live = { ...NOTHING_LIVE, labelled: () => ({ state: 'read', objects }) as const };
    const referents = referentsOf(observed);
    return driver.works({ observed, referents, settings: input.settings, now, live });
  }

  /** Schedules the order's next evaluation. */
  function lookAhead(order: PlayedOrder, { state, turns = [] }: OrderPlan, tick: Instant): void {
    // Keep the order itself, because its schedule may delete it later.
    if (state === 'finished' && turns.length === 0) order.parts.clear();
    const soonest = instant(tick + 1);
    for (const { at } of turns) agenda.wake(order.id, tickAt(at > tick ? at : soonest));
  }

  function settle(order: PlayedOrder, work: OrderPlan, tick: Instant): void {
    const { steps, state } = work;
    order.diary.decided(tick, work);
    if (state === 'succeeded' || state === 'failed') order.line?.ledger.ended(tick, state === 'succeeded');
    const next = tickAt(instant(tick + 1));
    switch (writeOrder({ sim, parts, order, next }, steps, tick)) {
      case 'deleted':
        leave(order, tick);
        break;
      case 'written':
        agenda.wake(order.id, next);
        break;
      case 'nothing':
        lookAhead(order, work, tick);
        break;
    }
  }

  return {
    plays: play.isPlayed,
    add,
    wake: (id, tick) => {
      if (open.has(id)) agenda.wake(id, tick);
    },
    endParts: (tick) => {
      for (const order of endParts(parts, tick)) agenda.wake(order.id, tick);
    },
    decide(tick) {
      const due: PlayedOrder[] = [];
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
    close: (until) => all.map(({ diary, status }) => ({ ...diary.close(until), status })),
  };
}
