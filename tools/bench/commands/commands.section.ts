/** Times every command on files and on an API server, and compares the results with their targets. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { instant } from '#core/time/instant.ts';
import { MINUTE } from '#core/time/units.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { HELM } from '#test/support/helm.ts';
import { BUNDLE, buildsWith, type Measurement, type Section } from '#tools/bench/section.ts';
import { takeTurns } from '#tools/bench/turns.ts';
import { withServer } from '#tools/bench/with-server.ts';
import { fillCluster } from './cluster-world.ts';
import { timeDefaultTick } from './default-tick.ts';
import { writeRepository } from './files-world.ts';
import { SIZES, type Size, type SizeName } from './objects.ts';
import { type Cell, costText, report, type TickCell } from './report.ts';
import { CLUSTER_ROWS, FILE_ROWS, isForOneNamespace, type Row, titleOf } from './rows.ts';
import { type Place, requestCounter, type Sample, takeSample } from './sample.ts';
import { type Sink, withSink } from './sink.ts';

const DEFAULT_TICK = 'default-tick';
const ONE_JOB: Size = { namespaces: 1, cronJobs: 1, plans: 0, backups: 0 };
const FILES_NOW = instant(Date.parse('2026-06-10T03:08:00Z') / 1000);
/** A short command is noisy, so its ratio needs more samples. */
const SHORT_SAMPLES = 3;

export const COMMAND_ROWS: readonly string[] = [
  ...new Set([...FILE_ROWS, ...CLUSTER_ROWS].map(({ line }) => commandOf(line))),
  DEFAULT_TICK,
];
export const COMMAND_SIZES: readonly string[] = Object.keys(SIZES);
export const COMMAND_STORES: readonly string[] = ['files', 'cluster'];

interface CommandsOptions {
  readonly rows: readonly string[];
  readonly sizes: readonly string[];
  readonly stores: readonly string[];
  /** The number of CronJobs that the default tick watches. */
  readonly watched: number;
  readonly rounds: number;
  readonly baseline: string | undefined;
}

interface Run extends CommandsOptions {
  readonly say: (line: string) => void;
  readonly sink: Sink;
  /** The rows that have filled the compile cache of a build. */
  readonly warm: Set<string>;
}

type Sampler = (bundle: string, line: string) => Promise<Sample>;

function commandOf(line: string): string {
  return /\w+/.exec(line)?.[0] ?? '';
}

async function timeRow(
  run: Run,
  where: Omit<Cell, 'isBaseline' | 'samples'>,
  sample: Sampler,
): Promise<readonly Cell[]> {
  const { store, row, size } = where;
  const builds = buildsWith(row.share && size === 'large' ? run.baseline : undefined);
  const isShort =
    isForOneNamespace(row.line) && (size === 'alone' || size === (store === 'files' ? 'usual' : 'large'));
  try {
    for (const { bundle } of builds) {
      const id = `${bundle} ${store} ${row.line}`;
      if (!run.warm.has(id) && size !== 'large') await sample(bundle, row.line);
      run.warm.add(id);
    }
    const rounds = run.rounds * (isShort ? SHORT_SAMPLES : 1);
    const turns = await takeTurns(builds, rounds, ({ bundle }) => sample(bundle, row.line));
    const outputs = new Set(turns.flatMap(([, samples]) => samples.map(({ output }) => output)));
    if (builds.length > 1 && outputs.size > 1) throw new Error("the builds' outputs differ");
    run.say(
      `${size}: ${titleOf(row.line)}: ${turns.map(([, samples]) => costText({ samples })).join(' against ')}`,
    );
    return turns.map(([build, samples]) => ({ ...where, isBaseline: build.suffix !== '', samples }));
  } catch (error) {
    run.say(`${row.line} has failed at the size ${size}: ${error}`);
    process.exitCode = 1;
    return [{ ...where, isBaseline: false, samples: [] }];
  }
}

/** Samples in a new repository. Each sample starts without the files that an earlier one has saved. */
async function inRepository<T>(
  size: Size,
  place: Omit<Place, 'directory'>,
  use: (sample: Sampler, directory: string) => Promise<T>,
): Promise<T> {
  const directory = await mkdtemp(join(tmpdir(), 'minutehand-bench-'));
  try {
    writeRepository(directory, size);
    return await use(async (bundle, line) => {
      for (const name of ['dump', 'export'])
        await rm(join(directory, name), { recursive: true, force: true });
      return takeSample(bundle, line, { ...place, directory });
    }, directory);
  } finally {
    await rm(directory, { recursive: true });
  }
}

