import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { fileDiagnostic } from './file-diagnostics.ts';
import { isStateDirectory } from './state-directory.ts';
import { joinPath, type Tree, type TreeEntry } from './tree.ts';

/** Bounds the cost of the hint in a large tree. */
const MAX_LOOKS = 100;
const MAX_BYTES = 256 * 1024;
const NAMED = 3;

const KUSTOMIZATION = /^[Kk]ustomization(?:\.ya?ml)?$/;
const YAML = /\.ya?ml$/;
const JSON_FILE = /\.json$/;

/** A kustomization selects its own directories. */
export function containsKustomization(entries: readonly TreeEntry[]): boolean {
  return entries.some(({ name }) => KUSTOMIZATION.test(name));
}

function isHidden(name: string): boolean {
  return name.startsWith('.');
}

export function baseName(path: string, { separator }: Tree): string {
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
  return bytes !== undefined && isManifest(name, new TextDecoder().decode(bytes));
}

/** Unreadable directories get no hint. */
function mayBeMissed(path: string, search: Search): boolean {
  try {
    return holdsManifest(path, search);
  } catch {
    return false;
  }
}

/** Returns a note if a non-recursive read skipped subdirectories with manifests. */
export function skippedDirectoriesNote(
  shown: string,
  directories: readonly string[],
  { tree, state }: Pick<Search, 'tree' | 'state'>,
): Diagnostic | undefined {
  const search = { tree, state, left: MAX_LOOKS };
  const missed = directories.filter((path) => !isHidden(baseName(path, tree)) && mayBeMissed(path, search));
  if (missed.length === 0) return undefined;
  const names = missed.slice(0, NAMED).map((path) => baseName(path, tree));
  const more = missed.length > NAMED ? ` and ${missed.length - NAMED} more` : '';
  const [subject, them] =
    missed.length === 1 ? ['a subdirectory', 'it'] : [`${missed.length} subdirectories`, 'them'];
  const what = `${subject} of ${shown} with manifests ${missed.length === 1 ? 'was' : 'were'} not read: ${names.join(', ')}${more}`;
  return fileDiagnostic(shown, { code: 'FoldersPassed', what, fix: `add -R to read ${them}` }, 'note');
}
