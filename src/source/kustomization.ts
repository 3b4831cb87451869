import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { PIPE_HINT } from '#core/object/placeholder.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { MAIN_FILE } from './files/export-header.ts';
import { findExports } from './files/export-state.ts';
import { isNotFoundError } from './files/file-diagnostics.ts';
import { singleFileListing } from './files/list-files.ts';
import { workTree } from './files/work-tree.ts';
import { defaultLimits } from './limits.ts';
import {
  collectManifests,
  emptyManifestsWith,
  type Manifests,
  missingDirectoryManifests,
  type ReadOptions,
} from './manifests.ts';
import { runProgram } from './run-program.ts';
import type { Fault } from './text/problem.ts';

export interface KustomizationRequest extends ReadOptions {
  readonly dir: string;
  /** The base for relative paths. Defaults to the working directory. */
  readonly cwd?: string;
  /** Added to the environment of the process. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** The build timeout. Defaults to one minute. */
  readonly timeoutMs?: number | undefined;
  /** Allows a missing path, because it may exist on the other side of a comparison. */
  readonly mayBeAbsent?: boolean;
}

/** Build commands, in order of preference. */
const BUILDERS: readonly (readonly [program: string, ...args: string[]])[] = [
  ['kustomize', 'build'],
  ['kubectl', 'kustomize'],
];

const TIMEOUT_MS = 60_000;
const MAX_STDERR_LENGTH = 1000;

/** Builds and reads a kustomization. Positions name the build command, because the output is not in a file. */
export async function readKustomization(request: KustomizationRequest): Promise<Manifests> {
  const { dir, cwd, mayBeAbsent = false } = request;
  const path = resolve(cwd ?? '.', dir);
  const found = inspect(path);
  if (found === 'absent' && mayBeAbsent && !isRemote(dir)) return missingDirectoryManifests(dir);
  if (found !== 'folder') return failedBuild(notADirectory(dir));
  for (const builder of BUILDERS) {
    const built = await build(builder, request);
    if (built === 'absent') continue;
    if ('fault' in built) return failedBuild(built.fault);
    const shown = [...builder, dir].join(' ');
    const manifests = await collectManifests(singleFileListing(shown, path), () => built, request);
    const exports = findExports([join(dir, MAIN_FILE)], (file) => textIfReadable(resolve(cwd ?? '.', file)));
    return exports.length > 0 ? { ...manifests, exports } : manifests;
  }
  return failedBuild({
    code: 'BuildFailed',
    what: `${dir} cannot be built: neither kustomize nor kubectl is on the PATH`,
    fix: `install one of them, or pipe in what it builds: \`kustomize build DIR ${PIPE_HINT}\``,
  });
}

function textIfReadable(path: string): string | undefined {
  try {
    const bytes = workTree.readSmall(path, defaultLimits.fileBytes);
    return bytes && decodeText(bytes);
  } catch {
    return undefined;
  }
}

function inspect(path: string): 'folder' | 'absent' | 'other' {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'other';
  } catch (error) {
    return isNotFoundError(error) ? 'absent' : 'other';
  }
}

function isRemote(dir: string): boolean {
  return /^[\w+.-]+:\/\/|^git@/.test(dir);
}

function notADirectory(dir: string): Fault {
  const fix = isRemote(dir)
    ? 'only local directories can be built; clone it first'
    : 'specify the directory that contains the kustomization; relative paths start at the working directory';
  return { code: 'BuildFailed', what: `${dir} is not a directory`, fix };
}

type Built = 'absent' | { readonly bytes: Uint8Array } | { readonly fault: Fault };

async function build(
  [program, ...args]: readonly [string, ...string[]],
  request: KustomizationRequest,
): Promise<Built> {
  const { dir, cwd, env, timeoutMs = TIMEOUT_MS } = request;
  const options = { cwd, env, timeoutMs, mostBytes: defaultLimits.fileBytes };
  const end = await runProgram(program, [...args, dir.startsWith('-') ? `./${dir}` : dir], options);
  if (end.ok) return { bytes: end.stdout };
  if (end.reason === 'absent') return 'absent';
  const command = [program, ...args, dir].join(' ');
  if (end.reason === 'too-much') {
    const what = `\`${command}\` prints more than ${defaultLimits.fileBytes} bytes`;
    const why = 'the limit prevents one input from stalling a tick';
    return { fault: { code: 'LimitExceeded', what, why, fix: 'build smaller kustomizations one by one' } };
  }
  const fix = `run \`${command}\` by itself`;
  if (end.reason === 'too-long') {
    const what = `\`${command}\` did not finish within ${timeoutMs / 1000} seconds`;
    return { fault: { code: 'BuildFailed', what, fix } };
  }
  return { fault: { code: 'BuildFailed', what: `\`${command}\` failed: ${stderrSummary(end.stderr)}`, fix } };
}

/** Joins the end of stderr into one line. */
function stderrSummary(stderr: Uint8Array): string {
  const lines = new TextDecoder().decode(stderr).split('\n');
  const text = lines
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .join('; ');
  if (text === '') return 'no error message';
  return text.length > MAX_STDERR_LENGTH ? `…${text.slice(-MAX_STDERR_LENGTH)}` : text;
}

function failedBuild(fault: Fault): Manifests {
  return emptyManifestsWith({ ...fault, severity: 'error' });
}
