import { applyChangeSet } from '#app/tick/apply/apply.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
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
  /** Equal for ticks that make the same sorts of change for the same reasons, under the same disturbances. */
  readonly pattern: string;
}

/** Some scenarios have object names that an API server would reject. */
function mayExist({ metadata }: KubeObject): boolean {
  return nameProblem({ group: '', kind: '' }, metadata.name) === undefined;
}

function patternOf({ schedules, retention, works }: ChangeSet, tick: TickPlan): string {
  const changes = [...schedules, ...retention, ...works].flatMap((owner) =>
    owner.changes.map((change) => `${owner.type.kind} ${change.verb} ${change.type?.kind} ${change.reason}`),
  );
  const disturbances = ['meanwhile', 'refuse', 'unreadable'].filter(
    (name) => Object.keys(tick[name]).length > 0,
  );
  return [...new Set(changes), ...disturbances].sort().join();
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
    const objects = store.objects().filter(mayExist).map(withOwners);
    const reconciliation = decide(observed, tick);
    scenes.push({ name: label, tick, objects, pattern: patternOf(reconciliation.changeSet, tick) });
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
