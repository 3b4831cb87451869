import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#kinds/etcd-defrag-policy/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { makeAccount } from '#test/cluster/roles/accounts.ts';
import type { Role } from '#test/cluster/roles/rights.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { startTick, type Ticker, type Usage } from '#test/cluster/support/tick-process.ts';
import { requestsSentTo, type SentRequests } from '#test/cluster/world/sent.ts';
import { readBare } from './bare-reader.ts';
import { namespaceOf, populate, type ScaleWorld } from './scale-world.ts';
import { BUNDLE, buildsWith, inTurn, type Measurement, type NamedBuild, type Section } from './section.ts';
import { type Traffic, trafficOf } from './traffic.ts';
import { withServer } from './with-server.ts';

const HOUR = 3600;
const RUNS = 20;

/** Ten thousand schedules unless `MINUTEHAND_SCALE` names another number. */
const SCHEDULES = Number(process.env['MINUTEHAND_SCALE'] ?? 10_000);

function worldOf(schedules: number): ScaleWorld {
  const slot = instant((Math.floor(Date.now() / 1000 / HOUR) + 12) * HOUR);
  return { schedules, runsEach: 10, namespaces: Math.ceil(schedules / 100), due: schedules / 10, slot };
}

/** Returns a kubeconfig for a service account with the tick's roles. */
export async function accountOf(server: ApiServer, ...more: readonly Role[]): Promise<string> {
  const name = 'minutehand-reconcile';
  await mustKubectl(server, ['apply', '--server-side', '-k', join(POLICIES, 'rbac')]);
  return (await makeAccount(server, { namespace: 'ticks', name, roles: [name, ...more] })).kubeconfig;
}

interface Took extends Usage {
  readonly milliseconds: number;
}

async function tick(ticker: Ticker, now: Instant, more: readonly string[] = []): Promise<Took> {
  const ended = await startTick(ticker, now, more).ended;
  const { code, milliseconds, usage, stdout, stderr } = ended;
  if (code !== 0 || usage === undefined)
    throw new Error(`a tick ended with ${code}: ${stderr}\n${stdout.slice(-2000)}`);
  return { milliseconds, ...usage };
}

/** The milliseconds that kubectl takes to download a list. */
export function download(kubeconfig: string, path: string): number {
  const args = ['get', '--raw', path, '--kubeconfig', kubeconfig];
  const start = performance.now();
  const { status, stderr } = spawnSync(readAssets().path('kubectl'), args, {
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  if (status !== 0) throw new Error(`kubectl ${args.join(' ')} ended with ${status}: ${stderr}`);
  return performance.now() - start;
}

function sweptAt(world: ScaleWorld, now: Instant): number {
  return Array.from({ length: world.namespaces }, (_, index) => namespaceOf(index, world)).filter((name) =>
    isSweepDue(name, now),
  ).length;
}

/** The idle ticks of one build. */
interface IdleTicks {
  readonly ticker: Ticker;
  readonly suffix: string;
  readonly runs: number[];
  readonly unswept: number[];
  peak: number;
  lists: number;
}

/** Interleaves each build's idle ticks, bare readers and raw downloads. Each round runs one minute later. */
async function idle(
  server: ApiServer,
  sent: SentRequests,
  kubeconfig: string,
  builds: readonly NamedBuild[],
  world: ScaleWorld,
): Promise<readonly Measurement[]> {
  const path = resourcePath(POLICY, { namespace: '' });
  const downloads: number[] = [];
  const bare: number[] = [];
  const all = builds.map(
    ({ bundle, suffix }): IdleTicks => ({
      ticker: { bundle, kubeconfig },
      suffix,
      runs: [],
      unswept: [],
      peak: 0,
      lists: 0,
    }),
  );
  let swept = 0;
  const from = instant(world.slot - HOUR / 2);
  for (const { ticker } of all) await tick(ticker, from);
  for (let run = 1; run <= RUNS; run++) {
    downloads.push(download(kubeconfig, path));
    const read = readBare(server, path);
    if (read.items !== world.schedules) throw new Error(`a bare reader saw ${read.items} schedules`);
    bare.push(read.milliseconds);
    await sent.next();
    const now = instant(from + run * 60);
    for (const ticks of inTurn(all, run)) {
      const ended = await tick(ticks.ticker, now);
      ticks.runs.push(ended.milliseconds);
      ticks.peak = Math.max(ticks.peak, ended.peak);
      ticks.lists += trafficOf(await sent.next(), DEFRAG).lists;
    }
    swept += sweptAt(world, now);
  }
  const minutes = Array.from({ length: 120 }, (_, back) => instant(from - back * 60));
  const unsweptMinutes = minutes.filter((at) => sweptAt(world, at) === 0).slice(0, RUNS);
  for (const [round, now] of unsweptMinutes.entries()) {
    for (const { ticker, unswept } of inTurn(all, round))
      unswept.push((await tick(ticker, now)).milliseconds);
  }
  const scenario = `${world.schedules} schedules, ${world.schedules * world.runsEach} runs over, nothing due`;
  const items = world.schedules;
  return [
    { scenario, subject: 'kubectl get --raw of the schedules', runs: downloads, items },
    { scenario, subject: 'the pages of a tick read and parsed, and nothing else', runs: bare, items },
    ...all.flatMap(({ suffix, runs, unswept, peak, lists }) => {
      const note = `peak ${peak.toFixed(0)} MB, ${lists / RUNS} lists a tick, ${swept / RUNS} of ${world.namespaces} namespaces swept`;
      return [
        { scenario, subject: `tick${suffix}`, runs, items, note },
        { scenario, subject: `tick without sweeps${suffix}`, runs: unswept, items },
      ];
    }),
  ];
}

function told({ lists, creates, statuses, events, others, throttled, runsPerSecond }: Traffic): string {
  const each = ((creates + statuses + events + others) / creates).toFixed(2);
  return `${each} requests a run, ${lists} lists, ${runsPerSecond.toFixed(0)} runs/s, ${throttled} times 429`;
}

async function due(sent: SentRequests, ticker: Ticker, world: ScaleWorld): Promise<readonly Measurement[]> {
  const scenario = `${world.due} of ${world.schedules} schedules due`;
  const one = async (subject: string, now: Instant, more: readonly string[]): Promise<Measurement> => {
    await sent.next();
    const ended = await tick(ticker, now, more);
    const traffic = trafficOf(await sent.next(), DEFRAG);
    const note = `${told(traffic)}, peak ${ended.peak.toFixed(0)} MB`;
    return { scenario, subject, runs: [ended.milliseconds], items: traffic.creates, note };
  };
  return [
    await one('tick', instant(world.slot + 10), []),
    await one('tick --events=off', instant(world.slot + HOUR + 10), ['--events=off']),
  ];
}

/** Measures a tick on a real API server, and the share of its cost that comes from run history. */
export const scaleSection = (baseline: string | undefined): Section => ({
  name: 'scale',
  run: async (say) => {
    const reason = missingReason(readAssets());
    if (reason !== undefined) {
      say(`left out, since ${reason}: run npm run cluster:setup`);
      return [];
    }
    const world = worldOf(SCHEDULES);
    return withServer(async (server) => {
      await populate(server, world, say);
      const kubeconfig = await accountOf(server);
      const sent = requestsSentTo(server);
      say('the first tick writes the status of every schedule');
      const idleTicks = await idle(server, sent, kubeconfig, buildsWith(baseline), world);
      const dueTicks = await due(sent, { bundle: BUNDLE, kubeconfig }, world);
      return [...idleTicks, ...dueTicks];
    });
  },
});
