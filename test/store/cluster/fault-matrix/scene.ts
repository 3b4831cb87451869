import { applyChangeSet } from '#app/apply/apply.ts';
import type { KubeObject } from '#core/object/object.ts';
import { nameProblem } from '#test/fakes/api-server/name-rules.ts';
import { decide } from '#test/system/scenarios/support/run-scenario.ts';
import { loadScenario, scenarioNames, type TickPlan } from '#test/system/scenarios/support/scenario.ts';
import { disturb, openStore, readAll, refusing } from '#test/system/scenarios/support/scenario-store.ts';
import { withOwners } from './with-owners.ts';

/** One tick of a scenario, with the objects that it starts from. */
export interface Scene {
  readonly name: string;
  readonly tick: TickPlan;
  readonly objects: readonly KubeObject[];
}

/** Some scenarios have object names that an API server would reject. */
function mayExist({ metadata }: KubeObject): boolean {
  return nameProblem({ group: '', kind: '' }, metadata.name) === undefined;
}

/** Every tick of a scenario, each starting from the objects that the previous one left. */
export async function scenesOf(name: string): Promise<readonly Scene[]> {
  const scenario = loadScenario(name);
  const scenes: Scene[] = [];
  let left = scenario.objects;
  for (const [index, tick] of scenario.ticks.entries()) {
    const store = openStore(left, tick);
    const { observed } = await readAll(store);
    const label = scenario.ticks.length === 1 ? name : `${name}, tick ${index + 1}`;
    scenes.push({ name: label, tick, objects: store.objects().filter(mayExist).map(withOwners) });
    const reconciliation = decide(observed, tick);
    disturb(store, tick.meanwhile);
    await applyChangeSet(refusing(store, tick.refuse), reconciliation);
    left = store.objects();
  }
  return scenes;
}

export async function allScenes(): Promise<readonly Scene[]> {
  const scenes: Scene[] = [];
  for (const name of scenarioNames()) scenes.push(...(await scenesOf(name)));
  return scenes;
}
