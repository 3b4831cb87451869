import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { excludeMatcher } from './exclude.ts';
import { unreadable } from './file-diagnostics.ts';
import { isStateDirectory } from './state-directory.ts';
import { isInsideRoot, joinPath, type Tree, type TreeEntry } from './tree.ts';

/** Bounds the cost of the hint in a large tree. */
const MAX_LOOKS = 100;
const MAX_BYTES = 256 * 1024;
const NAMED = 3;

const KUSTOMIZATION = /^[Kk]ustomization(?:\.ya?ml)?$/;
const YAML = /\.ya?ml$/;
const JSON_FILE = /\.json$/;

/** A kustomization selects its own directories. */
function containsKustomization(entries: readonly TreeEntry[]): boolean {
  return entries.some(({ name }) => KUSTOMIZATION.test(name));
}

function isHidden(name: string): boolean {
  return name.startsWith('.');
}

function baseName(path: string, { separator }: Tree): string {
  return path.slice(path.lastIndexOf(separator) + 1);
}

/** A cheap text heuristic that avoids parsing arbitrary files. */
function isManifest(name: string, text: string): boolean {
  if (YAML.test(name)) return /^apiVersion:[ \t]+\S/m.test(text) && /^kind:[ \t]+\S/m.test(text);
  const value = parseJson(text);
  return isObject(value) && typeof value.apiVersion === 'string' && typeof value.kind === 'string';
}

interface Search {
  readonly tree: Tree;
  /** The state directory's path as the walk sees it. */
  readonly state: string | undefined;
  left: number;
}

function holdsManifest(path: string, search: Search): boolean {
  const { tree, state } = search;
  if (path === state || search.left <= 0) return false;
  search.left -= 1;
  const entries = tree.entries(path);
  if (isStateDirectory(tree, path, entries)) return false;
  const shown = entries.filter(({ name }) => !isHidden(name));
  return (
    shown.some(({ name, type }) => type === 'file' && isManifestFile(path, name, search)) ||
    shown.some(({ name, type }) => type === 'folder' && holdsManifest(joinPath(tree, path, name), search))
  );
}

function isManifestFile(directory: string, name: string, search: Search): boolean {
  if (KUSTOMIZATION.test(name) || !(YAML.test(name) || JSON_FILE.test(name)) || search.left <= 0)
    return false;
  search.left -= 1;
  const bytes = search.tree.readSmall(joinPath(search.tree, directory, name), MAX_BYTES);
  return bytes !== undefined && isManifest(name, decodeText(bytes));
}

/** Returns a note if a non-recursive read skipped subdirectories with manifests. */
function skippedDirectoriesNote(
  shown: string,
  directories: readonly string[],
  { tree, state }: Pick<Search, 'tree' | 'state'>,
): Diagnostic | undefined {
  const search = { tree, state, left: MAX_LOOKS };
  const mayBeMissed = (path: string): boolean => {
    try {
      return holdsManifest(path, search);
    } catch {
      // Unreadable directories get no hint.
      return false;
    }
  };
  const missed = directories.filter((path) => !isHidden(baseName(path, tree)) && mayBeMissed(path));
  if (missed.length === 0) return undefined;
  const names = missed.slice(0, NAMED).map((path) => baseName(path, tree));
  const more = missed.length > NAMED ? ` and ${missed.length - NAMED} more` : '';
  const [subject, them] =
    missed.length === 1 ? ['a subdirectory', 'it'] : [`${missed.length} subdirectories`, 'them'];
  const what = `${subject} of ${shown} with manifests ${missed.length === 1 ? 'was' : 'were'} not read: ${names.join(', ')}${more}`;
  return { code: 'FoldersPassed', severity: 'note', what, fix: `add -R to read ${them}` };
}

/** A file's display name and path. */
export interface ManifestFile {
  readonly shown: string;
  readonly path: string;
  /** Found in a directory, not named by the user. */
  readonly scanned: boolean;
  /** The path below the directory in which it was found. */
  readonly name?: string;
  /** Not a manifest, but a possible input of kustomize, Helm or another renderer. */
  readonly isRendererInput?: boolean;
}

interface DirectoryRequest {
  readonly tree: Tree;
  readonly path: string;
  readonly shown: string;
  readonly recursive: boolean;
  /** The real path of the state directory, which is skipped. */
  readonly state?: string | undefined;
  /** Reports skipped subdirectories that contain manifests. Off for commits, where each check would run git. */
  readonly hints?: boolean;
  readonly exclude?: readonly string[] | undefined;
}

/** The state of a directory walk. */
interface Walk extends Pick<DirectoryRequest, 'tree' | 'recursive'> {
  /** Real path of the directory that the user named. */
  readonly root: string;
  /** The state directory's path as the walk sees it. */
  readonly state: string | undefined;
  readonly files: ManifestFile[];
  readonly diagnostics: Diagnostic[];
  /** Subdirectories skipped because the walk is not recursive. */
  readonly skippedDirectories: string[];
  /** The targets of file links. */
  readonly linked: string[];
  readonly rendererInputs: ManifestFile[];
  readonly isExcluded: (path: string) => boolean;
}

const MANIFEST = /\.(?:ya?ml|json)$/;
const RENDERER_INPUT =
  /^Kustomization$|\.(?:tpl|gotmpl|tgz|env|properties|patch|jsonnet|libsonnet|sourceignore)$/;

/** Skips the kubelet's `..data` entries in a mounted ConfigMap, whose files also appear under their own names. */
function isSkipped(name: string): boolean {
  return name.startsWith('..') || name === '.git';
}

/** Converts the state directory's real path to the path under which the walk finds it, if it is inside the root. */
function stateDirectoryInWalk({ tree, path, state }: DirectoryRequest, root: string): string | undefined {
  if (state === undefined || state === root || !isInsideRoot(tree, root, state)) return undefined;
  return joinPath(tree, path, state.slice(joinPath(tree, root, '').length));
}

