import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type RepositoryWorld, writeFiles } from './repository-worlds.ts';
import { buildsWith, type Measurement, type Section } from './section.ts';
import { takeTurns } from './turns.ts';

const SAMPLE_MILLISECONDS = 200;

interface Run {
  readonly stdout: string;
  readonly cpuMilliseconds: number;
  readonly peakMiB: number;
}

function groupMiB(group: number | undefined): number {
  const rows = spawnSync('ps', ['-A', '-o', 'pgid=,rss='], { encoding: 'utf8' }).stdout.split('\n');
  const own = rows.map((row) => row.trim().split(/\s+/).map(Number)).filter(([id]) => id === group);
  return own.reduce((sum, [, kiB = 0]) => sum + kiB, 0) / 1024;
}

interface Build {
  readonly bundle: string;
  readonly cwd: string;
  readonly cache: string;
}

/**
 * Runs Minutehand, and measures it together with the programs that it starts.
 * @param samplesMemory sampling takes CPU time from the run, so the two runs of the target ratio go without it
 */
async function minutehand(
  { bundle, cwd, cache }: Build,
  samplesMemory: boolean,
  ...args: readonly string[]
): Promise<Run> {
  const command = [process.execPath, bundle, ...args, '--repo=.', `--cache-dir=${cache}`, '--output=json'];
  const child = spawn('sh', ['-c', '"$@" && times >&2', 'sh', ...command, '--now=2026-10-14T00:00:00Z'], {
    cwd,
    detached: true,
  });
  let peakMiB = 0;
  const sampler = setInterval(() => {
    if (samplesMemory) peakMiB = Math.max(peakMiB, groupMiB(child.pid));
  }, SAMPLE_MILLISECONDS);
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  clearInterval(sampler);
  if (code !== 0) throw new Error(`${args.join(' ')} failed: ${stderr}`);
  const seconds = [...stderr.matchAll(/(\d+)m([\d.]+)s/g)].map(([, m, s]) => 60 * Number(m) + Number(s));
  return { stdout, peakMiB, cpuMilliseconds: 1000 * seconds.reduce((sum, one) => sum + one, 0) };
}

const SUBJECTS = ['next, cold', 'diff, cold', 'diff of one app, warm'] as const;
type Round = Readonly<Record<(typeof SUBJECTS)[number], readonly Run[]>>;

/** Runs every subject. The build's cache directory must be empty. */
async function runRound(build: Build, world: RepositoryWorld, apps: number): Promise<Round> {
  const withCache = (name: string): Build => ({ ...build, cache: join(build.cache, name) });
  function diffOfEdit(cache: 'cold' | 'warm', minute: number): Promise<Run> {
    writeFiles(build.cwd, world.edit(0, `${minute} 12 * * *`));
    return minutehand(withCache(cache), cache === 'cold', 'diff', '--base=git:HEAD');
  }
  const next = await minutehand(withCache('next'), false, 'next');
  // The cache is warmed by another change, as by the previous pull request.
  await diffOfEdit('warm', 15);
  const cold = await diffOfEdit('cold', 30);
  const warm = await diffOfEdit('warm', 30);
  if (JSON.parse(next.stdout).schedules.length !== apps)
    throw new Error(`next did not list ${apps} schedules`);
  if (JSON.parse(cold.stdout).schedules.length !== 1) throw new Error('diff did not list one schedule');
  if (warm.stdout !== cold.stdout) throw new Error('the cache changed the result');
  // A warm run is short, so its median needs more samples.
  const warmRuns = [warm];
  for (const minute of [31, 32, 33, 34]) warmRuns.push(await diffOfEdit('warm', minute));
  return { 'next, cold': [next], 'diff, cold': [cold], 'diff of one app, warm': warmRuns };
}

function measurementOf(scenario: string, subject: string, runs: readonly Run[]): Measurement {
  const peak = Math.max(...runs.map((one) => one.peakMiB));
  return {
    scenario,
    subject,
    runs: runs.map((one) => one.cpuMilliseconds),
    clock: 'cpu',
    items: 1,
    ...(peak > 0 && { note: `${Math.round(peak)} MiB with child processes` }),
  };
}

async function measure(
  directory: string,
  world: RepositoryWorld,
  apps: number,
  rounds: number,
  baseline: string | undefined,
): Promise<readonly Measurement[]> {
  const cwd = join(directory, 'repository');
  mkdirSync(cwd);
  for (let index = 0; index < apps; index++) writeFiles(cwd, world.filesOf(index));
  const identity = '-c gc.auto=0 -c user.name=bench -c user.email=bench@example.invalid';
  // The objects of a clone are packed.
  for (const line of ['init -q', 'add .', `${identity} commit -qm base`, 'repack -adq'])
    spawnSync('git', line.split(' '), { cwd });
  const results = await takeTurns(buildsWith(baseline), rounds, ({ bundle }) => {
    const cache = mkdtempSync(join(directory, 'cache-'));
    return runRound({ bundle, cwd, cache }, world, apps);
  });
  return results.flatMap(([{ suffix }, samples]) =>
    SUBJECTS.map((subject) => {
      const runs = samples.flatMap((round) => round[subject]);
      return measurementOf(`Flux repository of ${apps} ${world.unit}${suffix}`, subject, runs);
    }),
  );
}

export function repositorySection(
  name: string,
  world: RepositoryWorld,
  apps: number,
  rounds: number,
  baseline?: string,
): Section {
  return {
    name,
    run: async (say) => {
      const missing = ['kustomize', 'helm'].find((one) => spawnSync(one, ['version']).error !== undefined);
      if (missing !== undefined) {
        say(`skipped: ${missing} is not on the PATH`);
        return [];
      }
      const directory = mkdtempSync(join(tmpdir(), 'minutehand-bench-'));
      try {
        return await measure(directory, world, apps, rounds, baseline);
      } finally {
        rmSync(directory, { recursive: true });
      }
    },
  };
}
