import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { startApiServer } from '#test/cluster/support/api-server.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { request } from '#test/cluster/support/request.ts';

export const CURRENT = 'charts/minutehand';
/** Made with `git archive COMMIT:charts`. */
export const released = (version: string) => `test/fixtures/released-charts/${version}.tgz`;

export const CLASSES = '/apis/backups.cozystack.io/v1alpha1/backupclasses';
export const STRATEGIES = '/apis/jobdriver.backups.cozystack.io/v1alpha1/jobbackupstrategies';
const CONFIG = '/api/v1/namespaces/minutehand/configmaps?fieldSelector=metadata.name=minutehand';
const NAME = ['minutehand', '--namespace=minutehand'];
const VALUES = ['--set=image.repository=registry.example/minutehand', '--values=-'];

/** The server adds the default of `backoffLimit`. */
const contentOf = (objects) =>
  Object.fromEntries(
    objects.map(({ metadata, spec, data }) => [
      metadata.name,
      { ...(spec ?? data), backoffLimit: undefined },
    ]),
  );
const renderings = new Map<string, object>();

/** The classes, strategies and configuration that these values give without a cluster, by name. */
async function rendered(program: string, values: string) {
  if (!renderings.has(values)) {
    const { stdout } = await execa(program, ['template', ...NAME, CURRENT, ...VALUES], { input: values });
    const wanted = /^kind: (BackupClass|JobBackupStrategy|ConfigMap)$/m;
    const documents = `${stdout}\n`.split(/^---$/m).filter((text) => wanted.test(text));
    renderings.set(values, contentOf(documents.map((text) => parse(text))));
  }
  return renderings.get(values);
}

/** Starts an empty server for this test, and returns the commands for a release on it. */
export async function newRelease(program: string) {
  const server = await startApiServer();
  onTestFinished(server.stop);
  const log: string[] = [];
  const kubectl = (line: string, input?: object) => mustKubectl(server, line.split(' '), input);
  const list = async (path: string) => (await request(server, 'GET', path)).body.items ?? [];
  const live = async () => contentOf((await Promise.all([CLASSES, STRATEGIES, CONFIG].map(list))).flat());

  async function helm(command: string, args: readonly string[] = [], input = '') {
    log.push([command, ...args, input].join(' '));
    const words = [...command.split(' '), ...NAME, ...args, '--kubeconfig', server.kubeconfig];
    const env = { KUBECACHEDIR: server.folder, HELM_QPS: '500' };
    const { failed, all } = await execa(program, words, { input, env, all: true, reject: false });
    if (failed) throw new Error(`${all}\nafter:\n${log.join('\n')}`);
    return all;
  }
  async function deploy(chart: string, values: string, ...flags: string[]) {
    // As in the guide, wait for new CRDs. Waiting in every revision would only take time.
    const wait = (await request(server, 'GET', CLASSES)).status === 404 ? ['--wait'] : [];
    return helm('upgrade', [chart, '--install', '--create-namespace', ...wait, ...VALUES, ...flags], values);
  }

  async function expectLive(values: string | undefined) {
    const [found, wanted] = [await live(), values === undefined ? {} : await rendered(program, values)];
    expect(Object.keys(found).sort(), log.join('\n')).toEqual(Object.keys(wanted).sort());
    for (const name of Object.keys(found)) expect(found[name], log.join('\n')).toEqual(wanted[name]);
  }

  return {
    kubeconfig: server.kubeconfig,
    kubectl,
    list,
    live,
    helm,
    deploy,
    expectLive,
    /** Like the next two, this compares the cluster with the values afterwards. */
    upgrade: (values: string, ...flags: string[]) =>
      deploy(CURRENT, values, ...flags).then(() => expectLive(values)),
    rollBack: (revision: number, values: string) =>
      helm('rollback', [String(revision)]).then(() => expectLive(values)),
    uninstall: () => helm('uninstall').then(() => expectLive(undefined)),
  };
}

export type Release = Awaited<ReturnType<typeof newRelease>>;