/**
 * Lists *.yaml, *.yml and *.json files in name order, as kubectl does. Links must stay inside the tree, so
 * that a pull request cannot expose other files.
 */
export function listDirectory(request: DirectoryRequest): Pick<Walk, 'files' | 'diagnostics'> {
  const { tree, path, shown, recursive } = request;
  const root = tree.resolve(path) ?? path;
  const walk: Walk = {
    tree,
    root,
    recursive,
    state: stateDirectoryInWalk(request, root),
    files: [],
    diagnostics: [],
    skippedDirectories: [],
    linked: [],
    rendererInputs: [],
    isExcluded: excludeMatcher(request.exclude),
  };
  walkDirectory(path, shown, walk, () =>
    walk.diagnostics.push({
      code: 'StateFolder',
      severity: 'error',
      what: `${shown} is a state directory, not a directory of manifests`,
      why: 'its files would duplicate the objects in your manifests',
      fix: 'specify the directory of manifests, and pass the state directory with --state',
    }),
  );
  if (request.hints === true && walk.files.length > 0) noteSkippedDirectories(request, walk);
  if (walk.files.length === 0 && walk.diagnostics.length === 0) {
    const what = `${shown} contains no *.yaml, *.yml or *.json`;
    const fix = walk.skippedDirectories.some((directory) => mayHoldManifests(directory, tree))
      ? 'add -R to read its subdirectories'
      : 'specify a directory with manifests';
    // A check that has read nothing must not pass. A directory without any manifests may be empty on purpose.
    const isMissed = skippedDirectoriesNote(shown, walk.skippedDirectories, walk) !== undefined;
    walk.diagnostics.push({ code: 'EmptyFolder', severity: isMissed ? 'error' : 'warning', what, fix });
  }
  const start = joinPath(tree, path, '').length;
  const files = [...walk.files, ...walk.rendererInputs].map((file) => ({
    ...file,
    name: file.path.slice(start).replaceAll(tree.separator, '/'),
  }));
  return { files, diagnostics: walk.diagnostics };
}

/** Whether a symbolic link that was followed points into this directory. */
function isLinkedInto(directory: string, { tree, root, linked }: Walk): boolean {
  const resolved = joinPath(tree, root, baseName(directory, tree));
  return linked.some((target) => isInsideRoot(tree, resolved, target));
}

function noteSkippedDirectories({ tree, path, shown }: DirectoryRequest, walk: Walk): void {
  const directories = walk.skippedDirectories.filter(
    (directory) => !MANIFEST.test(directory) && !isLinkedInto(directory, walk),
  );
  if (directories.length === 0 || containsKustomization(tree.entries(path))) return;
  const note = skippedDirectoriesNote(shown, directories, walk);
  if (note !== undefined) walk.diagnostics.push(note);
}

function mayHoldManifests(path: string, tree: Tree): boolean {
  try {
    return !isStateDirectory(tree, path, tree.entries(path));
  } catch {
    return true;
  }
}

/** @param foundState called for a state directory, which is not read */
function walkDirectory(path: string, shown: string, walk: Walk, foundState?: () => void): void {
  const { tree } = walk;
  let entries: readonly TreeEntry[];
  try {
    entries = tree.entries(path);
  } catch (error) {
    walk.diagnostics.push(unreadable(shown, error));
    return;
  }
  if (isStateDirectory(tree, path, entries)) {
    foundState?.();
    return;
  }
  for (const { name, type } of entries.toSorted((a, b) => compareText(a.name, b.name))) {
    if (isSkipped(name)) continue;
    const file = { path: joinPath(tree, path, name), shown: tree.shownBelow(shown, name), scanned: true };
    // In a revision the shown path starts with `REVISION:`.
    if (walk.isExcluded(file.shown.replace(/^[^:]*:/, ''))) continue;
    if (type === 'link') followLink(file, walk);
    else if (type === 'folder') enterDirectory(file, walk);
    else if (MANIFEST.test(name)) walk.files.push(file);
    else if (RENDERER_INPUT.test(name)) walk.rendererInputs.push({ ...file, isRendererInput: true });
  }
}

function enterDirectory({ path, shown }: ManifestFile, walk: Walk): void {
  if (path === walk.state) return;
  if (walk.recursive) {
    walkDirectory(path, shown, walk);
    return;
  }
  walk.skippedDirectories.push(path);
  if (!MANIFEST.test(shown)) return;
  const what = `${shown} is a directory`;
  walk.diagnostics.push({ code: 'FileUnreadable', severity: 'warning', what, fix: 'add -R to read it' });
}

/** Directory links inside the tree are skipped, because the walk visits their targets anyway. */
function followLink(file: ManifestFile, walk: Walk): void {
  const { tree, recursive } = walk;
  const wanted = MANIFEST.test(file.shown);
  try {
    const target = tree.resolve(file.path);
    // The type of a target outside the commit is unknown.
    const isDirectory = target === undefined ? recursive && !wanted : tree.isFolder(target);
    if (isDirectory ? !recursive : !wanted) return;
    if (target === undefined || !isInsideRoot(tree, walk.root, target)) {
      walk.diagnostics.push({
        code: 'LinkLeavesTree',
        severity: 'error',
        what: `${file.shown} is a link out of the directory, to ${tree.linkTarget(file.path)}`,
        why: 'links that point outside the directory are not followed',
        fix: 'specify the target directly, or copy it into the directory',
      });
    } else if (!isDirectory) {
      walk.files.push(file);
      walk.linked.push(target);
    }
  } catch (error) {
    if (wanted) walk.diagnostics.push(unreadable(file.shown, error));
  }
}
