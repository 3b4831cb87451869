import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { findProgram } from '#test/support/find-program.ts';

/** The Debian package of each program that the host needs. */
const HOST = {
  'qemu-system-x86_64': 'qemu-system-x86',
  mmdebstrap: 'mmdebstrap',
  mke2fs: 'e2fsprogs',
  socat: 'socat',
  buildah: 'buildah',
  debootstrap: 'debootstrap',
};
const CONDA = [
  ...['server', 'client', 'node'].map((part) => `kubernetes-${part}=1.34.3`),
  'kubernetes-helm=4.2.0',
  'rclone=1.73.3',
];
const DEBIAN = [
  // The node. Without liblzma5, depmod succeeds but no module loads.
  'base-files busybox-static containerd containernetworking-plugins iptables kmod liblzma5',
  'linux-image-cloud-amd64 mount crun util-linux',
  // The database images.
  'bash coreutils dash diffutils findutils grep libc-bin gzip mawk postgresql-17 redis-server sed sqlite3 tar',
  'mariadb-server-core mariadb-client hostname',
  // Node, for the class files.
  'libatomic1 libstdc++6',
  // The control plane. The etcd of conda-forge is too old.
  'etcd-server',
].flatMap((line) => line.split(' '));

export interface Packages {
  /** The directory with the Kubernetes programs, helm and rclone. */
  readonly bin: string;
  /** The root of the extracted Debian packages. */
  readonly debian: string;
}

async function installHostPrograms(): Promise<void> {
  const missing = Object.entries(HOST).flatMap(([program, name]) => (findProgram(program) ? [] : [name]));
  if (missing.length === 0) return;
  await execa('apt-get', ['update', '-qq']);
  await execa('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...missing], {
    env: { DEBIAN_FRONTEND: 'noninteractive' },
  });
}

/** Runs a command that fills a directory, unless the same command has finished before. */
async function fill(directory: string, program: string, args: readonly string[]): Promise<void> {
  const done = `${directory}.done`;
  const command = args.join(' ');
  if (existsSync(done) && (await readFile(done, 'utf8')) === command) return;
  for (const path of [done, directory]) await rm(path, { recursive: true, force: true });
  await execa(program, args);
  await writeFile(done, command);
}

/** Installs the programs of the host, and downloads those of the cluster into the cache. */
export async function installPackages(): Promise<Packages> {
  const caches = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  const cache = join(process.env['MINUTEHAND_CACHE'] || join(caches, 'minutehand'), 'node');
  const [conda, debian] = [join(cache, 'conda'), join(cache, 'debian')];
  await mkdir(cache, { recursive: true });
  await installHostPrograms();
  await fill(conda, 'micromamba', [
    'create',
    '--yes',
    '--prefix',
    conda,
    '--channel',
    'conda-forge',
    ...CONDA,
  ]);
  await fill(debian, 'mmdebstrap', ['--variant=extract', `--include=${DEBIAN.join(',')}`, 'trixie', debian]);
  return { bin: join(conda, 'bin'), debian };
}
