import { type FaultRule, faults, isNextPage, nthWrite } from '#test/support/fault-proxy.ts';
import { applyConcurrentEdits } from '#test/system/scenarios/support/scenario-store.ts';
import { differences, type Outcome, outcomeOf } from './outcome.ts';
import type { ScenarioTick } from './scene.ts';
import { loadScenarioTick, type ProxiedServer, runTickWithFaults, tickUntilStable } from './stage.ts';
import type { WriteFault } from './troubles.ts';

/** Timeouts in milliseconds for a request that hangs. The longer ones are fallbacks for a busy machine. */
const PATIENCE_MS = [40, 400, 4_000];

/** A page size larger than any list. */
const WHOLE = 500;

/** The result of a scene without faults, and the number of writes in its tick. */
export interface Baseline {
  readonly scene: ScenarioTick;
  readonly writes: number;
  readonly outcomes: readonly Outcome[];
  /** How many later ticks still made changes, such as those that a budget deferred. */
  readonly ticks: number;
  readonly before: Outcome['objects'];
}

export async function runBaseline(stage: ProxiedServer, scene: ScenarioTick): Promise<Baseline> {
  loadScenarioTick(stage, scene);
  const before = outcomeOf(stage.server).objects;
  await runTickWithFaults(stage, scene, { rules: [] });
  const writes = stage.proxy.requests().filter(({ write }) => write > 0).length;
  const ticks = await tickUntilStable(stage, scene);
  const outcome = outcomeOf(stage.server);
  const { meanwhile, refuse } = scene.tick;
  if (Object.keys({ ...meanwhile, ...refuse }).length === 0)
    return { scene, writes, outcomes: [outcome], ticks, before };
  // Concurrent edits and rejections apply to the first tick only. If it writes nothing, later ticks do it
  // all.
  loadScenarioTick(stage, scene);
  applyConcurrentEdits(stage.server, scene.tick.meanwhile);
  const later = await tickUntilStable(stage, scene);
  const outcomes = [outcome, outcomeOf(stage.server)];
  return { scene, writes, outcomes, ticks: Math.max(ticks, later), before };
}

/** Runs the tick with the fault at one write. Returns false if the tick never reached that write. */
async function runWithFault(
  stage: ProxiedServer,
  scene: ScenarioTick,
  write: number,
  trouble: WriteFault,
): Promise<boolean> {
  const { isEndless, retryBudgetMs, fault, repeat } = trouble;
  const rule: FaultRule = { when: nthWrite(write), fault, ...(repeat === undefined ? {} : { repeat }) };
  const budget = retryBudgetMs === undefined ? {} : { retryBudgetMs };
  for (const timeoutMs of isEndless ? PATIENCE_MS : [undefined]) {
    loadScenarioTick(stage, scene);
    await runTickWithFaults(stage, scene, {
      rules: [rule],
      ...budget,
      ...(timeoutMs === undefined ? {} : { timeoutMs }),
    });
    if (stage.proxy.met() > 0) return true;
  }
  return false;
}

/** Runs fault-free ticks and returns the remaining differences from the expected outcome. */
async function afterwards(
  stage: ProxiedServer,
  { scene, outcomes, ticks, before }: Baseline,
  unjudged?: readonly string[],
): Promise<readonly string[]> {
  try {
    const later = await tickUntilStable(stage, scene);
    // One extra tick is allowed, to recover from the fault.
    const late = later > ticks + 1 ? [`it took ${later} clean ticks, not ${ticks + 1}`] : [];
    return [...late, ...differences(before, outcomes, outcomeOf(stage.server), unjudged)];
  } catch (error) {
    return [String(error)];
  }
}

/** Runs one cell of the matrix: the fault at one write, then fault-free ticks. */
export async function runCell(
  stage: ProxiedServer,
  run: Baseline,
  write: number,
  trouble: WriteFault,
): Promise<readonly string[]> {
  if (!(await runWithFault(stage, run.scene, write, trouble))) return ['the write never came'];
  return afterwards(stage, run);
}

/**
 * Runs a tick with one object per page and an expired continue token. Returns undefined if no list has two
 * pages.
 */
export async function runWithExpiredList(
  stage: ProxiedServer,
  run: Baseline,
  repeat: FaultRule['repeat'],
): Promise<readonly string[] | undefined> {
  const rule: FaultRule = { when: isNextPage, fault: faults.expired };
  stage.server.configure({ pageSize: 1 });
  loadScenarioTick(stage, run.scene);
  await runTickWithFaults(stage, run.scene, { rules: [repeat === undefined ? rule : { ...rule, repeat }] });
  stage.server.configure({ pageSize: WHOLE });
  // These conditions report an unreadable list, and their transition times outlast the fault.
  const unjudged = repeat === undefined ? undefined : ['Ready', 'Reconciling'];
  return stage.proxy.met() === 0 ? undefined : afterwards(stage, run, unjudged);
}
