import { isAbsolute, join, posix, relative, sep } from 'node:path';
import type { JsonObject } from '#core/object/object.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { buildFailed, RepositoryError } from '#review/repository/errors.ts';
import type { Tree, TreeEntry } from '#source/files/tree.ts';
import { workTree } from '#source/files/work-tree.ts';
import { defaultLimits } from '#source/limits.ts';

const MAX_FILES = 200_000;
/** Names that are never listed. A malicious commit can contain entries named `.` and `..`. */
const SKIPPED_NAMES = ['', '.', '..', '.git', 'node_modules'];

/** Read-only access to a directory, confined to it. Paths use slashes and start at its root, which is `.`. */
export interface Checkout {
  /** Sorted; includes symbolic links. */
  readonly files: readonly string[];
  readonly directories: readonly string[];
  readonly children: (directory: string) => readonly string[];
  readonly isDirectory: (path: string) => boolean;
  readonly has: (path: string) => boolean;
  readonly isLink: (path: string) => boolean;
  /** Joins the paths and follows links. Throws if the result is outside the root or does not exist. */
  readonly resolve: (directory: string, reference: string) => string;
  readonly bytes: (file: string) => Buffer;
  /** Empty if the file cannot be read. */
  readonly text: (file: string) => string;
  /** Describes the other repository that a Flux source includes at or above this path. */
  readonly includeAt?: (path: string) => JsonObject | undefined;
}

export function isWithin(directory: string, path: string): boolean {
  return directory === '.' || path === directory || path.startsWith(`${directory}/`);
}

/** The directories that contain a path, innermost first. */
export function ancestors(path: string): readonly string[] {
  const parent = posix.dirname(path);
  return parent === path ? [] : [parent, ...ancestors(parent)];
}

/** A relative path that needs no normalization. */
const PLAIN_PATH = /^\w[\w.-]*(?:\/\w[\w.-]*)*$/;

export function joinPaths(directory: string, reference: string): string {
  const plain = reference.startsWith('./') ? reference.slice(2) : reference;
  if (PLAIN_PATH.test(plain)) {
    if (directory === '.') return plain;
    if (PLAIN_PATH.test(directory)) return `${directory}/${plain}`;
  }
  return posix.join(directory, reference).replace(/(?<=.)\/$/, '');
}

export function filesBelow(checkout: Checkout, path: string): readonly string[] {
  if (!checkout.isDirectory(path)) return checkout.has(path) ? [path] : [];
  return checkout.children(path).flatMap((child) => filesBelow(checkout, child));
}

/** Test data is only read if something names it. `test` alone is often an environment. */
export function isTestData(file: string): boolean {
  return /(?:^|\/)(?:test[-_]?data|tests|fixtures|__\w+__)\//.test(file);
}

/** The outermost chart that contains the file. */
export function chartOf(file: string, checkout: Checkout): string | undefined {
  return ancestors(file).findLast((directory) => checkout.has(joinPaths(directory, 'Chart.yaml')));
}

/** Undefined for a submodule or a nested clone, which is another repository. */
function ownEntries(tree: Tree, path: string): readonly TreeEntry[] | undefined {
  try {
    const entries = tree.entries(path);
    return entries.some(({ name }) => name === '.git') ? undefined : entries;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ESUBMODULE') return undefined;
    throw error;
  }
}

export function openCheckout(
  directory: string,
  isIgnored: (path: string) => boolean = () => false,
  tree: Tree = workTree,
): Checkout {
  const root = tree.resolve(directory) ?? directory;
  const children = new Map<string, string[]>();
  const files = new Set<string>();
  const links = new Set<string>();
  const contents = new Map<string, Buffer>();

  function add(path: string, type: TreeEntry['type'], siblings: string[]): void {
    const below = type === 'folder' ? ownEntries(tree, `${root}/${path}`) : [];
    if (below === undefined) return;
    siblings.push(path);
    if (type === 'link') links.add(path);
    if (type === 'folder') list(path, below);
    else files.add(path);
  }

  function list(parent: string, entries: readonly TreeEntry[]): void {
    const paths = children.getOrInsertComputed(parent, () => []);
    for (const { name, type } of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = parent === '.' ? name : `${parent}/${name}`;
      if (!SKIPPED_NAMES.includes(name) && !isIgnored(path)) add(path, type, paths);
    }
    if (files.size > MAX_FILES) {
      const what = `${directory} has more than ${MAX_FILES} files`;
      throw new RepositoryError({ code: 'LimitExceeded', what, fix: 'name the root of a single repository' });
    }
  }

  const has = (path: string): boolean => files.has(path) || children.has(path);
  const isOutside = (path: string): boolean => path === '..' || path.startsWith('../') || isAbsolute(path);

  function resolve(from: string, reference: string): string {
    const path = joinPaths(from, reference);
    if (isAbsolute(reference) || isOutside(path)) throw buildFailed(`${reference} is outside the repository`);
    if (has(path) && !links.has(path)) return path;
    let target: string | undefined;
    try {
      target = tree.resolve(join(root, path));
    } catch {
      throw buildFailed(`${path} does not exist`);
    }
    const real = target === undefined ? '..' : relative(root, target).replaceAll(sep, '/') || '.';
    if (isOutside(real)) throw buildFailed(`${path} is a link to a path outside the repository`);
    if (!has(real)) throw buildFailed(`${path} is not part of the repository`);
    return real;
  }

  function read(file: string): Buffer {
    const path = `${root}/${files.has(file) && !links.has(file) ? file : resolve('.', file)}`;
    try {
      const found = tree.readSmall(path, defaultLimits.fileBytes);
      if (found !== undefined) return Buffer.from(found.buffer, found.byteOffset, found.length);
    } catch (error) {
      throw buildFailed(`${file} cannot be read (${(error as NodeJS.ErrnoException).code})`);
    }
    throw buildFailed(`${file} is not a regular file of at most ${defaultLimits.fileBytes} bytes`);
  }

  const bytes = (file: string): Buffer => contents.getOrInsertComputed(file, () => read(file));
  list('.', tree.entries(root));
  return {
    files: [...files],
    directories: [...children.keys()],
    children: (path) => children.get(path) ?? [],
    isDirectory: (path) => children.has(path),
    isLink: (path) => links.has(path),
    has,
    resolve,
    bytes,
    text: (file) => {
      try {
        return decodeText(bytes(file));
      } catch {
        return '';
      }
    },
  };
}
