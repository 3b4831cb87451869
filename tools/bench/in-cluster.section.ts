import { spawnSync } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { create, createNamespace } from '#test/cluster/world/api.ts';
import { defragPolicy } from '#test/cluster/world/objects.ts';
import { bareReader } from './bare-reader.ts';
import type { Race, TimedCommand } from './race.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { withServer } from './with-server.ts';

const RUNS = 200;
const ROOT = resolve(import.meta.dirname, '..', '..');
const CONFIG = join(ROOT, 'examples', 'cluster', 'base', 'config.yaml');
const ACCOUNT = { namespace: 'minutehand', name: 'minutehand-reconcile' };
const SCHEDULES = 10;
/** Once in four years. */
const SELDOM = '0 0 29 2 *';

/** Mounts the service account files in a private mount namespace, leaving the host's `/var/run` untouched. */
const IN_A_POD = `mount -t tmpfs none /var/run && mkdir -p /var/run/secrets/kubernetes.io/serviceaccount &&
cp "$1"/* /var/run/secrets/kubernetes.io/serviceaccount/ && exec "$2" "$3" "$4"`;

/** The flags of `unshare` that this user may use, if any. */
function unshareFlags(): string | undefined {
  return ['-m', '-rm'].find(
    (flags) => spawnSync('unshare', [flags, 'mount', '-t', 'tmpfs', 'none', '/var/run']).status === 0,
  );
}

async function fill(server: ApiServer): Promise<void> {
  await mustKubectl(server, ['apply', '--server-side', '-k', join(ROOT, 'examples/cluster/empty-cluster')]);
  const crd = `crd/${POLICY.plural}.${POLICY.group}`;
  await mustKubectl(server, ['wait', '--for=condition=Established', '--timeout=60s', crd]);
  await createNamespace(server, 'vaults');
  for (let index = 0; index < SCHEDULES; index++)
    await create(server, POLICY, defragPolicy(`vaults/policy-${index}`, { spec: { schedule: SELDOM } }));
}

interface NamedRace extends Race {
  readonly racers: readonly (TimedCommand & { readonly subject: string })[];
}

async function prepareRace(
  server: ApiServer,
  builds: readonly NamedBuild[],
  account: string,
): Promise<NamedRace> {
  const token = await server.tokenFor(ACCOUNT.namespace, ACCOUNT.name);
  await mkdir(account);
  await writeFile(join(account, 'token'), token);
  await writeFile(join(account, 'ca.crt'), server.ca);
  const kubeconfig = await server.kubeconfigFor(token);
  const { hostname, port } = new URL(server.url);
  // The Lease accounts for three of a tick's requests, so a tick without it is measured too.
  const bare = join(server.folder, 'without-lease.yaml');
  await writeFile(bare, (await readFile(CONFIG, 'utf8')).replace(/^lease:.*$/m, ''));
  const path = resourcePath(POLICY, { namespace: '' });
  const bareNode = bareReader(server, token, path);
  const program = process.execPath;
  return {
    runs: RUNS,
    environment: {
      ...bareNode.environment,
      PATH: process.env['PATH'],
      HOME: server.folder,
      NODE_COMPILE_CACHE: join(server.folder, 'cache'),
      KUBERNETES_SERVICE_HOST: hostname,
      KUBERNETES_SERVICE_PORT: port,
    },
    racers: [
      { subject: 'node -e 0', program, args: ['-e', '0'] },
      {
        subject: 'kubectl get --raw of the schedules',
        program: readAssets().path('kubectl'),
        args: ['--kubeconfig', kubeconfig, 'get', '--raw', path],
      },
      {
        subject: 'a process of Node that reads this list, and nothing else',
        program: bareNode.program,
        args: bareNode.args,
      },
      ...builds.flatMap(({ bundle, suffix }) => [
        { subject: `reconcile${suffix}`, program, args: [bundle, 'reconcile', '--config', bare] },
        {
          subject: `reconcile under a Lease${suffix}`,
          program,
          args: [bundle, 'reconcile', '--config', CONFIG],
        },
      ]),
    ],
  };
}

async function measure(
  server: ApiServer,
  builds: readonly NamedBuild[],
  flags: string,
): Promise<readonly Measurement[]> {
  await fill(server);
  const account = join(server.folder, 'account');
  const race = await prepareRace(server, builds, account);
  const file = join(server.folder, 'race.json');
  await writeFile(file, JSON.stringify(race));
  const child = join(import.meta.dirname, 'race-child.ts');
  const script = ['sh', '-c', IN_A_POD, 'sh', account, process.execPath, child, file];
  const { status, stdout, stderr } = spawnSync('unshare', [flags, ...script], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`the race ended with ${status}: ${stderr}`);
  const times: number[][] = JSON.parse(stdout);
  const scenario = `idle tick of ${SCHEDULES} schedules, start to exit, as a pod`;
  return race.racers.map(({ subject }, index) => ({ scenario, subject, runs: times[index] ?? [], items: 1 }));
}

/** Compares a tick with in-cluster credentials on a real API server with kubectl reading one of its lists. */
export const inClusterSection = (baseline: string | undefined): Section => ({
  name: 'in-cluster',
  run: async (say) => {
    const missing = missingReason(readAssets());
    const flags = unshareFlags();
    if (missing !== undefined || flags === undefined) {
      say(`skipped: ${missing ?? 'this user may mount nothing, not even for a process of its own'}`);
      return [];
    }
    return withServer((server) => measure(server, buildsWith(baseline), flags));
  },
});
