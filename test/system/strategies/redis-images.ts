import { existsSync, globSync } from 'node:fs';
import { copyFile, link, mkdir, realpath, symlink, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { locate, PATH } from '#test/cluster/backups/services.ts';

/** The conditions of an image, taken from its Dockerfile and entry point. */
export interface ImageSpec {
  readonly name: string;
  /** The directory in minutehand/tools that .ci/run installs. Default: the host's Redis. */
  readonly tool?: string;
  /** With BusyBox, the image has no other programs. */
  readonly shell: 'sh' | 'bash' | 'busybox';
  readonly hasModules?: boolean;
}

export const HOST_REDIS: ImageSpec = { name: "the host's Redis", shell: 'sh' };
export const REDIS_7_ALPINE: ImageSpec = {
  name: 'Redis 7.4 with BusyBox',
  tool: 'redis-7.4',
  shell: 'busybox',
};
export const REDIS_8: ImageSpec = {
  name: 'Redis 8 with bundled modules',
  tool: 'redis-8',
  shell: 'sh',
  hasModules: true,
};
export const VALKEY: ImageSpec = { name: 'Valkey 9 with bash', tool: 'valkey-9', shell: 'bash' };
export const VALKEY_ALPINE: ImageSpec = { name: 'Valkey 9 with BusyBox', tool: 'valkey-9', shell: 'busybox' };

const TOOLS = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'minutehand/tools');
const programOf = ({ tool }: ImageSpec) => (tool?.startsWith('valkey') ? 'valkey' : 'redis');
const binOf = ({ tool }: ImageSpec) =>
  tool ? join(TOOLS, tool, 'bin') : dirname(locate('redis-server') ?? '');

/** Names what the host lacks for these images. Tests use the host's redis-cli. */
export function missingFor(...specs: ImageSpec[]): string[] {
  return specs.flatMap((spec) => [
    ...(existsSync(join(binOf(spec), 'redis-server')) ? [] : [spec.tool ?? 'redis-server']),
    ...['redis-cli', spec.shell, ...(spec.hasModules ? ['cc'] : [])].filter((name) => !locate(name)),
  ]);
}

/** Lays out an image in `root`, because the pod's user may not be able to enter the directory of the originals. */
export async function buildImage(spec: ImageSpec, root: string) {
  const [bin, program] = [join(root, 'bin'), programOf(spec)];
  const modules = join(root, 'lib/redis/modules');
  for (const path of [bin, modules]) await mkdir(path, { recursive: true });
  const libraries = spec.tool ? globSync('../lib/*.so*', { cwd: binOf(spec) }) : [];
  // Valkey's images also have links named redis-*, but a build can leave them out.
  for (const file of [...['server', 'cli', 'check-rdb'].map((name) => `${program}-${name}`), ...libraries]) {
    const original = await realpath(join(binOf(spec), file));
    await link(original, join(bin, file)).catch(() => copyFile(original, join(bin, file)));
  }
  const shell = locate(spec.shell) ?? spec.shell;
  if (spec.shell === 'busybox') await execa(shell, ['--install', '-s', bin]);
  else await symlink(shell, join(bin, 'sh'));

  const module = join(modules, 'search.so');
  if (spec.hasModules) {
    await execa(locate('cc') ?? '', [
      '-std=gnu11',
      '-shared',
      '-fPIC',
      '-o',
      module,
      join(import.meta.dirname, 'redis-module.c'),
    ]);
    // The entry point skips such a file.
    await writeFile(join(modules, 'empty.so'), '');
  }
  return {
    path: spec.shell === 'busybox' ? bin : `${bin}:${PATH}`,
    hasPasswdEntry: false,
    server: join(bin, `${program}-server`),
    /** The options that the entry point adds. */
    options: spec.hasModules ? ['--loadmodule', module] : [],
  };
}
