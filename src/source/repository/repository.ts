import { resolve } from 'node:path';
import { excludeMatcher } from '#source/files/exclude.ts';
import { unreadable } from '#source/files/file-diagnostics.ts';
import { kindsMentionedIn } from '#source/objects/unrelated.ts';
import type { Fault } from '#source/text/problem.ts';
import type { ChartRelease } from './charts/chart-release.ts';
import { findEditsWithoutEffect, withoutWrongGuesses } from './charts/guesses.ts';
import { joinPaths } from './checkout.ts';
import { splitObjects } from './documents.ts';
import type { RenderedEntryPoint } from './entry-point.ts';
import {
  discoverEntryPoints,
  manifestFiles,
  mayDeployUnrenderedFiles,
  walkAll,
  withoutOrphans,
} from './entry-points.ts';
import { catchUnresolvable, RepositoryError } from './errors.ts';
import { type Identity, identityOfClone, inferRepositoryIdentity } from './identity.ts';
import { type InterimBuilds, renderInterimBuilds } from './interim.ts';
import {
  assertEntryPointsExist,
  assertEntryPointsHaveEffect,
  configuredCharts,
  namedEntries,
} from './named-entries.ts';
import { type OpenedSide, openSide, type RepositoryVersion, requireDirectory } from './open-side.ts';
import { groupIntoTargets, type RenderedVersion, type Target } from './targets.ts';
import { accountForChangedFiles, type ChangedFiles } from './trials/changed-files.ts';
import { withoutForgotten } from './unlisted.ts';
import { findUnrenderedFiles, type UnrenderedFile } from './unreached.ts';
import { renderRecursively, type WalkContext } from './walk.ts';
import { openWorkspace, type Tool, type Workspace, type WorkspaceOptions } from './workspace.ts';

export interface RepositoryRequest extends WorkspaceOptions, Identity {
  /** Entry points to use instead of discovering them. */
  readonly entries: readonly string[];
  /** Charts to render in addition to the entry points. */
  readonly charts?: readonly ChartRelease[] | undefined;
  readonly exclude?: readonly string[] | undefined;
  /** A shell command that prints the manifests. It must come from the user, never from a file. */
  readonly renderer?: string | undefined;
}

export interface Repository {
  readonly targets: readonly Target[];
  /** Set in a diff. */
  readonly interim?: InterimBuilds | undefined;
  /** Set in a diff. */
  readonly changedFiles?: ChangedFiles | undefined;
  /** Files that no entry point reaches and that can affect schedules. The ID of each is its path. */
  readonly unreached: readonly UnrenderedFile[];
  /** The unreached files may still be deployed, by a Flux or Argo CD object that could not be rendered. */
  readonly isOpenEnded: boolean;
  readonly isRendered: (path: string) => boolean;
}

async function runRenderer(
  command: string,
  { directory }: OpenedSide,
  context: WalkContext,
): Promise<RenderedVersion> {
  const { workspace } = context;
  const shell: Tool = {
    name: 'the renderer',
    commands: [['sh', '-c']],
    install: 'install a POSIX shell as sh',
  };
  const documents = await catchUnresolvable(
    async () => {
      const stream = await workspace.run(shell, () => [command], { cwd: await directory() });
      if (kindsMentionedIn(stream).length > 0) return splitObjects(stream, () => ({}));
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
  const root = { name: '.', file: '-', render, ...(await renderRecursively(render, context)) };
  return { roots: [root], context, shown: (file) => file };
}

async function readSide(
  side: OpenedSide,
  known: Identity,
  request: RepositoryRequest,
  workspace: Workspace,
  before: readonly RenderedEntryPoint[] = [],
): Promise<RenderedVersion> {
  const { checkout } = side;
  const { entries, charts = [], renderer } = request;
  const base = { checkout, workspace, isExcluded: excludeMatcher(request.exclude) };
  if (renderer !== undefined)
    return runRenderer(renderer, side, { ...base, identity: known, follows: false });
  const context = {
    ...base,
    identity: inferRepositoryIdentity(known, manifestFiles(base), checkout),
    follows: true,
  };
  const configured = await walkAll(configuredCharts(charts, context), context);
  const roots =
    entries.length > 0
      ? [...configured, ...(await walkAll(namedEntries(entries, context), context))]
      : withoutForgotten(withoutOrphans(await discoverEntryPoints(configured, context), before), context);
  return { roots, context, shown: side.shown };
}

async function readSides(
  sides: readonly OpenedSide[],
  identity: Identity,
  request: RepositoryRequest,
  workspace: Workspace,
): Promise<readonly RenderedVersion[]> {
  const versions: RenderedVersion[] = [];
  for (const side of sides)
    versions.push(await readSide(side, identity, request, workspace, versions[0]?.roots));
  if (request.entries.length > 0) assertEntryPointsHaveEffect(versions.flatMap(({ roots }) => roots));
  return withoutWrongGuesses(versions);
}

/** @param doubtful files that a build read, and that are unresolved nevertheless */
function describeUnread(
  { roots, context, shown }: RenderedVersion,
  { entries, renderer }: RepositoryRequest,
  doubtful: readonly UnrenderedFile[] = [],
): Pick<Repository, 'unreached' | 'isOpenEnded' | 'isRendered'> {
  if (renderer !== undefined) return { unreached: [], isOpenEnded: false, isRendered: () => true };
  const unread = findUnrenderedFiles(roots, context, shown, entries.length > 0);
  return {
    unreached: [...unread.filter(({ id }) => !doubtful.some((one) => one.id === id)), ...doubtful],
    isOpenEnded: mayDeployUnrenderedFiles(roots),
    isRendered: (path) => roots.some(({ used }) => used.has(path) || used.has(joinPaths(path, 'Chart.yaml'))),
  };
}

interface Comparison extends Pick<Repository, 'interim' | 'changedFiles'> {
  /** One list per side. */
  readonly doubtful?: readonly (readonly UnrenderedFile[])[];
}

/** Empty unless there are two versions. */
async function compareVersions(
  [before, after]: readonly RenderedVersion[],
  { entries, renderer }: RepositoryRequest,
): Promise<Comparison> {
  if (before === undefined || after === undefined) return {};
  const interim = await renderInterimBuilds(before, after);
  const doubtful = findEditsWithoutEffect(before, after);
  if (renderer !== undefined) return { interim, doubtful };
  const changedFiles = await accountForChangedFiles([before, after], entries.length > 0);
  return { interim, doubtful, changedFiles };
}

/** Renders one or more states of a GitOps repository as Flux and Argo CD would deploy them. */
export async function readRepositories(
  sides: readonly RepositoryVersion[],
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
    assertEntryPointsExist(request.entries, request.charts ?? [], checkouts);
    workspace.sides.push(...checkouts);
    const clone = await identityOfClone(head);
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
    const rendered = await readSides(opened, identity, request, workspace);
    const targets = groupIntoTargets(rendered);
    const { doubtful, ...compared } = await compareVersions(rendered, request);
    return rendered.map((version, index) => ({
      targets: targets[index] ?? [],
      ...compared,
      ...describeUnread(version, request, doubtful?.[index]),
    }));
  } catch (error) {
    if (error instanceof RepositoryError) return { fault: error.fault };
    if (error instanceof Error && 'syscall' in error && 'path' in error)
      return { fault: unreadable(String(error.path), error) };
    throw error;
  } finally {
    await workspace.close();
  }
}
