import { chmodSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { chmod, copyFile, link, mkdir, mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa, execaSync } from 'execa';
import { preparedDirectory } from '#test/support/prepared-directory.ts';
import { locate, PATH, UNPRIVILEGED } from './services.ts';

type KeyRef = { name: string; key: string };
interface Container {
  name: string;
  image: string;
  command: string[];
  args?: string[];
  env?: { name: string; value?: string; valueFrom?: { secretKeyRef?: KeyRef; configMapKeyRef?: KeyRef } }[];
  envFrom?: { prefix?: string; secretRef: { name: string; optional?: boolean } }[];
  volumeMounts?: { name: string; mountPath: string; readOnly?: boolean }[];
  securityContext?: { readOnlyRootFilesystem?: boolean; runAsUser?: number };
  terminationMessagePolicy?: string;
}
interface Volume {
  name: string;
  persistentVolumeClaim?: { claimName: string };
  secret?: { secretName: string };
  downwardAPI?: { items: { path: string; fieldRef: { fieldPath: string } }[] };
}
export type PodSpec = {
  initContainers?: Container[];
  containers: Container[];
  volumes?: Volume[];
  securityContext?: { runAsUser?: number };
  /** The pod's annotations, for the downward API. */
  annotations?: Record<string, string>;
};
/** The data of each Secret by its name, and of each ConfigMap by `configmap/NAME`. */
export type Secrets = Record<string, Record<string, string>>;
/** The directory of each PersistentVolumeClaim. Any user must be able to write to it. */
export type Claims = Record<string, string>;

/** The image of the containers that do not run rclone. */
export interface Image {
  /** Default: the host's programs. */
  readonly path?: string;
  /** Whether each container runs as the user that the pod gives it, which needs root. Default: all as nobody. */
  readonly hasOwnUsers?: boolean;
  /** Default: true. The rclone image never has an entry for the pod's user. */
  readonly hasPasswdEntry?: boolean;
  /** The pod's name. */
  readonly hostname?: string;
  /** A file that replaces /etc/hosts. */
  readonly hosts?: string;
  /** Whether the scripts wait for a server that refuses connections, as they do in a cluster. Default: false. */
  readonly isPatient?: boolean;
  /** An empty directory that any user can write to. It replaces the pod's working directory. */
  readonly work?: string;
  /** Kills all processes of the container. With the reason 'SIGTERM', sends the stop signal to its first process. */
  readonly signal?: AbortSignal;
}

/** If /tmp is a mount already, it stays writable when the root becomes read-only. */
const IS_TMP_MOUNTED = statSync(tmpdir()).dev !== statSync(dirname(tmpdir())).dev;

/** Makes the mounts of a container, then runs its command. Arguments: TEMPORARY PASSWD HOSTS [READ_ONLY...] -- COMMAND... */
const MOUNT = `
  [ -z "$1" ] || mount --rbind "$1" "$1"
  [ -z "$2" ] || mount --bind "$2" /etc/passwd
  [ -z "$3" ] || mount --bind "$3" /etc/hosts
  shift 3
  while [ "$1" != -- ]; do
    if [ "$1" = / ]; then mount -o remount,bind,ro /; else mount -o bind,ro "$1" "$1"; fi
    shift
  done
  shift
  cd "$PWD"
  exec "$@"`;
const isolated = (passwd: string, readOnly: string[], hosts = '') => [
  ...['unshare', '--mount', '--propagation', 'private', 'sh', '-ec', MOUNT, 'mount'],
  ...[IS_TMP_MOUNTED ? '' : tmpdir(), passwd, hosts, ...readOnly, '--'],
];

/** Whether containers get their own mounts, which needs root. Otherwise they see the host's files as they are. */
export const HAS_MOUNTS =
  execaSync('env', [...isolated('/dev/null', ['/']), 'true'], { reject: false }).exitCode === 0;

/** Process 1 gets only the signals that it handles, and all other processes end with it. */
const AS_PROCESS_1 = ['unshare', '--pid', '--fork', '--mount-proc'];
const onlyChildOf = (pid: number) =>
  Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'), 10);

/** Expands `$$` and `$(VAR)` as Kubernetes does. An unknown reference stays as it is. */
function expand(text: string, variables: Record<string, string>): string {
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (all, name) => (all === '$$' ? '$' : (variables[name] ?? all)));
}

