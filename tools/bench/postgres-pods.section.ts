import { mebibytes, podUsage } from './pod-usage.ts';
import { applicationOf, sample, TABLES, type World, withPostgres } from './postgres-world.ts';
import { BUNDLE, type Measurement, type Section } from './section.ts';
import { podsOf, type StrategyPods, type Template } from './strategy-pods.ts';

const STEPS: Readonly<Record<string, Template>> = {
  backup: 'template',
  'restore test': 'verifyTemplate',
  restore: 'restoreTemplate',
};

type Quantities = Readonly<Record<string, string>>;
interface Sized {
  readonly resources?: { readonly requests?: Quantities; readonly limits?: Quantities };
}

/** The containers run one after the other, so the pod gets the largest request, and each container its own limit. */
function given(containers: readonly Sized[], kind: 'requests' | 'limits', resource: string): string {
  const quantities = containers.flatMap(({ resources }) => resources?.[kind]?.[resource] ?? []);
  return [...new Set(quantities)].join(' or ');
}

async function measureStep(
  { server, size }: World,
  pods: StrategyPods,
  step: string,
  template: Template,
  check: string,
): Promise<Measurement> {
  const { peak, watch } = podUsage();
  const times = await sample(server, () => pods.run(template, { watch, check }));
  const containers = pods.render(template).containers as readonly Sized[];
  const note = [
    `artifact ${mebibytes(pods.artifactBytes())}`,
    `disk ${mebibytes(peak.disk)} (request ${given(containers, 'requests', 'ephemeral-storage')})`,
    `memory ${mebibytes(peak.memory)} (request ${given(containers, 'requests', 'memory')}, limit ${given(containers, 'limits', 'memory')})`,
    `CPU of the pod ${(times.client / 1000).toFixed(0)} s, of the server ${(times.server / 1000).toFixed(0)} s`,
  ].join(', ');
  return { scenario: `${step} of ${size}`, subject: pods.subject, items: 1, runs: [times.wall], note };
}

async function measure(world: World, say: (line: string) => void): Promise<readonly Measurement[]> {
  const pods = await podsOf(applicationOf(world.server), { bundle: BUNDLE, suffix: '' });
  const counts = Array.from({ length: TABLES }, (_, table) => `(SELECT count(*) FROM t${table})`);
  const check = `SELECT ${counts.join(' + ')} = ${TABLES * world.rows}`;
  const measurements: Measurement[] = [];
  for (const [step, template] of Object.entries(STEPS)) {
    measurements.push(await measureStep(world, pods, step, template, check));
    say(`finished the ${step}`);
  }
  if ((await world.server.sql(check, 'shop')) !== 't') throw new Error('The restored database lacks rows');
  return measurements;
}

/** Runs a backup, its restore test and a restore once. Target: each stays within its pod's disk and memory. */
export const postgresPodsSection = (size: number): Section => ({
  name: 'postgres-pods',
  run: (say) => withPostgres(size, say, (world) => measure(world, say)),
});
