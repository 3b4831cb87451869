import { relative, resolve, sep } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { excludeMatcher } from './exclude.ts';
import { isNotFoundError, unreadable } from './file-diagnostics.ts';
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
  /** Files, directories and `-` for standard input, as the user gave them. */
  readonly paths: readonly string[];
  readonly recursive: boolean;
  /** The base for relative paths. Defaults to the working directory. */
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

/**
 * Returns the target of a link that leaves the working directory. In an untrusted checkout, a shell glob can
 * match such a link without the user's knowledge. `link/.` follows it explicitly.
 */
function linkedOutside(given: string, path: string, cwd: string): string | undefined {
  if (slashed(given).endsWith('/.') || !isInsideRoot(workTree, cwd, path)) return undefined;
  const [root, target] = [realPath(cwd), realPath(path)];
  const isInside = root === undefined || target === undefined || isInsideRoot(workTree, root, target);
  return isInside ? undefined : slashed(relative(root, target));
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

function listPath(given: string, request: ListRequest, cwd: string, state: string | undefined): FileListing {
  const { recursive, exclude, mayBeAbsent } = request;
  const shown = slashed(given);
  if (given === standardInput) return singleFileListing(shown, given);
  if (excludeMatcher(exclude)(shown)) return NO_FILES;
  const path = resolve(cwd, given);
  const outside = linkedOutside(given, path, cwd);
  if (outside !== undefined)
    return failedListing({
      code: 'LinkLeavesTree',
      severity: 'error',
      what: `${shown} is a link out of the working directory, to ${outside}`,
      why: 'following it could expose files outside the working directory',
      fix: 'specify the target directly',
    });
  try {
    if (!workTree.isFolder(path)) return singleFileListing(shown, path);
    const listed = listDirectory({ tree: workTree, path, shown, recursive, state, hints: true, exclude });
    return { ...listed, absent: [] };
  } catch (error) {
    if (mayBeAbsent && isNotFoundError(error)) return missingPathListing(given);
    return failedListing(unreadable(shown, error));
  }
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
    if (known === undefined || known.isRendererInput) files.set(identity, file);
    else files.set(identity, { ...known, scanned: known.scanned && file.scanned });
  }
  return {
    files: [...files.values()],
    diagnostics: listings.flatMap(({ diagnostics }) => diagnostics),
    absent: listings.flatMap(({ absent }) => absent),
  };
}

/** Expands the requested paths to files, in order. */
export function listFiles(request: ListRequest): FileListing {
  const cwd = resolve(request.cwd ?? '.');
  const state = request.state === undefined ? undefined : realPath(resolve(cwd, request.state));
  const listings = request.paths.map((given) => listPath(given, request, cwd, state));
  return uniqueFiles(listings, ({ path }) => (path === standardInput ? path : (realPath(path) ?? path)));
}
