import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { hasChanges } from '#core/change/change-set.ts';
import type { Observed } from '#core/model/observed.ts';
import type { Store } from '#store/port.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { type FaultProxy, type FaultRule, faultProxy } from '#test/support/fault-proxy.ts';
import { decide } from '#test/system/scenarios/support/run-scenario.ts';
import type { TickPlan } from '#test/system/scenarios/support/scenario.ts';
import {
  applyConcurrentEdits,
  readAll,
  TYPES,
  withRejectedWrites,
} from '#test/system/scenarios/support/scenario-store.ts';
import type { ScenarioTick } from './scene.ts';

/** A fake API server behind a fault proxy, reused for every scene. */
export interface ProxiedServer {
  readonly server: FakeApiServer;
  readonly proxy: FaultProxy;
  readonly close: () => Promise<void>;
}

export async function startProxiedServer(): Promise<ProxiedServer> {
  const server = await fakeApiServer({ kinds: TYPES });
  const proxy = await faultProxy({ upstream: server.url });
  return {
    server,
    proxy,
    close: async () => {
      await proxy.close();
      await server.close();
    },
  };
}

export function loadScenarioTick({ server }: ProxiedServer, { tick, objects }: ScenarioTick): void {
  server.configure({
    now: tick.now,
    isForbidden: ({ verb, resource }) => verb === 'list' && typeof tick.unreadable[resource] === 'string',
  });
  server.reset(objects);
}

/** Most lists of a scene are empty, and asking the server for them would take most of a cell's time. */
async function readUsedTypes(store: Store, server: FakeApiServer, tick: TickPlan): Promise<Observed> {
  const kinds = new Set(server.objects().map(({ kind }) => kind));
  const list: Store['list'] = async (type) =>
    kinds.has(type.kind) || tick.unreadable[type.plural] ? store.list(type) : { state: 'read', objects: [] };
  return (await readAll({ ...store, list })).observed;
}

export interface FaultOptions {
  readonly rules: readonly FaultRule[];
  /** The request timeout, in real milliseconds. */
  readonly timeoutMs?: number;
  /** The retry budget, in simulated milliseconds. */
  readonly retryBudgetMs?: number;
}

/** Runs the scene's tick through the proxy with the given faults. */
export async function runTickWithFaults(
  { server, proxy }: ProxiedServer,
  { tick }: ScenarioTick,
  { rules, ...options }: FaultOptions,
): Promise<void> {
  proxy.set(rules);
  let passed = tick.now * 1000;
  const store = openOn(proxy.url, {
    ...options,
    clock: () => passed,
    sleep: async (ms) => {
      passed += ms;
    },
  });
  const reconciliation = decide(await readUsedTypes(store, server, tick), tick);
  applyConcurrentEdits(server, tick.meanwhile);
  await applyChangeSet(withRejectedWrites(store, tick.refuse), reconciliation);
  await store.close();
}

/** Budgets defer changes to later ticks, and a delete in one tick can unblock another schedule. */
const MOST_TICKS = 12;

/** Repeats fault-free ticks at the same time until nothing changes. Returns how many made changes. */
export async function tickUntilStable({ server }: ProxiedServer, { tick }: ScenarioTick): Promise<number> {
  const store = openOn(server.url);
  try {
    for (let ticks = 0; ticks < MOST_TICKS; ticks += 1) {
      const reconciliation = decide(await readUsedTypes(store, server, tick), tick);
      if (!hasChanges(reconciliation.changeSet)) return ticks;
      await applyChangeSet(store, reconciliation);
    }
  } finally {
    await store.close();
  }
  throw new Error(`not settled after ${MOST_TICKS} clean ticks`);
}
