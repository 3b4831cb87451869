import { resolve } from 'node:path';
import { excludeMatcher } from '#source/files/exclude.ts';
import type { ExportState } from '#source/files/export-state.ts';
import { unreadable } from '#source/files/file-diagnostics.ts';
import type { Fault } from '#source/text/problem.ts';
import type { ChartRelease } from './charts/chart-release.ts';
import { findEditsWithoutEffect, withoutWrongGuesses } from './charts/guesses.ts';
import type { RenderedEntryPoint } from './discovery/entry-point.ts';
import {
  discoverEntryPoints,
  manifestFiles,
  mayDeployUnrenderedFiles,
  walkAll,
  withoutOrphans,
} from './discovery/entry-points.ts';
import {
  assertEntryPointsExist,
  assertEntryPointsHaveEffect,
  configuredCharts,
  namedEntries,
} from './discovery/named-entries.ts';
import { nameRenderers, type Renderer, runRenderer } from './discovery/renderer.ts';
import { RepositoryError } from './errors.ts';
import { joinPaths } from './files/checkout.ts';
import { exportsIn } from './files/exports.ts';
import { type OpenedSide, openSide, type RepositoryVersion, requireDirectory } from './files/open-side.ts';
import { trackedWords } from './files/tracked-text.ts';
import { type Identity, identityOfClone, inferRepositoryIdentity } from './sources/identity.ts';
import { type InterimBuilds, renderInterimBuilds } from './targets/interim.ts';
import { unmatchedOmissions } from './targets/partial-renders.ts';
import { groupIntoTargets, type RenderedVersion, type Target } from './targets/targets.ts';
import { accountForChangedFiles, type ChangedFiles } from './trials/changed-files.ts';
import { accountForLeftOutFiles } from './trials/left-out-files.ts';
import { withoutForgotten } from './unrendered/unlisted.ts';
import { findUnrenderedFiles, type UnrenderedFile } from './unrendered/unreached.ts';
import type { WalkContext } from './walk/walk.ts';
import { openWorkspace, type Workspace, type WorkspaceOptions } from './workspace.ts';

export interface RepositoryRequest extends WorkspaceOptions, Identity {
  /** Entry points to use instead of discovering them. */
  readonly entries: readonly string[];
  /** Charts to render in addition to the entry points. */
  readonly charts?: readonly ChartRelease[] | undefined;
  readonly exclude?: readonly string[] | undefined;
  /** Shell commands that each print the manifests of one cluster. They must come from the user, never from a file. */
  readonly renderers?: readonly string[] | undefined;
}

export interface Repository {
  readonly targets: readonly Target[];
  /** Of all entry points, whichever targets are selected. */
  readonly entryNames: readonly string[];
  /** Set in a diff. */
  readonly interim?: InterimBuilds | undefined;
  /** Set in a diff. */
  readonly changedFiles?: ChangedFiles | undefined;
  /** Files that no entry point reaches and that can affect schedules. The ID of each is its path. */
  readonly unreached: readonly UnrenderedFile[];
  readonly exports: readonly ExportState[];
  /** The unreached files may still be deployed, by a Flux or Argo CD object that could not be rendered. */
  readonly isOpenEnded: boolean;
  readonly isRendered: (path: string) => boolean;
  /** Set with renderers: whether a tracked file contains the word. */
  readonly isTracked?: ((word: string) => boolean) | undefined;
}

