import type { Instant } from '#core/time/instant.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { startTick } from '#test/cluster/support/tick-process.ts';
import { PER_NAMESPACE, seedHealthyCronJobs } from './healthy-worlds.ts';
import { type ProcessSample, summarize } from './process-samples.ts';
import { BUNDLE, type Measurement, type Section } from './section.ts';
import { takeTurns } from './turns.ts';
import { withServer } from './with-server.ts';

const LINES = ['run cj/nightly-0 -n team-0 --dry-run=client', 'status -n team-0', 'plan -n team-0'];
/** A command is short, so its median needs more samples. */
const SAMPLES_PER_ROUND = 3;

interface World {
  readonly subject: string;
  readonly kubeconfig: string;
  readonly now: Instant;
}

async function prepare(subject: string, server: ApiServer, count: number): Promise<World> {
  return { subject, kubeconfig: server.kubeconfig, now: await seedHealthyCronJobs(server, count) };
}

async function sample(line: string, { kubeconfig, now }: World): Promise<Required<ProcessSample>> {
  const [command = '', ...args] = line.split(' ');
  const started = startTick({ bundle: BUNDLE, kubeconfig, command }, now, args);
  const { code, milliseconds, usage, stderr } = await started.ended;
  if (code !== 0 || usage === undefined) throw new Error(`${line} exited with ${code}: ${stderr}`);
  return { milliseconds, ...usage };
}

async function compare(worlds: readonly World[], rounds: number): Promise<readonly Measurement[]> {
  const measurements: Measurement[] = [];
  for (const line of LINES) {
    // The first run fills the compile cache.
    for (const world of worlds) await sample(line, world);
    const results = await takeTurns(worlds, rounds * SAMPLES_PER_ROUND, (world) => sample(line, world));
    for (const [{ subject }, samples] of results) {
      const runs = samples.map(({ cpu }) => cpu);
      measurements.push({ scenario: line, subject, items: 1, ...summarize(samples), clock: 'cpu', runs });
    }
  }
  return measurements;
}

/** Target: in a large cluster, a command with `-n` takes at most 1.5 times its CPU time with that namespace alone. */
export const oneNamespaceSection = (count: number, rounds: number): Section => ({
  name: 'one-namespace',
  run: async (say) => {
    const reason = missingReason(readAssets());
    if (reason !== undefined) {
      say(`skipped, because ${reason}: run npm run cluster:setup`);
      return [];
    }
    return withServer((small) =>
      withServer(async (large) => {
        const alone = await prepare(
          `only that namespace, with ${PER_NAMESPACE} CronJobs`,
          small,
          PER_NAMESPACE,
        );
        const amongMany = await prepare(`among ${count} CronJobs`, large, count);
        return compare([alone, amongMany], rounds);
      }),
    );
  },
});
