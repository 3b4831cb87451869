import type * as fc from 'fast-check';
import type { ReadMode } from '#app/tick/read-mode.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Store } from '#store/port.ts';
import { runTick, type Tick } from './tick.ts';

/** Wraps a store so that each call waits for the fast-check scheduler. */
function scheduled(store: Store, scheduler: fc.Scheduler): Store {
  return new Proxy(store, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function') return member;
      return async (...given: readonly unknown[]) => {
        await scheduler.schedule(Promise.resolve(), String(name));
        return Reflect.apply(member, target, given);
      };
    },
  });
}

/** Runs all shards of one tick concurrently, interleaved by the scheduler. */
export async function runShards(
  store: Store,
  tick: {
    readonly now: Instant;
    readonly count: number;
    readonly settings: Settings;
    readonly reading: ReadMode;
  },
  scheduler: fc.Scheduler,
): Promise<readonly Tick[]> {
  const { now, count, settings, reading } = tick;
  const shards = Array.from({ length: count }, (_, index) =>
    runTick(scheduled(store, scheduler), now, settings, reading, { index, count }),
  );
  const ticks = Promise.all(shards);
  await scheduler.waitFor(ticks);
  return ticks;
}
