import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { runScenario } from './support/run-scenario.ts';
import { loadScenario, scenarioNames } from './support/scenario.ts';

const NAMES = scenarioNames();

function shown(ticks: readonly unknown[]): string {
  return stringify(ticks, { lineWidth: 0 });
}

describe('golden scenarios', () => {
  test.each(NAMES)('scenario %s', async (name) => {
    const scenario = loadScenario(name);
    const results = await runScenario(scenario);
    expect(shown(results.map(({ text }) => text)), scenario.about).toBe(shown(scenario.want));
    expect(
      results.map(({ broken }) => broken),
      'a rule that holds for every tick',
    ).toEqual(results.map(() => []));
  });
});
