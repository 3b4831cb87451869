import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { filesOf, type Pod, type Volume } from './pods.ts';

export interface Container {
  readonly child: ChildProcess;
  /** All that it has said so far. */
  log(): string;
  /** Its exit code, once it has ended. */
  readonly ended: Promise<number>;
}

/** The program of the stock Node image. */
const NODE = '/nodejs/bin/node';

async function volumeFiles(server: ApiServer, namespace: string, volume: Omit<Volume, 'name'>) {
  const { configMap, secret, projected } = volume;
  if (configMap) return filesOf(server, namespace, 'configmaps', configMap.name);
  if (secret) return filesOf(server, namespace, 'secrets', secret.secretName);
  const sources = projected?.sources ?? [];
  return (await Promise.all(sources.map((source) => volumeFiles(server, namespace, source)))).flat();
}

/** Writes the pod's volumes below a directory that serves as its root, and returns that directory. */
async function mount(server: ApiServer, { metadata, spec }: Pod): Promise<string> {
  const root = join(server.folder, 'pods', metadata.uid);
  for (const { name, mountPath } of spec.containers[0].volumeMounts) {
    const volume = spec.volumes.find((one) => one.name === name);
    if (volume === undefined) throw new Error(`the pod ${metadata.name} has no volume ${name}`);
    await mkdir(join(root, mountPath), { recursive: true });
    for (const [file, bytes] of await volumeFiles(server, metadata.namespace, volume)) {
      const content = file === 'config.yaml' ? String(bytes).replaceAll('urlFile: ', `$&${root}`) : bytes;
      await writeFile(join(root, mountPath, file), content);
    }
  }
  return root;
}

/**
 * Starts Minutehand's container as a process: the bundle of its image or the chart's loader, with its arguments, its volumes
 * and a token of its ServiceAccount. The token comes in a kubeconfig, because a test cannot write to the pod's usual path.
 */
async function startMinutehand(server: ApiServer, pod: Pod, images: string, env: object) {
  const { metadata, spec } = pod;
  const [{ image, command, args, workingDir = '/' }] = spec.containers;
  const root = await mount(server, pod);
  const here = args.map((arg) => (arg.startsWith('/') ? root + arg : arg));
  const token = await server.tokenFor(metadata.namespace, spec.serviceAccountName);
  const kubeconfig = await server.kubeconfigFor(token);
  const program = command?.slice(1) ?? [join(images, 'pushed', image, 'minutehand.mjs')];
  return spawn(process.execPath, [...program, ...here], {
    cwd: join(root, workingDir),
    // The kubelet tells every pod where the API server is; a kubeconfig wins over it.
    env: {
      KUBECONFIG: kubeconfig,
      KUBERNETES_SERVICE_HOST: '10.0.0.1',
      KUBERNETES_SERVICE_PORT: '443',
      // An image has the compiled code too. The loader unpacks the program to a new path each time.
      ...(command === undefined && { NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'] }),
      ...env,
    },
  });
}

/**
 * A container with another command runs that program of the host.
 * @param images where `docker push` puts them
 * @param env further variables for Minutehand
 */
export async function startContainer(
  server: ApiServer,
  pod: Pod,
  images: string,
  env = {},
): Promise<Container> {
  const [program = NODE, ...args] = pod.spec.containers[0].command ?? [];
  const child = program === NODE ? await startMinutehand(server, pod, images, env) : spawn(program, args);
  let text = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (piece: string) => {
      text += piece;
    });
  }
  const ended = once(child, 'close').then(([code]) => (typeof code === 'number' ? code : 137));
  return { child, log: () => text, ended };
}
