import { excludeMatcher } from './files/exclude.ts';
import { listDirectory } from './files/list-directory.ts';
import {
  type FileListing,
  failedListing,
  missingPathListing,
  NO_FILES,
  singleFileListing,
  standardInput,
  uniqueFiles,
} from './files/list-files.ts';
import { fileTooLarge } from './files/read-bytes.ts';
import { type Blobs, openBlobs } from './git/blobs.ts';
import type { CommitTree } from './git/commit-tree.ts';
import {
  locateInCommit,
  type OpenedCommit,
  openCommit,
  type RevisionOptions,
  unreadObjects,
} from './git/open-commit.ts';
import { defaultLimits } from './limits.ts';
import {
  collectManifests,
  emptyManifestsWith,
  type Manifests,
  type ReadFile,
  type ReadOptions,
} from './manifests.ts';
import type { Fault } from './text/problem.ts';

export interface RevisionRequest extends RevisionOptions, ReadOptions {
  /** Relative paths start at `cwd`, which must be in the repository. */
  readonly paths: readonly string[];
  readonly recursive: boolean;
}

export interface RevisionManifests extends Manifests {
  /** Undefined when the revision cannot be read; a diagnostic says why. */
  readonly commit: string | undefined;
}

/**
 * Reads manifests from a Git revision without using the work tree, index, hooks or remotes. A missing path is
 * not an error, because a branch may add it. Files are named `REVISION:PATH`, relative to the repository
 * root.
 */
export async function readRevision(request: RevisionRequest): Promise<RevisionManifests> {
  const opened = await openCommit(request);
  if ('fault' in opened) return failedRevisionResult(opened.fault);
  const { commit, tree } = opened;
  const listing = uniqueFiles(
    request.paths.map((given) => listPath(given, opened, request)),
    ({ path }) => tree.resolve(path) ?? path,
  );
  const ids = listing.files.flatMap(({ path }) => tree.idOf(path) ?? []);
  const contents = await openBlobs(ids, defaultLimits.fileBytes, request);
  if (!('blobs' in contents)) return failedRevisionResult(unreadObjects(request, contents.message));
  const manifests = await collectManifests(listing, fileReader(tree, contents.blobs), request);
  return { ...manifests, commit: commit.id };
}

export function failedRevisionResult(fault: Fault): RevisionManifests {
  return { ...emptyManifestsWith({ ...fault, severity: 'error' }), commit: undefined };
}

function listPath(given: string, opened: OpenedCommit, request: RevisionRequest): FileListing {
  const { revision, recursive, exclude } = request;
  const invalid = (what: string): FileListing => {
    const fix = 'specify paths in the current repository, or run the command in the other repository';
    return failedListing({ code: 'FileUnreadable', severity: 'error', what: `${given} ${what}`, fix });
  };
  if (given === standardInput) return invalid('is standard input, which has no revisions');
  if (excludeMatcher(exclude)(given)) return NO_FILES;
  const found = locateInCommit(given, opened, request);
  if (found === 'outside') return invalid('is outside the repository');
  if (found === 'absent') return missingPathListing(given);
  if ('code' in found) return failedListing(found);
  const { tree } = opened;
  const { path } = found;
  const shown = `${revision}:${path.slice(1)}`;
  if (!tree.isFolder(path)) return singleFileListing(shown, path);
  return { ...listDirectory({ tree, path, shown, recursive, exclude }), absent: [] };
}

function fileReader(tree: CommitTree, blobs: Blobs): ReadFile {
  return async ({ path }) => {
    const id = tree.idOf(path);
    const size = id === undefined ? undefined : blobs.sizeOf(id);
    if (size !== undefined && size > defaultLimits.fileBytes) return fileTooLarge(defaultLimits.fileBytes);
    const bytes = id === undefined ? undefined : await blobs.read(id);
    if (bytes !== undefined) return { bytes };
    const what = 'is missing from this clone';
    return { fault: { code: 'FileUnreadable', what, fix: 'fetch it: `git fetch --refetch`' } };
  };
}
