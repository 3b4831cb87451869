import { resolve } from 'node:path';
import { excludedBy } from '#source/files/exclude.ts';
import { unreadable } from '#source/files/file-fault.ts';
import { statedKinds } from '#source/objects/unrelated.ts';
import type { Fault } from '#source/text/problem.ts';
import { joinPaths } from './checkout.ts';
import { wantedDocuments } from './documents.ts';
import { discoverRoots, isOpenEnded, manifestFiles, namedRoots, requireEntries } from './entry-points.ts';
import { RepositoryError, recover } from './errors.ts';
import { cloneIdentity, completeIdentity, type Identity } from './identity.ts';
import { type OpenedSide, openSide, type RepositorySide, requireDirectory } from './open-side.ts';
import { type Target, targetsOf } from './targets.ts';
import { type Unreached, unreachedFiles } from './unreached.ts';
import { type WalkContext, walkFrom } from './walk.ts';
import { openWorkspace, type Tool, type Workspace, type WorkspaceOptions } from './workspace.ts';

export interface RepositoryRequest extends WorkspaceOptions, Identity {
  /** Entry points to use instead of discovering them. */
  readonly entries: readonly string[];
  readonly exclude?: readonly string[] | undefined;
  /** A shell command that prints the manifests. It must come from the user, never from a file. */
  readonly renderer?: string | undefined;
}

export interface Repository {
  readonly targets: readonly Target[];
  /** Files that no entry point reaches and that can affect schedules. The ID of each is its path. */
  readonly unreached: readonly Unreached[];
  /** The unreached files may still be deployed, by a Flux or Argo CD object that could not be rendered. */
  readonly isOpenEnded: boolean;
  readonly isRendered: (path: string) => boolean;
}

async function runRenderer(
  command: string,
  { directory }: OpenedSide,
  context: WalkContext,
): Promise<Repository> {
  const { workspace } = context;
  const shell: Tool = {
    name: 'the renderer',
    commands: [['sh', '-c']],
    install: 'install a POSIX shell as sh',
  };
  const documents = await recover(
    async () => {
      const stream = await workspace.run(shell, () => [command], { cwd: await directory() });
      if (statedKinds(stream).length > 0) return wantedDocuments(stream, workspace, () => ({}));
      throw new RepositoryError({
        code: 'BuildFailed',
        what: 'the renderer printed no Kubernetes object',
        fix: 'make it write manifests to standard output',
      });
    },
    ({ message }) => {
      throw new RepositoryError({
        code: 'BuildFailed',
        what: message,
        fix: 'run the command in a clean checkout to see its full output',
      });
    },
  );
  const render = async () => ({ documents, gaps: [] });
  const root = { name: '.', file: '-', render, ...(await walkFrom(render, context)) };
  return {
    targets: targetsOf([root], context, (file) => file),
    unreached: [],
    isOpenEnded: false,
    isRendered: () => true,
  };
}

async function readSide(
  side: OpenedSide,
  known: Identity,
  request: RepositoryRequest,
  workspace: Workspace,
): Promise<Repository> {
  const { checkout } = side;
  const { entries, renderer } = request;
  const base = { checkout, workspace, isExcluded: excludedBy(request.exclude) };
  if (renderer !== undefined)
    return runRenderer(renderer, side, { ...base, identity: known, follows: false });
  const context = {
    ...base,
    identity: completeIdentity(known, manifestFiles(base), checkout),
    follows: true,
  };
  const roots = await (entries.length > 0 ? namedRoots(entries, context) : discoverRoots(context));
  return {
    targets: targetsOf(roots, context, side.shown),
    unreached: unreachedFiles(roots, context, side.shown, entries.length > 0),
    isOpenEnded: isOpenEnded(roots),
    isRendered: (path) => roots.some(({ used }) => used.has(path) || used.has(joinPaths(path, 'Chart.yaml'))),
  };
}

/** Renders one or more states of a GitOps repository as Flux and Argo CD would deploy them. */
export async function readRepositories(
  sides: readonly RepositorySide[],
  request: RepositoryRequest,
): Promise<readonly Repository[] | { readonly fault: Fault }> {
  const { cwd } = request;
  const head = resolve(cwd, sides.at(-1)?.dir ?? '.');
  const workspace = openWorkspace({ ...request, cacheDir: resolve(cwd, request.cacheDir) }, head);
  try {
    const opened: OpenedSide[] = [];
    for (const side of sides) opened.push(await openSide(side, workspace));
    for (const dir of Object.values(request.checkouts ?? {})) requireDirectory(dir, cwd);
    const checkouts = opened.map(({ checkout }) => checkout);
    requireEntries(request.entries, checkouts);
    workspace.sides.push(...checkouts);
    const clone = await cloneIdentity(head);
    const identity = {
      urls: [...request.urls, ...clone.urls],
      revisions: [
        ...request.revisions,
        ...clone.revisions,
        ...sides.flatMap(({ revision }) =>
          revision?.startsWith('origin/') ? revision.replace(/\.{3}.*/, '') : [],
        ),
      ],
    };
    const repositories: Repository[] = [];
    for (const side of opened) repositories.push(await readSide(side, identity, request, workspace));
    return repositories;
  } catch (error) {
    if (error instanceof RepositoryError) return { fault: error.fault };
    if (error instanceof Error && 'syscall' in error && 'path' in error)
      return { fault: unreadable(String(error.path), error) };
    throw error;
  } finally {
    await workspace.close();
  }
}
