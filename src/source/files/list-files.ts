import { relative, resolve, sep } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { excludeMatcher } from './exclude.ts';
import { fileDiagnostic, isNotFoundError, unreadable } from './file-diagnostics.ts';
import { listDirectory, type ManifestFile } from './list-directory.ts';
import { isInsideRoot } from './tree.ts';
import { workTree } from './work-tree.ts';

export const standardInput = '-';

export interface FileListing {
  readonly files: readonly ManifestFile[];
  readonly diagnostics: readonly Diagnostic[];
  /** Requested paths that do not exist and were not reported as errors. */
  readonly absent: readonly string[];
}

export interface ListRequest {
  readonly paths: readonly string[];
  readonly recursive: boolean;
  readonly cwd?: string;
  readonly exclude?: readonly string[] | undefined;
  /** The state directory, which is skipped if it is inside a scanned directory. */
  readonly state?: string;
  /** Allows a missing path, because it may exist on the other side of a comparison. */
  readonly mayBeAbsent?: boolean;
}

function slashed(path: string): string {
  return sep === '/' ? path : path.replaceAll(sep, '/');
}

function realPath(path: string): string | undefined {
  try {
    return workTree.resolve(path);
  } catch {
    return undefined;
  }
}

function pathOf(given: string, { cwd }: ListRequest): string {
  return cwd === undefined ? resolve(given) : resolve(cwd, given);
}

interface WorkingDirectory {
  readonly folder: string;
  /** The real path, if it can be resolved. */
  readonly root: string | undefined;
}

/**
 * Returns the target of a link that leaves the working directory. In an untrusted checkout, a shell glob can
 * match such a link without the user's knowledge. `link/.` follows it explicitly.
 */
function linkedOutside(
  given: string,
  path: string,
  { folder: directory, root }: WorkingDirectory,
): string | undefined {
  if (slashed(given).endsWith('/.') || !isInsideRoot(workTree, directory, path)) return undefined;
  const target = realPath(path);
  const isInside = root === undefined || target === undefined || isInsideRoot(workTree, root, target);
  return isInside ? undefined : slashed(relative(root, target));
}

function leavesWorkingDirectory(shown: string, target: string): Diagnostic {
  return fileDiagnostic(shown, {
    code: 'LinkLeavesTree',
    what: `${shown} is a link out of the working directory, to ${target}`,
    why: 'following it could expose files outside the working directory',
    fix: 'specify the target directly',
  });
}

export const NO_FILES: FileListing = { files: [], diagnostics: [], absent: [] };

export function singleFileListing(shown: string, path: string): FileListing {
  return { files: [{ shown, path, scanned: false }], diagnostics: [], absent: [] };
}

/** An empty listing with a diagnostic. */
export function failedListing(diagnostic: Diagnostic): FileListing {
  return { files: [], diagnostics: [diagnostic], absent: [] };
}

export function missingPathListing(given: string): FileListing {
  return { files: [], diagnostics: [], absent: [given] };
}

function listPath(
  given: string,
  request: ListRequest,
  working: WorkingDirectory,
  state: string | undefined,
): FileListing {
  const shown = slashed(given);
  if (given === standardInput) return singleFileListing(shown, given);
  if (excludeMatcher(request.exclude)(shown)) return NO_FILES;
  const path = pathOf(given, request);
  const outside = linkedOutside(given, path, working);
  if (outside !== undefined) return failedListing(leavesWorkingDirectory(shown, outside));
  try {
    if (workTree.isFolder(path)) {
      const listed = listDirectory({
        tree: workTree,
        path,
        shown,
        recursive: request.recursive,
        state,
        hints: true,
        exclude: request.exclude,
      });
      return { ...listed, absent: [] };
    }
    return singleFileListing(shown, path);
  } catch (error) {
    if (request.mayBeAbsent === true && isNotFoundError(error)) return missingPathListing(given);
    return failedListing(unreadable(shown, error));
  }
}

function identityOf(file: ManifestFile): string {
  return file.path === standardInput ? standardInput : (realPath(file.path) ?? file.path);
}

/** Deduplicates files, keeping the first path. A file counts as explicitly named if any of its paths was. */
export function uniqueFiles(
  listings: readonly FileListing[],
  identityOf: (file: ManifestFile) => string,
): FileListing {
  const files = new Map<string, ManifestFile>();
  for (const file of listings.flatMap((listing) => listing.files)) {
    const identity = identityOf(file);
    const known = files.get(identity);
    files.set(
      identity,
      known === undefined || known.isRendererInput
        ? file
        : { ...known, scanned: known.scanned && file.scanned },
    );
  }
  return {
    files: [...files.values()],
    diagnostics: listings.flatMap(({ diagnostics }) => diagnostics),
    absent: listings.flatMap(({ absent }) => absent),
  };
}

/** Expands the requested paths to files, in order. */
export function listFiles(request: ListRequest): FileListing {
  const state = request.state === undefined ? undefined : realPath(pathOf(request.state, request));
  const directory = pathOf('.', request);
  const working = { folder: directory, root: realPath(directory) };
  return uniqueFiles(
    request.paths.map((given) => listPath(given, request, working, state)),
    identityOf,
  );
}
