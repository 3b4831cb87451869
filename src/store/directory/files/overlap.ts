import { basename, dirname, join, sep } from 'node:path';
import { codeOf } from './file-error.ts';
import type { StateFiles } from './state-files.ts';

/** Resolves symbolic links in a path that may not exist yet. */
async function realPathOf(files: StateFiles, path: string): Promise<string> {
  try {
    return await files.realPath(path);
  } catch (error) {
    if (codeOf(error) === undefined) throw error;
    if (dirname(path) === path) return path;
    return join(await realPathOf(files, dirname(path)), basename(path));
  }
}

function isWithin(path: string, directory: string): boolean {
  return path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep);
}

/**
 * Reports a manifest source inside the state directory, where the next tick would read state files as
 * manifests. A state directory inside a manifest directory is allowed.
 * @param sources absolute manifest paths
 */
export async function manifestOverlapProblem(
  files: StateFiles,
  root: string,
  sources: readonly string[],
): Promise<string | undefined> {
  if (sources.length === 0) return undefined;
  const state = await realPathOf(files, root);
  for (const source of sources) {
    const path = await realPathOf(files, source);
    if (path === state) return 'manifests are read from the same directory';
    if (isWithin(path, state)) return `it contains the manifest path ${source}`;
  }
  return undefined;
}
