import { type Instant, instant } from '#core/time/instant.ts';

const MINUTE = 60;

/** Tick times: once a minute, at a fixed second. */
export interface TickTimes {
  /** The first tick at or after an instant. */
  readonly tickAt: (at: Instant) => Instant;
  readonly after: (tick: Instant) => Instant;
}

export function everyMinuteTicks(offsetSeconds: number): TickTimes {
  return {
    tickAt: (at) => instant(Math.ceil((at - offsetSeconds) / MINUTE) * MINUTE + offsetSeconds),
    after: (tick) => instant(tick + MINUTE),
  };
}

/** Tracks the tick in which each schedule must next be evaluated. */
export interface WakeQueue {
  /** Schedules an evaluation, unless an earlier one is scheduled. */
  readonly wake: (id: string, tick: Instant) => void;
  /** Removes and returns the ids due in this tick, in a deterministic order. */
  readonly take: (tick: Instant) => ReadonlySet<string>;
}

export function newWakeQueue(): WakeQueue {
  const turns = new Map<string, Instant>();
  const byTick = new Map<Instant, Set<string>>();
  return {
    wake(id, tick) {
      const known = turns.get(id);
      if ((known !== undefined && known <= tick) || !Number.isFinite(tick)) return;
      turns.set(id, tick);
      const ids = byTick.get(tick);
      if (ids === undefined) byTick.set(tick, new Set([id]));
      else ids.add(id);
    },
    take(tick) {
      const ids = [...(byTick.get(tick) ?? [])].filter((id) => turns.get(id) === tick).sort();
      byTick.delete(tick);
      for (const id of ids) turns.delete(id);
      return new Set(ids);
    },
  };
}
