import { spawn } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { packProgram } from '#source/program-archive.ts';
import { endOf, TELL_USAGE } from '#test/cluster/support/tick-process.ts';
import { CONFIG, type Pod, podSection, ROOT, SCHEDULES } from './pod.ts';
import { type ProcessSample, summarize } from './process-samples.ts';
import { BUNDLE, buildsWith, type Measurement, median, type Section } from './section.ts';
import { takeTurns } from './turns.ts';

const ROUNDS = 40;

type Sample = Required<ProcessSample>;

async function tick(pod: Pod, program: readonly string[], cwd: string, cache?: string): Promise<Sample> {
  const command = [process.execPath, ...TELL_USAGE, ...program, 'reconcile', '--config', CONFIG];
  const env = { ...pod.environment, MALLOC_MMAP_THRESHOLD_: '131072', NODE_COMPILE_CACHE: cache };
  const start = performance.now();
  const child = spawn('unshare', [...pod.prefix, ...command], {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const { code, milliseconds, usage, stderr } = await endOf(child, start);
  if (code !== 0 || usage === undefined) throw new Error(`a tick exited with ${code}: ${stderr}`);
  return { milliseconds, ...usage };
}

interface StoredProgram {
  readonly directory: string;
  readonly loader: string;
}

/** Writes the parts as the kubelet projects them, and returns the chart's loader for them. */
async function storeProgram(folder: string, bundle: string): Promise<StoredProgram> {
  const { sha256, parts } = packProgram(dirname(bundle));
  const directory = await mkdtemp(join(folder, 'stored-'));
  await mkdir(join(directory, 'program'));
  for (const [index, part] of parts.entries())
    await writeFile(join(directory, 'program', String(index)), part, 'base64');
  const loader = await readFile(join(ROOT, 'charts/minutehand/files/loader.cjs'), 'utf8');
  return { directory, loader: loader.replace('PROGRAM_SHA256', sha256) };
}

async function mebibytesIn(directory: string): Promise<number> {
  let bytes = 0;
  for (const path of await readdir(directory, { recursive: true }))
    bytes += (await stat(join(directory, path))).size;
  return bytes / 2 ** 20;
}

/** The unpacked files are in a memory volume, so they count towards the pod's memory. */
async function storedTick(pod: Pod, { directory, loader }: StoredProgram): Promise<Sample> {
  const volume = await mkdtemp(join(directory, 'app-'));
  const sample = await tick(pod, ['--eval', loader, 'minutehand'], volume);
  const peak = sample.peak + (await mebibytesIn(volume));
  await rm(volume, { recursive: true });
  return { ...sample, peak };
}

async function measure(pod: Pod, baseline: string | undefined): Promise<readonly Measurement[]> {
  const { folder } = pod.server;
  const imageTick = (): Promise<Sample> => tick(pod, [BUNDLE], folder, join(folder, 'cache'));
  // The first tick writes each status, and fills the compile cache.
  await imageTick();
  const subjects = [{ subject: 'the image, with its compile cache', take: imageTick }];
  for (const { bundle, suffix } of buildsWith(baseline)) {
    const program = await storeProgram(folder, bundle);
    subjects.push({ subject: `the program in ConfigMaps${suffix}`, take: () => storedTick(pod, program) });
  }
  const results = await takeTurns(subjects, ROUNDS, ({ take }) => take());
  const memoryOf = (samples: readonly Sample[] = []): number => median(samples.map(({ peak }) => peak));
  const imageMemory = memoryOf(results[0]?.[1]);
  return results.map(([{ subject }, samples]) => ({
    scenario: `idle tick of ${SCHEDULES} schedules, as a pod`,
    subject,
    items: 1,
    ...summarize(samples, `${(memoryOf(samples) / imageMemory).toFixed(2)} times the memory`),
    clock: 'cpu',
    runs: samples.map(({ cpu }) => cpu),
  }));
}

/** Target: a tick from ConfigMaps takes at most twice the CPU time and 1.25 times the memory of the image's. */
export const storedProgramSection = (baseline: string | undefined): Section =>
  podSection('stored-program', (pod) => measure(pod, baseline));
