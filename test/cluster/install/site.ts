import { randomBytes } from 'node:crypto';
import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { VERSION } from '#app/session/version.ts';
import { startNode } from '#test/cluster/readme/node.ts';
import { startApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, REQUIRED, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { HELM } from '#test/support/helm.ts';
import { otherVersion } from '#test/support/other-version.ts';
import { TIMEOUT_FACTOR, withRepetitions } from '#test/support/test-length.ts';

export const NEXT_VERSION = '0.99.0';
export const OWN_IMAGE = 'registry.example/minutehand';

/** Starts an empty cluster whose pods in the namespace minutehand run as processes. */
async function newSite(helmProgram: string) {
  const server = await startApiServer();
  const { folder } = server;
  await server.controllerManager(['job-controller', 'garbage-collector-controller']);
  const node = await startNode(server, ['minutehand'], folder);
  node.startPods();
  onTestFinished(() => node.stop().finally(server.stop));
  await mkdir(join(folder, 'bin'));
  await symlink(helmProgram, join(folder, 'bin/helm'));
  const env = { HOME: folder, PATH: join(folder, 'bin'), KUBECONFIG: server.kubeconfig, HELM_QPS: '500' };
  const options = { env, extendEnv: false, all: true, reject: false } as const;
  const kubectl = (line: string, input?: object) => mustKubectl(server, line.split(' '), input);
  const get = async (what: string) => JSON.parse(await kubectl(`get ${what} -n minutehand -o json`));
  let ticks = 0;

  /** Takes the place of the CronJob controller, which would wait for the next minute. */
  async function startTick() {
    const name = `minutehand-${++ticks}`;
    await kubectl(`create job ${name} --from=cronjob/minutehand -n minutehand`);
    return name;
  }

  /** A command that waits for a tick gets one every few seconds. */
  async function minutehand(
    line: string,
    { bundle = sharedBundle(), input = '', env = {}, startsTick = startTick } = {},
  ) {
    const words = [bundle, ...line.split(' ')];
    const child = execa(process.execPath, words, { ...options, input, env: { ...options.env, ...env } });
    const isWaiting = new Promise((resolve) => {
      child.stdout.on('data', (text) => String(text).includes('Waiting for a tick') && resolve(true));
    });
    const hasEnded = child.then(() => false);
    let isOpen = await Promise.race([isWaiting, hasEnded]);
    for (let pause = 1000; isOpen; pause = 6000) {
      isOpen = await Promise.race([sleep(pause, true), hasEnded]);
      if (isOpen) await startsTick();
    }
    const { exitCode: code, all: output, stdout } = await child;
    return { code, output, stdout };
  }

  async function helm(line: string) {
    const { exitCode: code, all: output } = await execa(
      helmProgram,
      [...line.split(' '), '-n=minutehand'],
      options,
    );
    return { code, output };
  }

  async function succeeding(command: Promise<{ code?: number; output: string }>) {
    const { code, output } = await command;
    expect(code, output).toBe(0);
    return output;
  }

  return {
    server,
    env,
    kubectl,
    get,
    minutehand,
    helm,
    mustHelm: (line: string) => succeeding(helm(line)),
    /** Installs and returns the output. */
    install: (flags = '', more = {}) => succeeding(minutehand(`install --yes ${flags}`.trim(), more)),
    values: async () => JSON.parse((await helm('get values minutehand -o json')).output),
    container: async () =>
      (await get('cronjob/minutehand')).spec.jobTemplate.spec.template.spec.containers[0],
    parts: async () => (await get('configmaps -l app.kubernetes.io/component=program')).items,
    /** The names and versions of everything that an installation writes. */
    async state() {
      const { items } = await get('namespaces,configmaps,secrets,crds,clusterroles -A');
      return items.map(({ metadata }) => `${metadata.name}@${metadata.resourceVersion}`).join(' ');
    },
    /** Runs one tick, and returns its log. */
    async tick() {
      const name = await startTick();
      await kubectl(`wait job/${name} --for=condition=Complete --timeout=90s -n minutehand`);
      return kubectl(`logs job/${name} -n minutehand`);
    },
    /** Lets the node pull this build under the name of an own image. */
    pushImage: () =>
      cp(dirname(sharedBundle()), join(folder, 'pushed', `${OWN_IMAGE}:${VERSION}`), { recursive: true }),
    /** Returns the bundle of a later release, whose program needs more ConfigMaps. */
    async buildNextVersion() {
      const directory = join(folder, 'next');
      await cp(dirname(sharedBundle()), directory, { recursive: true });
      for (const file of ['program.cjs', 'chart/Chart.yaml']) {
        const text = await readFile(join(directory, file), 'utf8');
        await writeFile(join(directory, file), text.replaceAll(VERSION, NEXT_VERSION));
      }
      await writeFile(join(directory, 'lib/large.cjs'), randomBytes(1_500_000));
      return join(directory, 'minutehand.mjs');
    },
  };
}

export type Site = Awaited<ReturnType<typeof newSite>>;

export const HELMS = { 3: otherVersion('helm-3', 'helm'), 4: HELM };

/** Defines a test on an empty cluster with Helm 4. A long run repeats it with Helm 3. */
export function testOnSite(
  title: string,
  run: (site: Site, major: 3 | 4) => Promise<void>,
  { needsHelm3 = false } = {},
) {
  for (const major of withRepetitions<3 | 4>([4], [3])) {
    const program = HELMS[major];
    const isMissing =
      !program ||
      (needsHelm3 && !HELMS[3]) ||
      missingReason(readAssets(), [...REQUIRED, 'kube-controller-manager']) !== undefined;
    const name = `${title} (needs Helm ${major} and npm run cluster:setup)`;
    test.skipIf(isMissing)(name, { timeout: 900_000 * TIMEOUT_FACTOR }, async () => {
      await run(await newSite(program), major);
    });
  }
}
