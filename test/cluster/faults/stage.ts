import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { hasChanges } from '#core/change/change-set.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type ClusterStore, openClusterStore } from '#store/cluster/open-cluster-store.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { createNamespace } from '#test/cluster/world/api.ts';
import type { ScenarioTick } from '#test/store/cluster/fault-matrix/scene.ts';
import type { FaultOptions } from '#test/store/cluster/fault-matrix/stage.ts';
import { type FaultProxy, faultProxy } from '#test/support/fault-proxy.ts';
import { decide } from '#test/system/scenarios/support/run-scenario.ts';
import { readAll } from '#test/system/scenarios/support/scenario-store.ts';
import { type Outcome, objectsIn, outcomeOf } from './outcome.ts';
import { createScenarioObjects } from './plant.ts';

/** A real server behind a fault-injecting proxy. Each test run gets its own namespace. */
export interface ProxiedServer {
  readonly server: ApiServer;
  readonly proxy: FaultProxy;
  readonly nextNamespace: () => string;
}

export async function openProxiedServer(server: ApiServer): Promise<ProxiedServer> {
  const proxy = await faultProxy({ upstream: server.url, tls: { ca: server.ca } });
  let plays = 0;
  return {
    server,
    proxy,
    nextNamespace: () => {
      plays += 1;
      return `play-${plays}-of-faults`;
    },
  };
}

/** Opens a store for one namespace through the proxy. A fake clock makes retry delays instant. */
function open(
  { server, proxy }: ProxiedServer,
  namespace: string,
  options: Omit<FaultOptions, 'rules'>,
): ClusterStore {
  let passed = 0;
  return openClusterStore({
    connection: {
      description: server.url,
      server: proxy.url,
      tls: {},
      credentials: async () => ({ Authorization: `Bearer ${server.adminToken}` }),
    },
    reach: { namespaces: [namespace], fallback: [] },
    clock: () => passed,
    sleep: async (ms) => {
      passed += ms;
    },
    ...options,
  });
}

/** A scenario whose objects exist on the server. */
export interface InstalledScenario {
  readonly scene: ScenarioTick;
  readonly namespace: string;
  readonly before: readonly KubeObject[];
}

export async function installScenario(stage: ProxiedServer, scene: ScenarioTick): Promise<InstalledScenario> {
  const namespace = stage.nextNamespace();
  await createNamespace(stage.server, namespace);
  await createScenarioObjects(stage.server, scene.objects, namespace);
  stage.proxy.set([]);
  return { scene, namespace, before: await objectsIn(open(stage, namespace, {})) };
}

/** @returns whether the tick changed something */
export async function runScenarioTick(
  stage: ProxiedServer,
  { scene: { tick }, namespace }: InstalledScenario,
  { rules, ...options }: FaultOptions = { rules: [] },
): Promise<boolean> {
  stage.proxy.set(rules);
  const store = open(stage, namespace, options);
  const reconciliation = decide((await readAll(store)).observed, tick);
  await applyChangeSet(store, reconciliation);
  await store.close();
  return hasChanges(reconciliation.changeSet);
}

const MOST_TICKS = 6;

/** Runs fault-free ticks until nothing changes. Returns how many made changes, and the final state. */
export async function tickUntilStable(
  stage: ProxiedServer,
  play: InstalledScenario,
): Promise<{ readonly ticks: number; readonly outcome: Outcome }> {
  const { namespace, before } = play;
  for (let ticks = 0; ticks < MOST_TICKS; ticks += 1) {
    if (await runScenarioTick(stage, play)) continue;
    const store = open(stage, namespace, {});
    const outcome = outcomeOf(namespace, before, await objectsIn(store));
    await store.close();
    return { ticks, outcome };
  }
  throw new Error(`not settled after ${MOST_TICKS} clean ticks`);
}
