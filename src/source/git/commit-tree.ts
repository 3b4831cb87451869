import { posix } from 'node:path';
import type { Tree } from '#source/files/tree.ts';
import type { CommitDirectory, CommitNode } from './commit-node.ts';

interface ResolvedPath {
  readonly path: string;
  readonly node: CommitNode;
}

/** The same limit as Linux. */
const MAX_LINKS = 40;

function systemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}

function childrenOf(node: CommitNode): CommitDirectory['children'] {
  if (node.type === 'folder') return node.children;
  throw systemError(node.type === 'submodule' ? 'ESUBMODULE' : 'ENOTDIR');
}

interface Walk {
  here: ResolvedPath;
  /** The ancestors of `here`, nearest last. */
  readonly around: ResolvedPath[];
  /** The remaining path segments, next last. */
  readonly steps: string[];
  links: number;
}

/** Returns false for an absolute target, which is outside the repository. */
function goThrough(target: string, walk: Walk): boolean {
  walk.links += 1;
  if (walk.links > MAX_LINKS) throw systemError('ELOOP');
  walk.steps.push(...target.split('/').reverse());
  return !target.startsWith('/');
}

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

  /** Returns false if the step leaves the repository. */
  function advance(walk: Walk, step: string, followsLink: boolean): boolean {
    if (step === '' || step === '.') return true;
    if (step === '..') {
      const parent = walk.around.pop();
      if (parent !== undefined) walk.here = parent;
      return parent !== undefined;
    }
    const node = childrenOf(walk.here.node).get(step);
    if (node === undefined) throw systemError('ENOENT');
    if (node.type === 'link' && followsLink) return goThrough(targetOf(node), walk);
    walk.around.push(walk.here);
    walk.here = { path: posix.join(walk.here.path, step), node };
    return true;
  }

  /**
   * Resolves a path one segment at a time, because `..` after a link refers to the target's parent.
   * @returns undefined if the path leaves the repository
   * @throws an error with a system error code
   */
  function resolve(path: string, followsLast = true): ResolvedPath | undefined {
    const steps = path.split('/').reverse();
    const walk: Walk = { here: { path: '/', node: root }, around: [], steps, links: 0 };
    for (let step = steps.pop(); step !== undefined; step = steps.pop()) {
      if (!advance(walk, step, followsLast || steps.length > 0)) return undefined;
    }
    return walk.here;
  }

  function at(path: string, followsLast = true): CommitNode {
    const found = resolve(path, followsLast);
    if (found === undefined) throw systemError('ENOENT');
    return found.node;
  }

  return {
    separator: '/',
    entries: (path) =>
      [...childrenOf(at(path))].map(([name, { type }]) => ({
        name,
        type: type === 'submodule' ? 'folder' : type,
      })),
    resolve: (path) => resolve(path)?.path,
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