async function readSide(
  side: OpenedSide,
  known: Identity,
  request: RepositoryRequest,
  shared: Pick<WalkContext, 'workspace' | 'allowsOmission'>,
  before: readonly RenderedEntryPoint[] = [],
): Promise<RenderedVersion> {
  const { checkout } = side;
  const { entries, charts = [] } = request;
  const base = { ...shared, checkout, isExcluded: excludeMatcher(request.exclude) };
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

/** @param unmatched the `omissionId` of each release that an earlier reading could not compare */
async function readSides(
  sides: readonly OpenedSide[],
  identity: Identity,
  request: RepositoryRequest,
  workspace: Workspace,
  unmatched: readonly string[] = [],
): Promise<readonly RenderedVersion[]> {
  // Without a second side, a missing value would look like a mistake, and a chart's default like the real schedule.
  const allowsOmission = (id: string): boolean => sides.length > 1 && !unmatched.includes(id);
  const versions: RenderedVersion[] = [];
  for (const side of sides)
    versions.push(await readSide(side, identity, request, { workspace, allowsOmission }, versions[0]?.roots));
  const found = unmatchedOmissions(versions);
  // The workspace has the results of the builds, so a second reading does not repeat them.
  if (found.length > 0) return readSides(sides, identity, request, workspace, [...unmatched, ...found]);
  if (request.entries.length > 0) assertEntryPointsHaveEffect(versions.flatMap(({ roots }) => roots));
  return withoutWrongGuesses(versions);
}

async function renderSides(
  sides: readonly OpenedSide[],
  renderers: readonly Renderer[],
  given: Pick<WalkContext, 'identity' | 'workspace' | 'isExcluded'>,
): Promise<readonly RenderedVersion[]> {
  const versions: RenderedVersion[] = [];
  for (const side of sides) {
    const context = { ...given, checkout: side.checkout, follows: false };
    const roots: RenderedEntryPoint[] = [];
    // One at a time, because they may share a cache or write into the directory.
    for (const one of renderers) roots.push(await runRenderer(one, side, context, side !== sides.at(-1)));
    versions.push({ roots, context, shown: (file) => (file === '-' ? file : side.shown(file)) });
  }
  return versions;
}

/** @param doubtful files that a build read, and that are unresolved nevertheless */
function describeUnread(
  { roots, context, shown }: RenderedVersion,
  { entries, renderers }: RepositoryRequest,
  doubtful: readonly UnrenderedFile[] = [],
): Pick<Repository, 'unreached' | 'isOpenEnded' | 'isRendered'> {
  if (renderers !== undefined) return { unreached: [], isOpenEnded: false, isRendered: () => true };
  const unread = findUnrenderedFiles(roots, context, shown, entries.length > 0);
  return {
    unreached: [...unread.filter(({ id }) => !doubtful.some((one) => one.id === id)), ...doubtful],
    isOpenEnded: mayDeployUnrenderedFiles(roots),
    isRendered: (path) => roots.some(({ used }) => used.has(path) || used.has(joinPaths(path, 'Chart.yaml'))),
  };
}

function describeExports(
  { roots, context, shown }: RenderedVersion,
  { entries }: RepositoryRequest,
): readonly ExportState[] {
  const isUsed = (file: string): boolean => roots.some(({ used }) => used.has(file));
  return exportsIn(context, isUsed, entries.length > 0).map((one) => ({ ...one, file: shown(one.file) }));
}

interface Comparison extends Pick<Repository, 'interim' | 'changedFiles'> {
  /** One list per side. */
  readonly doubtful?: readonly (readonly UnrenderedFile[])[];
}

/** Empty unless there are two versions. */
async function compareVersions(
  [before, after]: readonly RenderedVersion[],
  { entries, renderers }: RepositoryRequest,
): Promise<Comparison> {
  if (before === undefined || after === undefined) return {};
  const interim = await renderInterimBuilds(before, after);
  if (renderers !== undefined) return { interim, changedFiles: accountForLeftOutFiles([before, after]) };
  const doubtful = findEditsWithoutEffect(before, after);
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
    for (const side of sides) opened.push(await openSide(side, workspace, side === sides.at(-1)));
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
    const { renderers } = request;
    const isTracked = renderers && (await trackedWords(opened));
    const isExcluded = excludeMatcher(request.exclude);
    const rendered = isTracked
      ? await renderSides(opened, nameRenderers(renderers, isTracked), { identity, workspace, isExcluded })
      : await readSides(opened, identity, request, workspace);
    const targets = groupIntoTargets(rendered);
    const { doubtful, ...compared } = await compareVersions(rendered, request);
    return rendered.map((version, index) => ({
      targets: targets[index] ?? [],
      entryNames: version.roots.map(({ name }) => name),
      isTracked,
      exports: describeExports(version, request),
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
