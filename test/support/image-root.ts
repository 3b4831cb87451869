import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, cpSync, mkdirSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { all, copies, type Stage, single } from './dockerfile.ts';

/** The result of a process in a simulated image. */
export interface ProcessResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Simulating an image needs chroot, which needs root on Linux. */
export const CAN_CHROOT =
  process.getuid?.() === 0 && process.platform === 'linux' && spawnSync('chroot', ['/', 'true']).status === 0;

function sharedObjects(program: string): readonly string[] {
  const { stdout } = spawnSync('ldd', [program], { encoding: 'utf8' });
  return [...stdout.matchAll(/(?:=> |^\s+)(\/\S+)/gm)].map(([, path = '']) => path);
}

/** Creates the base image's files: Node with its libraries, a home and `/tmp`, but no shell. */
function layBase(root: string, user: string): void {
  const node = join(root, 'nodejs/bin/node');
  mkdirSync(dirname(node), { recursive: true });
  cpSync(realpathSync(process.execPath), node);
  for (const path of sharedObjects(node)) cpSync(realpathSync(path), join(root, path), { recursive: true });
  for (const directory of ['tmp', 'home/nonroot']) mkdirSync(join(root, directory), { recursive: true });
  chmodSync(join(root, 'tmp'), 0o1777);
  giveTo(user, join(root, 'home/nonroot'));
}

function giveTo(user: string, path: string): void {
  const [uid = 0, gid = 0] = user.split(':').map(Number);
  chownSync(path, uid, gid);
  if (!statSync(path).isDirectory()) return;
  for (const name of readdirSync(path)) giveTo(user, join(path, name));
}

/** Runs a program in a chroot with only the image's files and environment. */
export function runInside(root: string, stage: Stage, argv: readonly string[]): ProcessResult {
  const env = Object.fromEntries(all(stage, 'ENV').map((words) => words.split('=', 2)));
  const user = all(stage, 'USER').at(-1) ?? '0:0';
  const { status, stdout, stderr } = spawnSync('chroot', [`--userspec=${user}`, root, ...argv], {
    env: { PATH: '/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/home/nonroot', ...env },
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

/** Builds a Dockerfile stage into a directory. `earlier` maps the names of previous stages to their roots. */
export function makeStage(root: string, stage: Stage, earlier: ReadonlyMap<string, string>): void {
  const user = all(stage, 'USER').at(-1) ?? '0:0';
  layBase(root, user);
  const directory = single(stage, 'WORKDIR');
  for (const { from, owner, sources, target } of copies(stage)) {
    for (const source of sources) {
      const origin = from === undefined ? source : join(earlier.get(from) ?? '', source);
      const isFolder = statSync(origin).isDirectory();
      const into = posix.resolve(directory, target);
      const place = join(
        root,
        target.endsWith('/') && !isFolder ? posix.join(into, posix.basename(source)) : into,
      );
      mkdirSync(dirname(place), { recursive: true });
      cpSync(origin, place, { recursive: true });
      if (owner !== undefined) giveTo(owner, place);
    }
  }
  for (const words of all(stage, 'RUN')) {
    const { status, stderr } = runInside(root, stage, JSON.parse(words));
    if (status !== 0) throw new Error(`${words} ended with ${status}: ${stderr}`);
  }
}

/** Removes all write permissions, to simulate `readOnlyRootFilesystem`. */
export function makeReadOnly(path: string): void {
  const mode = statSync(path).mode;
  if (statSync(path).isDirectory()) for (const name of readdirSync(path)) makeReadOnly(join(path, name));
  chmodSync(path, mode & ~0o222);
}
