import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { areServed, mustKubectl } from '#test/cluster/support/install-policies.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { findProgram } from '#test/support/find-program.ts';
import { helmChart } from '#test/support/helm.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { buildImage } from './build.ts';

const CAN_BUILD =
  process.getuid?.() === 0 && ['buildah', 'debootstrap', 'helm'].every((one) => findProgram(one));
let image: Awaited<ReturnType<typeof buildImage>>;

const kubectl = async (line: string, input?: object) =>
  mustKubectl(await sharedServer(), ['-n', 'default', ...line.split(' ')], input);

async function volume(path: string, files: Record<string, string>): Promise<string> {
  const directory = await temporaryFolder(files);
  chmodSync(directory, 0o755);
  return `--volume=${directory}:${path}:ro`;
}

/** Runs the installed CronJob's container with what a kubelet gives it, after a new schedule's first slot. */
async function expectRun(name: string, minutes: number, ...flags: string[]) {
  const server = await sharedServer();
  await kubectl('create -f -', {
    apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
    kind: 'EtcdDefragPolicy',
    metadata: { name },
    spec: { clusterRef: { name }, schedule: '* * * * *' },
  });
  const [cronJob, { data }] = JSON.parse(await kubectl('get cronjob,configmap minutehand -o json')).items;
  const pod = cronJob.spec.jobTemplate.spec.template.spec;
  const token = await server.tokenFor('default', pod.serviceAccountName);
  const { hostname, port } = new URL(server.url);
  const { exitCode, stdout, stderr } = await image.run(
    [
      await volume('/var/run/secrets/kubernetes.io/serviceaccount', {
        token,
        'ca.crt': server.ca,
        namespace: 'default',
      }),
      await volume('/config', data),
      await volume('/tmp', {}),
      `--volume=${image.root}/home:/home:ro`,
      `--env=KUBERNETES_SERVICE_HOST=${hostname}`,
      `--env=KUBERNETES_SERVICE_PORT=${port}`,
      ...flags,
    ],
    [...pod.containers[0].args, '--now', new Date(Date.now() + minutes * 60_000).toISOString()],
  );
  expect(exitCode, stdout + stderr).toBe(0);
  expect(await kubectl('get etcddefrags -o name')).toContain(`/${name}-`);
  return { stderr, ...pod.securityContext };
}

function define(): void {
  beforeAll(async () => {
    const server = await sharedServer();
    image = await buildImage(server.folder);
    const release = ['minutehand', '--namespace=default', '--kubeconfig', server.kubeconfig];
    await helmChart(['install', ...release], 'crds: { install: true }');
    await areServed(server);
  }, 1_200_000);

  test("a tick with the chart's account and user creates a run, and uses the read-only compile cache", async () => {
    const { stderr, runAsUser, runAsGroup } = await expectRun(
      'own',
      2,
      '--env=NODE_DEBUG_NATIVE=COMPILE_CACHE',
    );
    expect(image.config.User).toBe(`${runAsUser}:${runAsGroup}`);
    // Node names the cache after the process's user.
    expect(stderr).toContain('-65532/');
    expect(stderr).toContain('program.cjs was accepted');
  });

  test('a tick as a user that OpenShift assigns creates a run without an error', async () => {
    expect((await expectRun('assigned', 4, '--user=1000650000:0')).stderr).toBe('');
  });

  test('without a cluster, the default command exits with 64', async () => {
    expect(await image.run([], image.config.Cmd)).toMatchObject({
      exitCode: 64,
      stderr: expect.stringContaining('no cluster to read'),
    });
  });

  test("it has the package's version, an SBOM and the licences, and no sources", () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
    expect(image.config.Labels['org.opencontainers.image.version']).toBe(version);
    const others = readdirSync(join(image.root, 'app')).filter((name) => !/\.[cm]js$/.test(name));
    expect(others.sort()).toEqual([
      'LICENSE',
      'THIRD-PARTY-NOTICES.txt',
      'chart',
      'lib',
      'program.zst',
      'sbom.cdx.json',
    ]);
  });
}

describe.skipIf(!CAN_BUILD)('the image (needs root, buildah, debootstrap and helm)', () =>
  describeOnServer('built from the Dockerfile', define),
);
