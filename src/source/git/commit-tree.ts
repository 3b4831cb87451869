import type { Tree, TreeEntry } from '#source/files/tree.ts';
import type { CommitDirectory, CommitNode } from './commit-node.ts';
import { resolveCommitPath, systemError } from './follow-path.ts';

export interface CommitTree extends Tree {
  /** Returns the blob id if the path is a file. */
  readonly idOf: (path: string) => string | undefined;
}

/**
 * The tree of one commit, with `/` as the repository root.
 * @param small preloaded blobs by id: link targets and short files
 * @param revision the user's name for the commit, shown as `REVISION:PATH`
 */
export function commitTree(
  root: CommitDirectory,
  small: ReadonlyMap<string, Uint8Array>,
  revision: string,
): CommitTree {
  function targetOf(node: CommitNode): string {
    const bytes = node.type === 'link' ? small.get(node.id) : undefined;
    if (bytes === undefined) throw systemError('ENAMETOOLONG');
    return new TextDecoder().decode(bytes);
  }

  function at(path: string, last = true): CommitNode {
    const found = resolveCommitPath(path, { root, targetOf, last });
    if (found === undefined) throw systemError('ENOENT');
    return found.node;
  }

  function entries(path: string): readonly TreeEntry[] {
    const node = at(path);
    if (node.type === 'submodule') throw systemError('ESUBMODULE');
    if (node.type !== 'folder') throw systemError('ENOTDIR');
    return [...node.children].map(([name, { type }]) => ({
      name,
      type: type === 'submodule' ? 'folder' : type,
    }));
  }

  return {
    separator: '/',
    entries,
    resolve: (path) => resolveCommitPath(path, { root, targetOf })?.path,
    isFolder: (path) => ['folder', 'submodule'].includes(at(path).type),
    linkTarget: (path) => targetOf(at(path, false)),
    readSmall: (path, limit) => {
      const node = at(path);
      const bytes = node.type === 'file' ? small.get(node.id) : undefined;
      return bytes !== undefined && bytes.length <= limit ? bytes : undefined;
    },
    idOf: (path) => {
      const node = at(path);
      return node.type === 'file' ? node.id : undefined;
    },
    shownBelow: (shown, name) => (shown === `${revision}:` ? `${shown}${name}` : `${shown}/${name}`),
  };
}
