import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { parse, stringify } from 'yaml';
import { buildBundle } from '#test/support/build-bundle.ts';
import { IMAGES } from '#test/system/node/images.ts';
import { apply, endOf, eventually, get, KUBECONFIG, kubectl, list, SHOP, SYSTEM } from './cluster.ts';
import { startReceiver } from './servers.ts';

/** main.ts gives each run its own temporary directory. */
const folder = tmpdir();
const BUNDLE = join(folder, 'minutehand.mjs');
const CONFIG = join(folder, 'config.yaml');
const ACCOUNT = join(folder, 'account-kubeconfig');

/** Runs a helm command on the release. */
export async function helm(command: string, ...args: readonly string[]): Promise<string> {
  const cluster = ['--kubeconfig', KUBECONFIG, '--namespace', SYSTEM];
  return (await execa('helm', [command, 'minutehand', ...args, ...cluster])).stdout;
}

export async function suspendTicks(suspend: boolean): Promise<void> {
  await helm('upgrade', 'charts/minutehand', '--reuse-values', `--set=suspend=${suspend}`);
  const isIdle = async () => (await list(`jobs -n ${SYSTEM}`)).every(endOf);
  if (suspend) await eventually('the last tick pod has ended', isIdle);
}

/** Runs a command on the host, as the administrator. */
export async function minutehand(line: string, kubeconfig = KUBECONFIG): Promise<string> {
  const flags = ['--kubeconfig', kubeconfig, '--config', CONFIG];
  return (await execa(process.execPath, [BUNDLE, ...line.split(' '), ...flags])).stdout;
}

/** Runs a command that must find the installation itself. */
export async function minutehandWithoutConfig(line: string): Promise<string> {
  return (await execa(process.execPath, [BUNDLE, ...line.split(' '), '--kubeconfig', KUBECONFIG])).stdout;
}

/**
 * Runs ticks on the host until `ask` returns a result, which is faster than waiting for a pod each minute. They
 * have the release's token and configuration, but send no notifications.
 */
export function tickUntil<T>(what: string, ask: () => Promise<T>): Promise<NonNullable<T>> {
  return eventually(what, async () => {
    await minutehand('reconcile --full', ACCOUNT);
    return ask();
  });
}

async function prepareHostTicks(): Promise<void> {
  buildBundle(folder);
  const { notifications: _, ...config } = parse(
    (await get(`configmap/minutehand -n ${SYSTEM}`)).data['config.yaml'],
  );
  await writeFile(CONFIG, stringify(config));
  const kubeconfig = parse(await kubectl('config view --minify --flatten'));
  kubeconfig.users[0].user = {
    token: await kubectl(`create token minutehand-reconcile --duration=3h -n ${SYSTEM}`),
  };
  await writeFile(ACCOUNT, stringify(kubeconfig), { mode: 0o600 });
}

/** Replaces the namespaces and the release of an earlier run, and leaves the tick's CronJob suspended. */
export async function install(): Promise<void> {
  await helm('uninstall', '--ignore-not-found', '--no-hooks');
  await kubectl(`delete namespace ${SYSTEM} ${SHOP} --ignore-not-found --timeout=5m`);
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  await apply(
    ...[SYSTEM, SHOP].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } })),
  );
  await kubectl('wait serviceaccount/default --for=create');
  const [repository, tag] = IMAGES.minutehand.split(':');
  const values = {
    image: { repository, tag },
    suspend: true,
    crds: { install: true },
    config: { managedJobs: 'manage' },
    // The emulated node's stand-in cannot have the digest of the default image.
    backups: {
      bucket: 'backups',
      classes: { sqlite: { image: IMAGES.sqlite } },
    },
    health: { podLogs: true },
    handover: ['cronJob'],
    workloadNamespaces: [SHOP],
    admissionPolicies: { objects: true },
    notifications: { type: 'webhook', url: await startReceiver() },
  };
  await writeFile(join(folder, 'values.yaml'), stringify(values));
  await helm('install', 'charts/minutehand', '--wait', '--values', join(folder, 'values.yaml'));
  await kubectl('wait crd --all --for=condition=Established');
  await prepareHostTicks();
}
