import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { parse } from 'yaml';
import type { Section } from './section.ts';

/** Runs the Action's shell steps before the comparison, and starts the program once. Returns the milliseconds. */
async function prepare(directory: string, restore?: () => Promise<unknown>): Promise<number> {
  const read = (name: string): string => readFileSync(join(directory, name), 'utf8');
  const env: Record<string, string> = {
    GITHUB_ACTION_PATH: join(directory, 'action'),
    GITHUB_OUTPUT: join(directory, 'output'),
    GITHUB_PATH: join(directory, 'path'),
    RUNNER_TEMP: directory,
    RUNNER_TOOL_CACHE: directory,
    XDG_CACHE_HOME: mkdtempSync(join(directory, 'cache-')),
    npm_config_cache: join(directory, 'npm'),
  };
  const { steps } = parse(read('action/action.yml')).runs;
  const start = performance.now();
  for (const { id, run } of steps) {
    if (id === 'compare') break;
    if (run) await execa('bash', ['-ec', run], { env });
    if (id !== 'find') continue;
    env['PROGRAM'] = /^path=(.*)/m.exec(read('output'))?.[1] ?? '';
    await restore?.();
  }
  await execa(`${read('path').split('\n')[0]}/minutehand`, ['version'], { env });
  return performance.now() - start;
}

/** The times with empty caches and with an archive like that of actions/cache. */
async function measure(): Promise<readonly number[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'minutehand-bench-'));
  try {
    mkdirSync(join(cwd, 'action'));
    await execa`git archive --output=${cwd}/action.tar HEAD`;
    await execa({ cwd })`tar -xf action.tar -C action`;
    const cold = await prepare(cwd);
    await execa({ cwd })`tar --zstd --remove-files -cf cache.tzst minutehand`;
    return [cold, await prepare(cwd, () => execa({ cwd })`tar -xf cache.tzst`)];
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Measures the committed Action. It needs zstd, and leaves out the transfers of GitHub's cache. */
export function actionSection(rounds: number): Section {
  return {
    name: 'action',
    run: async () => {
      const times: number[][] = [];
      while (times.length < rounds) times.push([...(await measure())]);
      return ['empty caches', 'cached program'].map((subject, index) => ({
        scenario: 'until the program has started',
        subject,
        runs: times.flatMap((round) => round[index] ?? []),
        items: 1,
      }));
    },
  };
}
