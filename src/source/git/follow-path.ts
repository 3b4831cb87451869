import { posix } from 'node:path';
import type { CommitDirectory, CommitNode } from './commit-node.ts';

/** A resolved path and its node. */
export interface ResolvedCommitPath {
  readonly path: string;
  readonly node: CommitNode;
}

interface Walk {
  here: ResolvedCommitPath;
  /** The ancestors of `here`, nearest last. */
  readonly around: ResolvedCommitPath[];
  /** The remaining path segments, next last. */
  readonly steps: string[];
  links: number;
}

/** The same limit as Linux. */
const MAX_LINKS = 40;

export function systemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}

function childOf({ node }: ResolvedCommitPath, name: string): CommitNode {
  if (node.type === 'submodule') throw systemError('ESUBMODULE');
  if (node.type !== 'folder') throw systemError('ENOTDIR');
  const child = node.children.get(name);
  if (child === undefined) throw systemError('ENOENT');
  return child;
}

/** Returns false for an absolute target, which is outside the repository. */
function goThrough(target: string, walk: Walk): boolean {
  walk.links += 1;
  if (walk.links > MAX_LINKS) throw systemError('ELOOP');
  walk.steps.push(...target.split('/').reverse());
  return !target.startsWith('/');
}

function goUp(walk: Walk): boolean {
  const parent = walk.around.pop();
  if (parent !== undefined) walk.here = parent;
  return parent !== undefined;
}

function goDown(name: string, node: CommitNode, walk: Walk): boolean {
  walk.around.push(walk.here);
  walk.here = { path: posix.join(walk.here.path, name), node };
  return true;
}

/** Returns false if the step leaves the repository. */
function goOn(step: string, walk: Walk, request: PathResolutionRequest): boolean {
  if (step === '' || step === '.') return true;
  if (step === '..') return goUp(walk);
  const node = childOf(walk.here, step);
  const { targetOf, last = true } = request;
  const follows = node.type === 'link' && (last || walk.steps.length > 0);
  return follows ? goThrough(targetOf(node), walk) : goDown(step, node, walk);
}

export interface PathResolutionRequest {
  readonly root: CommitDirectory;
  readonly targetOf: (link: CommitNode) => string;
  /** Whether to follow a link in the last segment (default: true). */
  readonly last?: boolean;
}

/**
 * Resolves a path one segment at a time, because `..` after a link refers to the target's parent.
 * @returns undefined if the path leaves the repository
 * @throws an error with a system error code
 */
export function resolveCommitPath(
  path: string,
  request: PathResolutionRequest,
): ResolvedCommitPath | undefined {
  const steps = path.split('/').reverse();
  const walk: Walk = { here: { path: '/', node: request.root }, around: [], steps, links: 0 };
  for (let step = steps.pop(); step !== undefined; step = steps.pop()) {
    if (!goOn(step, walk, request)) return undefined;
  }
  return walk.here;
}
