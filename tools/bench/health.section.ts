import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#kinds/etcd-defrag-policy/resources.ts';
import type { StatusDocument } from '#schemas/status-schema.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { startTick } from '#test/cluster/support/tick-process.ts';
import { seedHealthyCronJobs, seedHealthyPolicies } from './healthy-worlds.ts';
import { accountOf, download } from './scale.section.ts';
import { BUNDLE, type Measurement, type Section } from './section.ts';
import { withServer } from './with-server.ts';

const RUNS_EACH = 10;
const CRON_JOBS = 100;
/** An idle tick is short, so its median needs more samples. */
const IDLE_ROUNDS = 5;

interface Sample {
  readonly milliseconds: number;
  /** MiB. */
  readonly peak: number;
}

async function run(kubeconfig: string, command: string, now: Instant, flags: readonly string[]) {
  const { code, usage, ...end } = await startTick({ bundle: BUNDLE, kubeconfig, command }, now, flags).ended;
  if (code !== 0 || usage === undefined) throw new Error(`${command} exited with ${code}: ${end.stderr}`);
  return { ...end, peak: usage.peak };
}

/** A tick that pushes its metrics. If `healthy` is given, it runs with `--health` and must find that many. */
async function tick(kubeconfig: string, now: Instant, healthy?: number): Promise<Sample> {
  let pushed = '';
  const gateway = createServer(async (request, reply) => {
    pushed += await text(request);
    reply.end();
  });
  await once(gateway.listen(0, '127.0.0.1'), 'listening');
  try {
    const flags = ['--pushgateway', `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`];
    const sample = await run(kubeconfig, 'reconcile', now, healthy ? [...flags, '--health'] : flags);
    const found = pushed.match(/^minutehand_health_state\{.*"healthy".*\} 1$/gm)?.length;
    if (found !== healthy) throw new Error(`the tick pushed ${found} healthy schedules, not ${healthy}`);
    return sample;
  } finally {
    gateway.close();
  }
}

async function status(kubeconfig: string, now: Instant, healthy: number): Promise<Sample> {
  const sample = await run(kubeconfig, 'status', now, ['-o', 'json']);
  const { counts }: StatusDocument = JSON.parse(sample.stdout);
  if (counts.healthy !== healthy) throw new Error(`status counted ${JSON.stringify(counts)}`);
  return sample;
}

/** Runs the subjects in turn, so that they share the machine's noise. An extra first round warms the caches. */
async function compare(
  scenario: string,
  items: number,
  rounds: number,
  subjects: Readonly<Record<string, () => Promise<Sample>>>,
): Promise<readonly Measurement[]> {
  const all = Object.entries(subjects).map(([subject, take]) => ({ subject, take, samples: [] as Sample[] }));
  for (let round = 0; round <= rounds; round++) {
    for (const { take, samples } of all) {
      const { milliseconds, peak } = await take();
      if (round > 0) samples.push({ milliseconds, peak });
    }
  }
  return all.map(({ subject, samples }) => {
    const peak = Math.max(...samples.map((sample) => sample.peak));
    const runs = samples.map(({ milliseconds }) => milliseconds);
    return { scenario, subject, items, runs, note: peak > 0 ? `peak ${peak.toFixed(0)} MiB` : '' };
  });
}

/** Targets: at most twice the time of downloading the schedules and their runs, and 200 MiB. */
async function large(server: ApiServer, schedules: number, rounds: number, say: (line: string) => void) {
  const now = await seedHealthyPolicies(server, schedules, RUNS_EACH);
  const kubeconfig = await accountOf(server, 'minutehand-read');
  say('the first tick writes the status of every schedule');
  await tick(kubeconfig, now);
  const lists = [POLICY, DEFRAG].map((type) => resourcePath(type, { namespace: '' }));
  return compare(`${schedules} schedules, ${schedules * RUNS_EACH} runs`, schedules, rounds, {
    'kubectl get --raw of both lists': async () => ({
      milliseconds: lists.reduce((sum, path) => sum + download(kubeconfig, path), 0),
      peak: 0,
    }),
    'status -o json': () => status(kubeconfig, now, schedules),
    'idle tick --health': () => tick(kubeconfig, now, schedules),
    'idle tick': () => tick(kubeconfig, now),
  });
}

/** Target: at most 1.5 times the tick without health. */
async function idle(server: ApiServer, rounds: number) {
  const now = await seedHealthyCronJobs(server, CRON_JOBS);
  const kubeconfig = await accountOf(server, 'minutehand-read');
  return compare(`${CRON_JOBS} healthy CronJobs`, CRON_JOBS, rounds * IDLE_ROUNDS, {
    'idle tick': () => tick(kubeconfig, now),
    'idle tick --health': () => tick(kubeconfig, now, CRON_JOBS),
  });
}

export const healthSection = (schedules: number, rounds: number): Section => ({
  name: 'health',
  run: async (say) => {
    const reason = missingReason(readAssets());
    if (reason !== undefined) {
      say(`skipped, because ${reason}: run npm run cluster:setup`);
      return [];
    }
    return [
      ...(await withServer((server) => large(server, schedules, rounds, say))),
      ...(await withServer((server) => idle(server, rounds))),
    ];
  },
});