const rcloneImages = new Map<string, Promise<string>>();

/** Returns a PATH with only rclone and busybox, as in the rclone image. */
async function buildRcloneImage(parent: string): Promise<string> {
  const bin = await mkdtemp(join(parent, 'rclone-image-'));
  await chmod(bin, 0o755);
  // The original may be in a home directory that the pod's user cannot enter.
  const rclone = await realpath(locate('rclone') ?? 'rclone');
  const copy = join(bin, 'rclone');
  await link(rclone, copy).catch(() => copyFile(rclone, copy));
  await execa(locate('busybox') ?? 'busybox', ['--install', '-s', bin]);
  return bin;
}

/** In a test run, the pods share their image. A benchmark or a recording builds it in the pod's directory. */
function rcloneImage(root: string): Promise<string> {
  const parent = process.env['MINUTEHAND_TEST_RUN'] ?? root;
  return rcloneImages.getOrInsertComputed(parent, () => buildRcloneImage(parent));
}

/** Returns the files of a Secret or downward API volume. Treats every Secret as optional. */
function filesOf({ secret, downwardAPI }: Volume, { annotations = {} }: PodSpec, secrets: Secrets) {
  if (secret) return Object.entries(secrets[secret.secretName] ?? {});
  return downwardAPI?.items.map(({ path, fieldRef }) => [
    path,
    annotations[fieldRef.fieldPath.split("'")[1]],
  ]);
}

/** Returns the directory, to which only its owner can write. */
function writeFiles(directory: string, files: string[][]): string {
  mkdirSync(directory, { recursive: true });
  chmodSync(directory, 0o755);
  for (const [name, text] of files) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}

/** Returns the directory of each volume, except for an emptyDir. */
async function makeVolumes(spec: PodSpec, root: string, secrets: Secrets, claims: Claims) {
  const directories: Record<string, string> = {};
  for (const volume of spec.volumes ?? []) {
    const claim = volume.persistentVolumeClaim?.claimName;
    if (claim !== undefined) {
      if (!(claim in claims)) throw new Error(`PersistentVolumeClaim ${claim} does not exist`);
      directories[volume.name] = claims[claim];
    }
    const files = filesOf(volume, spec, secrets);
    if (files === undefined) continue;
    // Most pods have the same scripts as many others.
    directories[volume.name] = volume.downwardAPI
      ? await preparedDirectory(JSON.stringify(files), root, async (shared) => writeFiles(shared, files))
      : writeFiles(join(root, volume.name), files);
  }
  return directories;
}

function mountsOf({ volumeMounts = [] }: Container, directories: Record<string, string>, claims: Claims) {
  return volumeMounts
    .filter(({ name }) => name in directories)
    .map(({ name, mountPath, readOnly = false }) => ({
      mountPath,
      directory: directories[name],
      readOnly,
      isClaim: Object.values(claims).includes(directories[name]),
    }));
}
type Mounts = ReturnType<typeof mountsOf>;

function environmentOf(container: Container, secrets: Secrets, mounts: Mounts) {
  const variables: Record<string, string> = {};
  for (const { prefix = '', secretRef } of container.envFrom ?? []) {
    const secret = secrets[secretRef.name];
    if (!secret && !secretRef.optional) throw new Error(`Secret ${secretRef.name} does not exist`);
    for (const [key, value] of Object.entries(secret ?? {})) variables[prefix + key] = value;
  }
  return withEnv(variables, container, secrets, mounts);
}

/** Treats every secretKeyRef as optional. */
function withEnv(
  variables: Record<string, string>,
  { env = [] }: Container,
  secrets: Secrets,
  mounts: Mounts,
) {
  for (const { name, value = '', valueFrom } of env) {
    const { secretKeyRef, configMapKeyRef: inMap } = valueFrom ?? {};
    const ref = inMap ? { ...inMap, name: `configmap/${inMap.name}` } : secretKeyRef;
    const mount = mounts.find(({ mountPath }) => mountPath === value);
    const text = ref ? secrets[ref.name]?.[ref.key] : (mount?.directory ?? expand(value, variables));
    if (text !== undefined) variables[name] = text;
  }
  return variables;
}

