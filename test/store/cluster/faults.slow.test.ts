import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { IS_LONG } from '#test/support/test-length.ts';
import { ALL_WRITE_FAULTS, type Cell, cellsOf, matrixSummary } from './fault-matrix/cells.ts';
import { type Baseline, runBaseline, runCell, runWithExpiredList } from './fault-matrix/matrix.ts';
import { allScenarioTicks } from './fault-matrix/scene.ts';
import { type ProxiedServer, startProxiedServer } from './fault-matrix/stage.ts';

/**
 * A short run samples every nth cell. The stride is coprime to the number of faults, so each fault is
 * covered.
 */
const STRIDE = IS_LONG ? 1 : 31;
/** A short run samples every nth tick for the expired-list tests. */
const EXPIRING_STRIDE = IS_LONG ? 1 : 9;
const LONG_MS = 1_800_000;

let stage: ProxiedServer;
let runs: readonly Baseline[] = [];
let cells: readonly Cell<Baseline>[] = [];
let played = 0;
let expired = 0;

beforeAll(async () => {
  stage = await startProxiedServer();
  const all = await allScenarioTicks();
  const found: Baseline[] = [];
  for (const scene of all) found.push(await runBaseline(stage, scene));
  runs = found;
  cells = cellsOf(runs);
}, LONG_MS);

afterAll(async () => {
  const also = `, ${expired} ticks with expired lists`;
  console.log(matrixSummary('fault matrix', played, cells, { ticks: runs.length, also }));
  await stage.close();
});

describe('recovery from write faults', () => {
  test.each(ALL_WRITE_FAULTS)(
    'later ticks converge if a write %s',
    async (name, trouble) => {
      const chosen = cells.filter((cell, index) => cell.trouble === name && index % STRIDE === 0);
      const wrong: string[] = [];
      for (const { run, write } of chosen) {
        const problems = await runCell(stage, run, write, trouble);
        if (problems.length > 0) wrong.push(`${run.scene.name}, write ${write}: ${problems.join('; ')}`);
        played += 1;
      }
      expect(chosen.length).toBeGreaterThan(cells.length / ALL_WRITE_FAULTS.length / STRIDE / 2);
      expect(wrong).toEqual([]);
    },
    LONG_MS,
  );
});

describe('recovery from expired lists', () => {
  test.each([
    ['expires once', undefined],
    ['expires every time', 'each'],
  ] as const)(
    'later ticks converge if the second page of a list %s',
    async (_what, repeat) => {
      const wrong: string[] = [];
      for (const run of runs.filter((_run, index) => index % EXPIRING_STRIDE === 0)) {
        const problems = await runWithExpiredList(stage, run, repeat);
        if (problems !== undefined) expired += 1;
        if ((problems ?? []).length > 0) wrong.push(`${run.scene.name}: ${problems?.join('; ')}`);
      }
      expect(wrong).toEqual([]);
    },
    LONG_MS,
  );
});

test('the fault matrix covers more than 700 ticks and 30,000 cells', () => {
  // Fewer would mean that scenarios or their writes are no longer found.
  expect(runs.length).toBeGreaterThan(700);
  expect(cells.length).toBeGreaterThan(30_000);
});
