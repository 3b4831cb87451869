import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ALL_WRITE_FAULTS, type Cell, cellsOf } from '#test/store/cluster/fault-matrix/cells.ts';
import { type ScenarioTick, scenarioTicksOf } from '#test/store/cluster/fault-matrix/scene.ts';
import type { WriteFault } from '#test/store/cluster/fault-matrix/troubles.ts';
import { type FaultRule, nthWrite } from '#test/support/fault-proxy.ts';
import { differences, type Outcome } from './faults/outcome.ts';
import {
  type InstalledScenario,
  installScenario,
  openProxiedServer,
  type ProxiedServer,
  runScenarioTick,
  tickUntilStable,
} from './faults/stage.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { isWrite, requestsSentTo } from './world/sent.ts';

/** Scenario ticks that work on a real server regardless of its clock, with the number of writes in each. */
const CHOSEN: Readonly<Record<string, number>> = {
  'cron-job/history-limits-of-zero-keep-only-running-jobs': 4,
  'cron-job/outage-of-a-week-starts-one-job-and-warns': 4,
  'cron-job/replace-deletes-every-running-job': 7,
  'etcd-defrag-policy/create-budget-defers-the-newer-slot': 4,
  'etcd-defrag-policy/history-limit-of-zero-keeps-none': 4,
  'etcd-defrag-policy/owner-of-another-uid-does-not-count': 3,
  'snapshot-schedule/empty-selector-matches-every-policy': 4,
  'snapshot-schedule/failed-member-of-an-unfinished-slot-is-not-pruned, tick 2': 4,
  'snapshot-schedule/replace-cancels-several-runs-each-after-its-job': 9,
  'snapshot-schedule/replace-leaves-jobs-that-something-else-controls': 9,
  'snapshot-schedule/retention-deletes-only-unpinned-successes': 4,
  'snapshot-schedule/unknown-phase-blocks-only-its-own-schedule, tick 1': 4,
};

/** Timeouts for a hanging request, in milliseconds. The longer ones are fallbacks for a busy machine. */
const PATIENCE_MS = [150, 1_000, 6_000];
const LONG_MS = 1_200_000;

interface Undisturbed {
  readonly scene: ScenarioTick;
  readonly namespace: string;
  readonly writes: number;
  /** The number of later fault-free ticks that still changed something. */
  readonly ticks: number;
  readonly outcome: Outcome;
}

let stage: ProxiedServer;
let runs: readonly Undisturbed[] = [];
let cells: readonly Cell<Undisturbed>[] = [];
/** Maps the namespace of each run with a fault to its fault-free reference run. */
const played = new Map<string, Undisturbed>();

async function sceneOf(name: string): Promise<ScenarioTick> {
  const [scenario = ''] = name.split(', tick');
  const scene = (await scenarioTicksOf(scenario)).find((one) => one.name === name);
  if (scene === undefined) throw new Error(`there is no ${name}`);
  return scene;
}

async function undisturbed(scene: ScenarioTick): Promise<Undisturbed> {
  const play = await installScenario(stage, scene);
  await runScenarioTick(stage, play);
  const writes = stage.proxy.requests().filter(({ write }) => write > 0).length;
  return { scene, namespace: play.namespace, writes, ...(await tickUntilStable(stage, play)) };
}

/** Returns undefined if the tick did not reach that write. */
async function playTrouble(
  scene: ScenarioTick,
  write: number,
  trouble: WriteFault,
): Promise<InstalledScenario | undefined> {
  const { isEndless, retryBudgetMs, fault, repeat } = trouble;
  const rule: FaultRule = { when: nthWrite(write), fault, ...(repeat === undefined ? {} : { repeat }) };
  const budget = retryBudgetMs === undefined ? {} : { retryBudgetMs };
  for (const timeoutMs of isEndless ? PATIENCE_MS : [undefined]) {
    const play = await installScenario(stage, scene);
    const timeout = timeoutMs === undefined ? {} : { timeoutMs };
    await runScenarioTick(stage, play, { rules: [rule], ...budget, ...timeout });
    if (stage.proxy.met() > 0) return play;
  }
  return undefined;
}

async function playCell({ run, write }: Cell<Undisturbed>, trouble: WriteFault): Promise<readonly string[]> {
  const play = await playTrouble(run.scene, write, trouble);
  if (play === undefined) return ['the write never came'];
  played.set(play.namespace, run);
  const { ticks, outcome } = await tickUntilStable(stage, play);
  const late = ticks > run.ticks + 1 ? [`it took ${ticks} clean ticks, not ${run.ticks + 1}`] : [];
  return [...late, ...differences(run.outcome, outcome)];
}

describeOnServer('fault injection on a real API server', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
    stage = await openProxiedServer(server);
    const found: Undisturbed[] = [];
    for (const name of Object.keys(CHOSEN)) found.push(await undisturbed(await sceneOf(name)));
    runs = found;
    cells = cellsOf(runs);
  }, LONG_MS);

  afterAll(async () => {
    await stage.proxy.close();
  });

  test('each chosen scenario makes the expected number of writes', () => {
    const found = Object.fromEntries(runs.map(({ scene, writes }) => [scene.name, writes]));
    expect(found).toEqual(CHOSEN);
  });

  describe('later ticks reach the fault-free result', () => {
    test.each(ALL_WRITE_FAULTS)(
      'after a write that %s',
      async (name, trouble) => {
        const chosen = cells.filter((cell) => cell.trouble === name);
        const wrong: string[] = [];
        for (const cell of chosen) {
          const problems = await playCell(cell, trouble);
          if (problems.length > 0)
            wrong.push(`${cell.run.scene.name}, write ${cell.write}: ${problems.join('; ')}`);
        }
        expect(chosen.length).toBeGreaterThan(1);
        expect(wrong).toEqual([]);
      },
      LONG_MS,
    );
  });

  test('runs are created exactly once, and only those that a fault-free tick creates', async () => {
    const created = new Map<string, string[]>();
    const sent = await requestsSentTo(stage.server).next();
    for (const { verb, objectRef = {}, responseStatus } of sent.filter(isWrite)) {
      const { namespace = '', resource = '', name = '' } = objectRef;
      if (verb !== 'create' || responseStatus?.code !== 201 || resource === 'events') continue;
      created.set(namespace, [...(created.get(namespace) ?? []), `${resource} ${name}`]);
    }
    const createdIn = (namespace: string): readonly string[] => (created.get(namespace) ?? []).toSorted();
    expect(runs.flatMap(({ namespace }) => createdIn(namespace)).length).toBeGreaterThan(runs.length / 2);
    const wrong = [...played].filter(
      ([namespace, run]) => createdIn(namespace).join() !== createdIn(run.namespace).join(),
    );
    expect(wrong.map(([namespace, { scene }]) => `${scene.name}: ${createdIn(namespace).join()}`)).toEqual(
      [],
    );
  });
});
