/**
 * Implements `notify test` without a configuration file, which tests the sinks of the cluster's installation. Their
 * URLs exist only in the cluster. With `--in-cluster`, `testInstallation` sends the message from a Job there. Without
 * that flag, `explainTest` only says how to do so.
 */

import { commandText } from '#app/session/command-text.ts';
import { NO_CONFIG, type SinkSettings } from '#app/session/config/config.ts';
import { findInstallation, findInstallationIn } from '#app/session/load/cluster-installation.ts';
import type { FoundInstallation, Installation } from '#app/session/load/installation.ts';
import { type ClusterStoreRef, connectCluster } from '#app/session/load/session.ts';
import type { OpenedStore, Ports } from '#app/session/ports.ts';
import { invalidOptions, MinutehandError, type UseCaseResult } from '#app/session/result.ts';
import { shell } from '#core/text/shell-quote.ts';
import { testInCluster } from './cluster-test.ts';
import { sinkNames } from './delivery-text.ts';
import { chooseSinks, deliveryStatus, type TestNotificationDocument } from './send-test.ts';

export interface TestTarget {
  readonly cluster: ClusterStoreRef;
  /** The installation's own namespace. */
  readonly namespace: string | undefined;
  /** Empty means all sinks. */
  readonly names: readonly string[];
}

const LOCAL_TEST = 'to test the sinks of a file from this machine, pass `config`';

/** The arguments of the command that runs this test. */
export function testArguments({ namespace, names }: Omit<TestTarget, 'cluster'>): readonly string[] {
  const ofNamespace = namespace === undefined ? [] : ['-n', namespace];
  return ['notify', 'test', '--in-cluster', ...names.flatMap((name) => ['--sink', name]), ...ofNamespace];
}

/**
 * Suggests `helm test` if the installation has Helm's labels. Argo CD renders those without a release, so the advice
 * begins with "for a Helm release".
 */
function helmAdvice({ configMap, installer }: FoundInstallation): readonly string[] {
  const { namespace, labels = {} } = configMap.object.metadata;
  // The plain manifests of `install --export` have no release to test.
  if (installer === 'export' || labels['app.kubernetes.io/managed-by'] !== 'Helm') return [];
  const command = shell`helm test ${labels['app.kubernetes.io/instance']} -n ${namespace} --logs`;
  return [`for a Helm release, this also tests all sinks: ${command}`];
}

/** Throws unless exactly one installation was found, with no doubt that it is the right one. */
function requireOneInstallation(installation: Installation): FoundInstallation {
  const choice = 'name the namespace of its CronJob with `namespace`';
  if (installation.state === 'found') {
    if (installation.doubt === undefined) return installation;
    throw invalidOptions(`${installation.doubt}; to test it anyway, ${choice}`);
  }
  if (installation.state === 'several')
    throw invalidOptions(`${installation.problem}; to test one, ${choice}`);
  if (installation.state === 'unusable')
    throw new MinutehandError(installation.isOutage ? 'Unavailable' : 'InvalidConfig', installation.problem);
  throw invalidOptions(`no installation was found: ${installation.problem}; ${choice}, or ${LOCAL_TEST}`);
}

interface InstalledSinks {
  readonly store: OpenedStore;
  readonly installation: FoundInstallation;
  readonly sinks: readonly SinkSettings[];
}

/** Without a usable kubeconfig, the user may have meant a local test, so that error also says how to run one. */
async function openCluster(ports: Ports, cluster: ClusterStoreRef): Promise<OpenedStore> {
  try {
    return await connectCluster(ports, cluster, {}, NO_CONFIG);
  } catch (error) {
    if (!(error instanceof MinutehandError) || error.code !== 'InvalidConfig') throw error;
    throw invalidOptions(`${error.message}; ${LOCAL_TEST}`);
  }
}

/** Finds the installation and the sinks to test, calls `use` with them, and closes the connection to the cluster. */
async function withInstalledSinks<R>(
  ports: Ports,
  { cluster, namespace, names }: TestTarget,
  use: (found: InstalledSinks) => Promise<R>,
): Promise<R> {
  const store = await openCluster(ports, cluster);
  try {
    const finding =
      namespace === undefined
        ? findInstallation(ports, store, undefined)
        : findInstallationIn(ports, store, namespace);
    const installation = requireOneInstallation(await finding);
    // A tenant cannot read the installation, and sees only what the chart publishes in a namespace.
    if (installation.tenant)
      throw invalidOptions("you may not read the installation's sinks; ask an administrator to test them");
    const all = installation.config.notifications?.sinks ?? [];
    if (all.length === 0)
      throw invalidOptions(
        `the installation ${installation.name} has no sink; see docs/guides/notifications.md`,
      );
    return await use({ store, installation, sinks: chooseSinks(all, names) });
  } finally {
    await store.close();
  }
}

/** Throws an error that says how to test the installation. It creates no Job unasked, because a sink may page someone. */
export function explainTest(ports: Ports, target: TestTarget): Promise<never> {
  return withInstalledSinks(ports, target, async ({ installation, sinks }) => {
    const problem = `nothing was sent, because the installation ${installation.name} keeps its URLs in the cluster`;
    const fix = `to test ${sinkNames(sinks)} from there, run ${commandText(target.cluster, 'minutehand', testArguments(target))}`;
    throw invalidOptions(problem, [fix, ...helmAdvice(installation)]);
  });
}

export function testInstallation(
  ports: Ports,
  target: TestTarget,
  waitSeconds: number,
): Promise<UseCaseResult<TestNotificationDocument>> {
  return withInstalledSinks(ports, target, async ({ store, installation, sinks: chosen }) => {
    const { sinks } = await testInCluster({ ports, store }, installation, chosen, waitSeconds);
    return { status: deliveryStatus(sinks), diagnostics: [], document: () => ({ formatVersion: 1, sinks }) };
  });
}