/** A container runtime sends the image's STOPSIGNAL, which is SIGINT in PostgreSQL's official image. */
function stopSignalOf({ image }: Container) {
  return image.includes('postgres') ? 'SIGINT' : 'SIGTERM';
}

async function runContainer(
  container: Container,
  root: string,
  variables: Record<string, string>,
  mounts: Mounts,
  image: Image,
) {
  const log = join(root, 'termination-log');
  await writeFile(log, '');
  await chmod(log, 0o666);
  const words = [...container.command, ...(container.args ?? [])].map((word) => {
    const mount = mounts.find(({ mountPath }) => word.startsWith(`${mountPath}/`));
    if (mount) return word.replace(mount.mountPath, mount.directory);
    return expand(word, variables).replaceAll('/dev/termination-log', log);
  });
  const isStorage = container.image.includes('rclone');
  const { path = PATH, hasPasswdEntry = true }: Image = isStorage
    ? { path: await rcloneImage(root), hasPasswdEntry: false }
    : image;
  // Each mount starts a process, and only root can write to the other volumes.
  const readOnly = mounts
    .filter((one) => one.readOnly && (one.isClaim || image.hasOwnUsers))
    .map((one) => one.directory);
  if (container.securityContext?.readOnlyRootFilesystem) readOnly.push('/');
  const mounting = HAS_MOUNTS ? isolated(hasPasswdEntry ? '' : '/dev/null', readOnly, image.hosts) : [];
  const user = container.securityContext?.runAsUser;
  const asUser = image.hasOwnUsers
    ? ['setpriv', `--reuid=${user}`, `--regid=${user}`, '--clear-groups']
    : UNPRIVILEGED;
  const hasOwnPids = HAS_MOUNTS && image.signal !== undefined;
  const prefix = [...(hasOwnPids ? AS_PROCESS_1 : []), ...mounting, ...asUser];
  const [program, ...args] = [...prefix, 'env', `PATH=${path}`, ...words];
  const child = execa(program, args, {
    cwd: image.work ?? join(root, 'work'),
    env: {
      PATH,
      HOME: hasPasswdEntry ? root : '/',
      HOSTNAME: image.hostname,
      TERMINATION_LOG: log,
      // Go programs start sooner with the test run's limit of threads.
      GOMAXPROCS: process.env['GOMAXPROCS'],
      ...(!image.isPatient && { CONNECT_WAIT_SECONDS: '0' }),
      ...variables,
    },
    extendEnv: false,
    reject: false,
    all: true,
    stdin: 'ignore',
    detached: image.signal !== undefined,
  });
  const kill = () =>
    image.signal.reason === 'SIGTERM'
      ? process.kill(hasOwnPids ? onlyChildOf(child.pid) : child.pid, stopSignalOf(container))
      : process.kill(-child.pid, 'SIGKILL');
  image.signal?.addEventListener('abort', kill);
  const { exitCode = 137, all: output } = await child;
  image.signal?.removeEventListener('abort', kill);
  let message = (await readFile(log, 'utf8')).slice(-4096);
  if (message === '' && exitCode !== 0 && container.terminationMessagePolicy === 'FallbackToLogsOnError')
    message = output.split('\n').slice(-80).join('\n').slice(-2048);
  return { name: container.name, exitCode, output, message };
}

/**
 * Runs a pod's containers in order until one fails, never as root. A temporary directory is the working directory, and
 * the host's /tmp stays writable. Mount paths in variables and commands become the volumes' directories.
 */
export async function runContainers(spec: PodSpec, secrets: Secrets, claims: Claims = {}, image: Image = {}) {
  const root = await mkdtemp(join(tmpdir(), 'minutehand-pod-'));
  try {
    await chmod(root, 0o755);
    await mkdir(join(root, 'work'));
    // The mode of an emptyDir with fsGroup.
    await chmod(join(root, 'work'), 0o2777);
    const directories = await makeVolumes(spec, root, secrets, claims);
    const results = [];
    for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
      const mounts = mountsOf(container, directories, claims);
      const securityContext = { runAsUser: spec.securityContext?.runAsUser, ...container.securityContext };
      const result = await runContainer(
        { ...container, securityContext },
        root,
        environmentOf(container, secrets, mounts),
        mounts,
        image,
      );
      results.push(result);
      if (result.exitCode !== 0) break;
    }
    return results;
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}
