import { applyChangeSet } from '#app/apply/apply.ts';
import type { KubeObject } from '#core/object/object.ts';
import { nameProblem } from '#test/fakes/api-server/name-rules.ts';
import { decide } from '#test/system/scenarios/support/run-scenario.ts';
import { loadScenario, scenarioNames, type TickPlan } from '#test/system/scenarios/support/scenario.ts';
import {
  applyConcurrentEdits,
  openStore,
  readAll,
  withRejectedWrites,
} from '#test/system/scenarios/support/scenario-store.ts';
import { withOwners } from './with-owners.ts';

/** One tick of a scenario, with the objects that it starts from. */
export interface ScenarioTick {
  readonly name: string;
  readonly tick: TickPlan;
  readonly objects: readonly KubeObject[];
}

/** Some scenarios have object names that an API server would reject. */
function mayExist({ metadata }: KubeObject): boolean {
  return nameProblem({ group: '', kind: '' }, metadata.name) === undefined;
}

/** Every tick of a scenario, each starting from the objects that the previous one left. */
export async function scenarioTicksOf(name: string): Promise<readonly ScenarioTick[]> {
  const scenario = loadScenario(name);
  const scenes: ScenarioTick[] = [];
  let left = scenario.objects;
  for (const [index, tick] of scenario.ticks.entries()) {
    const store = openStore(left, tick);
    const { observed } = await readAll(store);
    const label = scenario.ticks.length === 1 ? name : `${name}, tick ${index + 1}`;
    scenes.push({ name: label, tick, objects: store.objects().filter(mayExist).map(withOwners) });
    const reconciliation = decide(observed, tick);
    applyConcurrentEdits(store, tick.meanwhile);
    await applyChangeSet(withRejectedWrites(store, tick.refuse), reconciliation);
    left = store.objects();
  }
  return scenes;
}

export async function allScenarioTicks(): Promise<readonly ScenarioTick[]> {
  const scenes: ScenarioTick[] = [];
  for (const name of scenarioNames()) scenes.push(...(await scenarioTicksOf(name)));
  return scenes;
}
