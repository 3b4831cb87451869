import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { type Replay, replayOn, replayScenario } from './support/replay.ts';
import { loadScenario, scenarioNames } from './support/scenario.ts';
import { SECRETS, withSecrets } from './support/secrets.ts';

const NAMES = scenarioNames();
const JSON_PLAN = [['plan', '-o', 'json']];

function expectSame({ captured, pairs }: Replay): void {
  for (const { of, source, replay } of pairs) expect(replay, of).toBe(source);
  expect(captured.stderr).not.toContain('warning:');
}

describe('a capture gives byte for byte the same plan as its source', () => {
  test.each(NAMES)('for the scenario %s', async (name) => {
    const scenario = loadScenario(name);
    const replays = await replayScenario(scenario);
    expect(replays.length).toBe(scenario.ticks.length);
    for (const replay of replays) {
      // Two identical failures would also compare equal.
      expect(replay.pairs[0]?.source).toMatch(/^exit [0-3]\n\{/);
      expectSame(replay);
    }
  });
});

describe('a capture of one namespace gives the same plan', () => {
  test.each(NAMES)('for the scenario %s', async (name) => {
    const { ticks, ...scenario } = loadScenario(name);
    const namespace =
      scenario.objects.find(({ metadata }) => metadata.namespace)?.metadata.namespace ?? 'default';
    const [replay] = await replayScenario({ ...scenario, ticks: ticks.slice(0, 1) }, undefined, [
      '-n',
      namespace,
    ]);
    expect(replay.pairs[0]?.source).toMatch(/^exit [0-3]\n\{/);
    expectSame(replay);
  });
});

describe('a capture omits all secrets and still gives the same plan', () => {
  test.each(NAMES)('for the scenario %s', async (name) => {
    const { ticks, ...scenario } = loadScenario(name);
    const [replay] = await replayScenario({ ...scenario, ticks: ticks.slice(0, 1) }, withSecrets);
    if (replay === undefined) throw new Error('a scenario has a tick');
    expectSame(replay);
    const { stdout } = replay.captured;
    for (const secret of Object.values(SECRETS)) expect(stdout).not.toContain(secret);
    expect(stdout.includes('eyJmasked-1.x.x')).toBe(stdout.includes('example.com/api-token'));
  });
});

describe('a capture of manifest files gives the same plan, including file positions', () => {
  test.each(NAMES)('for the scenario %s', async (name) => {
    const scenario = loadScenario(name);
    const [tick] = scenario.ticks;
    if (tick === undefined) throw new Error('a scenario has a tick');
    const now = new Date(tick.now * 1000).toISOString();
    const directory = await temporaryFolder({ 'given.yaml': scenario.given });
    const replay = await replayOn(['-f', `${directory}/given.yaml`, '--now', now], {}, JSON_PLAN);
    expect(replay.pairs[0]?.source).toContain('"formatVersion"');
    expectSame(replay);
  });
});
