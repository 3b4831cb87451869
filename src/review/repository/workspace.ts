import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import pLimit from 'p-limit';
import type { ResourceType } from '#core/object/resource.ts';
import { type ProgramOptions, runProgram } from '#source/run-program.ts';
import { openResultCache } from './builders/result-cache.ts';
import { buildFailed, ProgramFailed, RepositoryError } from './errors.ts';
import type { Checkout } from './files/checkout.ts';

export const MAX_DEPTH = 32;
const TIMEOUT_MS = 120_000;
const MAX_OUTPUT_BYTES = 64 * 1024 * 1024;
const MAX_PROCESSES = 8;
const MAX_MESSAGE = 500;
/** Raise this when a change to the code changes a cached result. */
const CACHE_FORMAT = '3';

export interface WorkspaceOptions {
  readonly cwd: string;
  /** The types of schedules, their runs and their referents. Most other objects are never parsed. */
  readonly types: readonly ResourceType[];
  readonly scheduleTypes: readonly ResourceType[];
  /** More kinds whose objects are kept as they are, such as PersistentVolumeClaim. */
  readonly collect?: readonly string[] | undefined;
  /** Local directories of other Git repositories, by URL. */
  readonly checkouts?: Readonly<Record<string, string>> | undefined;
  /** What charts see of the cluster, in addition to the API versions in the repository. */
  readonly apiVersions?: readonly string[] | undefined;
  readonly kubeVersion?: string | undefined;
  readonly cacheDir: string;
  /** Download remote charts, bases and Git repositories into the cache. */
  readonly fetch?: boolean | undefined;
  readonly timeoutMs?: number | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
  readonly isStopped?: () => boolean;
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

export type FileContents = ReadonlyMap<string, string | Uint8Array>;

/** A program, with the command lines that can start it in order of preference. */
export interface Tool {
  readonly name: string;
  readonly commands: readonly (readonly [string, ...string[]])[];
  readonly install: string;
  /** The command lines that print its version, if its results are cached. */
  readonly version?: Tool['commands'];
}

/** A temporary directory and a process pool. Both sides of a diff share one, so equal inputs are rendered once. */
export interface Workspace extends WorkspaceOptions {
  readonly directory: string;
  readonly once: <T>(key: string, compute: () => T) => T;
  /** Like `once`, and the result is also kept for later runs. The key must cover every input. */
  readonly cached: <T>(key: string, compute: () => T) => T;
  /** Like `cached`, for the output of a program. The key includes the program's version. Failures are not cached. */
  readonly cachedRun: <T>(tool: Tool, key: string, compute: () => Promise<T>) => Promise<T>;
  /** The versions of the repository that are being read: one, or two in a diff. */
  readonly sides: Checkout[];
  /** Writes files to the directory of this name, unless that was done before. */
  readonly write: (name: string, files: FileContents) => string;
  readonly run: (
    tool: Tool,
    args: () => readonly string[],
    options?: Pick<ProgramOptions, 'cwd' | 'env'>,
  ) => Promise<string>;
  readonly close: () => Promise<void>;
}

export function digest(...parts: readonly (string | Uint8Array)[]): string {
  const pieces = parts.map((part) =>
    typeof part === 'string' ? `${part.length}:${part}` : `#${hash('sha256', part)}`,
  );
  return hash('sha256', pieces.join('')).slice(0, 32);
}

function errorText(stderr: Uint8Array, directory: string): string {
  const lines = new TextDecoder().decode(stderr).replaceAll(`${directory}/`, '').split('\n');
  const text = lines
    .filter((line) => !/^# Warning|^Use --debug/.test(line))
    .join(' ')
    .replace(/\s+/g, ' ')
    .trim();
  return text.length > MAX_MESSAGE
    ? `…${text.slice(-MAX_MESSAGE).replace(/^\S*/, '')}`
    : text.replace(/^Error: /i, '');
}

/** @param repository names the file of cached results */
export function openWorkspace(options: WorkspaceOptions, repository: string): Workspace {
  const { timeoutMs = TIMEOUT_MS, onProgress, isStopped } = options;
  const directory = mkdtempSync(join(realpathSync(tmpdir()), 'minutehand-repo-'));
  const limit = pLimit(Math.min(availableParallelism() + 1, MAX_PROCESSES));
  const results = new Map<string, unknown>();
  const missing = new Set<string>();
  const running = new Set<Promise<unknown>>();
  const cache = openResultCache(join(options.cacheDir, 'results', digest(CACHE_FORMAT, repository)));
  // Charts see the API versions of these types.
  const types = digest(JSON.stringify(options.types));
  let done = 0;
  let isClosed = false;

  const once = <T>(key: string, compute: () => T): T => results.getOrInsertComputed(key, compute) as T;

  const start: Workspace['run'] = async (
    { name, commands, install },
    args,
    { cwd = directory, env } = {},
  ) => {
    if (isClosed || isStopped?.())
      throw new RepositoryError({ code: 'BuildFailed', what: 'rendering was interrupted' });
    const settings = { cwd, env: { ...options.env, ...env }, timeoutMs, mostBytes: MAX_OUTPUT_BYTES };
    for (const [program, ...first] of commands.filter(([one]) => !missing.has(one))) {
      const argv = [...first, ...args()];
      if (argv.some((one) => one.includes('\0')))
        throw buildFailed(`an argument for ${name} contains a NUL character`);
      const end = await runProgram(program, argv, settings);
      if (end.ok) return new TextDecoder().decode(end.stdout);
      const problem = {
        'too-long': `did not finish within ${timeoutMs / 1000} seconds`,
        'too-much': `printed more than ${MAX_OUTPUT_BYTES} bytes`,
        failed: `failed: ${errorText(end.stderr, directory) || 'no error message'}`,
      };
      if (end.reason !== 'absent') throw new ProgramFailed(name, end.reason, problem[end.reason]);
      missing.add(program);
    }
    throw new RepositoryError({
      code: 'BuildFailed',
      what: `this repository needs ${name}, which is not on the PATH`,
      fix: install,
    });
  };

  return {
    ...options,
    directory,
    once,
    sides: [],
    cached: <T>(key: string, compute: () => T): T =>
      once(key, () => (cache.get(key) as T | undefined) ?? cache.set(key, compute())),
    cachedRun: <T>(tool: Tool, key: string, compute: () => Promise<T>): Promise<T> =>
      once(key, async () => {
        const version = await once(`version ${tool.name}`, () =>
          start({ ...tool, commands: tool.version ?? [] }, () => []),
        );
        const id = digest(types, version, key);
        return (cache.get(id) as T | undefined) ?? cache.set(id, await compute());
      }),
    write: (name, files) =>
      once(`write ${name}`, () => {
        const paths = [...files].map(([path, content]) => [join(directory, name, path), content] as const);
        for (const parent of new Set(paths.map(([path]) => dirname(path))))
          mkdirSync(parent, { recursive: true });
        for (const [path, content] of paths) writeFileSync(path, content);
        return join(directory, name);
      }),
    run: (...request) => {
      const result = limit(start, ...request).finally(() => {
        running.delete(result);
        done += 1;
        onProgress?.(done, done + running.size);
      });
      running.add(result);
      return result;
    },
    close: async () => {
      isClosed = true;
      await Promise.allSettled(running);
      results.clear();
      cache.save();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}
