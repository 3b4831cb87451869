import type { StartInterval } from '#store/cluster/lease/lease-lock.ts';
import type { ClusterOptions, ClusterStore } from '#store/cluster/open-cluster-store.ts';
import type { LeaseFixture } from '#test/store/watermark-contract.ts';

export const TEST_LEASE = { namespace: 'harbor', name: 'tick' } as const;

/** An arbitrary time: the tests never read the server's clock. */
const START_MS = Date.parse('2026-06-10T03:00:00.250Z');

/** A manual clock whose timers fire as it advances. */
function manualClock() {
  const acts = new Set<{ readonly act: () => void; readonly everyMs: number; due: number }>();
  let now = START_MS;
  const repeat: StartInterval = (act, everyMs) => {
    const one = { act, everyMs, due: now + everyMs };
    acts.add(one);
    return () => acts.delete(one);
  };
  return {
    repeat,
    clock: () => now,
    stopAll: () => acts.clear(),
    /** @param settle waits for the requests that a timer started */
    pass: async (seconds: number, settle: () => Promise<void>) => {
      const end = now + seconds * 1000;
      while (now < end) {
        now = Math.min(end, ...[...acts].map(({ due }) => due));
        for (const one of acts) {
          if (one.due > now) continue;
          one.due += one.everyMs;
          one.act();
        }
        await settle();
      }
    },
  };
}

/** Simulates several processes that share one API server, each with its own store. */
export function clusterLeaseFixture(
  openStore: (options: Pick<ClusterOptions, 'clock' | 'repeat'>) => ClusterStore,
  settle: () => Promise<void>,
  record: (text: string) => Promise<void>,
): LeaseFixture {
  const hand = manualClock();
  const stores: ClusterStore[] = [];
  return {
    open: (holder) => {
      const store = openStore({ clock: hand.clock, repeat: hand.repeat });
      stores.push(store);
      return store.openLease({ ...TEST_LEASE, holder });
    },
    pass: (seconds) => hand.pass(seconds, settle),
    killAll: hand.stopAll,
    record,
    end: async () => {
      hand.stopAll();
      for (const store of stores) await store.close();
    },
  };
}
