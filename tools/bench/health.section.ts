import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { SummaryDocument } from '#app/health/notify/send-summary.ts';
import { LEASE } from '#core/object/resource.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { StatusDocument } from '#health/status/status-schema.ts';
import { POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { startTick } from '#test/cluster/support/tick-process.ts';
import { createNamespace, listAll } from '#test/cluster/world/api.ts';
import { seedHealthyCronJobs, seedHealthyPolicies } from './healthy-worlds.ts';
import { type ProcessSample, summarize } from './process-samples.ts';
import { accountOf, download } from './scale.section.ts';
import { BUNDLE, buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { takeTurns } from './turns.ts';
import { withServer } from './with-server.ts';

const RUNS_EACH = 10;
const CRON_JOBS = 100;
/** An idle tick is short, so its median needs more samples. */
const IDLE_ROUNDS = 5;
/** A round with runs takes two hourly slots per build, and the daily schedules must not become due. */
const MAX_ROUNDS_WITH_RUNS = 4;

const MEMORY_LIMIT_MIB = 512;

const HOUR = 3600;
const NAMESPACE = 'minutehand';
const LEASE_FLAGS = ['--lease', `${NAMESPACE}/minutehand`];

interface HealthOptions {
  readonly schedules: number;
  readonly rounds: number;
  /** Another build, which takes turns with this one. */
  readonly baseline: string | undefined;
}

async function run(
  kubeconfig: string,
  command: string,
  now: Instant,
  flags: readonly string[],
  bundle = BUNDLE,
) {
  const { code, usage, ...end } = await startTick({ bundle, kubeconfig, command }, now, flags).ended;
  if (code !== 0 || usage === undefined) throw new Error(`${command} exited with ${code}: ${end.stderr}`);
  return { ...end, ...usage };
}

/** A tick that pushes its metrics. @returns also the number of healthy schedules in them */
async function pushingTick(kubeconfig: string, now: Instant, hasHealth: boolean, bundle = BUNDLE) {
  let pushed = '';
  const gateway = createServer(async (request, reply) => {
    pushed += await text(request);
    reply.end();
  });
  await once(gateway.listen(0, '127.0.0.1'), 'listening');
  try {
    const flags = [
      ...LEASE_FLAGS,
      '--pushgateway',
      `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`,
    ];
    const sample = await run(
      kubeconfig,
      'reconcile',
      now,
      hasHealth ? [...flags, '--health'] : flags,
      bundle,
    );
    return { ...sample, found: pushed.match(/^minutehand_health_state\{.*"healthy".*\} 1$/gm)?.length };
  } finally {
    gateway.close();
  }
}

/** If `healthy` is given, the tick runs with `--health` and must find that many. */
async function tick(
  kubeconfig: string,
  now: Instant,
  healthy?: number,
  bundle = BUNDLE,
): Promise<ProcessSample> {
  const { found, ...sample } = await pushingTick(kubeconfig, now, healthy !== undefined, bundle);
  if (found !== healthy) throw new Error(`the tick pushed ${found} healthy schedules, not ${healthy}`);
  return sample;
}

/** Runs ticks until the run history has every schedule. */
async function fillHistory(
  kubeconfig: string,
  now: Instant,
  schedules: number,
): Promise<readonly ProcessSample[]> {
  const passes: ProcessSample[] = [];
  for (let found = 0; found !== schedules;) {
    if (passes.length === 10) throw new Error(`after ten ticks, ${found} schedules are healthy`);
    const pass = await pushingTick(kubeconfig, now, true);
    passes.push(pass);
    found = pass.found ?? 0;
  }
  return passes;
}

/** With a Lease that has no history, it reads all runs. */
async function status(
  kubeconfig: string,
  now: Instant,
  healthy: number,
  bundle: string,
  config?: string,
): Promise<ProcessSample> {
  const configFlags = config ? ['--config', config] : [];
  const sample = await run(kubeconfig, 'status', now, ['-o', 'json', ...configFlags], bundle);
  const { counts, history }: StatusDocument = JSON.parse(sample.stdout);
  if (counts.healthy !== healthy || history?.state !== (config ? 'missing' : 'current'))
    throw new Error(`status reported ${JSON.stringify({ counts, history })}`);
  return sample;
}

/** Fails if the summary exceeds the memory limit of the chart's pods. */
async function summary(
  kubeconfig: string,
  now: Instant,
  schedules: number,
  config: string,
): Promise<ProcessSample> {
  const sample = await run(kubeconfig, 'notify', now, [
    'summary',
    '--dry-run',
    '-o',
    'json',
    '--config',
    config,
  ]);
  const { schedules: rows, counts }: SummaryDocument = JSON.parse(sample.stdout);
  if (rows.length !== schedules || counts.succeeded < schedules)
    throw new Error(`the summary has ${rows.length} schedules and ${counts.succeeded} successes`);
  if (sample.peak > MEMORY_LIMIT_MIB) throw new Error(`the summary took ${sample.peak} MiB`);
  return sample;
}

/** The subjects of a scenario by name. Each one runs with the given bundle. */
type Subjects = Readonly<Record<string, (bundle: string) => Promise<ProcessSample>>>;

function idleTicks(kubeconfig: string, now: Instant, healthy: number): Subjects {
  return {
    tick: (bundle) => tick(kubeconfig, now, undefined, bundle),
    'tick --health': (bundle) => tick(kubeconfig, now, healthy, bundle),
  };
}

/**
 * A build runs the subjects in their order, because a tick with health is faster when it follows another one with
 * health. Each build has a scenario of its own. An extra first round warms the caches.
 */
async function compare(
  scenario: string,
  { schedules, rounds, baseline }: HealthOptions,
  subjects: Subjects,
): Promise<readonly Measurement[]> {
  async function runSubjects({ bundle }: NamedBuild): Promise<readonly ProcessSample[]> {
    const samples: ProcessSample[] = [];
    for (const take of Object.values(subjects)) samples.push(await take(bundle));
    return samples;
  }
  const results = await takeTurns(buildsWith(baseline), rounds + 1, runSubjects);
  return results.flatMap(([{ suffix }, [_warmUp, ...measured]]) =>
    Object.keys(subjects).map((subject, index) => {
      const samples = measured.flatMap((round) => round[index] ?? []);
      return { scenario: `${scenario}${suffix}`, subject, items: schedules, ...summarize(samples) };
    }),
  );
}

/** Returns a kubeconfig with the roles of a tick with health. */
async function healthAccount(server: ApiServer): Promise<string> {
  const kubeconfig = await accountOf(server, 'minutehand-read');
  await createNamespace(server, NAMESPACE);
  await mustKubectl(server, ['apply', '-f', join(POLICIES, '../examples/cluster/lease/role.yaml')]);
  const binding = ['leases', '--role=minutehand-lease', '--serviceaccount=ticks:minutehand-reconcile'];
  await mustKubectl(server, ['create', 'rolebinding', '-n', NAMESPACE, ...binding]);
  return kubeconfig;
}

async function historyVersions(server: ApiServer): Promise<string> {
  const pages = (await listAll(server, LEASE, NAMESPACE)).filter(({ metadata }) =>
    metadata?.name?.includes('history'),
  );
  return pages.map(({ metadata }) => metadata?.resourceVersion).join();
}

/** Targets: with health, at most 1.5 times the idle tick, 200 MiB and no write, or 3 times after 1,000 runs. */
async function large(server: ApiServer, options: HealthOptions, say: (line: string) => void) {
  const { schedules, rounds } = options;
  const { now, hourly, finish } = await seedHealthyPolicies(server, schedules, RUNS_EACH);
  const kubeconfig = await healthAccount(server);
  const elsewhere = join(server.folder, 'no-history.yaml');
  await writeFile(elsewhere, `lease: ${NAMESPACE}/other`);
  const withChat = join(server.folder, 'chat.yaml');
  const sinks = [{ name: 'ops', type: 'slack', urlEnv: 'HOOK' }];
  await writeFile(withChat, JSON.stringify({ lease: `${NAMESPACE}/minutehand`, notifications: { sinks } }));
  say('the first ticks write the status and the history of every schedule');
  await tick(kubeconfig, now);
  const passes = await fillHistory(kubeconfig, now, schedules);
  const world = `${schedules} schedules, ${schedules * RUNS_EACH} runs`;
  const versions = await historyVersions(server);
  const minutes = Array.from({ length: 29 }, (_, index) => instant(now + index * 60));
  const namespaces = Array.from({ length: Math.ceil(schedules / 100) }, (_, index) => `team-${index}`);
  const unswept = minutes.find((at) => !namespaces.some((name) => isSweepDue(name, at)));
  if (unswept === undefined) throw new Error('every minute has a sweep');
  const idleOptions = { ...options, rounds: rounds * IDLE_ROUNDS };
  const path = resourcePath(POLICY, { namespace: '' });
  const idle = [
    ...(await compare(`${world}, idle`, idleOptions, idleTicks(kubeconfig, unswept, schedules))),
    ...(await compare(`${world}, idle, without sweeps`, idleOptions, {
      'kubectl get --raw of the schedules': async () => ({ milliseconds: download(kubeconfig, path) }),
      tick: (bundle) => tick(kubeconfig, unswept, undefined, bundle),
    })),
    ...(await compare(`${world}, status`, options, {
      'without a history': (bundle) => status(kubeconfig, now, schedules, bundle, elsewhere),
      'with a history': (bundle) => status(kubeconfig, now, schedules, bundle),
    })),
    // An earlier build may lack the command.
    ...(await compare(
      `${world}, weekly summary`,
      { ...options, baseline: undefined },
      {
        [`notify summary, within ${MEMORY_LIMIT_MIB} MiB`]: () =>
          summary(kubeconfig, now, schedules, withChat),
      },
    )),
  ];
  if ((await historyVersions(server)) !== versions) throw new Error('an idle tick wrote the history');
  let slot = instant(now - HOUR / 2);
  async function afterRuns(bundle: string, healthy?: number): Promise<ProcessSample> {
    slot = instant(slot + HOUR);
    await tick(kubeconfig, instant(slot + 10), schedules, bundle);
    await finish(slot);
    return tick(kubeconfig, instant(slot + 130), healthy, bundle);
  }
  say(`in each of the next rounds, a build starts and finishes ${hourly} runs twice`);
  const runOptions = { ...options, rounds: Math.min(rounds, MAX_ROUNDS_WITH_RUNS) };
  return [
    {
      scenario: `${world}, no history`,
      subject: `tick --health, ${passes.length} until the history is whole`,
      items: schedules,
      ...summarize(passes),
    },
    ...idle,
    ...(await compare(`${world}, ${hourly} just finished`, runOptions, {
      tick: (bundle) => afterRuns(bundle),
      'tick --health': (bundle) => afterRuns(bundle, schedules),
    })),
  ];
}

/** Target: at most 1.5 times the tick without health. */
async function small(server: ApiServer, { rounds, baseline }: HealthOptions) {
  const now = await seedHealthyCronJobs(server, CRON_JOBS);
  const kubeconfig = await healthAccount(server);
  const options = { schedules: CRON_JOBS, rounds: rounds * IDLE_ROUNDS, baseline };
  return compare(`${CRON_JOBS} healthy CronJobs`, options, idleTicks(kubeconfig, now, CRON_JOBS));
}

/** Further targets: a history cuts `status` to 0.25 and 250 MiB, and an idle tick takes 1.5 times the raw list. */
export const healthSection = (options: HealthOptions): Section => ({
  name: 'health',
  run: async (say) => {
    const reason = missingReason(readAssets());
    if (reason !== undefined) {
      say(`skipped, because ${reason}: run npm run cluster:setup`);
      return [];
    }
    return [
      ...(await withServer((server) => large(server, options, say))),
      ...(await withServer((server) => small(server, options))),
    ];
  },
});