function onFiles<T>(
  { sink }: Run,
  size: SizeName,
  rows: readonly Row[],
  use: (sample: Sampler) => Promise<T>,
): Promise<T> {
  return inRepository(
    size === 'alone' ? ONE_JOB : SIZES[size],
    { now: FILES_NOW },
    async (sample, directory) => {
      await writeFile(join(directory, 'url'), sink.url);
      await writeFile(
        join(directory, 'sink.yaml'),
        'notifications: { sinks: [{ name: chat, type: slack, urlFile: url }] }',
      );
      if (rows.some(({ line }) => /--state|library:/.test(line)))
        await sample(BUNDLE, 'reconcile -R -f deploy --state state');
      return use(sample);
    },
  );
}

function onCluster<T>(
  { sink }: Run,
  size: SizeName,
  _rows: readonly Row[],
  use: (sample: Sampler) => Promise<T>,
): Promise<T> {
  return withServer(async (server) => {
    const { now, slot, config, storage } = await fillCluster(server, SIZES[size], sink.url);
    const countRequests = requestCounter(server);
    const filled = (line: string): string =>
      line
        .replace('CONFIG', config)
        .replace('STORAGE', storage)
        .replace('BACKUP', `db-0-${slot / MINUTE}`);
    return inRepository(SIZES[size], { now, server }, (sample) =>
      use(async (bundle, line) => {
        await countRequests();
        return { ...(await sample(bundle, filled(line))), requests: await countRequests() };
      }),
    );
  });
}

async function timeStore(run: Run, store: Cell['store']): Promise<readonly Cell[]> {
  const [all, within] = store === 'files' ? [FILE_ROWS, onFiles] : [CLUSTER_ROWS, onCluster];
  const cells: Cell[] = [];
  for (const size of run.sizes as readonly SizeName[]) {
    const rows = all.filter(
      ({ line, sizes }) => run.rows.includes(commandOf(line)) && (sizes?.includes(size) ?? size !== 'alone'),
    );
    if (rows.length === 0) continue;
    run.say(`${store}, ${size}`);
    await within(run, size, rows, async (sample) => {
      for (const row of rows) cells.push(...(await timeRow(run, { store, row, size }, sample)));
    });
  }
  return cells;
}

async function timeTicks({ say, sink, watched, rounds, baseline }: Run): Promise<readonly TickCell[]> {
  say(`the default tick, ${watched} CronJobs`);
  const options = { cronJobs: watched, rounds, builds: buildsWith(baseline) };
  try {
    const ticks = await withServer((server) => timeDefaultTick(server, sink, options));
    return ticks.map(({ build, ...tick }) => ({ ...tick, isBaseline: build.suffix !== '' }));
  } catch (error) {
    say(`the default tick has failed: ${error}`);
    process.exitCode = 1;
    return [];
  }
}

function measurementOf(
  scenario: string,
  subject: string,
  { isBaseline, samples }: Pick<Cell, 'isBaseline' | 'samples'>,
): Measurement {
  const runs = samples.map(({ cpu }) => cpu);
  return { scenario, subject: isBaseline ? `${subject}, --baseline` : subject, items: 1, clock: 'cpu', runs };
}

async function timeAll(run: Run): Promise<readonly Measurement[]> {
  const reason = HELM ? missingReason(readAssets()) : 'helm is not installed';
  const wantsCluster = run.stores.includes('cluster');
  if (wantsCluster && reason !== undefined) run.say(`the cluster is skipped, because ${reason}`);
  const hasCluster = wantsCluster && reason === undefined;
  const cells = [
    ...(run.stores.includes('files') ? await timeStore(run, 'files') : []),
    ...(hasCluster ? await timeStore(run, 'cluster') : []),
  ];
  const ticks = hasCluster && run.rows.includes(DEFAULT_TICK) ? await timeTicks(run) : [];
  console.log(report(cells, ticks));
  return [
    ...cells.map((cell) => measurementOf(`${cell.store}: ${titleOf(cell.row.line)}`, cell.size, cell)),
    ...ticks.map((tick) => measurementOf(`the default tick, when ${tick.title}`, 'minutehand', tick)),
  ];
}

export function commandsSection(options: CommandsOptions): Section {
  return {
    name: 'commands',
    printsTables: true,
    run: (say) => withSink((sink) => timeAll({ ...options, say, sink, warm: new Set() })),
  };
}
