import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { makeAccount } from '#test/cluster/roles/accounts.ts';
import type { Role } from '#test/cluster/roles/rights.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { startTick, type Ticker } from '#test/cluster/support/tick-process.ts';
import { requestsSentTo, type SentRequests } from '#test/cluster/world/sent.ts';
import { readBare } from './bare-reader.ts';
import { type ProcessSample, summarize } from './process-samples.ts';
import { namespaceOf, populate, type ScaleWorld } from './scale-world.ts';
import { BUNDLE, buildsWith, type Measurement, median, type NamedBuild, type Section } from './section.ts';
import { type Traffic, trafficOf } from './traffic.ts';
import { takeTurns } from './turns.ts';
import { withServer } from './with-server.ts';

const HOUR = 3600;
/** Each round is one minute later, and all must come before the slot. */
const RUNS = 28;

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

async function tick(
  ticker: Ticker,
  now: Instant,
  more: readonly string[] = [],
): Promise<Required<ProcessSample>> {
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

interface IdleSubject {
  readonly subject: string;
  readonly take: (round: number) => ProcessSample | Promise<ProcessSample>;
}

/** The cost of only reading the schedules. */
function readers(server: ApiServer, kubeconfig: string, world: ScaleWorld): readonly IdleSubject[] {
  const path = resourcePath(POLICY, { namespace: '' });
  function readAndParse(): ProcessSample {
    const { items, milliseconds } = readBare(server, path);
    if (items !== world.schedules) throw new Error(`a bare reader saw ${items} schedules`);
    return { milliseconds };
  }
  return [
    {
      subject: 'kubectl get --raw of the schedules',
      take: () => ({ milliseconds: download(kubeconfig, path) }),
    },
    { subject: 'the pages of a tick read and parsed, and nothing else', take: readAndParse },
  ];
}

/** Compares each build's idle ticks with the readers. Each round sweeps other namespaces. */
async function idle(
  server: ApiServer,
  sent: SentRequests,
  kubeconfig: string,
  builds: readonly NamedBuild[],
  world: ScaleWorld,
): Promise<readonly Measurement[]> {
  const from = instant(world.slot - HOUR / 2);
  const earlier = Array.from({ length: 120 }, (_, back) => instant(from - back * 60));
  const unswept = earlier.find((at) => sweptAt(world, at) === 0);
  const subjects = [...readers(server, kubeconfig, world)];
  for (const { bundle, suffix } of builds) {
    const ticker = { bundle, kubeconfig };
    await tick(ticker, from);
    subjects.push({
      subject: `tick${suffix}`,
      take: (round) => tick(ticker, instant(from + (round + 1) * 60)),
    });
    if (unswept !== undefined)
      subjects.push({ subject: `tick without sweeps${suffix}`, take: () => tick(ticker, unswept) });
  }
  await sent.next();
  const results = await takeTurns(subjects, RUNS, async ({ take }, round) => {
    const sample = await take(round);
    const { lists } = trafficOf(await sent.next(), DEFRAG);
    return { ...sample, lists };
  });
  const scenario = `${world.schedules} schedules, ${world.schedules * world.runsEach} runs over, nothing due`;
  return results.map(([{ subject }, samples]) => {
    const lists = median(samples.map((sample) => sample.lists));
    return { scenario, subject, items: world.schedules, ...summarize(samples, `${lists} lists`) };
  });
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
