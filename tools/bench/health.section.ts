import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { StatusDocument } from '#analysis/health/status-schema.ts';
import { LEASE } from '#core/object/resource.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { POLICY } from '#kinds/etcd-defrag-policy/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { startTick, type Usage } from '#test/cluster/support/tick-process.ts';
import { createNamespace, listAll } from '#test/cluster/world/api.ts';
import { seedHealthyCronJobs, seedHealthyPolicies } from './healthy-worlds.ts';
import { accountOf, download } from './scale.section.ts';
import { BUNDLE, buildsWith, type Measurement, type Section } from './section.ts';
import { withServer } from './with-server.ts';

const RUNS_EACH = 10;
const CRON_JOBS = 100;
/** An idle tick is short, so its median needs more samples. */
const IDLE_ROUNDS = 5;

const HOUR = 3600;
const NAMESPACE = 'minutehand';
const LEASE_FLAGS = ['--lease', `${NAMESPACE}/minutehand`];

interface HealthOptions {
  readonly schedules: number;
  readonly rounds: number;
  /** Another build, whose idle ticks alternate with this one's. */
  readonly baseline: string | undefined;
}

interface Sample extends Usage {
  readonly milliseconds: number;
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
async function tick(kubeconfig: string, now: Instant, healthy?: number, bundle = BUNDLE): Promise<Sample> {
  const { found, ...sample } = await pushingTick(kubeconfig, now, healthy !== undefined, bundle);
  if (found !== healthy) throw new Error(`the tick pushed ${found} healthy schedules, not ${healthy}`);
  return sample;
}

/** Runs ticks until the run history has every schedule. */
async function fillHistory(kubeconfig: string, now: Instant, schedules: number): Promise<readonly Sample[]> {
  const passes: Sample[] = [];
  for (let found = 0; found !== schedules; ) {
    if (passes.length === 10) throw new Error(`after ten ticks, ${found} schedules are healthy`);
    const pass = await pushingTick(kubeconfig, now, true);
    passes.push(pass);
    found = pass.found ?? 0;
  }
  return passes;
}

/** With a Lease that has no history, it reads all runs. */
async function status(kubeconfig: string, now: Instant, healthy: number, config?: string): Promise<Sample> {
  const sample = await run(kubeconfig, 'status', now, [
    '-o',
    'json',
    ...(config ? ['--config', config] : []),
  ]);
  const { counts, history }: StatusDocument = JSON.parse(sample.stdout);
  if (counts.healthy !== healthy || history?.state !== (config ? 'missing' : 'current'))
    throw new Error(`status reported ${JSON.stringify({ counts, history })}`);
  return sample;
}

function measurement(
  scenario: string,
  subject: string,
  items: number,
  samples: readonly Sample[],
): Measurement {
  const peak = Math.max(...samples.map((sample) => sample.peak));
  const cpu = samples.map((sample) => sample.cpu).sort((a, b) => a - b)[Math.floor(samples.length / 2)] ?? 0;
  const runs = samples.map(({ milliseconds }) => milliseconds);
  return {
    scenario,
    subject,
    items,
    runs,
    note: peak > 0 ? `peak ${peak.toFixed(0)} MiB, ${cpu.toFixed(0)} ms CPU` : '',
  };
}

type Subjects = Readonly<Record<string, () => Promise<Sample>>>;

/** Both builds run both ticks, because a tick with health is faster when it follows another one with health. */
function idleTicks(
  kubeconfig: string,
  now: Instant,
  healthy: number,
  baseline: string | undefined,
): Subjects {
  const subjects: Record<string, () => Promise<Sample>> = {};
  for (const { bundle, suffix } of buildsWith(baseline)) {
    subjects[`tick${suffix}`] = () => tick(kubeconfig, now, undefined, bundle);
    subjects[`tick --health${suffix}`] = () => tick(kubeconfig, now, healthy, bundle);
  }
  return subjects;
}

/** Runs the subjects in turn, so that they share the machine's noise. An extra first round warms the caches. */
async function compare(
  scenario: string,
  items: number,
  rounds: number,
  subjects: Subjects,
): Promise<readonly Measurement[]> {
  const all = Object.entries(subjects).map(([subject, take]) => ({ subject, take, samples: [] as Sample[] }));
  for (let round = 0; round <= rounds; round++) {
    for (const { take, samples } of all) {
      const { milliseconds, peak, cpu } = await take();
      if (round > 0) samples.push({ milliseconds, peak, cpu });
    }
  }
  return all.map(({ subject, samples }) => measurement(scenario, subject, items, samples));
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
async function large(
  server: ApiServer,
  { schedules, rounds, baseline }: HealthOptions,
  say: (line: string) => void,
) {
  const { now, hourly, finish } = await seedHealthyPolicies(server, schedules, RUNS_EACH);
  const kubeconfig = await healthAccount(server);
  const elsewhere = join(server.folder, 'no-history.yaml');
  await writeFile(elsewhere, `lease: ${NAMESPACE}/other`);
  say('the first ticks write the status and the history of every schedule');
  await tick(kubeconfig, now);
  const passes = await fillHistory(kubeconfig, now, schedules);
  const world = `${schedules} schedules, ${schedules * RUNS_EACH} runs`;
  const versions = await historyVersions(server);
  const minutes = Array.from({ length: 29 }, (_, index) => instant(now + index * 60));
  const namespaces = Array.from({ length: Math.ceil(schedules / 100) }, (_, index) => `team-${index}`);
  const unswept = minutes.find((at) => !namespaces.some((name) => isSweepDue(name, at)));
  if (unswept === undefined) throw new Error('every minute has a sweep');
  const idle = [
    ...(await compare(
      `${world}, idle`,
      schedules,
      rounds,
      idleTicks(kubeconfig, unswept, schedules, baseline),
    )),
    ...(await compare(`${world}, idle, without sweeps`, schedules, rounds, {
      'kubectl get --raw of the schedules': async () => ({
        milliseconds: download(kubeconfig, resourcePath(POLICY, { namespace: '' })),
        peak: 0,
        cpu: 0,
      }),
      tick: () => tick(kubeconfig, unswept),
    })),
    ...(await compare(`${world}, status`, schedules, rounds, {
      'without a history': () => status(kubeconfig, now, schedules, elsewhere),
      'with a history': () => status(kubeconfig, now, schedules),
    })),
  ];
  if ((await historyVersions(server)) !== versions) throw new Error('an idle tick wrote the history');
  let slot = instant(now - HOUR / 2);
  const afterRuns = (healthy?: number) => async (): Promise<Sample> => {
    slot = instant(slot + HOUR);
    await tick(kubeconfig, instant(slot + 10), schedules);
    await finish(slot);
    return tick(kubeconfig, instant(slot + 130), healthy);
  };
  say(`each of the next rounds starts and finishes ${hourly} runs twice`);
  return [
    measurement(
      `${world}, no history`,
      `tick --health, ${passes.length} until the history is whole`,
      schedules,
      passes,
    ),
    ...idle,
    ...(await compare(`${world}, ${hourly} just finished`, schedules, rounds, {
      tick: afterRuns(),
      'tick --health': afterRuns(schedules),
    })),
  ];
}

/** Target: at most 1.5 times the tick without health. */
async function small(server: ApiServer, { rounds, baseline }: HealthOptions) {
  const now = await seedHealthyCronJobs(server, CRON_JOBS);
  const kubeconfig = await healthAccount(server);
  const subjects = idleTicks(kubeconfig, now, CRON_JOBS, baseline);
  return compare(`${CRON_JOBS} healthy CronJobs`, CRON_JOBS, rounds * IDLE_ROUNDS, subjects);
}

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
