import { realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isNotFoundError, unreadable } from '#source/files/file-diagnostics.ts';
import { MAX_META_BYTES, STATE_META_FILE } from '#source/files/state-directory.ts';
import type { Fault } from '#source/text/problem.ts';
import { openBlobs } from './blobs.ts';
import { type CommitDirectory, parseLsTree, walkCommitFiles } from './commit-node.ts';
import { type CommitTree, commitTree } from './commit-tree.ts';
import { type Commit, findCommit, firstLine } from './find-commit.ts';
import { type GitOptions, runGit } from './git.ts';

export interface RevisionOptions extends GitOptions {
  /** A branch, tag or commit: `origin/main`, `HEAD~1`. */
  readonly revision: string;
}

/** A commit's tree without the file contents. */
export interface OpenedCommit {
  readonly commit: Commit;
  readonly root: CommitDirectory;
  readonly tree: CommitTree;
}

export function unreadObjects({ revision }: RevisionOptions, message: string): Fault {
  return {
    code: 'RevisionUnreadable',
    what: `the files of ${revision} cannot be read: ${firstLine(message)}`,
    why: 'revisions are read from the local clone without fetching',
    fix: 'clone without a filter (`--filter=blob:none`), or run `git fetch --refetch --no-filter`',
  };
}

/** Preloads the blobs needed for listing: link targets and possible state directory markers. */
async function smallContents(
  root: CommitDirectory,
  place: RevisionOptions,
): Promise<ReadonlyMap<string, Uint8Array> | { readonly fault: Fault }> {
  const ids = [...walkCommitFiles(root)].flatMap(([path, node]) =>
    node.type === 'link' || (node.type === 'file' && path.endsWith(`/${STATE_META_FILE}`)) ? [node.id] : [],
  );
  const opened = await openBlobs(ids, MAX_META_BYTES, place);
  if (!('blobs' in opened)) return { fault: unreadObjects(place, opened.message) };
  const small = new Map<string, Uint8Array>();
  try {
    for (const id of new Set(ids)) {
      const bytes = await opened.blobs.read(id);
      if (bytes !== undefined) small.set(id, bytes);
    }
  } catch (error) {
    return { fault: unreadObjects(place, String(error)) };
  }
  return small;
}

export async function openCommit(place: RevisionOptions): Promise<OpenedCommit | { readonly fault: Fault }> {
  const found = await findCommit(place.revision, place);
  if ('fault' in found) return found;
  const { commit } = found;
  const listed = await runGit(['ls-tree', '-r', '-z', '--full-tree', commit.id], place);
  if (!listed.ok) return { fault: unreadObjects(place, listed.message) };
  const root = parseLsTree(listed.stdout);
  const small = await smallContents(root, place);
  if ('fault' in small) return small;
  return { commit, root, tree: commitTree(root, small, place.revision) };
}

/** Resolves links in the existing part of a path. The rest may exist only in the commit. */
function realPathOf(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    const parent = dirname(path);
    return parent === path ? path : join(realPathOf(parent), path.slice(parent.length));
  }
}

/** Resolves a relative path against git's prefix. The prefix has no links, so `..` can be removed textually. */
function fromPrefix(prefix: string, given: string): string {
  const [, up, rest = ''] = /^(\.\.?)(?:\/+(.*))?$/.exec(given) ?? [];
  if (up === undefined || (up === '..' && prefix === '')) return `/${prefix}${given}`;
  return fromPrefix(up === '.' ? prefix : prefix.replace(/[^/]+\/$/, ''), rest);
}

/**
 * Converts a path to start at the repository root, such as `/deploy/apps`. It can still escape with `..`.
 * @returns undefined for an absolute path outside the repository
 */
function pathInCommit(given: string, { prefix, up }: Commit, cwd = '.'): string | undefined {
  if (!isAbsolute(given)) return fromPrefix(prefix, given.replaceAll(sep, '/'));
  const top = resolve(realPathOf(resolve(cwd)), up);
  const path = relative(top, realPathOf(given));
  return path === '..' || path.startsWith(`..${sep}`) || isAbsolute(path)
    ? undefined
    : `/${path.replaceAll(sep, '/')}`;
}

/** Returns the resolved path in the commit, or the reason why it has none. */
export function locateInCommit(
  given: string,
  { commit, tree }: OpenedCommit,
  { revision, cwd }: RevisionOptions,
): { readonly path: string } | Diagnostic | 'outside' | 'absent' {
  const path = pathInCommit(given, commit, cwd);
  if (path === undefined) return 'outside';
  try {
    const resolved = tree.resolve(path);
    return resolved === undefined ? 'outside' : { path: resolved };
  } catch (error) {
    return isNotFoundError(error) ? 'absent' : unreadable(`${revision}:${path.slice(1)}`, error);
  }
}
