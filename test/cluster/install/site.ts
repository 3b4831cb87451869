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
import { request } from '#test/cluster/support/request.ts';
import { until } from '#test/cluster/support/until.ts';
import { createNamespace, mustRequest } from '#test/cluster/world/api.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { cheapSettings } from '#test/support/cheap-settings.ts';
import { HELM } from '#test/support/helm.ts';
import { otherVersion } from '#test/support/other-version.ts';
import { TIMEOUT_FACTOR, withRepetitions } from '#test/support/test-length.ts';

export const NEXT_VERSION = '0.99.0';
export const OWN_IMAGE = 'registry.example/minutehand';

const CORE = '/api/v1/namespaces/minutehand';
const BATCH = '/apis/batch/v1/namespaces/minutehand';
/** Lists of everything that an installation writes. */
const WRITTEN = [
  ...['namespaces', 'configmaps', 'secrets'].map((plural) => `/api/v1/${plural}`),
  '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
  '/apis/rbac.authorization.k8s.io/v1/clusterroles',
];
const ONLY_METADATA = { accept: 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1' };

const JOB_CONTROLLER = 'job-controller';
/** It watches every kind, which makes it the costliest controller. */
const GARBAGE_COLLECTOR = 'garbage-collector-controller';

/** Starts an empty cluster whose pods in the namespace minutehand run as processes. */
async function newSite(helmProgram: string, controllers: readonly string[]) {
  const server = await startApiServer();
  const { folder } = server;
  if (controllers.length > 0) await server.controllerManager(controllers);
  const node = await startNode(server, ['minutehand'], folder);
  node.startPods();
  onTestFinished(() => node.stop().finally(server.stop));
  await mkdir(join(folder, 'bin'));
  await symlink(helmProgram, join(folder, 'bin/helm'));
  const env = {
    ...cheapSettings(),
    HOME: folder,
    PATH: join(folder, 'bin'),
    KUBECONFIG: server.kubeconfig,
    HELM_QPS: '500',
  };
  const options = { env, extendEnv: false, all: true, reject: false } as const;
  const kubectl = (line: string, input?: object) => mustKubectl(server, line.split(' '), input);
  const get = (path: string) => mustRequest(server, 'GET', path);
  const list = async (path: string) => (await get(path)).items;
  const cronJob = () => get(`${BATCH}/cronjobs/minutehand`);
  const hasRunningPod = async () =>
    (await list(`${CORE}/pods?fieldSelector=status.phase=Running`)).length > 0;
  let ticks = 0;

  /** Takes the place of the CronJob controller, which would wait for the next minute. */
  async function startTick() {
    const name = `minutehand-${++ticks}`;
    const { apiVersion, kind, metadata, spec } = await cronJob();
    const ownerReferences = [{ apiVersion, kind, name: metadata.name, uid: metadata.uid, controller: true }];
    const job = { ...spec.jobTemplate, metadata: { ...spec.jobTemplate.metadata, name, ownerReferences } };
    await mustRequest(server, 'POST', `${BATCH}/jobs`, job);
    return name;
  }

  /** Waits for the end of a Job, which must be this one, and returns the log of its pod. */
  async function logOf(name: string, end: 'Complete' | 'Failed' = 'Complete'): Promise<string> {
    const findEnd = async () =>
      (await get(`${BATCH}/jobs/${name}`)).status.conditions?.find(({ type }) =>
        /^(Complete|Failed)$/.test(type),
      );
    const { type } = await until(`the Job ${name} ends`, findEnd, 90_000);
    const [pod] = await list(`${CORE}/pods?labelSelector=job-name=${name}`);
    const { text } = await request(server, 'GET', `${CORE}/pods/${pod.metadata.name}/log`);
    expect(type, text).toBe(end);
    return text;
  }

  /** A command that waits for a tick gets one every few seconds, unless a pod is still running. */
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
      if (isOpen && !(await hasRunningPod())) await startsTick();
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
    cronJob,
    logOf,
    createNamespace: (name: string) => createNamespace(server, name),
    /** Lists a kind in the namespace minutehand. */
    items: (plural: 'cronjobs' | 'jobs' | 'pods') => list(`${plural === 'pods' ? CORE : BATCH}/${plural}`),
    minutehand,
    helm,
    mustHelm: (line: string) => succeeding(helm(line)),
    /** Installs and returns the output. */
    install: (flags = '', more = {}) => succeeding(minutehand(`install --yes ${flags}`.trim(), more)),
    values: async () => JSON.parse((await helm('get values minutehand -o json')).output),
    container: async () => (await cronJob()).spec.jobTemplate.spec.template.spec.containers[0],
    parts: () => list(`${CORE}/configmaps?labelSelector=app.kubernetes.io/component=program`),
    /** The names and versions of everything that an installation writes. */
    async state() {
      const lists = await Promise.all(
        WRITTEN.map((path) => request(server, 'GET', path, { headers: ONLY_METADATA })),
      );
      const items = lists.flatMap(({ body }) => body.items ?? []);
      expect(lists.map(({ status }) => status)).toEqual(WRITTEN.map(() => 200));
      return items.map(({ metadata }) => `${metadata.name}@${metadata.resourceVersion}`).join(' ');
    },
    /** Runs one tick, and returns its log. */
    tick: async () => logOf(await startTick()),
    /** Lets the node pull this build under the name of an own image. */
    async pushImage() {
      const image = join(folder, 'pushed', `${OWN_IMAGE}:${VERSION}`);
      await mkdir(dirname(image), { recursive: true });
      await symlink(dirname(sharedBundle()), image);
    },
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

/** For a test in which no tick has to run. */
export const WITHOUT_TICKS = { controllers: [] };
/** For a test that runs ticks, but deletes no object that owns others. */
export const WITHOUT_COLLECTOR = { controllers: [JOB_CONTROLLER] };

export const HELMS = { 3: otherVersion('helm-3', 'helm'), 4: HELM };

/** Defines a test on an empty cluster with Helm 4. A long run repeats it with Helm 3. */
export function testOnSite(
  title: string,
  run: (site: Site, major: 3 | 4) => Promise<void>,
  { needsHelm3 = false, controllers = [JOB_CONTROLLER, GARBAGE_COLLECTOR] } = {},
) {
  for (const major of withRepetitions<3 | 4>([4], [3])) {
    const program = HELMS[major];
    const isMissing =
      !program ||
      (needsHelm3 && !HELMS[3]) ||
      missingReason(readAssets(), [...REQUIRED, 'kube-controller-manager']) !== undefined;
    const name = `${title} (needs Helm ${major} and npm run cluster:setup)`;
    test.skipIf(isMissing)(name, { timeout: 900_000 * TIMEOUT_FACTOR }, async () => {
      await run(await newSite(program, controllers), major);
    });
  }
}
