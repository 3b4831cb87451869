import type { Instant } from '#core/time/instant.ts';

export function addToSetMap<Key, Item>(sets: Map<Key, Set<Item>>, key: Key, item: Item): void {
  sets.set(key, (sets.get(key) ?? new Set<Item>()).add(item));
}

export type WakeQueue = ReturnType<typeof newWakeQueue>;

/** Tracks the tick in which each schedule must next be evaluated. */
export function newWakeQueue() {
  const turns = new Map<string, Instant>();
  const byTick = new Map<Instant, Set<string>>();
  return {
    /** Schedules an evaluation, unless an earlier one is scheduled. */
    wake(id: string, tick: Instant): void {
      const known = turns.get(id);
      if ((known !== undefined && known <= tick) || !Number.isFinite(tick)) return;
      turns.set(id, tick);
      addToSetMap(byTick, tick, id);
    },
    /** Removes and returns the ids due in this tick, in a deterministic order. */
    take(tick: Instant): ReadonlySet<string> {
      const ids = [...(byTick.get(tick) ?? [])].filter((id) => turns.get(id) === tick).sort();
      byTick.delete(tick);
      for (const id of ids) turns.delete(id);
      return new Set(ids);
    },
  };
}
