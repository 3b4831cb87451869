import { existsSync, mkdirSync, statSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { excludedBy } from '#source/files/exclude.ts';
import { unreadable } from '#source/files/file-fault.ts';
import { openCommit } from '#source/git/open-commit.ts';
import { writeCommit } from '#source/git/write-commit.ts';
import { statedKinds } from '#source/objects/unrelated.ts';
import type { Fault } from '#source/text/problem.ts';
import { type Checkout, filesBelow, joinPaths, openCheckout } from './checkout.ts';
import { fingerprints, mentionsCron, wantedDocuments } from './documents.ts';
import {
  chartOf,
  discoverRoots,
  isOpenEnded,
  manifestFiles,
  namedRoots,
  type Root,
  requireEntries,
} from './entry-points.ts';
import { RepositoryError, recover } from './errors.ts';
import { cloneIdentity, completeIdentity, gitLines, type Identity } from './identity.ts';
import { kustomizationIn } from './kustomization-file.ts';
import { type Target, targetsOf } from './targets.ts';
import { type WalkContext, walkFrom } from './walk.ts';
import { digest, openWorkspace, type Tool, type Workspace, type WorkspaceOptions } from './workspace.ts';

export interface RepositorySide {
  readonly dir: string;
  /** Read the directory as of this Git revision. */
  readonly revision?: string | undefined;
}

export interface RepositoryRequest extends WorkspaceOptions, Identity {
  readonly cwd: string;
  /** Entry points to use instead of discovering them. */
  readonly entries: readonly string[];
  readonly exclude?: readonly string[] | undefined;
  /** A shell command that prints the manifests. It must come from the user, never from a file. */
  readonly renderer?: string | undefined;
}

interface Unreached extends UnresolvedInput {
  /** The kustomization next to it was rendered and does not list it. */
  readonly isUnlisted: boolean;
}

export interface Repository {
  readonly targets: readonly Target[];
  /** Files that look like schedules and that no entry point reaches. The ID of each is its path. */
  readonly unreached: readonly Unreached[];
  /** The unreached files may still be deployed, by something that was not followed. */
  readonly isOpenEnded: boolean;
  readonly isRendered: (path: string) => boolean;
}

interface OpenedSide {
  readonly directory: string;
  readonly checkout: Checkout;
  readonly shown: (file: string) => string;
}

async function openSide(
  { dir, revision }: RepositorySide,
  cwd: string,
  workspace: Workspace,
): Promise<OpenedSide> {
  const path = resolve(cwd, dir);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new RepositoryError({
      code: 'FileUnreadable',
      what: `${dir} is not a directory`,
      fix: 'name the root directory of the repository; a revision is written git:REVISION',
    });
  if (revision === undefined) {
    const ignored = new Set(
      existsSync(join(path, '.git'))
        ? await gitLines(
            ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'],
            path,
          )
        : [],
    );
    const isIgnored = (file: string): boolean =>
      ignored.has(file) || ignored.has(`${file}/`) || join(path, file) === workspace.cacheDir;
    return {
      directory: path,
      checkout: openCheckout(path, isIgnored),
      shown: (file) => posix.join(dir, file),
    };
  }
  const place = { revision, cwd: path };
  const opened = await openCommit(place);
  if ('fault' in opened) throw new RepositoryError(opened.fault);
  const { id, prefix } = opened.commit;
  const top = join(workspace.directory, digest(id));
  const fault = await workspace.once(`commit ${id}`, () => writeCommit(opened, top, place));
  if (fault !== undefined) throw new RepositoryError(fault);
  const directory = join(top, prefix);
  mkdirSync(directory, { recursive: true });
  return { directory, checkout: openCheckout(directory), shown: (file) => `${revision}:${prefix}${file}` };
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
      const stream = await workspace.run(shell, () => [command], { cwd: directory });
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

function unreachedFiles(
  roots: readonly Root[],
  context: WalkContext,
  { shown }: OpenedSide,
): readonly Unreached[] {
  const { checkout, workspace } = context;
  const used = new Set(roots.flatMap((root) => [...root.used]));
  const kinds = workspace.scheduleTypes.map(({ kind }) => kind);
  const mayBeDeployed = isOpenEnded(roots);
  const files = checkout.files.filter((file) => {
    if (!/\.(?:ya?ml|json|jsonnet|libsonnet|gotmpl|cue|j2)$/.test(file) || context.isExcluded(file))
      return false;
    if (used.has(file) || checkout.isLink(file)) return false;
    const text = checkout.text(file);
    // A dependency can hold schedules that no file here mentions.
    if (mayBeDeployed && posix.basename(file) === 'Chart.yaml' && /^dependencies:/m.test(text)) return true;
    const stated = statedKinds(text);
    // CI workflows and other tools' settings have cron expressions too.
    if (/\.json$|(?:^|\/)\./.test(file) && stated.length === 0) return false;
    return (
      stated.some((kind) => kinds.includes(kind)) ||
      (mentionsCron(text) && !stated.includes('CustomResourceDefinition'))
    );
  });
  // A chart that is never rendered counts as a whole.
  const units = files.map((file) => {
    const chart = chartOf(file, checkout);
    return chart === undefined || used.has(joinPaths(chart, 'Chart.yaml')) ? file : chart;
  });
  return [...new Set(units)].map((path) => ({
    id: path,
    isUnlisted: used.has(kustomizationIn(posix.dirname(path), checkout) ?? ''),
    reason: 'not-rendered',
    message: `${path} may hold a schedule, but nothing was found that deploys it; list it in a kustomization or Application, or pass --entry`,
    file: shown(checkout.isDirectory(path) ? joinPaths(path, 'Chart.yaml') : path),
    line: 1,
    content: fingerprints(filesBelow(checkout, path), checkout, workspace),
  }));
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
    unreached:
      entries.length > 0 && !roots.some(({ holes }) => holes.some(({ reason }) => reason === 'generator'))
        ? []
        : unreachedFiles(roots, context, side),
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
  const workspace = openWorkspace({ ...request, cacheDir: resolve(cwd, request.cacheDir) });
  try {
    const opened: OpenedSide[] = [];
    for (const side of sides) opened.push(await openSide(side, cwd, workspace));
    requireEntries(
      request.entries,
      opened.map(({ checkout }) => checkout),
    );
    const clone = await cloneIdentity(resolve(cwd, sides.at(-1)?.dir ?? '.'));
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
