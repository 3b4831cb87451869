import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { IS_LONG, matrix } from '#test/support/test-length.ts';
import { ALL_WRITE_FAULTS, type Cell, cellsOf, rotated } from './fault-matrix/cells.ts';
import { type Baseline, runBaseline, runCell, runWithExpiredList } from './fault-matrix/matrix.ts';
import { allScenarioTicks, type ScenarioTick } from './fault-matrix/scene.ts';
import { type ProxiedServer, startProxiedServer } from './fault-matrix/stage.ts';

const LONG_MS = 1_800_000;

let stage: ProxiedServer;
const firsts: Baseline[] = [];
/** The other ticks of each pattern. Only a long run has them, with one fault for each write. */
const repeats: Baseline[] = [];
let cells: readonly Cell<Baseline>[] = [];
let all: readonly ScenarioTick[] = [];

/** The first tick with each pattern of changes. The others repeat it with other schedules and times. */
function distinct(scenes: readonly ScenarioTick[]): readonly ScenarioTick[] {
  return [...Map.groupBy(scenes, ({ pattern }) => pattern).values()].map(([first]) => first);
}

beforeAll(async () => {
  stage = await startProxiedServer();
  all = await allScenarioTicks();
  const scenes = new Set(distinct(all));
  for (const scene of IS_LONG ? all : scenes)
    (scenes.has(scene) ? firsts : repeats).push(await runBaseline(stage, scene));
  cells = [...cellsOf(firsts), ...cellsOf(repeats, rotated)];
}, LONG_MS);

afterAll(() => stage.close());

describe('recovery from write faults', () => {
  test.each(ALL_WRITE_FAULTS)(
    'later ticks converge if a write %s',
    async (name, trouble) => {
      const chosen = cells.filter((cell) => cell.trouble === name);
      const wrong: string[] = [];
      for (const { run, write } of chosen) {
        const problems = await runCell(stage, run, write, trouble);
        if (problems.length > 0) wrong.push(`${run.scene.name}, write ${write}: ${problems.join('; ')}`);
      }
      expect(chosen.length).toBeGreaterThan(5);
      expect(wrong).toEqual([]);
    },
    LONG_MS,
  );
});

describe('recovery from expired lists', () => {
  const EXPIRIES = [
    ['expires once', undefined],
    ['expires every time', 'each'],
  ] as const;

  test.each(EXPIRIES)(
    'later ticks converge if the second page of a list %s',
    async (what, repeat) => {
      const wrong: string[] = [];
      let expired = 0;
      const pairs = [...matrix(firsts, EXPIRIES), ...rotated(repeats, EXPIRIES)];
      for (const [run] of pairs.filter(([, [name]]) => name === what)) {
        const problems = await runWithExpiredList(stage, run, repeat);
        if (problems !== undefined) expired += 1;
        if ((problems ?? []).length > 0) wrong.push(`${run.scene.name}: ${problems?.join('; ')}`);
      }
      expect(expired).toBeGreaterThan(5);
      expect(wrong).toEqual([]);
    },
    LONG_MS,
  );
});

test('the fault matrix draws on more than 700 ticks with more than 50 patterns of changes', () => {
  // Fewer would mean that scenarios or their writes are no longer found.
  expect(all.length).toBeGreaterThan(700);
  expect(distinct(all).length).toBeGreaterThan(50);
});
