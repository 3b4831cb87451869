import { join, posix } from 'node:path';
import { compareText } from '#core/object/key.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { textMember } from '#core/object/value-at.ts';
import type { Tombstone } from '#store/directory/resolve.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { codeOf, ignoreMissing, onFile, StoreFailure } from './file-error.ts';
import type { DirectoryEntry, StateFiles } from './state-files.ts';
import type { StateRecord } from './state-object.ts';
import { classifyStateReadError, parseState, type StateFileContent } from './state-object.ts';
import { isObjectDirectory, isObjectFile, namespaceOfDirectory, tombstonePath } from './state-path.ts';

/** Enough to keep a disk busy, far from any limit of open files. */
const READS_IN_FLIGHT = 16;

export interface NamespaceDirectory {
  /** Relative to the state directory. */
  readonly directory: string;
  /** The sorted paths of the entries that are named like object files. They may not be regular files. */
  readonly paths: readonly string[];
  /** Why the directory could not be read. */
  readonly fault?: string;
}

/** Reads paths relative to the state directory. Without a directory, every object is missing. */
export interface StateReader {
  readonly stored: (path: string) => Promise<StateFileContent>;
  readonly tombstone: (path: string) => Promise<Tombstone | undefined>;
  readonly namespacesOfKind: (directory: string) => Promise<readonly NamespaceDirectory[]>;
  /** Returns the sorted object files of a kind. Rejects if any of its directories is unreadable. */
  readonly pathsOfKind: (directory: string) => Promise<readonly string[]>;
  readonly kinds: () => Promise<readonly string[]>;
  readonly storedAt: (paths: readonly string[]) => Promise<ReadonlyMap<string, StateFileContent>>;
  /** Reads all objects of these kinds, and skips damaged files. */
  readonly recordsOf: (kinds: readonly string[]) => Promise<readonly StateRecord[]>;
}

/** Lists a directory in name order. A missing one is empty. */
async function entriesOf(files: StateFiles, path: string): Promise<readonly DirectoryEntry[]> {
  const entries = await onFile(path, 'read', () => files.list(path).catch(ignoreMissing));
  return entries?.toSorted((a, b) => compareText(a.name, b.name)) ?? [];
}

async function directoriesOf(files: StateFiles, root: string, path: string): Promise<readonly string[]> {
  const entries = await entriesOf(files, join(root, path));
  return entries
    .filter((entry) => entry.isDirectory && isObjectDirectory(entry.name))
    .map((entry) => posix.join(path, entry.name));
}

async function readEach<T, R>(items: readonly T[], read: (item: T) => Promise<readonly R[]>): Promise<R[]> {
  return (await mapLimited(items, READS_IN_FLIGHT, read)).flat();
}

async function objectFilesOf(files: StateFiles, root: string, path: string): Promise<readonly string[]> {
  const entries = await entriesOf(files, join(root, path));
  // Keep directories with such names too: treating one as a missing object could start a run twice.
  return entries.filter((entry) => isObjectFile(entry.name)).map((entry) => `${path}/${entry.name}`);
}

/** The name of a namespace (RFC 1123 label), or the directory of cluster-scoped objects. */
function mayBeNamespace(name: string): boolean {
  const namespace = namespaceOfDirectory(name);
  return namespace !== undefined && /^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)?$/.test(namespace);
}

async function readNamespace(
  files: StateFiles,
  root: string,
  directory: string,
  entry: DirectoryEntry,
): Promise<readonly NamespaceDirectory[]> {
  if (!entry.isDirectory)
    return mayBeNamespace(entry.name) ? [{ directory, paths: [], fault: 'it is not a directory' }] : [];
  if (!isObjectDirectory(entry.name)) return [];
  try {
    return [{ directory, paths: await objectFilesOf(files, root, directory) }];
  } catch (error) {
    if (error instanceof StoreFailure) return [{ directory, paths: [], fault: error.reason }];
    throw error;
  }
}

async function readStored(files: StateFiles, root: string, path: string): Promise<StateFileContent> {
  try {
    return parseState(await files.read(join(root, path)), path);
  } catch (error) {
    return classifyStateReadError(error);
  }
}

/** A tombstone with invalid content still marks a deletion. An unreadable one is an error. */
async function readTombstone(files: StateFiles, root: string, path: string): Promise<Tombstone | undefined> {
  const file = join(root, tombstonePath(path));
  return onFile(file, 'read', async () => {
    try {
      return { uid: textMember(parseJson(await files.read(file)), 'uid') };
    } catch (error) {
      if (codeOf(error) === 'ENOENT') return undefined;
      throw error;
    }
  });
}

const NOTHING: StateReader = {
  stored: async () => ({ state: 'missing' }),
  tombstone: async () => undefined,
  namespacesOfKind: async () => [],
  pathsOfKind: async () => [],
  kinds: async () => [],
  storedAt: async () => new Map(),
  recordsOf: async () => [],
};

export function stateReader(files: StateFiles, root: string | undefined): StateReader {
  if (root === undefined) return NOTHING;
  const reader: StateReader = {
    stored: (path) => readStored(files, root, path),
    tombstone: (path) => readTombstone(files, root, path),
    namespacesOfKind: async (kind) =>
      readEach(await entriesOf(files, join(root, kind)), (entry) =>
        readNamespace(files, root, `${kind}/${entry.name}`, entry),
      ),
    pathsOfKind: async (kind) =>
      readEach(await directoriesOf(files, root, kind), (path) => objectFilesOf(files, root, path)),
    kinds: async () =>
      readEach(await directoriesOf(files, root, '.'), (group) => directoriesOf(files, root, group)),
    storedAt: async (paths) =>
      new Map(
        await mapLimited(paths, READS_IN_FLIGHT, async (path) => [path, await reader.stored(path)] as const),
      ),
    recordsOf: async (kinds) => {
      const stored = await reader.storedAt((await Promise.all(kinds.map(reader.pathsOfKind))).flat());
      return [...stored.values()].flatMap((file) => (file.state === 'stored' ? [file.record] : []));
    },
  };
  return reader;
}
